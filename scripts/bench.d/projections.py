"""Projection cases of scripts/bench: a balance and a count per account, against other programs.

All contenders read the same stored events into new tables, and every row is checked.
"""

import argparse
import json
import pathlib
import random
import shutil
import uuid
from collections.abc import Callable
from functools import partial
from typing import Any

ACCOUNTS = 10_000
EMMETT_EVENTS = 2_000
MEMORY_GOAL = 96 * 2**20

TABLE = """CREATE TABLE IF NOT EXISTS {} (read_model_id VARCHAR(255) NOT NULL PRIMARY KEY,
    balance BIGINT NOT NULL, events BIGINT NOT NULL);"""
KEYED = """local moontide = require "moontide"
local t = moontide.types
local function add(state, amount)
  state.balance, state.events = state.balance + amount, state.events + 1
end
return moontide.projection "NAME" { %s,
  initial = function() return { balance = 0, events = 0 } end,
  on = { Deposited = function(state, event) add(state, event.payload.amount) end,
         Withdrawn = function(state, event) add(state, -event.payload.amount) end } }"""
INDEXED = KEYED % "fields = { balance = t.integer {}, events = t.integer {} }"
UNINDEXED = INDEXED.replace("{}", "{ index = false }")
BY = KEYED % 'key = moontide.by "account"'
SQL = """local moontide = require "moontide"
local function add(ctx, amount)
  ctx:upsert("NAME", { read_model_id = ctx.key },
    { balance = moontide.add(amount), events = moontide.add(1) })
end
return moontide.sql_projection "NAME" { tables = "NAME.sql",
  on = { Deposited = function(event, ctx) add(ctx, event.payload.amount) end,
         Withdrawn = function(event, ctx) add(ctx, -event.payload.amount) end } }"""

Totals = dict[str, list[int]]
Reports = list[dict[str, Any]]


def generate(path: pathlib.Path, count: int, accounts: int) -> Totals:
    """Writes events of random accounts, or one event each. Returns the expected rows."""
    rng = random.Random(1)
    ids = [str(uuid.UUID(int=rng.getrandbits(128))) for _ in range(accounts)]
    totals: Totals = {}
    with open(path, "w") as out:
        for n in range(count):
            key = ids[n] if accounts == count else rng.choice(ids)
            amount, withdrawn = rng.randrange(1, 50_000), rng.random() < 0.25
            total = totals.setdefault(key, [0, 0])
            total[0] += -amount if withdrawn else amount
            total[1] += 1
            out.write(f'{{"aggregate_type":"account","aggregate_id":"{key}",'
                      f'"type":"{"Withdrawn" if withdrawn else "Deposited"}",'
                      f'"metadata":{{"correlation":"{n:018x}","user":"u{n % 500}"}},'
                      f'"payload":{{"account":"{key}","amount":{amount},"currency":"EUR",'
                      f'"reference":"ref-{n:08x}","channel":"web","note":"bank transfer"}}}}\n')
    return totals


class Store:
    """A database with events, and the contenders that project them. The baseline needs its own,
    because its schema may differ."""

    def __init__(self, bench: Any, options: argparse.Namespace, db: Any, accounts: int,
                 baseline: bool = False) -> None:
        self.bench, self.options, self.db = bench, options, db
        self.program = options.baseline if baseline else bench.MOONTIDE
        self.name = f"{'baseline' if baseline else 'accounts'}_{accounts}_{options.events}"
        self.folder = bench.WORK / "app-accounts"
        self.events = bench.WORK / f"{self.name}.ndjson"
        self.totals = generate(self.events, options.events, accounts)
        self.fill()

    def command(self, *words: object) -> list[object]:
        return [self.program, *self.bench.host(self.db, "accounts", self.name, *words)[1:]]

    def declare(self, script: str, copies: int) -> list[str]:
        shutil.rmtree(self.folder, ignore_errors=True)
        (self.folder / "handlers").mkdir(parents=True)
        (self.folder / "moontide.conf.lua").write_text("return {}")
        # Scripts that share no declaration with the previous ones would be refused.
        (self.folder / "handlers/shared.lua").write_text(
            'return require("moontide").aggregate "unused" { apply = {} }')
        names = [f"t{uuid.uuid4().hex[:8]}" for _ in range(copies)]
        for name in names:
            (self.folder / f"handlers/{name}.lua").write_text(script.replace("NAME", name))
            (self.folder / f"{name}.sql").write_text(TABLE.format(name))
        return names

    def fill(self) -> None:
        self.declare(BY, 1)
        self.db.create(self.name)
        self.bench.must(self.command("append", self.events))
        self.db.analyze(self.name)
        self.db.rows(self.name, "CREATE TABLE peer_checkpoint AS SELECT 0 AS at")
        self.db.settle(self.name)

    def check_and_drop(self, table: str, totals: Totals, state: bool = False) -> None:
        value = "state" if state else "concat('[', balance, ',', events, ']')"
        rows = self.db.rows(self.name, f"SELECT concat('\"', read_model_id, '\":', {value}) "
                            f"FROM {table}")
        found = json.loads("{" + ",".join(rows.splitlines()) + "}")
        if state:
            found = {key: [row["balance"], row["events"]] for key, row in found.items()}
        if found != totals:
            raise SystemExit(f"bench: table {table} of {self.name} has wrong rows")
        self.db.rows(self.name, f"DROP TABLE {table}; TRUNCATE READ_MODEL_EPOCHS")

    def host(self, script: str, copies: int = 1) -> Any:
        names = self.declare(script, copies)
        # A child's peak would include the memory of this script, from before exec.
        peak = self.folder / "peak"
        result = self.bench.measured(["time", "-f%M", "-o", peak,
                                      *self.command("run", "--until-idle")])
        for name in names:
            self.check_and_drop(name, self.totals, state=script == BY)
        return result._replace(peak=int(peak.read_text()) * 1024)

    def peer(self, totals: Totals, *command: object) -> Any:
        """Node reports its own time, without startup. Fewer events are scaled up."""
        table = f"t{uuid.uuid4().hex[:8]}"
        self.db.rows(self.name, TABLE.format(table))
        result = self.bench.measured([*command, self.db.url(self.name), table])
        self.check_and_drop(table, totals)
        output = (self.bench.WORK / "last.log").read_text().split()
        scale = self.options.events / sum(events for _, events in totals.values())
        return result._replace(seconds=scale * (float(output[-1]) if output else result.seconds),
                               cpu=scale * result.cpu)

    def compare(self, runs: dict[str, Callable[[], Any]],
                pairs: list[tuple[str, str, float | None]]) -> Reports:
        results: dict[str, list[Any]] = {name: [] for name in runs}
        for number in range(self.options.rounds):
            for name in reversed(runs) if number % 2 else runs:
                results[name].append(runs[name]())
        reports = []
        for ours, other, goal in pairs:
            case = self.bench.Case(f"{ours}/{other}", f"{ours} against {other}", goal)
            for pair in zip(results[ours], results[other]):
                case.add(*pair)
            reports.append(case.report(self.options.events))
        peak = max(one.peak for one in results[pairs[0][0]])
        return [*reports, {"name": f"{pairs[0][0]}-memory", "what": "peak resident memory",
                           "text": f"{peak / 2**20:.1f} MiB; goal below {MEMORY_GOAL >> 20} MiB",
                           "goal": MEMORY_GOAL, "reached": peak < MEMORY_GOAL}]


def peers(bench: Any, options: argparse.Namespace, db: Any) -> Reports:
    if db.name != "postgres":
        return []
    folder = bench.WORK / "peers"
    shutil.copytree(bench.BENCH_D / "peers", folder, dirs_exist_ok=True)
    bench.must(["npm", "install", "--ignore-scripts", "--no-audit", "--no-fund"], cwd=folder)
    store = Store(bench, options, db, ACCOUNTS)
    few = generate(folder / "few.ndjson", EMMETT_EVENTS, ACCOUNTS)
    bench.must(["node", folder / "emmett.mjs", db.url(store.name), "-", folder / "few.ndjson"])
    return store.compare({
        "indexed": partial(store.host, INDEXED),
        "node": partial(store.peer, store.totals, "node", folder / "loop.mjs"),
        "unindexed": partial(store.host, UNINDEXED),
        "sql": partial(store.host, SQL),
        "c": partial(store.peer, store.totals, bench.WORK / "postgres_overlap"),
        "emmett": partial(store.peer, few, "node", folder / "emmett.mjs"),
    }, [("unindexed", "node", 1.3), ("indexed", "node", 1.1), ("sql", "node", None),
        ("sql", "c", 0.95), ("indexed", "emmett", None)])


# Script, number of projections, and the goal against revision f06b067.
BASELINE_CASES = {"indexed": (INDEXED, 1, 2.0), "upserts": (SQL, 1, 1.0), "ten": (BY, 10, 2.5),
                  "keys": (INDEXED, 1, 1.0)}


def against_baseline(name: str, bench: Any, options: argparse.Namespace, db: Any) -> Reports:
    if db.name == "sqlite" or not options.baseline:
        bench.say(f"{name} is not run: it needs a database server and --baseline")
        return []
    script, copies, goal = BASELINE_CASES[name]
    accounts = options.events if name == "keys" else ACCOUNTS
    store, other = (Store(bench, options, db, accounts, baseline) for baseline in (False, True))
    return store.compare({name: partial(store.host, script, copies),
                          "baseline": partial(other.host, script, copies)},
                         [(name, "baseline", goal)])


CASES = {"peers": peers, **{name: partial(against_baseline, name) for name in BASELINE_CASES}}
