"""Kills the server, the bridge and the host of an H2 or HSQLDB database beside a writer."""

import collections
import concurrent.futures
import contextlib
import json
import os
import pathlib
import random
import shlex
import signal
import subprocess
import threading
import time
import uuid
from collections.abc import Callable

from databases import DEADLINE, ROOT, scripts_servers, wait_until

ENGINES = ("h2", "hsqldb")
SETTINGS = """return { poll = { max_interval = "50ms" },
  lease = { duration = "2s", heartbeat = "500ms" } }
"""
# The table has no key, so an event that is applied twice has two rows.
HANDLER = """return require("moontide").sql_projection "seen" {
  tables = "seen.sql",
  reset = function(ctx) ctx:execute "DELETE FROM seen" end,
  on = { Put = function(event, ctx) ctx:execute("INSERT INTO seen VALUES (?)", event.id) end },
}
"""
FAULTS = ("server", "bridge", "host")
# H2 loses commits only in reused space, which by default takes 45 seconds to appear.
H2_REUSES = ";RETENTION_TIME=20"
# The database closes after each subcommand, and has no time to compact its file.
H2_CLOSES = ("DB_CLOSE_DELAY=-1", "MAX_COMPACT_TIME=0")


class Campaign:
    def __init__(self, program: pathlib.Path, folder: pathlib.Path, engine: str, url: str) -> None:
        self.program, self.folder, self.engine = program, folder, engine
        # The writer shares this process's bridge, and the host has its own.
        self.env = {**os.environ, "DATABASE_URL": url, "MOONTIDE_JDBC_OWNER": str(os.getpid())}
        self.acknowledged: list[str] = []
        self.failures = 0
        self.done = threading.Event()
        (folder / "handlers").mkdir(parents=True)
        (folder / "moontide.conf.lua").write_text(SETTINGS)
        (folder / "handlers/seen.lua").write_text(HANDLER)
        (folder / "seen.sql").write_text("CREATE TABLE IF NOT EXISTS seen (id VARCHAR(36))")
        self.run("run", "--until-idle").check_returncode()
        # H2 has stored the setting, but does not apply it after a restart.
        self.env["DATABASE_URL"] = url.replace(";WRITE_DELAY=0", "")
        self.host = self.start()

    def run(self, *words: str, given: str = "") -> subprocess.CompletedProcess[str]:
        return subprocess.run([self.program, *words], cwd=self.folder, env=self.env, input=given,
                              text=True, capture_output=True, timeout=DEADLINE, check=False)

    def start(self) -> subprocess.Popen[bytes]:
        env = {name: value for name, value in self.env.items() if name != "MOONTIDE_JDBC_OWNER"}
        with open(self.folder / "host.log", "ab") as log:
            return subprocess.Popen([self.program, "run"], cwd=self.folder, env=env, stderr=log,
                                    stdout=log, start_new_session=True)

    def write(self) -> None:
        """Does not repeat a failed append, so only an acknowledgement vouches for an event."""
        while not self.done.is_set():
            ids = [str(uuid.uuid4()) for _ in range(20)]
            lines = [json.dumps({"id": each, "aggregate_type": "t", "aggregate_id": each[0],
                                 "type": "Put", "payload": {}}) for each in ids]
            if self.run("append", given="\n".join(lines)).returncode == 0:
                self.acknowledged += ids
            else:
                self.failures += 1

    def kill_bridges(self) -> bool:
        """Kills those of the host and the writer. False if there was none."""
        killed = False
        for path in pathlib.Path("/proc").glob("[0-9]*/cmdline"):
            with contextlib.suppress(OSError):
                words = path.read_bytes().split(b"\0")
                if words[-4:-3] == [b"moontide.jdbc.Bridge"] \
                        and int(words[-2]) in (self.host.pid, os.getpid()):
                    os.kill(int(path.parent.name), signal.SIGKILL)
                    killed = True
        return killed

    def kill_host(self) -> None:
        if self.host.poll() is None:
            os.killpg(self.host.pid, signal.SIGKILL)
        self.host.wait()

    def inject(self, fault: str) -> None:
        if fault == "server":
            scripts_servers("crash", self.engine)
        elif fault == "bridge":
            wait_until(self.kill_bridges, "a bridge runs")
        else:
            self.kill_host()
            self.host = self.start()

    def applied(self) -> int:
        done = self.run("status", "--json")
        consumers = json.loads(done.stdout or "{}").get("consumers")
        return int(consumers[0].get("position") or 0) if consumers else 0

    def await_work(self) -> None:
        count = len(self.acknowledged)
        wait_until(lambda: len(self.acknowledged) > count, "an append succeeds")
        wait_until(lambda: self.applied() > count, "the host applies new events")

    def ids(self, table: str) -> collections.Counter[str]:
        jar = os.environ.get(f"MOONTIDE_{self.engine.upper()}_JAR",
                             f"/usr/share/java/{self.engine}.jar")
        return collections.Counter(subprocess.check_output(
            ["java", "-XX:TieredStopAtLevel=1", "-cp", jar, ROOT / "examples/bank/Query.java",
             f"SELECT id FROM {table}"], env=self.env, text=True).split())


def strike(campaign: Campaign, kills: int, chance: random.Random) -> int:
    """Returns how often a host exited by itself."""
    exits = 0
    with concurrent.futures.ThreadPoolExecutor() as pool:
        writer = pool.submit(campaign.write)
        try:
            for number in range(kills):
                campaign.await_work()
                time.sleep(chance.random() / 2)
                campaign.inject(FAULTS[number % len(FAULTS)])
                exits += campaign.host.poll() is not None
            campaign.await_work()
        finally:
            campaign.done.set()
        writer.result()
    return exits


def reopen(campaign: Campaign, kills: int) -> int:
    """Returns after how many kills H2 lost events when only a reader opened and closed it."""
    closing = campaign.env["DATABASE_URL"].replace(*H2_CLOSES)
    line = json.dumps({"aggregate_type": "t", "aggregate_id": "r", "type": "Put", "payload": {}})
    losses = 0
    for number in range(kills):
        campaign.run("append", "--batch", "1", given=f"{line}\n" * (30 + number)).check_returncode()
        words = ("events", "--json", "--aggregate-type", "t", "--aggregate", "r")
        before = campaign.run(*words)
        before.check_returncode()
        scripts_servers("crash", "h2")
        losses += any(campaign.run(*words, "--database", closing).stdout != before.stdout
                      for _ in range(2))
    return losses


def run(rule: Callable[[str, bool, str], object], program: pathlib.Path, folder: pathlib.Path,
        engine: str, kills: int, chance: random.Random) -> None:
    os.environ.setdefault("MOONTIDE_SERVERS", "faults-jdbc")
    with contextlib.ExitStack() as stack:
        scripts_servers("stop", engine)
        stack.callback(scripts_servers, "stop", engine)
        scripts_servers("start", engine)
        url = shlex.split(scripts_servers("env", engine))[1].partition("=")[2]
        campaign = Campaign(program, folder, engine, url + H2_REUSES * (engine == "h2"))
        stack.callback(campaign.kill_host)
        exits = strike(campaign, kills, chance)
        stored = campaign.ids("EVENT_STORE")
        wait_until(lambda: campaign.applied() >= len(stored), "the host has caught up")
        lost = set(campaign.acknowledged) - set(stored)
        rule(f"{engine}: {kills} kills interrupt appends, and no host exits",
             campaign.failures > 0 and exits == 0,
             f"{campaign.failures} appends failed, {exits} exits")
        rule(f"{engine}: all {len(campaign.acknowledged)} acknowledged events are stored",
             not lost, f"{len(lost)} are lost")
        rule(f"{engine}: each stored event is applied once", campaign.ids("seen") == stored,
             f"{len(stored)} events")
        if engine == "h2":
            campaign.kill_host()
            losses = reopen(campaign, kills // 2)
            rule("h2: a database that closes soon after a crash keeps its events", losses == 0,
                 f"{losses} losses in {kills // 2} kills")
