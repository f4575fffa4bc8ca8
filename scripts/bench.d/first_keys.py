"""The by-first case of scripts/bench: moontide.by_first against moontide.by on the same events.

Every event names its customer, so both projections must give the same rows. They do not handle the
first event of a stream, so by_first has to look up every stream.
"""

import argparse
import pathlib
import random
import shutil
from typing import Any

GOAL = 0.6
CUSTOMERS = 2_000
EVENTS_PER_STREAM = 10
OPEN_STREAMS = 5_000

SCRIPT = """local moontide = require "moontide"
return moontide.projection "summary" { key = moontide.%s "customer",
  on = { Worked = function(state, event)
    state.minutes = (state.minutes or 0) + event.payload.minutes
  end } }"""
ROWS = "SELECT read_model_id, state FROM summary ORDER BY read_model_id"


def generate(path: pathlib.Path, count: int) -> None:
    """Writes interleaved streams, each of which begins with Opened."""
    rng = random.Random(1)
    streams: dict[int, tuple[int, int]] = {}  # slot -> number of the stream, events written
    with open(path, "w", encoding="utf-8") as out:
        for n in range(count):
            slot = rng.randrange(min(OPEN_STREAMS, count // 100 + 1))
            stream, written = streams.pop(slot, (n, 0))
            if written + 1 < EVENTS_PER_STREAM:
                streams[slot] = stream, written + 1
            out.write(f'{{"aggregate_type":"incident","aggregate_id":"incident-{stream:08x}",'
                      f'"type":"{"Worked" if written else "Opened"}",'
                      f'"payload":{{"customer":"C-{stream % CUSTOMERS}","minutes":{n % 60},'
                      f'"agent":"a{n % 50}","note":"called the customer"}}}}\n')


def by_first(bench: Any, options: argparse.Namespace, db: Any) -> list[dict[str, Any]]:
    events = bench.WORK / "incidents.ndjson"
    generate(events, options.events)
    sources = {}
    for kind in ("by", "by_first"):
        folder = bench.WORK / f"app-{kind}"
        shutil.rmtree(folder, ignore_errors=True)
        (folder / "handlers").mkdir(parents=True)
        (folder / "moontide.conf.lua").write_text("return {}")
        (folder / "handlers/summary.lua").write_text(SCRIPT % kind)
        sources[kind] = bench.with_events(db, kind, events, f"events_{kind}")

    def run(kind: str, database: str) -> Any:
        copy = bench.fresh(db, sources[kind], database)
        return bench.measured(bench.host(db, kind, copy, "run", "--until-idle"))

    case = bench.Case("by-first", "moontide.by_first against moontide.by", GOAL)
    for pair in bench.interleave(options.rounds, lambda: run("by_first", "host"),
                                 lambda: run("by", "bare")):
        case.add(*pair)
    rows = db.rows("host", ROWS)
    if not rows or rows != db.rows("bare", ROWS):
        raise SystemExit(f"bench: {db.name}, by-first: the projections have different rows")
    return [case.report(options.events)]
