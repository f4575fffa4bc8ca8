"""The deploy case of scripts/bench. `bench` is that program as a module."""

import argparse
import contextlib
import http.client
import itertools
import re
import shutil
import statistics
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import live

FILES, HOSTS = 200, 3
DEPLOY_GOAL, COMMAND_GOAL = 2000, 100  # ms
PAUSE = 0.005  # seconds between a client's commands, so that the clients leave the processors free
REST = 1.0  # seconds before and after each deployment
SCRIPT = """return require("moontide").{kind} "consumer{number}" {{ {options}
  on = {{ Event{number} = function() return {version} end }} }}
"""
KINDS = [("projection", 'on_change = "continue",'), ("listener", 'start = "now",')]

Span = tuple[float, float]


def save(bench: Any, version: int) -> None:
    """Each version changes the code in every file."""
    folder = bench.WORK / "app-deploy/handlers"
    account = (bench.BANK / "handlers/account.lua").read_text(encoding="utf-8")
    (folder / "account.lua").write_text(f"local _ = {version}\n{account}")
    for number, (kind, options) in zip(range(1, FILES), itertools.cycle(KINDS)):
        (folder / f"consumer{number}.lua").write_text(
            SCRIPT.format(kind=kind, options=options, number=number, version=version))


def send_commands(port: int, ends: threading.Event) -> list[Span]:
    spans: list[Span] = []
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port)) as client:
        while not ends.wait(PAUSE):
            began = time.monotonic()
            client.request("POST", f"/v1/commands/bank.account/A-{port}-{len(spans)}/open",
                           b'{"iban":"DE01"}', {"Content-Type": "application/json"})
            response = client.getresponse()
            body = response.read()
            if response.status >= 300:
                raise SystemExit(f"bench: a command got status {response.status}: {body!r}")
            spans.append((began, time.monotonic()))
    return spans


def measure(bench: Any, db: Any, rounds: int) -> tuple[list[Span], list[Span]]:
    """Returns the deployments and the commands."""
    save(bench, 0)
    database = bench.new_database(db, "deploy", "deploy")
    run = bench.host(db, "deploy", database, "run", "--workers=1", "--listen=127.0.0.1:0")
    run.remove("--quiet")
    ports, deployments, ends = [], [], threading.Event()
    with contextlib.ExitStack() as hosts, ThreadPoolExecutor(HOSTS) as pool:
        for number in range(HOSTS):
            host = hosts.enter_context(
                live.Running(bench, run, f"host{number}", MOONTIDE_RELOAD_WATCH="false"))
            host.until_it_says(f"running {FILES - 1} consumers")
            host.until_it_says("listening on")
            ports.append(int(re.findall(r"http://[\d.]+:(\d+)", host.log.read_text())[0]))
        bench.wait_until_quiet(bench.QUIET_LIMIT)
        clients = [pool.submit(send_commands, port, ends) for port in ports]
        try:
            for version in range(1, rounds + 1):
                save(bench, version)
                time.sleep(REST)
                began = time.monotonic()
                bench.must(bench.host(db, "deploy", database, "deploy"))
                deployments.append((began, time.monotonic()))
                time.sleep(REST)
        finally:
            ends.set()
    return deployments, [span for client in clients for span in client.result()]


def deploy(bench: Any, options: argparse.Namespace, db: Any) -> Iterator[dict[str, object]]:
    folder = bench.WORK / "app-deploy"
    shutil.rmtree(folder, ignore_errors=True)
    (folder / "handlers").mkdir(parents=True)
    bench.configure(folder)
    deployments, commands = measure(bench, db, options.rounds)

    def longest(first: float, last: float) -> float:
        return max(end - began for began, end in commands if began < last and end > first)

    # An HTTP server may switch after the workers, for which `deploy` waits.
    during = [longest(began, end + REST) for began, end in deployments]
    before = [longest(began - REST / 2, began) for began, _ in deployments]
    for name, what, seconds, goal in (
            ("deploy", f"{FILES} changed files to {HOSTS} hosts",
             [end - began for began, end in deployments], DEPLOY_GOAL),
            ("deploy-command", "the longest command during it", during, COMMAND_GOAL),
            ("deploy-before", "the longest command before it", before, None)):
        ms = 1000 * statistics.median(seconds)
        yield {"name": name, "what": what, "ms": ms, "goal": goal,
               "reached": goal and ms < goal,
               "text": f"{what}: {ms:.0f} ms [{1000 * min(seconds):.0f}..{1000 * max(seconds):.0f}]"
                       + f"; goal {goal}" * bool(goal)}
