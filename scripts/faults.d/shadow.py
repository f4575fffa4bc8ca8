"""Side-by-side rebuilds and rollbacks on two hosts, under writes and kill -9, with a reader.
A keyed projection and a SQL projection with two tables change together."""

import collections
import json
import pathlib
import random
import signal
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from campaigns import Host, Readiness, end_well, kill
from databases import DEADLINE, comes_true, lease_duration, wait_until
from processes import Tracked
from witnesses import Witnesses

KEYS, HISTORY, CHUNK = 2500, 5000, 20
PER_ROUND = 1000  # events at full speed; on a slow machine, the rebuilds would grow without limit
WITNESSES = Witnesses("Put")
SETTINGS = """return { workers = 1, batch = 250, stop_timeout = "90s", reload = { watch = false },
  lease = { duration = "LEASE", heartbeat = "100ms", rebalance = "100ms" },
  poll = { max_interval = "20ms" }, retry = { attempts = 1000, delay = "1ms", max_delay = "5ms" } }
"""
# Each version has a column of its own and omits another key.
SCRIPT = """local moontide = require "moontide"
local t = moontide.types
return {
  moontide.projection "sums" { on_change = "side-by-side",
    fields = { version = t.integer(), total = t.integer(), vVERSION = t.text { optional = true } },
    initial = function() return { version = VERSION, total = 0 } end,
    on = { Put = function(state, event)
      assert(state.version == VERSION, "a row of another version")
      if event.key == "kVERSION" then return moontide.delete end
      state.total = state.total + event.payload.n
    end } },
  moontide.projection "mirror" { source = "read-model:sums",
    fields = { version = t.integer(), total = t.integer() },
    on = { ["read-model.Changed"] = function(_, event) return event.payload end,
           ["read-model.Deleted"] = function() return moontide.delete end } },
  moontide.sql_projection "books" { on_change = "side-by-side", tables = "books_VERSION.sql",
    reset = function(ctx) ctx:execute "DELETE FROM postings"; ctx:execute "DELETE FROM books" end,
    on = { Put = function(event, ctx)
      ctx:upsert("books", { name = event.key },
        { version = VERSION, vVERSION = 1, total = moontide.add(event.payload.n) })
      ctx:execute("INSERT INTO postings VALUES (?, ?, VERSION)", event.payload.n, event.key)
    end } },
}
"""
TABLES = """CREATE TABLE IF NOT EXISTS books (name VARCHAR(20) NOT NULL PRIMARY KEY,
  version INT NOT NULL, vVERSION INT, total BIGINT NOT NULL);
CREATE TABLE IF NOT EXISTS postings (n INT NOT NULL PRIMARY KEY, name VARCHAR(20) NOT NULL,
  version INT NOT NULL, FOREIGN KEY (name) REFERENCES books (name));
"""
BOOKS = f"""SELECT count(*), min(b.version), max(b.version), sum(b.total),
    min(p.version), (SELECT sum(n) FROM postings)
  FROM books AS b JOIN postings AS p ON p.name = b.name AND p.n < {KEYS}"""
SAMPLE = """SELECT count(*), min(version), max(version),
    sum(CASE WHEN length(read_model_id) > 3 THEN total ELSE 0 END) FROM sums"""

Rule = Callable[[str, bool, str], None]


class Campaign:
    def __init__(self, hosts: list[Host], chance: random.Random) -> None:
        self.hosts, self.host, self.chance = hosts, hosts[0], chance
        self.sent = self.slows_at = 0
        self.done = threading.Event()
        self.samples: list[tuple[int, ...]] = []
        self.books: list[tuple[int, ...]] = []
        self.kills: collections.Counter[str] = collections.Counter()
        self.versions = [0]
        self.save(0)
        self.save(1)
        self.append(HISTORY)
        self.host.run("run", "--until-idle")
        self.ready: dict[int, Readiness] = {}
        self.running = [self.start(which) for which in range(len(hosts))]

    def start(self, which: int) -> Any:
        self.ready[which] = Readiness()
        return self.hosts[which].start("run", readiness=self.ready[which])

    def save(self, which: int) -> None:
        # The writer loads the scripts at any moment, so it must not see half a file.
        version = str(self.versions[-1])
        tables = self.hosts[which].folder / f"books_{version}.sql"
        if not tables.exists():
            tables.write_text(TABLES.replace("VERSION", version))
        draft = self.hosts[which].folder / "sums.draft"
        draft.write_text(SCRIPT.replace("VERSION", version))
        draft.replace(draft.parent / "handlers/sums.lua")

    def append(self, count: int) -> None:
        path = self.host.folder / "events.ndjson"
        path.write_text("\n".join(
            json.dumps({"id": n, "aggregate_type": "thing", "aggregate_id": f"k{n % KEYS}",
                        "type": "Put", "payload": {"n": n}})
            for n in range(self.sent, self.sent + count)))
        self.host.append(path)
        self.sent += count

    def write(self) -> None:
        while not self.done.wait(0.02 if self.sent < self.slows_at else 0.5):
            self.append(CHUNK)

    def read(self) -> str:
        """Returns the first error. Unlike database.query on a server, it never retries."""
        database = self.host.database
        session = None if database.name == "sqlite" else database.open()
        took = 0.0
        while not self.done.wait(0.003 + took):  # without rests, the scans would occupy a core
            began = time.monotonic()
            for sql, samples in ((SAMPLE, self.samples), (BOOKS, self.books)):
                rows = session.rows(sql) if session else database.query(sql)
                if session and rows is None:
                    return str(session.why())
                samples.append(rows[0])
            took = time.monotonic() - began
        if session:
            session.close()
        return ""

    def phase(self, name: str = "sums") -> str:
        rows = self.host.query(f"SELECT phase FROM MOONTIDE_REBUILDS WHERE projection = '{name}'")
        return str(rows[0][0]) if rows else "NONE"

    def has_switched(self) -> bool:
        return bool(self.host.query("SELECT version FROM sums LIMIT 1")[0][0] == self.versions[-1])

    def kill(self, *which: int) -> None:
        killed = [kill(self.running[one]) for one in which]
        self.kills[self.phase() if all(killed) else "exited"] += 1
        self.kills[f"books {self.phase('books')}"] += 1
        for one in which:
            self.running[one] = self.start(one)

    def kill_in_rename(self) -> None:
        """An open transaction makes the rename wait."""
        holder = self.host.database.open()
        if self.host.database.name != "postgres":  # a snapshot would delay the rename itself
            holder.rows("SET TRANSACTION ISOLATION LEVEL READ COMMITTED")
        holder.rows("BEGIN; SELECT count(*) FROM sums, (SELECT n FROM postings LIMIT 1) AS p")
        waiting = ("SELECT 1 FROM MOONTIDE_REBUILDS WHERE phase <> 'BUILDING' OR "
                   "last_error IS NOT NULL")
        wait_until(lambda: self.host.query(waiting), "the rename waits")
        self.kill(0, 1)
        holder.close()

    def change(self, number: int) -> None:
        """In odd rounds, the second host has only the old files, and is not restarted."""
        # A start that ends after the deployment could roll it back.
        wait_until(lambda: all(self.ready.values()), "the hosts are ready")
        self.slows_at = self.sent + PER_ROUND
        rollback = number % 3 == 0
        self.versions.append(self.versions[-2] if rollback else number % 100)
        self.save(0)
        if rollback:  # a reload would refuse an earlier release
            self.host.run("deploy")
        Tracked(self.running[0].pid).tell(signal.SIGHUP)
        wait_until(lambda: self.phase() == "BUILDING" or self.has_switched(), "a rebuild starts")
        if number % 2 == 0:
            self.save(1)
        time.sleep(self.chance.uniform(0, 0.15))
        self.kill(0)
        if number % 4 == 2 and self.host.database.name != "sqlite":
            self.kill_in_rename()
        wait_until(self.has_switched, "the tables are switched")
        self.kill(*range(2 - number % 2))
        wait_until(lambda: self.phase() == "KEPT", "the topic is in sync")
        wait_until(lambda: self.samples[-1][1] == self.versions[-1], "the reader sees the switch")
        wait_until(lambda: self.books[-1][1] == self.versions[-1] and self.phase("books") == "KEPT",
                   "the SQL projection has switched")

    def has_killed_enough(self) -> bool:
        return all(self.kills[phase] for phase in ("BUILDING", "SYNCING", "books BUILDING"))

    def disturb(self, rule: Rule, rounds: int) -> None:
        with ThreadPoolExecutor() as pool:
            writer, reader = pool.submit(self.write), pool.submit(self.read)
            try:
                for number in range(1, rounds + 10):
                    if number <= rounds or not self.has_killed_enough():
                        self.change(number)
            finally:
                self.done.set()
                rule("no query of the table failed", not reader.result(), reader.result())
            writer.result()
        rule("hosts were killed before and after the switch",
             self.has_killed_enough(), str(dict(self.kills)))

    def judge_books(self, rule: Rule) -> None:
        books = self.books
        wrong = [row for row in books
                 if row[0] != KEYS or not row[1] == row[2] == row[4] or row[3] != row[5]]
        rule("every query saw both tables of the SQL projection whole, in one version",
             not wrong, str(wrong[:2] or f"{len(books)} queries"))
        rule("no query of those tables saw fewer events than the one before",
             all(a[3] <= b[3] for a, b in zip(books, books[1:])), "")
        version, total = self.versions[-1], sum(range(self.sent))
        wanted = (KEYS, version, version, total, version, total)
        rule("those tables have each event once, in the last version",
             comes_true(lambda: tuple(self.host.query(BOOKS)[0]) == wanted, DEADLINE), "")

    def judge(self, rule: Rule) -> None:
        samples = self.samples
        rule("every query saw all rows, of one version",
             all(rows == KEYS - 1 and low == high for rows, low, high, _ in samples),
             f"{len(samples)} queries, {len(self.versions) - 1} switches")
        rule("no query saw fewer events than the one before",
             all(a[3] <= b[3] for a, b in zip(samples, samples[1:])), "")
        version = self.versions[-1]
        wanted = {(f"k{key}", version, sum(range(key, self.sent, KEYS)))
                  for key in range(KEYS) if key != version}
        for table in ("sums", "mirror"):
            sql = f"SELECT read_model_id, version, total FROM {table}"
            rule(f"{table} has each event once, in the last version",
                 comes_true(lambda: set(self.host.query(sql)) == wanted, DEADLINE),
                 f"{self.sent} events")
        self.judge_books(rule)
        WITNESSES.catch_up(self.host.query)
        WITNESSES.judge(rule, self.host.query)
        codes = [end_well(process) for process in self.running]
        rule("hosts exit only on request, with status 0",
             codes == [0, 0] and not self.kills["exited"], str(codes))
        rule("no handler met a row of another version", not any(
            "a row of another" in (host.folder / "run.log").read_text() for host in self.hosts), "")


def run(rule: Rule, program: pathlib.Path, folder: pathlib.Path, database: Any,
        chance: random.Random, rounds: int) -> None:
    hosts = [Host(program, folder / name, database) for name in ("first", "second")]
    lease = lease_duration(database.name, "600ms")
    for host in hosts:
        (host.folder / "handlers").mkdir(parents=True)
        (host.folder / "moontide.conf.lua").write_text(SETTINGS.replace("LEASE", lease))
        WITNESSES.install(host.folder)
    campaign = Campaign(hosts, chance)
    campaign.disturb(rule, rounds)
    campaign.judge(rule)
