"""The HTTP cases of scripts/bench, on PostgreSQL. `bench` is that program as a module."""

import argparse
import contextlib
import json
import re
import shutil
import statistics
import time
import urllib.request
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

import live

SECONDS = 3
CONNECTIONS, WRITERS, CLIENTS = 32, 8, 500
KEYS = 10_000  # as in http_load.lua
READ_MODELS = "/v1/read-models/account-summary"

INSERT = r"""\set n :n + 1
\set account :client_id * 1000000 + :n / 10
\set sequence :n % 10
INSERT INTO EVENT_STORE (id, aggregate_type, aggregate_id, sequence_no, event_type,
    event_revision, payload, occurred_at, partition_key, global_position)
VALUES (gen_random_uuid(), 'bank.account', 'A-' || :account, :sequence, 'account.Deposited', 0,
    '{"amount": 100}', now(), :client_id, nextval('EVENT_STORE_GLOBAL_POSITION'))
"""
SELECT = rf"""\set n random(0, {KEYS - 1})
SELECT state FROM account_summary WHERE read_model_id = 'A-' || :n
"""

Report = dict[str, object]


def call(url: str, body: bytes | None = None) -> Any:
    request = urllib.request.Request(url, body, {"Content-Type": "application/json"})
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(request, timeout=20) as response:
        return json.load(response)


class Rig:
    def __init__(self, bench: Any, db: Any) -> None:
        self.bench, self.db = bench, db

    def fresh(self, source: str) -> str:
        name: str = self.bench.fresh(self.db, source, "http")
        self.bench.wait_until_quiet(self.bench.QUIET_LIMIT)
        return name

    def deposits(self, count: int, *then: str) -> str:
        path = self.bench.WORK / "http.ndjson"
        path.write_text("".join(
            f'{{"aggregate_type":"bank.account","aggregate_id":"A-{n % KEYS}",'
            '"type":"account.Deposited","payload":{"amount":100}}\n' for n in range(count)))
        name: str = self.bench.with_events(self.db, "keyed", path, "http_events")
        self.bench.must(self.bench.host(self.db, "keyed", name, *then))
        return name

    @contextlib.contextmanager
    def serve(self, kind: str, source: str) -> Iterator[tuple[Any, str]]:
        command = self.bench.host(self.db, kind, self.fresh(source), "run", "--listen=127.0.0.1:0")
        command.remove("--quiet")
        with live.Running(self.bench, command) as host:
            host.until_it_says("listening on")
            url = re.findall(r"http://[\d.:]+", host.log.read_text())[0]
            call(url + "/readyz")
            yield host, url

    def wrk(self, url: str, connections: int, seconds: int, *words: object) -> list[object]:
        return ["wrk", "-t1", f"-c{connections}", f"-d{seconds}", "--timeout=60",
                "-s", self.bench.BENCH_D / "http_load.lua", url, "--", *words]

    def requests(self, kind: str, source: str, load: str) -> float:
        with self.serve(kind, source) as (_, url):
            output = self.bench.must(self.wrk(url, CONNECTIONS, SECONDS, load))
        answered = int(re.findall(r"(\d+) requests in", output)[0])
        stored = int(self.db.rows("http", "SELECT count(*) FROM EVENT_STORE"))
        if "Non-2xx" in output or "errors" in output or (load != "read" and stored < answered):
            raise SystemExit(f"bench: {load} failed; {stored} events are stored\n{output}")
        return float(re.findall(r"Requests/sec: +(\S+)", output)[0])

    def pgbench(self, source: str, sql: str, clients: int) -> float:
        output = self.bench.must(
            ["pgbench", "-n", "-Mprepared", "-Dn=0", "-j2", f"-c{clients}", f"-T{SECONDS}", "-f-",
             self.db.url(self.fresh(source))], input=sql)
        return float(re.findall(r"tps = (\S+)", output)[0])

    def catch_up(self, source: str, events: int, load: str | None) -> float:
        """Events per second of a resumed projection, from its first commit."""
        with self.serve("keyed", source) as (host, url), contextlib.ExitStack() as clients:
            def position() -> int:
                rows = call(url + READ_MODELS + "?limit=1")["read_models"]
                return int(rows[0]["position"]) if rows else 0

            if load:
                wrk = clients.enter_context(
                    live.Running(self.bench, self.wrk(url, CLIENTS, 600, load, events)))
            time.sleep(1)
            call(url + "/v1/consumers/account-summary/resume", b"{}")
            host.until(position, "first commit")
            first, start = position(), time.perf_counter()
            host.until(lambda: position() == events, "last commit", pause=0.02)
            if load and wrk.process.poll() is not None:
                raise SystemExit("bench: wrk exited early")
            seconds = time.perf_counter() - start
        return (events - first) / seconds


def compare(rounds: int, against: str, baseline: Callable[[], float],
            cases: dict[str, tuple[float, Callable[[], float]]]) -> Iterator[Report]:
    runs = [(against, baseline), *((name, run) for name, (_, run) in cases.items())]
    rates = [{name: run() for name, run in runs[::(-1) ** n]} for n in range(rounds)]
    for name, (goal, _) in cases.items():
        ratios = [rate[name] / rate[against] for rate in rates]
        ratio = statistics.median(ratios)
        ours, theirs = (statistics.median(rate[key] for rate in rates) for key in (name, against))
        yield {"name": name, "ratio": ratio, "goal": goal, "reached": ratio >= goal,
               "text": f"{ours:,.0f}/s, {against} {theirs:,.0f}/s: ratio {ratio:.2f}"
                       f" [{min(ratios):.2f}..{max(ratios):.2f}]; goal {goal:.2f}"}


def throughput(bench: Any, options: argparse.Namespace, db: Any) -> Iterator[Report]:
    if db.name != "postgres":
        return
    rig, folder = Rig(bench, db), bench.WORK / "app-http"
    (folder / "handlers").mkdir(parents=True, exist_ok=True)
    bench.configure(folder)
    shutil.copy(bench.BANK / "handlers/account.lua", folder / "handlers")
    empty = bench.new_database(db, "http", "http_empty")
    yield from compare(options.rounds, "pgbench", partial(rig.pgbench, empty, INSERT, WRITERS), {
        "http-append": (1.0, partial(rig.requests, "http", empty, "append")),
        "http-command": (0.5, partial(rig.requests, "http", empty, "command"))})
    full = rig.deposits(KEYS, "run", "--until-idle")
    yield from compare(options.rounds, "pgbench", partial(rig.pgbench, full, SELECT, CONNECTIONS), {
        "http-read": (0.5, partial(rig.requests, "keyed", full, "read"))})


def decisions(bench: Any, options: argparse.Namespace, db: Any) -> Iterator[Report]:
    """Decisions on unrelated tags, against commands in an application without tags."""
    if db.name != "postgres":
        return
    rig = Rig(bench, db)
    for kind, script in (("http", bench.BANK / "handlers/account.lua"),
                         ("decisions", bench.BENCH_D / "decisions.lua")):
        folder = bench.WORK / f"app-{kind}"
        (folder / "handlers").mkdir(parents=True, exist_ok=True)
        bench.configure(folder)
        shutil.copy(script, folder / "handlers")

    def decide_after(count: int) -> Callable[[], float]:
        path = bench.WORK / "decisions.ndjson"
        path.write_text("".join(
            f'{{"aggregate_type":"bank.account","aggregate_id":"B-{n // 10}","type":'
            f'"account.Deposited","payload":{{"account":"B-{n // 10}","amount":100}}}}\n'
            for n in range(count)))
        name = bench.with_events(db, "decisions", path, f"decisions_{count}")
        bench.must(bench.host(db, "decisions", name, "tags", "index"))
        db.rows(name, "VACUUM ANALYZE")
        return partial(rig.requests, "decisions", name, "decision")

    few = max(options.events // 10, 10)
    small, large = decide_after(few), decide_after(10 * few)
    empty = bench.new_database(db, "http", "http_empty")
    yield from compare(options.rounds, "commands", partial(rig.requests, "http", empty, "command"),
                       {"decisions": (0.6, small)})
    yield from compare(options.rounds, f"with {few:,} events", small,
                       {"decisions-tenfold": (0.9, large)})


def clients(bench: Any, options: argparse.Namespace, db: Any) -> Iterator[Report]:
    if db.name != "postgres":
        return
    rig, events = Rig(bench, db), max(options.events, 5 * KEYS)
    run = partial(rig.catch_up, rig.deposits(events, "pause", "account-summary"), events)
    yield from compare(options.rounds, "without clients", partial(run, None), {
        "http-waiting": (0.9, partial(run, "wait")),
        "http-streaming": (0.9, partial(run, "stream"))})
