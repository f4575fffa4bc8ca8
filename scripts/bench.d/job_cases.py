"""The job cases of scripts/bench: other queues, many finished or scheduled jobs, a slow service."""

import argparse
import contextlib
import http.server
import json
import os
import pathlib
import shutil
import sqlite3
import statistics
import subprocess
import threading
import time
from typing import Any

import live

KEYS, HISTORY, WAITING = 10_000, 1_000_000, 200
LATER = 1_000_000
IDLE_MARGIN = 0.002  # of a core; two clock ticks in ten seconds
WORKERS = 2  # the other queues use eight connections or more
MEMORY_GOAL = 96 * 2**20
PACKAGES = ("pg-boss@12.40.0", "graphile-worker@0.18.0")
TOTALS = """CREATE TABLE IF NOT EXISTS totals
    (account VARCHAR(64) PRIMARY KEY, total BIGINT NOT NULL);"""
SCRIPT = """local moontide = require "moontide"
local t = moontide.types
return {
  moontide.event_type "Added" { store = "typed",
    fields = { account = t.text(), amount = t.integer() } },
  moontide.listener "add" { delivery = "deferred", tables = "totals.sql", %s
    on = { Added = function(event, ctx)
      %s
      ctx:upsert("totals", { account = event.payload.account },
        { total = moontide.add(event.payload.amount) })
    end } },
}"""
FINISHED = f"""
    WITH events AS (
        INSERT INTO typed_added (event_id, event_stored, event_size, occurred_at, occurred_at_nanos)
        SELECT lpad(to_hex(n), 32, '0')::uuid, now(), 30, now(), 0
          FROM generate_series(1, {HISTORY}) AS n RETURNING event_id)
    INSERT INTO MOONTIDE_JOBS
           (id, listener, event_type, event_id, event_size, created_at, status, due_at)
    SELECT event_id, 'add', 'Added', event_id, 30, now(), 'done', now() FROM events"""

Report = dict[str, Any]


def prepare(bench: Any, db: Any, option: str = "", call: str = "") -> None:
    folder = bench.WORK / "app-jobs"
    (folder / "handlers").mkdir(parents=True, exist_ok=True)
    (folder / "moontide.conf.lua").write_text('return { http = { allow = { "127.0.0.1" } } }')
    (folder / "handlers/add.lua").write_text(SCRIPT % (option, call))
    (folder / "totals.sql").write_text(TOTALS)
    bench.new_database(db, "jobs", "jobs")


def verify(db: Any, database: str, count: int) -> None:
    total = db.rows(database, "SELECT sum(total) FROM totals")
    if int(total[0][0] if db.name == "sqlite" else total) != sum(range(count)):
        raise SystemExit("bench: the jobs gave a wrong total")


def emit(bench: Any, db: Any, database: str, count: int, *options: str) -> None:
    path = bench.WORK / "app-jobs/events.ndjson"
    with open(path, "w", encoding="utf-8") as out:
        for n in range(count):
            payload = {"account": f"a{n % KEYS}", "amount": n}
            print(json.dumps({"type": "Added", "payload": payload}), file=out)
    bench.must(bench.host(db, "jobs", database, "emit", *options, path))
    db.analyze(database)
    db.settle(database)


def run_host(bench: Any, db: Any, database: str, count: int) -> Any:
    if db.name == "sqlite":
        with contextlib.closing(sqlite3.connect(db.path(database), isolation_level=None)) as file:
            file.execute("DELETE FROM totals")
    else:
        db.rows(database, "TRUNCATE totals")
    emit(bench, db, database, count)
    bench.wait_until_quiet(bench.QUIET_LIMIT)
    command = bench.host(db, "jobs", database, "run", "--until-idle")
    began = time.perf_counter()
    hosts = [subprocess.Popen(command) for _ in range(1 if db.name == "sqlite" else WORKERS)]
    ends = [os.wait4(host.pid, 0) for host in hosts]
    seconds = time.perf_counter() - began
    if any(status for _, status, _ in ends):
        raise SystemExit("bench: a host failed")
    verify(db, database, count)
    return bench.Measured(seconds, sum(use.ru_utime + use.ru_stime for _, _, use in ends),
                          max(use.ru_maxrss for _, _, use in ends) * 1024)


def install_queues(bench: Any) -> list[pathlib.Path]:
    """Returns the command that runs another queue."""
    tools = pathlib.Path(bench.must([bench.ROOT / "scripts/lib/conda", "nodejs=24"]).split()[-1])
    folder = bench.WORK / "job-queues"
    folder.mkdir(exist_ok=True)
    if not (folder / "package-lock.json").exists():
        bench.must([tools / "bin/npm", "install", "--ignore-scripts", "--no-audit", "--prefix",
                    folder, *PACKAGES],
                   env={**os.environ, "PATH": f"{tools}/bin:{os.environ['PATH']}"})
    return [tools / "bin/node", shutil.copy(bench.BENCH_D / "job_queues.mjs", folder)]


def memory(name: str, results: list[Any]) -> Report:
    peak = max(one.peak for one in results)
    return {"name": f"{name}-memory", "what": "peak resident memory", "peak": peak,
            "text": f"{peak / 2**20:.1f} MiB; goal below {MEMORY_GOAL >> 20} MiB",
            "goal": MEMORY_GOAL, "reached": peak < MEMORY_GOAL}


def queues(bench: Any, options: argparse.Namespace, db: Any) -> list[Report]:
    if db.name != "postgres":
        return []
    command, count = install_queues(bench), options.events
    goals = {"pg-boss": 3, "graphile-worker": 3, "pg-boss-bulk": None}
    seconds: dict[str, list[float]] = {name: [] for name in goals}
    own, reports = [], []
    prepare(bench, db)
    for _ in range(options.rounds):
        own.append(run_host(bench, db, bench.fresh(db, "jobs", "host"), count))
        for name in goals:
            url = db.url(bench.fresh(db, "jobs", "bare"))
            bench.wait_until_quiet(bench.QUIET_LIMIT)
            seconds[name].append(float(bench.must([*command, name, url, count, KEYS]).split()[-1]))
            verify(db, "bare", count)
    rate = count / statistics.median(one.seconds for one in own)
    for name, goal in goals.items():
        ratio = statistics.median(other / one.seconds for one, other in zip(own, seconds[name]))
        reports.append({"name": name, "what": f"jobs against {name}", "ratio": ratio, "goal": goal,
                        "text": f"{rate:,.0f}/s against "
                                f"{count / statistics.median(seconds[name]):,.0f}/s: {ratio:.2f}",
                        "reached": None if goal is None else ratio >= goal})
    return [*reports, memory("jobs", own)]


def history(bench: Any, options: argparse.Namespace, db: Any) -> list[Report]:
    if db.name != "postgres":
        return []
    prepare(bench, db)
    db.rows(bench.fresh(db, "jobs", "host"), FINISHED)
    case = bench.Case("job-history", f"with {HISTORY:,} finished jobs against none", 0.8)
    for pair in bench.interleave(
            options.rounds, lambda: run_host(bench, db, "host", options.events),
            lambda: run_host(bench, db, bench.fresh(db, "jobs", "bare"), options.events)):
        case.add(*pair)
    return [case.report(options.events), memory(case.name, case.host)]


def idle_share(bench: Any, db: Any, database: str, seconds: int) -> float:
    """The share of a core that an idle host uses, with its PostgreSQL sessions."""
    with live.Running(bench, bench.host(db, "jobs", database, "run")) as host:
        time.sleep(5)  # until the pauses between polls have grown
        server = live.counters(db, database)
        pids = {*host.pids(), *(server[1] if server else ())}
        before = live.processor_seconds(pids)
        time.sleep(seconds)
        if host.process.poll() is not None:
            raise SystemExit("bench: a host failed")
        return float(live.processor_seconds(pids) - before) / seconds


def later(bench: Any, options: argparse.Namespace, db: Any) -> list[Report]:
    prepare(bench, db)
    emit(bench, db, bench.fresh(db, "jobs", "host"), LATER, "--after", "30d", "--batch", "10000")
    what = f"with {LATER:,} scheduled jobs against none"
    seconds = 30 if options.rounds > 1 else 10
    full, empty = (idle_share(bench, db, name, seconds) for name in ("host", "jobs"))
    case = bench.Case("job-later", what, 0.8)
    for pair in bench.interleave(
            options.rounds, lambda: run_host(bench, db, "host", options.events),
            lambda: run_host(bench, db, bench.fresh(db, "jobs", "bare"), options.events)):
        case.add(*pair)
    return [case.report(options.events), memory(case.name, case.host),
            {"name": "job-later-idle", "what": f"an idle host {what}", "processor": full,
             "text": f"{full:.2%} of a core against {empty:.2%}", "goal": empty + IDLE_MARGIN,
             "reached": full <= empty + IDLE_MARGIN}]


class SlowService(http.server.ThreadingHTTPServer):
    request_queue_size = 256


class SlowHandler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self) -> None:
        time.sleep(0.5)
        self.send_response_only(204)
        self.end_headers()


def calls(bench: Any, options: argparse.Namespace, db: Any) -> list[Report]:
    if db.name != "postgres":
        return []
    with SlowService(("127.0.0.1", 0), SlowHandler) as service:
        threading.Thread(target=service.serve_forever, daemon=True).start()
        prepare(bench, db, "concurrency = 50,",
                f'ctx:http {{ url = "http://127.0.0.1:{service.server_port}" }}')
        results = [run_host(bench, db, "jobs", WAITING) for _ in range(options.rounds)]
        service.shutdown()
    took = statistics.median(one.seconds for one in results)
    return [{"name": "job-calls", "what": f"{WAITING} calls of 500 ms, 50 at a time",
             "seconds": took, "text": f"{took:.2f} s; goal 4 s", "goal": 4, "reached": took <= 4},
            memory("job-calls", results)]
