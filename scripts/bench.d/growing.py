"""The cases `copy` and `tenants` of scripts/bench. `bench` is that program as a module."""

import argparse
import statistics
import time
from typing import Any

import live

COPY_GOAL = 0.5
TENANTS, SETTLE_SECONDS, IDLE_SECONDS = 19, 15, 30
REPORT = """local m = require "moontide"
local all, topics = {}, {}
for i = 1, %d do
  all[i] = m.source("t" .. i) { database = "t" .. i, layout = "moontide" }
  topics[i] = "table:t" .. i
end
all[#all + 1] = m.projection "totals" { source = topics,
  on = { ["*"] = function(state) state.n = (state.n or 0) + 1 end } }
return all
"""


def copy(bench: Any, options: argparse.Namespace, db: Any) -> list[dict[str, Any]]:
    """psql loads a finished file, while Moontide also reads the source and verifies both."""
    if db.name != "postgres":
        return []
    events, rows = max(options.events, 500_000), bench.WORK / "events.copy"
    sqlite = bench.Sqlite()
    source = bench.with_events(sqlite, "keyed", bench.stream(events), "copy")
    ratios, runs = [], []
    for _ in range(options.rounds):
        db.create("copy")
        runs.append(bench.measured(bench.host(sqlite, "keyed", source, "copy",
                                              "--to", db.url("copy"))))
        db.psql(db.url("copy"), f"\\copy event_store TO '{rows}'", "TRUNCATE event_store")
        plain = bench.measured(["psql", db.url("copy"), "-Xc", f"\\copy event_store FROM '{rows}'"])
        ratios.append(plain.seconds / runs[-1].seconds)
    db.drop("copy")
    ratio, rate = statistics.median(ratios), events / statistics.median(r.seconds for r in runs)
    return [{"name": "copy", "what": "events copied from SQLite per second",
             "text": (f"{rate:,.0f} events/s in {max(r.peak for r in runs) / 2**20:.0f} MiB, "
                      f"{ratio:.2f} of psql's \\copy; goal {COPY_GOAL}"),
             "ratio": ratio, "goal": COPY_GOAL, "reached": ratio >= COPY_GOAL}]


def idle_cost(bench: Any, db: Any, command: list[Any], name: str,
              goal: tuple[int, int]) -> dict[str, Any]:
    def ask(what: str) -> int:
        return int(db.psql(db.server, f"SELECT {what} WHERE datname = 'bench_tenants'"))

    transactions = "xact_commit + xact_rollback FROM pg_stat_database"
    with live.Running(bench, [*command, "--listen", "127.0.0.1:0"]) as host:
        host.until_it_says("listening on")
        time.sleep(SETTLE_SECONDS)
        before, began, counts = ask(transactions), time.monotonic(), []
        while time.monotonic() - began < IDLE_SECONDS:
            counts.append(ask("count(*) FROM pg_stat_activity"))
            time.sleep(0.05)
        rate = (ask(transactions) - before) / (time.monotonic() - began)
    held = statistics.median_high(counts)
    return {"name": name, "what": "connections and transactions of an idle host with HTTP",
            "text": (f"{held} connections, briefly {max(counts)}, and {rate:.0f} transactions/s; "
                     f"goal {goal[0]} and {goal[1]}"),
            "connections": held, "rate": rate, "goal": goal[0],
            "reached": held <= goal[0] and rate <= goal[1]}


def tenants(bench: Any, _options: argparse.Namespace, db: Any) -> list[dict[str, Any]]:
    if db.name != "postgres":
        return []
    folder = bench.WORK / "app-report"
    urls = [f"{db.url('tenants')}?options=-csearch_path%3Dt{i}" for i in range(TENANTS + 1)]

    def command(kind: str, url: str, *words: Any) -> list[Any]:
        return [bench.MOONTIDE, *words, "--database", url,
                "--config", bench.WORK / f"app-{kind}/moontide.conf.lua"]

    db.create("tenants")
    db.psql(urls[0], *(f"CREATE SCHEMA t{i}" for i in range(TENANTS + 1)))
    for url in urls[1:]:
        bench.must(command("keyed", url, "append", bench.stream(100)))
        bench.must(command("keyed", url, "run", "--until-idle"))
    (folder / "handlers").mkdir(parents=True, exist_ok=True)
    (folder / "handlers/report.lua").write_text(REPORT % TENANTS)
    databases = ", ".join(f't{i} = "{url}"' for i, url in enumerate(urls))
    (folder / "moontide.conf.lua").write_text(f"return {{ databases = {{ {databases} }} }}\n")
    tenant = command("keyed", urls[1], "run", "--workers", 1)
    report = command("report", urls[0], "run", "--workers", 2)
    reports = [idle_cost(bench, db, tenant, "tenant", (4, 100)),
               idle_cost(bench, db, report, "report", (20, 100))]
    db.drop("tenants")
    return reports
