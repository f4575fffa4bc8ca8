"""The workflow cases of scripts/bench: an order saga that sends three commands to aggregates."""

import argparse
import json
import pathlib
import shutil
import statistics
import time
from typing import Any, NamedTuple

from live import Running
from network import network
from steady import MEMORY_GOAL, limit, peak_mib, ratio, recording_server

HERE = pathlib.Path(__file__).parent
CLIENTS = ["/usr/bin/python3", HERE / "workflow_clients.py"]
EVENTS_PER_ORDER = 10  # --events 100000 means 10,000 orders
RATE, WINDOW = 20, 6  # orders per second, and seconds, of the live part
WARM_ORDERS = 200  # before the live part of one-order
HISTORY = 5000  # events that the busy stream already has
DISTANCE_US = 1000  # the round trip time of the distance cases
STYLES = ("dispatch", "steps", "busy")  # see workflow_saga.lua
COMMITS = "SELECT aggregate_type, aggregate_id, xmin FROM event_store"

Reports = list[dict[str, Any]]


class Result(NamedTuple):
    rate: float  # orders per second from a backlog
    delay: float  # median ms from an order's commit to its shipment's
    peak: float = 0  # MiB of the largest process
    trips: float = 0  # round trips per order of the backlog, at a distance


def event(kind: str, key: str, name: str) -> str:
    return json.dumps({"aggregate_type": kind, "aggregate_id": key, "type": name,
                       "payload": {"order": key}}) + "\n"


def prepare(bench: Any, db: Any, style: str, orders: int,
            program: pathlib.Path | None = None) -> None:
    """Creates the application, and the database "workflow" with a backlog of orders."""
    folder = bench.WORK / "app-workflow"
    shutil.rmtree(folder, ignore_errors=True)
    (folder / "handlers").mkdir(parents=True)
    (folder / "moontide.conf.lua").write_text(
        f"return {{ workers = {1 if db.name == 'sqlite' else 2} }}")
    (folder / "handlers/order.lua").write_text(
        f'local STYLE = "{style}"\n' + (HERE / "workflow_saga.lua").read_text())
    db.create("workflow")
    history = event("stock", "all", "Reserved") * HISTORY if style == "busy" else ""
    backlog = "".join(event("order", f"b{n}", "Placed") for n in range(orders))
    bench.must([program or bench.MOONTIDE, *bench.host(db, "workflow", "workflow", "append")[1:]],
               input=history + backlog)
    if orders:
        db.analyze("workflow")
    db.settle("workflow")


def commit_delay(db: Any, name: str, commits: str) -> float:
    """`commits` is a query for the step, the order and the transaction of each row."""
    return float(db.rows(name, f"""
        WITH c (step, id, xid) AS ({commits})
        SELECT percentile_cont(0.5) WITHIN GROUP (ORDER BY 1000 * extract(epoch FROM
               pg_xact_commit_timestamp(last.xid) - pg_xact_commit_timestamp(first.xid)))
          FROM c AS first JOIN c AS last USING (id)
         WHERE first.step = 'order' AND last.step = 'shipment' AND id LIKE 'live%'"""))


def command_of(bench: Any, db: Any, style: str, url: str) -> list[Any]:
    if style == "bare":
        return [*CLIENTS, "bare", url]
    return [*bench.host(db, "workflow", "workflow", "run")[:-1], url]


def process(bench: Any, db: Any, style: str, orders: int, delay_us: int) -> Result:
    prepare(bench, db, style, orders)
    url = db.url("workflow")
    with network(bench, url, delay_us) as far:
        bench.wait_until_quiet(bench.QUIET_LIMIT)
        start = time.monotonic()
        with Running(bench, command_of(bench, db, style, far.url)) as program:
            end = float(bench.must([*CLIENTS, "await", url, orders]))
            trips = far.round_trips() / orders
            db.analyze("workflow")
            polled = bench.must([*CLIENTS, "order", url, RATE, WINDOW]).split()
            peak = max(map(peak_mib, program.pids()))
    delay = (commit_delay(db, "workflow", COMMITS) if db.name == "postgres" else
             statistics.median(map(float, polled)))
    return Result(orders / (end - start), delay, peak, trips)


def figures(name: str, results: list[Result], bare: list[Result] | None = None) -> dict[str, Any]:
    rates, delays = [found.rate for found in results], [found.delay for found in results]
    rate, delay = statistics.median(rates), statistics.median(delays)
    text = (f"{rate:,.0f} orders/s [{min(rates):,.0f}..{max(rates):,.0f}],"
            f" p50 {delay:.1f} ms [{min(delays):.1f}..{max(delays):.1f}]")
    if results[0].trips:
        text += f", {statistics.median(found.trips for found in results):.2f} round trips per order"
    report = {"name": name, "rate": rate, "p50": delay, "goal": None, "text": text}
    if bare:
        shares = [one.rate / other.rate for one, other in zip(results, bare)]
        share = statistics.median(shares)
        report |= {"ratio": share, "goal": 0.7, "reached": share >= 0.7,
                   "text": f"{text}; {share:.2f} [{min(shares):.2f}..{max(shares):.2f}]"
                           " of the bare rate; goal 0.7"}
    return report


def measure(bench: Any, options: argparse.Namespace, db: Any, delay_us: int) -> Reports:
    case = "distance" if delay_us else "workflow"
    orders = max(1, options.events // EVENTS_PER_ORDER)
    found: dict[str, list[Result]] = {style: [] for style in STYLES}
    bare = []
    for _ in range(options.rounds):
        if db.name == "postgres":
            bare.append(process(bench, db, "bare", orders, delay_us))
        for style, results in found.items():
            results.append(process(bench, db, style, orders, delay_us))
    reports = [figures(f"{case}-{style}", results,
                       bare if style == "dispatch" and not delay_us else None)
               for style, results in found.items()]
    if bare:
        delays = [(one.delay, other.delay) for one, other in zip(found["dispatch"], bare)]
        reports += [figures(f"{case}-bare", bare),
                    ratio(f"{case}-p50", "{:.1f} ms, bare {:.1f}", delays, 1.5)]
    peaks = [result.peak for results in found.values() for result in results]
    return [*reports, limit(f"{case}-memory", "peak MiB of a process", [max(peaks)], MEMORY_GOAL)]


def workflow(bench: Any, options: argparse.Namespace, db: Any, delay_us: int = 0) -> Reports:
    if db.name != "postgres":
        return measure(bench, options, db, delay_us)
    with recording_server(bench, statements=False) as (own, _):
        return measure(bench, options, own, delay_us)


def two_steps(bench: Any, db: Any, program: pathlib.Path) -> float:
    """Returns the median ms from the saga's first command to the shipment. Both events get their
    time equally long before their commits, so no client has to poll for them."""
    prepare(bench, db, "dispatch", WARM_ORDERS, program)
    with Running(bench, [program, *bench.host(db, "workflow", "workflow", "run")[1:]]):
        bench.must([*CLIENTS, "await", db.url("workflow"), WARM_ORDERS])
        bench.wait_until_quiet(bench.QUIET_LIMIT)
        delays = bench.must([*CLIENTS, "steps", db.url("workflow"), RATE, WINDOW])
    return statistics.median(map(float, delays.split()))


def one_order(bench: Any, options: argparse.Namespace, db: Any) -> Reports:
    if db.name != "mysql" or not options.baseline:
        bench.say("one-order is not run: it needs MariaDB and --baseline")
        return []
    pairs = [(two_steps(bench, db, bench.MOONTIDE), two_steps(bench, db, options.baseline))
             for _ in range(options.rounds)]
    return [ratio("one-order", "{:.1f} ms, baseline {:.1f}", pairs, 0.7)]


def distance(bench: Any, options: argparse.Namespace, db: Any) -> Reports:
    return [] if db.name == "sqlite" else workflow(bench, options, db, DISTANCE_US)
