"""What teams do to their stores: each row is applied once and in order, or the host says why not.

Real writers fill the stores, except Marten's.
"""

import contextlib
import itertools
import json
import pathlib
import shutil
import sqlite3
import subprocess
import types
import urllib.parse
from collections.abc import Callable, Iterator
from typing import Any

from campaigns import Host, end_well
from databases import DEADLINE, comes_true, fail
from replicas import Node, PostgresPair
from sources import SETTINGS, Campaign, Rule, Traffic
from sources_writers import PARTS, Store, Writer

REFUSED = 3


class Scene:
    """One store and one application, which `new --from` has declared."""

    def __init__(self, rule: Rule, program: pathlib.Path, folder: pathlib.Path, store: Store,
                 source: Any, own: Any) -> None:
        folder.mkdir(parents=True)
        (folder / "writer.log").touch()
        self.rule, self.store, self.source, self.folder = rule, store, source, folder
        self.key, self.position, self.table = store.rows.replace(",", "").replace(
            " FROM", "").split()[1:]
        self.host = Host(program, folder / "application", own)
        self.campaign = Campaign(rule, store, source, self.host)
        self.traffic = Traffic(store.prepare(source, folder), folder / "writer.log")
        self.numbers = itertools.count(1)
        self.versions: dict[str, int] = {}
        self.write("abcabc")
        subprocess.run([program, "new", self.host.folder, "--from", source.url], check=True,
                       capture_output=True)
        for name in ("ledger.lua", "mails.lua"):
            shutil.copy(PARTS / name, self.host.folder / "handlers")
        self.script = self.host.folder / "handlers/streams.lua"
        self.declared = self.script.read_text(encoding="utf-8").replace('"5s"', '"1s"')
        self.declare("")
        self.connect(source.url)
        self.drain()

    def connect(self, url: str) -> None:
        (self.host.folder / "moontide.conf.lua").write_text(
            SETTINGS.format(workers=1, url=url), encoding="utf-8")

    def declare(self, options: str) -> None:
        line = 'database = "store",'
        self.script.write_text(self.declared.replace(line, f"{line} {options}"), encoding="utf-8")

    def append(self, writer: Writer, stream: str) -> int:
        number, version = next(self.numbers), self.versions.get(stream, 0)
        if not (writer.insert(f"shop-{stream}", version, [number]) and writer.end("commit")):
            fail(f"a writer failed; see {self.traffic.log}")
        self.versions[stream] = version + 1
        return number

    def write(self, streams: str) -> list[int]:
        """Appends one event for each letter, which names the stream."""
        with contextlib.closing(self.traffic.open()) as writer:
            return [self.append(writer, stream) for stream in streams]

    def execute(self, sql: str) -> None:
        if self.source.name != "sqlite":
            self.source.query(sql)
            return
        with contextlib.closing(sqlite3.connect(self.source.path)) as connection:
            connection.executescript(sql)

    def moontide(self, *words: object) -> subprocess.CompletedProcess[str]:
        command = [word for word in self.host.command(*words) if word != "--quiet"]
        return subprocess.run(command, check=False, capture_output=True, text=True,
                              timeout=DEADLINE)

    def drain(self) -> str:
        return self.moontide("run", "--until-idle").stderr

    def rows(self) -> list[tuple[str, int]]:
        found = self.source.query(self.store.rows)
        return sorted(((str(key), at) for key, at in found), key=lambda row: row[1])

    def reflects(self, rows: list[tuple[str, int]]) -> bool:
        applied = [(key, row[0]) for key, list_ in self.campaign.applied().items() for row in list_]
        return sorted(applied) == sorted(rows)

    def heard(self) -> list[dict[str, Any]]:
        done = self.moontide("events", "--topic", "event-capture", "--json")
        return [json.loads(line)["payload"] for line in done.stdout.splitlines()]


def deleted_streams(s: Scene) -> None:
    first, _, third = (key for key, _ in s.rows()[:3])
    s.execute(f"DELETE FROM {s.table} WHERE {s.key} = '{first}'")
    refused = s.moontide("rebuild", "ledger").returncode
    s.host.run("rebuild", "ledger", "--force")
    s.drain()
    s.rule("a forced rebuild forgets the deleted oldest stream",
           refused == REFUSED and s.reflects(s.rows()), "")
    equal = s.moontide("diff", "ledger").returncode == 0
    s.write("b")
    s.drain()
    s.execute(f"DELETE FROM {s.table} WHERE {s.key} = '{third}'")
    s.host.run("rebuild", "ledger", "--key", third)
    by_key = s.reflects(s.rows())
    s.host.run("rebuild", "ledger", "--side-by-side")
    s.drain()
    s.rule("diff, --key and --side-by-side work after it", equal and by_key and s.reflects(s.rows())
           and s.host.query("SELECT phase FROM MOONTIDE_REBUILDS") == [("KEPT",)], "")


def copy_sqlite(source: pathlib.Path, target: pathlib.Path) -> None:
    with (contextlib.closing(sqlite3.connect(source)) as old,
          contextlib.closing(sqlite3.connect(target)) as new):
        old.backup(new)


def back_up(s: Scene) -> Callable[[], object]:
    """Copies the store, and returns the function that restores the copy."""
    source = s.source
    if source.name == "sqlite":
        copy_sqlite(source.path, s.folder / "copy.db")
        return lambda: copy_sqlite(s.folder / "copy.db", source.path)
    if source.name == "mysql":
        s.execute(f"CREATE TABLE copy LIKE {s.table}; INSERT INTO copy SELECT * FROM {s.table}")
        return lambda: s.execute(f"DROP TABLE {s.table}; RENAME TABLE copy TO {s.table}")
    name = source.name_there
    source.run_there("SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                     f" WHERE datname = '{name}'")
    source.run_there(f"CREATE DATABASE {name}_copy TEMPLATE {name}")
    return lambda: source.run_there(f"DROP DATABASE {name} WITH (FORCE);"
                                    f" ALTER DATABASE {name}_copy RENAME TO {name}")


def lose_rows(s: Scene, what: str, go_back: Callable[[], object]) -> None:
    """Three applied rows are lost, and five rows of the same streams follow."""
    survivor, versions = s.rows()[-1][1], dict(s.versions)
    s.write("abc")
    s.drain()
    before = [event["n"] for event in s.heard()]
    go_back()
    s.versions = versions
    new = s.write("abcab")
    s.rule(f"{what} halts the consumers", "MISSING_HISTORY" in s.drain()
           and len(s.heard()) == len(before), "")
    refused = s.moontide("seek", "ledger", survivor).returncode
    s.host.run("seek", "mails", survivor)
    s.host.run("resume", "mails", "--accept")
    s.host.run("rebuild", "ledger")
    s.drain()
    heard = s.heard()
    s.rule("seek delivers each new row once, with an id of its own",
           sorted(event["n"] for event in heard) == sorted(before + new)
           and len({event["id"] for event in heard}) == len(heard), f"{len(heard)} deliveries")
    s.rule("the projection needs a rebuild, which reflects the store",
           refused == REFUSED and s.reflects(s.rows()), "")


def restore(s: Scene) -> None:
    lose_rows(s, "a restore", back_up(s))


def row_security(s: Scene) -> None:
    role, hidden = f"{s.source.name_there}_reader", s.rows()[1][0]
    schema = s.table.rpartition(".")[0] or "public"
    s.execute(f"CREATE ROLE {role} LOGIN; GRANT USAGE ON SCHEMA {schema} TO {role};"
              f" GRANT SELECT ON {s.table} TO {role};"
              f" ALTER TABLE {s.table} ENABLE ROW LEVEL SECURITY;"
              f" CREATE POLICY own ON {s.table} TO {role} USING ({s.key} <> '{hidden}')")
    s.connect(s.source.url.replace(f"//{s.source.at.username}@", f"//{role}@"))
    before = s.rows()
    s.write("abc")
    s.rule("new row security is refused, also by plan", "row_security" in s.drain()
           and "row_security" in s.moontide("plan").stdout and s.reflects(before), "")
    s.declare('row_security = "intended",')
    s.drain()
    s.rule("intended row security gives the visible rows",
           s.reflects([row for row in s.rows() if row in before or row[0] != hidden]), "")
    s.execute(f"DROP OWNED BY {role}; DROP ROLE {role}")


def two_nodes(s: Scene) -> None:
    """Each node draws a block of positions, and both write to one stream."""
    sequence = s.source.query(
        f"SELECT pg_get_serial_sequence('{s.table}', '{s.position.lower()}')")[0][0]
    s.execute(f"ALTER SEQUENCE {sequence} CACHE 50")
    with contextlib.closing(s.traffic.open()) as one, contextlib.closing(s.traffic.open()) as other:
        for writer in (one, other, one, other):
            s.append(writer, "d")
    s.rule("positions in blocks are refused", "CACHE 50" in s.drain()
           and len(s.campaign.numbers()) == 6, "")
    s.declare('settle = "50ms",')
    s.drain()
    letters = s.campaign.letters()
    sequences = [row[1] for row in s.campaign.applied()["shop-d"]]
    s.rule("under settle, the row that is out of order is a dead letter",
           sequences == [0, 2, 3] and [text[:4] for text in letters.values()] == ["row:"],
           str(sequences))


def tenants(s: Scene) -> None:
    before = s.rows()
    s.write("add")
    s.execute("UPDATE mt_events SET is_skipped = true WHERE seq_id = 7;"
              " UPDATE mt_events SET tenant_id = 'red', stream_id = 'shop-a' WHERE seq_id > 7")
    s.drain()
    s.rule("a skipped event is left out, and tenants have separate streams",
           s.reflects([*before, ("red/shop-a", 8), ("red/shop-a", 9)]), "")
    s.execute("INSERT INTO mt_events (seq_id, stream_id, version, data, tenant_id)"
              " VALUES (1, 'shop-a', 1, '{}', 'blue')")
    s.rule("positions per tenant are refused", "a source for each tenant" in s.drain(), "")


def archive(s: Scene) -> None:
    """Transactions move rows between two tables while rebuilds read them."""
    like = f"(LIKE {s.table} INCLUDING ALL)" if s.source.name == "postgres" else f"LIKE {s.table}"
    s.execute(f"CREATE TABLE archive {like}")
    s.declare(f'table = {{ "{s.table}", "archive" }},')
    s.write("abcd" * 50)
    rows, moves, right = s.rows(), 0, True
    runner = s.host.start("run")
    for _ in range(5):
        rebuild = s.host.start("rebuild", "ledger", "--restart", "--wait")
        while rebuild.poll() is None:
            source, target = (s.table, "archive")[::1 if moves % 2 else -1]
            where = f"WHERE {s.position} % 3 <> {moves % 3}"
            s.source.query(f"BEGIN; INSERT INTO {target} SELECT * FROM {source} {where};"
                           f" DELETE FROM {source} {where}; COMMIT")
            moves += 1
        right &= rebuild.code() == 0 and comes_true(lambda: s.reflects(rows), 10)
    s.rule("rows that move to an archive table are applied once",
           right and moves > 5 and end_well(runner) == 0, f"{moves} moves")


@contextlib.contextmanager
def replicated() -> Iterator[tuple[Any, Callable[[], None], Callable[[], None]]]:
    """Yields a database, and functions that disconnect its replica and move it to that replica."""
    pair, database = PostgresPair(), types.SimpleNamespace(name="postgres", name_there="postgres")

    def use(node: Node) -> None:
        database.url = f"postgresql://moontide@127.0.0.1:{node.port}/postgres"
        database.at, database.query = urllib.parse.urlsplit(database.url), node.query

    def disconnect() -> None:
        pair.catch_up()
        pair.disconnect()

    def promote() -> None:
        pair.primary.crash()
        pair.promote()
        use(pair.replica)

    try:
        pair.start(synchronous=False)
        use(pair.primary)
        yield database, disconnect, promote
    finally:
        pair.close()


def failover(scene_of: Callable[[Any], Scene]) -> None:
    with replicated() as (database, disconnect, promote):
        s = scene_of(database)

        def go_back() -> None:
            promote()
            s.connect(database.url)
            s.traffic.connect = s.store.prepare(database, s.folder)

        disconnect()
        lose_rows(s, "a failover to a lagging replica", go_back)


def run(rule: Rule, program: pathlib.Path, folder: pathlib.Path, store: Store, dialect: str,
        make: Callable[[str], Any], make_own: Callable[[str], Any], only: str | None) -> None:
    """`make` and `make_own` create a database for the store and for the read models."""
    def scene(name: str, source: Any = None) -> Scene:
        unique = f"{store.layout[:5]}_{name}"
        return Scene(rule, program, folder / name, store, source or make(unique),
                     make_own(f"{unique}_own"))

    is_axon, on_postgres = store.layout == "axon", dialect == "postgres"
    for situation, applies in ((deleted_streams, True), (restore, True),
                               (row_security, on_postgres), (two_nodes, is_axon and on_postgres),
                               (archive, is_axon), (tenants, store.layout == "marten")):
        if applies and only in (None, situation.__name__):
            situation(scene(situation.__name__))
    if store.layout == "eventsourcing" and on_postgres and only in (None, "failover"):
        failover(lambda source: scene("failover", source))
