"""The relay and route cases of scripts/bench, for PostgreSQL. `bench` is that program."""

import argparse
import os
import signal
import subprocess
import time
from collections.abc import Callable
from typing import Any

KEYS = 10_000
BACKLOG = 1_000_000
HELD = 100_000
MEMORY_GOAL = 96 * 2**20
PAYLOAD = """('{"amount":1234,"note":"' || lpad(n::text, 120, '0') || '"}')::json"""
ROUTE = 'moontide.route "feed" { to = "out", start = "beginning" }'

Reports = list[dict[str, Any]]


def rising_uuid(group: int) -> str:
    return f"('0190f6a0-0000-700{group}-8000-' || lpad(n::text, 12, '0'))::uuid"


def stage(first: int, count: int, key: str = f"'key-' || n % {KEYS}") -> str:
    return f"""INSERT INTO outbox (id, outbox_route, event_id, event_type, occurred_at, payload,
        created_at, available_at, ordering_key, hlc)
        SELECT {rising_uuid(0)}, 'out', {rising_uuid(1)}, 'Deposited', now(), {PAYLOAD},
               now(), now(), {key}, n
          FROM generate_series({first}, {first + count - 1}) AS n"""


MINIMAL = """CREATE TABLE minimal AS SELECT hlc AS id, event_id, outbox_route AS route,
        ordering_key, payload, event_type, 0::smallint AS status, attempts,
        claim_expires_at AS expires_at, created_at, published_at FROM outbox;
    ALTER TABLE minimal ADD PRIMARY KEY (id);
    CREATE INDEX ON minimal (id) WHERE status = 0"""

EVENTS = f"""INSERT INTO event_store (id, aggregate_type, aggregate_id, sequence_no, event_type,
        event_revision, payload, occurred_at, partition_key, global_position)
    SELECT id, 'account', ordering_key, hlc / {KEYS}, event_type, 1, payload, occurred_at,
           hlc % {KEYS} % 16, nextval('event_store_global_position') FROM outbox;
    TRUNCATE outbox"""


class Rig:
    """Prepares databases, and measures on fresh copies of them."""

    def __init__(self, bench: Any, options: argparse.Namespace, db: Any) -> None:
        self.bench, self.db = bench, db
        self.count: int = options.events
        self.rounds: int = options.rounds
        self.results: dict[str, list[Any]] = {}
        self.declare("relay")
        self.fill("relay", stage(1, self.count), MINIMAL)

    def declare(self, kind: str, to: str = "stdout:", more: str = "", config: str = "") -> None:
        folder = self.bench.WORK / f"app-{kind}"
        (folder / "handlers").mkdir(parents=True, exist_ok=True)
        (folder / "moontide.conf.lua").write_text(
            f"return {{ outbox = {{ relay = true }}, {config} }}")
        (folder / "handlers/out.lua").write_text(
            'local moontide = require "moontide"\n'
            f'return {{ moontide.publisher "out" {{ to = "{to}" }}, {more} }}')

    def fill(self, name: str, *statements: str) -> None:
        self.bench.new_database(self.db, "relay", name)
        self.db.psql(self.db.url(name), *statements, "VACUUM ANALYZE")

    def command(self, kind: str, source: str) -> Any:
        database = self.bench.fresh(self.db, source, "host")
        return self.bench.host(self.db, kind, database, "run", "--until-idle")

    def printed(self, kind: str, source: str) -> Any:
        """Times a host that is stopped once it has printed `count` messages."""
        command = self.command(kind, source)
        self.bench.wait_until_quiet(self.bench.QUIET_LIMIT)
        start, lines = time.perf_counter(), 0
        with subprocess.Popen(command, stdout=subprocess.PIPE, pipesize=2**20) as host:
            assert host.stdout is not None
            while chunk := os.read(host.stdout.fileno(), 2**20):
                before, lines = lines, lines + chunk.count(b"\n")
                if before < self.count <= lines:
                    os.kill(host.pid, signal.SIGTERM)
            usage = os.wait4(host.pid, 0)[2]
        if lines < self.count:
            raise SystemExit(f"bench: {source}: {lines} of {self.count} messages were sent")
        return self.bench.Measured((time.perf_counter() - start) * self.count / lines,
                                   usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024)

    def bare(self, table: str) -> Any:
        url = self.db.url(self.bench.fresh(self.db, "relay", "bare"))
        return self.bench.measured([self.bench.WORK / "postgres_relay", url, table])

    def measure(self, **runs: Callable[[], Any]) -> None:
        for number in range(self.rounds):
            for name in reversed(runs) if number % 2 else runs:
                self.results.setdefault(name, []).append(runs[name]())

    def compare(self, name: str, run: str, against: str, goal: float | None) -> Any:
        case = self.bench.Case(name, f"{run} against {against}", goal)
        for pair in zip(self.results[run], self.results[against]):
            case.add(*pair)
        return case.report(self.count)

    def memory(self, name: str) -> dict[str, Any]:
        peak = max(one.peak for results in self.results.values() for one in results)
        return {"name": f"{name}-memory", "what": "peak resident memory", "peak": peak,
                "text": f"{peak / 2**20:.1f} MiB; goal below {MEMORY_GOAL >> 20} MiB",
                "goal": MEMORY_GOAL, "reached": peak < MEMORY_GOAL}


def relay(bench: Any, options: argparse.Namespace, db: Any) -> Reports:
    if db.name != "postgres":
        return []
    rig = Rig(bench, options, db)
    rig.declare("route", more=ROUTE)
    rig.fill("route", stage(1, rig.count), EVENTS)
    rig.measure(minimal=lambda: rig.bare("minimal"), outbox=lambda: rig.bare("outbox"),
                relay=lambda: rig.printed("relay", "relay"),
                route=lambda: rig.printed("route", "route"))
    return [rig.compare("relay", "relay", "minimal", 0.85),
            rig.compare("relay-same", "relay", "outbox", None),
            rig.compare("route", "route", "relay", 3.0), rig.memory("relay")]


def backlog(bench: Any, options: argparse.Namespace, db: Any) -> Reports:
    if db.name != "postgres":
        return []
    rig = Rig(bench, options, db)
    rig.fill("backlog", stage(1, max(BACKLOG, rig.count)))
    rig.fill("held", stage(0, HELD + 1, "'held'"), stage(HELD + 1, rig.count),
             "UPDATE outbox SET status = 'parked' WHERE hlc = 0")
    rig.measure(held=lambda: rig.printed("relay", "held"),
                relay=lambda: rig.printed("relay", "relay"),
                backlog=lambda: rig.printed("relay", "backlog"))
    db.drop("backlog")
    return [rig.compare("backlog", "backlog", "relay", 0.8),
            rig.compare("held", "held", "relay", 0.8), rig.memory("backlog")]


def kafka(bench: Any, options: argparse.Namespace, db: Any) -> Reports:
    if db.name != "postgres":
        return []
    rig, servers = Rig(bench, options, db), bench.ROOT / "scripts/servers"

    def send() -> Any:
        result = bench.measured(rig.command("kafka", "relay"))
        if int(db.rows("host", "SELECT count(*) FROM outbox WHERE status <> 'published'")):
            raise SystemExit("bench: some messages did not reach Kafka")
        return result

    bench.must([servers, "start", "kafka"])
    try:
        url = bench.must([servers, "env", "kafka"]).split("KAFKA_URL=")[1].split()[0].strip("'")
        bench.must(["/usr/bin/python3", bench.ROOT / "spec/support/broker_client.py", url,
                    "create", "bench"])
        rig.declare("kafka", "kafka:bench", config=f'brokers = {{ kafka = {{ url = "{url}" }} }}')
        send()  # warms up the JVM
        rig.measure(kafka=send, minimal=lambda: rig.bare("minimal"))
    finally:
        bench.must([servers, "stop", "kafka"])
    return [rig.compare("kafka", "kafka", "minimal", 0.6), rig.memory("kafka")]
