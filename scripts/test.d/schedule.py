"""Runs jobs in parallel lanes, in the given order, and prints the result and cost of each."""

import concurrent.futures
import contextlib
import dataclasses
import math
import os
import queue
import time
import traceback
from collections.abc import Callable, Iterable, Iterator
from typing import TypeVar

from job import Job
from lane import ROOT, Lane, Log
from outcome import SHOWN, Outcome

T = TypeVar("T")


@dataclasses.dataclass(frozen=True)
class Result:
    job: Job
    outcome: Outcome
    wall: float = 0  # seconds
    cpu: float = 0


def line(name: str, results: list[Result]) -> str:
    total = sum((result.outcome for result in results), Outcome())
    return (f"{name:62} {total.passed:4} passed {total.failed:3} failed"
            f" {sum(result.wall for result in results):6.1f} s wall"
            f" {sum(result.cpu for result in results):6.1f} s CPU")


class Schedule:
    def __init__(self, lanes: list[Lane]) -> None:
        self.lanes = lanes
        self.pool = concurrent.futures.ThreadPoolExecutor(len(lanes))
        self.free: queue.SimpleQueue[Lane] = queue.SimpleQueue()
        for lane in lanes:
            self.free.put(lane)

    def close(self) -> None:
        self.pool.shutdown(wait=False, cancel_futures=True)
        for lane in self.lanes:
            lane.cancel()
        self.pool.shutdown()
        for lane in self.lanes:
            lane.servers("stop")

    @contextlib.contextmanager
    def borrowed(self, job: Job) -> Iterator[Lane]:
        lane = self.free.get()
        lane.env["SERVER_SET"] = job.server_set
        try:
            yield lane
        finally:
            del lane.env["SERVER_SET"]
            self.free.put(lane)

    def ask(self, question: Callable[[list[Job], Log], T],
            groups: Iterable[list[Job]]) -> Iterator[T]:
        """Calls `question` for each group of jobs, in a lane that has their servers."""
        def answer(jobs: list[Job]) -> T:
            with self.borrowed(jobs[0]) as lane:
                return question(jobs, Log(lane, f"list {jobs[0].step}"))

        return self.pool.map(answer, groups)

    def run_job(self, job: Job) -> Result:
        with self.borrowed(job) as lane:
            start, log, before = time.monotonic(), Log(lane, job.name), lane.server_seconds()
            if job.preset == "coverage":
                lane.env["SPEC_STATEMENTS"] = str(log.statements())
            try:
                outcome = job.run(log)
            except Exception:
                outcome = Outcome(0, 1, traceback.format_exc().splitlines()[-SHOWN:])
            servers = sum(used - before.get(pid, 0) for pid, used in lane.server_seconds().items())
        result = Result(job, outcome, time.monotonic() - start, log.cpu + servers)
        lines = [line(job.name, [result])]
        if outcome.failed:
            lines += [f"    {text}" for text in outcome.lines[:SHOWN]]
            lines.append(f"    log: {log.path.relative_to(ROOT)}")
        print("\n".join(lines) + "\n", end="", flush=True)
        return result

    def width(self, job: Job) -> int:
        """A campaign takes all lanes of a core, or its hosts would keep losing their leases."""
        if job.alone:
            return len(self.lanes)
        return math.ceil(len(self.lanes) / len(os.sched_getaffinity(0))) if job.is_campaign else 1

    def run(self, jobs: list[Job], until: Callable[[Job], float] = lambda _: math.inf,
            ) -> list[Result]:
        """Stops at the first job whose turn comes after its monotonic time `until`."""
        results: list[Result] = []
        running: dict[concurrent.futures.Future[Result], Job] = {}

        def wait_for(lanes: int) -> None:
            while sum(map(self.width, running.values())) + lanes > len(self.lanes):
                for future in concurrent.futures.wait(running, return_when="FIRST_COMPLETED")[0]:
                    results.append(future.result())
                    del running[future]

        for job in jobs:
            wait_for(self.width(job))
            if time.monotonic() >= until(job):
                break
            running[self.pool.submit(self.run_job, job)] = job
        wait_for(len(self.lanes))
        return results
