"""The case `archive` of scripts/bench: the speed and memory of `moontide archive`, and on
PostgreSQL the delay of a live projection beside it. `bench` is that program as a module."""

import argparse
import json
import pathlib
import subprocess
from typing import Any

import live

STREAM = 20  # events
RATE_GOAL = 20_000
LATENCY_GOAL = 2.0
SAMPLES, PAUSE_MS = 500, 2
TILL = 'return require("moontide").aggregate "bench.till" { closes = true, apply = {} }\n'


def fill(bench: Any, db: Any, database: str, events: int) -> None:
    """Streams overlap, so that the events of one stream are not neighbours in the table."""
    folder = pathlib.Path(bench.WORK / "app-till")
    (folder / "handlers").mkdir(parents=True, exist_ok=True)
    (folder / "handlers/till.lua").write_text(TILL)
    (folder / "moontide.conf.lua").write_text('return { application = "till" }\n')
    with open(folder / "events.ndjson", "w", encoding="utf-8") as out:
        for number in range(events // (100 * STREAM) * 100 * STREAM):
            group, place = divmod(number, 100 * STREAM)
            print(json.dumps({
                "aggregate_type": "bench.till", "aggregate_id": f"T-{group}-{place % 100}",
                "type": "stream.Closed" if place // 100 == STREAM - 1 else "till.Sold",
                "payload": {"cents": number, "note": "x" * 150}}), file=out)
    bench.must(bench.host(db, "till", database, "append", folder / "events.ndjson"))
    bench.must(bench.host(db, "keyed", database, "run", "--until-idle"))
    db.analyze(database)


def command(bench: Any, db: Any, database: str) -> list[str]:
    (bench.WORK / "bench.archive").unlink(missing_ok=True)
    return [str(word) for word in bench.host(db, "till", database, "archive", "--closed-before",
                                             "1ms", "--to", bench.WORK / "bench.archive")]


def speed(bench: Any, db: Any, events: int) -> dict[str, Any]:
    database = bench.new_database(db, "keyed", "archive")
    fill(bench, db, database, events)
    out = bench.measured(command(bench, db, database))
    back = bench.measured(bench.host(db, "till", database, "archive", "--restore",
                                     bench.WORK / "bench.archive"))
    db.drop(database)
    rate = events / out.seconds
    return {"name": f"archive-{events}", "what": "events archived per second",
            "text": (f"{rate:,.0f} events/s in {out.peak / 2**20:.0f} MiB; restored at "
                     f"{events / back.seconds:,.0f} events/s; goal {RATE_GOAL:,} on PostgreSQL"),
            "rate": rate, "peak": out.peak, "goal": RATE_GOAL,
            "reached": rate >= RATE_GOAL or db.name != "postgres"}


def delays(bench: Any, db: Any, events: int, archives: bool) -> list[float]:
    """Samples while events are being deleted, which is the phase that writes."""
    database = live.prepared(bench, db, "archive")
    fill(bench, db, database, events)
    host_command = [word for word in bench.host(db, "keyed", database, "run") if word != "--quiet"]
    deleting = "SELECT count(*) FROM moontide_archives WHERE state = 'deleting'"
    with live.Running(bench, host_command) as host:
        host.until_it_says("running 1 consumer")
        with subprocess.Popen(command(bench, db, database) if archives else ["true"]) as archiver:
            host.until(lambda: archiver.poll() is not None or int(db.rows(database, deleting)),
                       "file")
            words = bench.must([bench.WORK / "postgres_latency", db.bare(database), "host",
                                SAMPLES, PAUSE_MS]).split()
            if archives and archiver.poll() is not None:
                raise SystemExit("bench: the archive ended before the samples; use more --events")
    db.drop(database)
    return [float(word) for word in words]


def archive(bench: Any, options: argparse.Namespace, db: Any) -> list[dict[str, Any]]:
    events = max(options.events, 200_000)
    reports = [speed(bench, db, count) for count in (events // 10, events)]
    if db.name != "postgres":
        return reports
    alone, beside = (delays(bench, db, 2 * events, archives) for archives in (False, True))
    ratio = max(beside[0] / alone[0], beside[1] / alone[1])
    return [*reports, {
        "name": "archive-latency", "what": "delay of a live projection beside an archive",
        "text": (f"p50 {beside[0]:.2f} ms against {alone[0]:.2f} ms, p99 {beside[1]:.2f} ms "
                 f"against {alone[1]:.2f} ms; goal {LATENCY_GOAL:.0f} times each"),
        "ratio": ratio, "goal": LATENCY_GOAL, "reached": ratio <= LATENCY_GOAL}]
