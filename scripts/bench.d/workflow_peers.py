"""The order saga of workflow.py against Axon and DBOS, each with its best setting.

No figure includes startup. A rate counts from the moment when a running program gets its backlog
to the commit of the last shipment.

A peer runs during all rounds, so that the JVM stays warm. It reads requests, one per line:
URL ORDERS RATE SETTING. A RATE of 0 asks for a backlog. When the orders are shipped, the peer
disconnects and prints the Unix time at which it began with them.
"""

import argparse
import contextlib
import math
import re
import shutil
import subprocess
from collections.abc import Iterator
from functools import partial
from typing import Any, NamedTuple

from live import Running
from network import network
from steady import recording_server
from workflow import (CLIENTS, COMMITS, DISTANCE_US, HERE, RATE, Reports, Result, command_of,
                      commit_delay, figures, prepare)

EVENTS_PER_ORDER = 50  # --events 100000 means 2,000 orders
WINDOW = 4  # seconds of the live part
BACKLOG_SECONDS = 3  # a slow peer gets a smaller backlog, which takes about this long

# Each setting's description, and its words in a request.
AXON = {"tracking processor, 4 threads, polling every second": "tracking 4 1000",
        "tracking processor, 16 threads, polling every 100 ms": "tracking 16 100",
        "pooled processor, 8 threads, polling every 10 ms": "pooled 8 10"}
DBOS = {"1 process, 8 threads, direct calls": "1 8 0",
        "2 processes, 8 threads each, direct calls": "2 8 0",
        "2 processes, 16 threads each, a queue polled every 10 ms": "2 16 10"}


class Peer(NamedTuple):
    name: str
    version: str
    command: list[Any]
    commits: str  # see commit_delay
    settings: dict[str, str]
    warm_ups: int = 0  # backlogs that run first, for a JIT compiler


def install_axon(bench: Any) -> Peer:
    folder = bench.WORK / "axon"
    shutil.copytree(HERE / "peers/axon", folder, dirs_exist_ok=True)
    bench.must(["mvn", "-q", "-B", "compile", "dependency:copy-dependencies"], cwd=folder)
    version = re.findall(r"axon-configuration\S*\s*<version>([^<]+)",
                         (folder / "pom.xml").read_text())[0]
    return Peer("axon", f"Axon {version}, Java {bench.must(['java', '--version']).split()[1]}",
                ["java", "-cp", f"{folder}/target/classes:{folder}/target/dependency/*", "Orders"],
                "SELECT split_part(aggregateidentifier, ':', 1),"
                " split_part(aggregateidentifier, ':', 2), xmin FROM domainevententry", AXON, 2)


def install_dbos(bench: Any) -> Peer:
    folder, requirements = bench.WORK / "dbos", HERE / "peers/requirements.txt"
    python = folder / "bin/python"
    bench.must(["python3", "-m", "venv", folder])
    bench.must([folder / "bin/pip", "install", "-q", "-r", requirements])
    version = re.findall(r"dbos==(\S+)", requirements.read_text())[0]
    return Peer("dbos", f"DBOS {version}, {bench.must([python, '--version']).strip()}",
                [python, HERE / "peers/dbos_orders.py"], "SELECT step, id, xmin FROM done", DBOS)


def last_commit(db: Any, name: str, commits: str, step: str, orders: int) -> float:
    """Returns the Unix time at which all orders, except the warm-up's, had committed this step."""
    count, moment = db.rows(name, f"""
        SELECT count(*), extract(epoch FROM max(pg_xact_commit_timestamp(xid)))
          FROM ({commits}) AS c (step, id, xid)
         WHERE step = '{step}' AND id NOT LIKE 'warm%'""").split("|")
    if int(count) != orders:
        raise SystemExit(f"bench: {name} has {count} rows of step {step} for {orders} orders")
    return float(moment)


class RunningPeer(NamedTuple):
    bench: Any
    db: Any
    peer: Peer
    process: Any
    delay_us: int

    def ship(self, setting: str, orders: int, rate: int) -> float:
        """Returns the seconds taken, in a new database."""
        name = self.peer.name
        self.db.create(name)
        self.db.settle(name)
        with network(self.bench, self.db.url(name), self.delay_us) as far:
            self.bench.wait_until_quiet(self.bench.QUIET_LIMIT)
            print(far.url, orders, rate, self.peer.settings[setting], file=self.process.stdin,
                  flush=True)
            began = self.process.stdout.readline()
        if not began:
            log = (self.bench.WORK / f"{name}.log").read_text()
            raise SystemExit(f"bench: {name} failed with {setting}\n{log}")
        return last_commit(self.db, name, self.peer.commits, "shipment", orders) - float(began)

    def measure(self, setting: str, orders: int, seconds: int) -> Result:
        rate = orders / self.ship(setting, orders, 0)
        self.ship(setting, RATE * seconds, RATE)
        return Result(rate, commit_delay(self.db, self.peer.name, self.peer.commits))

    def choose(self, orders: int) -> dict[str, tuple[str, int]]:
        """Tries each setting briefly. Returns the setting and the backlog for each report."""
        name, tried = self.peer.name, {}
        for _ in range(self.peer.warm_ups):
            self._replace(delay_us=0).ship(next(iter(self.peer.settings)), orders, 0)
        for setting in self.peer.settings:
            found = tried[setting] = self.measure(setting, (orders + 3) // 4, WINDOW // 2)
            self.bench.say(f"trial of {name}: {found.rate:,.0f} orders/s,"
                           f" p50 {found.delay:.1f} ms; {setting}")
        for_rate = max(tried, key=lambda setting: tried[setting].rate)
        for_delay = min(tried, key=lambda setting: tried[setting].delay)
        best = {name: for_rate} | ({} if for_delay == for_rate else {f"{name}-p50": for_delay})
        return {report: (setting, min(orders, math.ceil(BACKLOG_SECONDS * tried[setting].rate)))
                for report, setting in best.items()}


@contextlib.contextmanager
def start(bench: Any, db: Any, peer: Peer, delay_us: int) -> Iterator[RunningPeer]:
    with (open(bench.WORK / f"{peer.name}.log", "wb") as log,
          subprocess.Popen(peer.command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log,
                           text=True) as process):
        yield RunningPeer(bench, db, peer, process, delay_us)


def measure_own(bench: Any, db: Any, style: str, orders: int, delay_us: int) -> Result:
    prepare(bench, db, style, 0)
    url = db.url("workflow")
    with (network(bench, url, delay_us) as far,
          Running(bench, command_of(bench, db, style, far.url))):
        bench.wait_until_quiet(bench.QUIET_LIMIT)
        bench.must([*CLIENTS, "burst", url, orders])
        began, ended = (last_commit(db, "workflow", COMMITS, step, orders)
                        for step in ("order", "shipment"))
        db.analyze("workflow")
        bench.must([*CLIENTS, "order", url, RATE, WINDOW])
    return Result(orders / (ended - began), commit_delay(db, "workflow", COMMITS))


def peers(bench: Any, options: argparse.Namespace, db: Any, delay_us: int = 0) -> Reports:
    if db.name != "postgres":
        return []
    orders = max(1, options.events // EVENTS_PER_ORDER)
    version = bench.must([bench.MOONTIDE, "--version"]).strip().capitalize()
    with contextlib.ExitStack() as stack:
        own, _ = stack.enter_context(recording_server(bench, statements=False))
        # A contender's name, version, setting and backlog, and one round of it.
        rounds = {
            ("moontide", version, "2 workers", orders):
                partial(measure_own, bench, own, "dispatch", orders, delay_us),
            ("loop", "the bare loop", "1 connection", orders):
                partial(measure_own, bench, own, "bare", orders, delay_us)}
        for peer in install_axon(bench), install_dbos(bench):
            running = stack.enter_context(start(bench, own, peer, delay_us))
            for name, (setting, backlog) in running.choose(orders).items():
                rounds[name, peer.version, setting, backlog] = partial(
                    running.measure, setting, backlog, WINDOW)
        found = [[run() for run in rounds.values()] for _ in range(options.rounds)]
    reports = []
    for (name, version, setting, backlog), results in zip(rounds, zip(*found)):
        report = figures(f"{'distance' if delay_us else 'workflow'}-{name}", list(results))
        report["text"] += f"; {version}; {setting}; backlog of {backlog:,}"
        reports.append(report | {"version": version, "setting": setting, "backlog": backlog})
    return reports


def distant_peers(bench: Any, options: argparse.Namespace, db: Any) -> Reports:
    return peers(bench, options, db, DISTANCE_US)
