"""The processes and the database of the changes campaign."""

import json
import pathlib
import signal
import sqlite3
import subprocess
import threading
import time
from typing import Any

from campaigns import Host, Process, Readiness, end_well, kill
from changes_judge import MEMBERS, TYPES, Version, key_of, type_of
from changes_kinds import Kind, Wrong
from databases import DEADLINE, lease_duration, wait_until
from processes import Tracked
from witnesses import Witnesses

WITNESSES = Witnesses(*TYPES, selective=6)
Release = dict[Kind, Version]

SETTINGS = """return {{ workers = {workers}, partitions = 4, batch = 200, stop_timeout = "90s",
  reload = {{ watch = false }}, poll = {{ max_interval = "30ms" }}, {more}
  compaction = {{ schedule = "200ms" }},
  lease = {{ duration = "{lease}", heartbeat = "200ms", rebalance = "{rebalance}" }},
  retry = {{ attempts = 1000, delay = "1ms", max_delay = "5ms" }} }}
"""
CHUNK, PAUSE = 5, 0.1  # events of one append, and seconds between appends
# After this many events of a step, the pause is longer. Otherwise a slow machine would get a longer
# history, and so ever slower rebuilds.
PER_STEP, LONG_PAUSE = 40, 1.0
DEPLOYMENTS = "MOONTIDE_RELEASES WHERE application <> 'janitor' AND state = 'DEPLOYED'"
COLUMNS = {
    "sqlite": "SELECT m.name, c.name, c.type FROM sqlite_master AS m,"
              " pragma_table_info(m.name) AS c WHERE m.type = 'table'",
    "postgres": "SELECT table_name, column_name, data_type FROM information_schema.columns"
                " WHERE table_schema = current_schema()",
    "mysql": "SELECT table_name, column_name, column_type FROM information_schema.columns"
             " WHERE table_schema = DATABASE()",
}


class Store:
    """Queries that raise Wrong instead of retrying, because a table may be missing."""

    def __init__(self, database: Any) -> None:
        self.database = database
        self.session: Any = None

    def query(self, sql: str) -> list[tuple[Any, ...]]:
        if self.database.name == "sqlite":
            self.session = self.session or sqlite3.connect(
                self.database.path, timeout=DEADLINE, isolation_level=None)
            try:
                return list(self.session.execute(sql))
            except sqlite3.OperationalError as error:
                raise Wrong(f"{sql}: {error}") from error
        self.session = self.session or self.database.open()
        rows = self.session.rows(sql)
        if rows is None:
            why, self.session = self.session.why(), None
            raise Wrong(f"{sql}: {why.strip()}")
        return list(rows)

    def columns(self) -> list[tuple[Any, ...]]:
        return self.query(COLUMNS[self.database.name])

    def snapshot(self) -> set[tuple[Any, ...]]:
        """Everything that a refusal must leave alone, except the rows, which the fold judges."""
        return {*self.columns(),
                *self.query("SELECT consumer_name, state, halt_reason, epoch,"
                            " sources_digest, key_digest, shape_digest, code_digest,"
                            " other_code_at FROM CONSUMERS"),
                *self.query(f"SELECT deployment_no, id, digest FROM {DEPLOYMENTS}"),
                *self.query("SELECT name, state_key, value FROM MOONTIDE_STATE"
                            " WHERE kind = 'manifest'"),
                *self.query("SELECT * FROM MOONTIDE_REBUILDS")}

    def current(self, column: str) -> Any:
        """A column of the current release."""
        return self.query(f"SELECT {column} FROM {DEPLOYMENTS} ORDER BY deployment_no DESC")[0][0]

    def stragglers(self) -> list[tuple[Any, ...]]:
        """The workers that do not run the current release."""
        return self.query(
            "SELECT w.instance_id, deployment_no, standby FROM MOONTIDE_WORKERS AS w"
            " JOIN PARTITION_INSTANCES AS i ON i.instance_id = w.instance_id"
            " WHERE w.application <> 'janitor' AND (standby IS NOT NULL"
            f" OR deployment_no <> (SELECT max(deployment_no) FROM {DEPLOYMENTS}))")

    def close(self) -> None:
        if self.session:
            self.session.close()


class Folder(Host):
    """An application folder with the scripts of one release."""

    def __init__(self, program: pathlib.Path, folder: pathlib.Path, database: Any,
                 workers: int = 1, more: str = "") -> None:
        super().__init__(program, folder, database)
        (folder / "handlers").mkdir(parents=True)
        lease = lease_duration(database.name, "800ms")
        rebalance = "500ms" if database.name == "mysql" else "100ms"
        (folder / "moontide.conf.lua").write_text(
            SETTINGS.format(workers=workers, more=more, lease=lease, rebalance=rebalance))
        self.said = ""  # the output of the last command

    def save(self, release: Release) -> None:
        WITNESSES.install(self.folder)
        for kind, version in release.items():
            for path, text in kind.files(version).items():
                (self.folder / path).write_text(text)

    def call(self, *words: str) -> int:
        """Repeats a reload that asks for it, because a busy machine holds locks for longer."""
        deadline = time.monotonic() + DEADLINE
        while True:
            done = subprocess.run(self.command(*words), stdout=subprocess.PIPE, text=True,
                                  stderr=subprocess.STDOUT, timeout=DEADLINE, check=False)
            self.said = done.stdout.strip()
            if "reload again later" not in self.said or time.monotonic() > deadline:
                return done.returncode


class Member(Folder):
    """A host that runs."""

    process: Process
    release: Release  # its files

    def launch(self) -> int:
        """Returns 0 once the host is ready, 3 if it runs although its files were refused,
        or its exit status as a negative number."""
        ready = Readiness()
        self.process = self.start("run", quiet=False, readiness=ready)
        wait_until(lambda: ready or self.is_refused() or self.process.poll() is not None,
                   f"{self.folder} has started")
        refused = self.is_refused()
        status: int | None = self.process.poll()
        return 3 * refused if status is None else -abs(status or 1)

    def is_refused(self) -> bool:
        with open(self.process.path, "rb") as log:
            log.seek(self.process.begin)
            self.said = log.read().decode("utf-8", "replace")
        return "this host's files were refused" in self.said

    def stop(self, killed: bool) -> None:
        if not (kill(self.process) if killed else end_well(self.process) == 0):
            raise Wrong(self.process.story(f"exit status {self.process.poll()}"))

    def kill_workers(self) -> None:
        """Waits until the host has noticed, because a death during its stop fails the stop."""
        host = Tracked(self.process.pid)
        workers = set(host.workers())
        for pid in workers:
            Tracked(pid).signal(signal.SIGKILL)
        wait_until(lambda: workers.isdisjoint(host.children()), "the workers are gone")


class Writer(threading.Thread):
    """Appends events numbered from 1 until it is stopped."""

    def __init__(self, host: Host) -> None:
        super().__init__(daemon=True)
        self.host = host
        self.begun = self.stored = 0  # no event above `begun` exists; all up to `stored` do
        self.slows_at = 0
        self.end = threading.Event()

    def hurry(self) -> None:
        self.slows_at = self.stored + PER_STEP

    def append(self, count: int) -> None:
        self.begun += count
        path = self.host.folder / "events.ndjson"
        path.write_text("\n".join(
            json.dumps({"id": n, "aggregate_type": "thing", "aggregate_id": key_of(n, "thing"),
                        "type": type_of(n),
                        "payload": {"n": n, **{by: key_of(n, by) for by in MEMBERS}}})
            for n in range(self.stored + 1, self.begun + 1)))
        self.host.append(path)
        self.stored = self.begun

    def run(self) -> None:
        while not self.end.wait(PAUSE if self.stored < self.slows_at else LONG_PAUSE):
            self.append(CHUNK)
