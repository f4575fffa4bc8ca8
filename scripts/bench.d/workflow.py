"""The workflow cases of scripts/bench: an order saga that sends three commands to aggregates."""

import argparse
import json
import pathlib
import shutil
import statistics
import time
from collections.abc import Callable
from typing import Any, NamedTuple

from live import Running
from steady import MEMORY_GOAL, limit, peak_mib, ratio, recording_server

HERE = pathlib.Path(__file__).parent
CLIENTS = ["/usr/bin/python3", HERE / "workflow_clients.py"]
EVENTS_PER_ORDER = 10  # --events 100000 means 10,000 orders
RATE, WINDOW = 20, 6  # orders per second, and seconds, of the live part
HISTORY = 5000  # events that the busy stream already has
PEER_ORDERS = 2000
STYLES = ("dispatch", "steps", "busy")  # see workflow_saga.lua

Reports = list[dict[str, Any]]


class Result(NamedTuple):
    rate: float  # orders per second from a backlog
    delay: float  # median ms from an order's commit to its shipment's
    peak: float = 0  # MiB of the largest process


def event(kind: str, key: str, name: str) -> str:
    return json.dumps({"aggregate_type": kind, "aggregate_id": key, "type": name,
                       "payload": {"order": key}}) + "\n"


def prepare(bench: Any, db: Any, style: str, orders: int) -> None:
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
    bench.must(bench.host(db, "workflow", "workflow", "append"), input=history + backlog)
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


def process(bench: Any, db: Any, style: str, orders: int, bare: bool = False) -> Result:
    prepare(bench, db, style, orders)
    url = db.url("workflow")
    command = [*CLIENTS, "bare", url] if bare else bench.host(db, "workflow", "workflow", "run")
    bench.wait_until_quiet(bench.QUIET_LIMIT)
    start = time.monotonic()
    with Running(bench, command) as program:
        end = float(bench.must([*CLIENTS, "await", url, orders]))
        db.analyze("workflow")
        polled = bench.must([*CLIENTS, "order", url, RATE, WINDOW]).split()
        peak = max(map(peak_mib, program.pids()))
    if db.name != "postgres":
        return Result(orders / (end - start), statistics.median(map(float, polled)), peak)
    commits = "SELECT aggregate_type, aggregate_id, xmin FROM event_store"
    return Result(orders / (end - start), commit_delay(db, "workflow", commits), peak)


def figures(name: str, results: list[Result], bare: list[Result] | None = None) -> dict[str, Any]:
    rates = [found.rate for found in results]
    rate, delay = statistics.median(rates), statistics.median(found.delay for found in results)
    text = f"{rate:,.0f} orders/s [{min(rates):,.0f}..{max(rates):,.0f}], p50 {delay:.1f} ms"
    report = {"name": f"workflow-{name}", "rate": rate, "p50": delay, "goal": None, "text": text}
    if bare:
        shares = [one.rate / other.rate for one, other in zip(results, bare)]
        share = statistics.median(shares)
        report |= {"ratio": share, "goal": 0.5, "reached": share >= 0.5,
                   "text": f"{text}; {share:.2f} [{min(shares):.2f}..{max(shares):.2f}]"
                           " of the bare rate; goal 0.5"}
    return report


def measure(bench: Any, options: argparse.Namespace, db: Any) -> Reports:
    orders = max(1, options.events // EVENTS_PER_ORDER)
    found: dict[str, list[Result]] = {style: [] for style in STYLES}
    bare = []
    for _ in range(options.rounds):
        if db.name == "postgres":
            bare.append(process(bench, db, "dispatch", orders, bare=True))
        for style, results in found.items():
            results.append(process(bench, db, style, orders))
    reports = [figures(style, results, bare if style == "dispatch" else None)
               for style, results in found.items()]
    if bare:
        delays = [(one.delay, other.delay) for one, other in zip(found["dispatch"], bare)]
        reports += [figures("bare", bare),
                    ratio("workflow-p50", "{:.1f} ms, bare {:.1f}", delays, 2)]
    peaks = [result.peak for results in found.values() for result in results]
    return [*reports, limit("workflow-memory", "peak MiB of a process", [max(peaks)], MEMORY_GOAL)]


def workflow(bench: Any, options: argparse.Namespace, db: Any) -> Reports:
    if db.name != "postgres":
        return measure(bench, options, db)
    with recording_server(bench, statements=False) as (own, _):
        return measure(bench, options, own)


# --- peers --------------------------------------------------------------------

Peer = Callable[[str, str], list[Any]]  # the command for a URL and a mode


def install_axon(bench: Any) -> Peer:
    folder = bench.WORK / "axon"
    shutil.copytree(HERE / "peers/axon", folder, dirs_exist_ok=True)
    bench.must(["mvn", "-q", "-B", "compile", "dependency:copy-dependencies"], cwd=folder)
    path = f"{folder}/target/classes:{folder}/target/dependency/*"
    return lambda url, mode: ["java", "-cp", path, "Orders", url, mode]


def install_dbos(bench: Any) -> Peer:
    folder = bench.WORK / "dbos"
    bench.must(["python3", "-m", "venv", folder])
    bench.must([folder / "bin/pip", "install", "-q", "-r", HERE / "peers/requirements.txt"])
    return lambda url, mode: [folder / "bin/python", HERE / "peers/dbos_orders.py", url, mode]


def run_peer(bench: Any, db: Any, peer: Peer, commits: str) -> Result:
    def run(mode: str, *numbers: int) -> str:
        db.create("peer")
        bench.wait_until_quiet(bench.QUIET_LIMIT)
        return str(bench.must([*peer(db.url("peer"), mode), *numbers]))

    rate = float(run("backlog", PEER_ORDERS).split("rate ")[1].split()[0])
    run("live", RATE * WINDOW, RATE)
    return Result(rate, commit_delay(db, "peer", commits))


def peers(bench: Any, options: argparse.Namespace, db: Any) -> Reports:
    if db.name != "postgres":
        return []
    programs = {
        "axon": (install_axon(bench), "SELECT split_part(aggregateidentifier, ':', 1),"
                 " split_part(aggregateidentifier, ':', 2), xmin FROM domainevententry"),
        "dbos": (install_dbos(bench), "SELECT step, id, xmin FROM done"),
    }
    found: dict[str, list[Result]] = {name: [] for name in ("moontide", *programs)}
    with recording_server(bench, statements=False) as (own, _):
        for _ in range(options.rounds):
            found["moontide"].append(process(bench, own, "dispatch", PEER_ORDERS))
            for name, program in programs.items():
                found[name].append(run_peer(bench, own, *program))
    return [figures(name, results) for name, results in found.items()]
