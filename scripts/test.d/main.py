"""Builds the project and runs its tests. The last line is `N passed, N failed`."""

import argparse
import concurrent.futures
import contextlib
import dataclasses
import math
import os
import queue
import signal
import subprocess
import sys
import tempfile
import time
import traceback
from collections.abc import Iterator
from functools import partial

import plan
import reach
import specs
from job import WITHOUT_CONDA, Job, Tier
from lane import LOGS, ROOT, Lane, Log
from outcome import SHOWN, Outcome
from record import Record

MEMORY_FOLDER = "/dev/shm"
MEMORY_PER_LANE = 1 << 30  # bytes
JOBS_LEFT = 75  # exit status
PRESETS = ("release", "asan", "coverage", "valgrind", "fuzz")


def parse() -> argparse.Namespace:
    every = list(plan.jobs(full=True))
    steps = sorted({job.step for job in every} | {f"build-{name}" for name in PRESETS})
    parser = argparse.ArgumentParser(prog="scripts/test", description=__doc__,
                                     epilog="steps: " + " ".join(steps))
    parser.add_argument("names", nargs="*", metavar="STEP|FILE",
                        help="a file runs on SQLite, or in the steps that are named with it")
    tiers = parser.add_mutually_exclusive_group()
    tiers.add_argument("--wide", action="store_true", help="the tests that .ci/run adds")
    tiers.add_argument("--full", action="store_true",
                       help="every test in every configuration, except the jobs that have passed"
                            " with the same inputs; delete build/passed to repeat them")
    parser.add_argument("--minutes", type=float, default=math.inf, metavar="N",
                        help="with --full: start no job after N minutes, and exit with status"
                             f" {JOBS_LEFT} if jobs are left and none has failed")
    parser.add_argument("--coverage", action="store_true",
                        help="report the lines and SQL statements that the specs, C tests and"
                             " examples of .ci/run, or the selected ones, do not reach")
    # Most jobs spend much of their time waiting for leases and timers.
    parser.add_argument("--lanes", type=int, metavar="N", help="jobs to run at once",
                        default=min(3 * len(os.sched_getaffinity(0)), 12))
    options = parser.parse_intermixed_args()
    if options.minutes != math.inf and not (options.full and options.minutes > 0
                                            and not options.coverage):
        parser.error("--minutes needs a number above 0, and --full without --coverage")
    options.steps = {name for name in options.names if name in steps}
    options.subjects = {os.path.relpath(name, ROOT) if os.path.isfile(name) else name
                        for name in options.names if name not in steps}
    for name in options.subjects - {job.subject for job in every}:
        parser.error(f"{name} is not a step, a spec file or a C test; see --help")
    return options


def is_selected(job: Job, options: argparse.Namespace) -> bool:
    if job.needs_conda and WITHOUT_CONDA:
        return False
    if options.subjects and job.subject not in options.subjects:
        return False
    if options.steps:
        return job.step in options.steps
    if options.full:
        return True
    if options.subjects:
        return job.step.endswith("-release")
    if options.coverage and not options.wide:
        return job.tier <= Tier.WIDE
    return job.tier == (Tier.WIDE if options.wide else Tier.QUICK)


def for_coverage(jobs: list[Job]) -> list[Job]:
    """Moves the jobs to the coverage build, where those that differ only in their build repeat."""
    unique: dict[str, Job] = {}
    for job in jobs:
        if job.any_build and job.preset != "valgrind":
            unique.setdefault(job.name.replace("-asan", "-release"),
                              dataclasses.replace(job, preset="coverage"))
    return list(unique.values())


def builds_for(jobs: list[Job], named: set[str]) -> list[Job]:
    builds = []
    for preset in PRESETS:
        targets = {target for job in jobs if job.preset == preset for target in job.targets}
        if targets and preset != "fuzz":
            targets.add("fixed_clock")
        if f"build-{preset}" in named:
            targets.add("all")
        if targets:
            builds.append(Job(f"build-{preset}", "", partial(plan.build, preset, sorted(targets))))
    return builds


def install_tools(jobs: list[Job]) -> None:
    groups = {group for job in jobs for group in job.tools or (job.tier.name.lower(),)}
    if groups - {"quick"} and subprocess.call([ROOT / "scripts/setup", *sorted(groups)]) != 0:
        sys.exit(1)


def scratch_parent(lanes: int) -> str | None:
    """Prefers a folder in memory, where fsync and creating tables cost little."""
    if "TMPDIR" in os.environ or not os.access(MEMORY_FOLDER, os.W_OK):
        return None
    found = os.statvfs(MEMORY_FOLDER)
    fits = found.f_bavail * found.f_frsize >= lanes * MEMORY_PER_LANE
    return MEMORY_FOLDER if fits and not found.f_flag & os.ST_NOEXEC else None


@contextlib.contextmanager
def borrowed(free: queue.SimpleQueue[Lane], job: Job) -> Iterator[Lane]:
    lane = free.get()
    lane.env["SERVER_SET"] = job.server_set
    try:
        yield lane
    finally:
        del lane.env["SERVER_SET"]
        free.put(lane)


def run_job(free: queue.SimpleQueue[Lane], job: Job) -> Outcome:
    with borrowed(free, job) as lane:
        start, log = time.monotonic(), Log(lane, job.name)
        if job.preset == "coverage":
            lane.env["SPEC_STATEMENTS"] = str(log.statements())
        try:
            outcome = job.run(log)
        except Exception:
            outcome = Outcome(0, 1, traceback.format_exc().splitlines()[-SHOWN:])
    lines = [f"{job.name:62} {outcome.passed:4} passed {outcome.failed:3} failed"
             f" {time.monotonic() - start:6.1f} s"]
    if outcome.failed:
        lines += [f"    {line}" for line in outcome.lines[:SHOWN]]
        lines.append(f"    log: {log.path.relative_to(ROOT)}")
    print("\n".join(lines) + "\n", end="", flush=True)
    return outcome


def run_together(pool: concurrent.futures.Executor, free: queue.SimpleQueue[Lane],
                 jobs: list[Job], until: float = math.inf) -> list[tuple[Job, Outcome]]:
    """Starts no job after the monotonic time `until`."""
    lanes, cores = free.qsize(), len(os.sched_getaffinity(0))

    def width(job: Job) -> int:
        """A campaign takes all lanes of a core, or its hosts would keep losing their leases."""
        return math.ceil(lanes / cores) if job.is_campaign else 1

    waiting, results = list(jobs), []
    running: dict[concurrent.futures.Future[Outcome], Job] = {}
    while running or (waiting and time.monotonic() < until):
        room = lanes - sum(map(width, running.values()))
        job = next((job for job in waiting if width(job) <= room), None)
        if job is not None and time.monotonic() < until:
            waiting.remove(job)
            running[pool.submit(run_job, free, job)] = job
        else:
            done, _ = concurrent.futures.wait(running, return_when="FIRST_COMPLETED")
            results += [(running.pop(future), future.result()) for future in done]
    return results


def with_tests(pool: concurrent.futures.Executor, free: queue.SimpleQueue[Lane],
               jobs: list[Job]) -> list[Job]:
    """Drops the jobs whose spec file has nothing for their database or tag."""
    def files_of(step: str) -> set[str]:
        own = [job for job in jobs if job.step == step]
        with borrowed(free, own[0]) as lane:
            return specs.files_with_tests(own, Log(lane, f"list {step}"))

    steps = sorted({job.step for job in jobs if specs.selection_of(job)})
    found = dict(zip(steps, pool.map(files_of, steps)))
    return [job for job in jobs if job.step not in found or job.subject in found[job.step]]


def in_order(jobs: list[Job]) -> list[list[Job]]:
    """The groups of jobs that may run at the same time."""
    return [*([job] for job in jobs if job.alone and not job.last),
            [job for job in jobs if not job.alone and not job.last],
            [job for job in jobs if job.last and not job.alone],
            *([job] for job in jobs if job.last and job.alone)]


def run_all(builds: list[Job], jobs: list[Job], lanes: list[Lane],
            until: float) -> tuple[list[tuple[Job, Outcome]], int]:
    """Also returns the number of jobs that have not passed."""
    free: queue.SimpleQueue[Lane] = queue.SimpleQueue()
    for lane in lanes:
        free.put(lane)
    pool = concurrent.futures.ThreadPoolExecutor(len(lanes))
    try:
        results = [(job, pool.submit(run_job, free, job).result()) for job in builds]
        if any(outcome.failed for _, outcome in results):
            return results, len(jobs)
        jobs = with_tests(pool, free, jobs)
        ran = [result for group in in_order(jobs)
               for result in run_together(pool, free, group, until)]
        return results + ran, len(jobs) - sum(not outcome.failed for _, outcome in ran)
    finally:
        pool.shutdown(wait=False, cancel_futures=True)
        for lane in lanes:
            lane.cancel()
        pool.shutdown()
        for lane in lanes:
            lane.servers("stop")


def summarize(results: list[tuple[Job, Outcome]]) -> Outcome:
    for job, outcome in results:
        if outcome.failed:
            print(f"failed: {job.name}")
    if WITHOUT_CONDA:
        print("not run, because micromamba is missing: specs tagged #conda, the Lua type check,"
              " MySQL, the newest PostgreSQL and compilers")
    return sum((outcome for _, outcome in results), Outcome())


def main() -> None:
    options, start = parse(), time.monotonic()
    jobs = [job for job in plan.jobs(options.full) if is_selected(job, options)]
    if options.coverage:
        jobs = for_coverage(jobs)
        reach.reset()
    if not builds_for(jobs, options.steps):
        sys.exit("scripts/test: these names select no test; see --help")
    record = Record(ROOT, enabled=options.full and not options.coverage)
    known = [(job, record.passed(job)) for job in jobs]
    earlier = [(job, outcome) for job, outcome in known if outcome is not None]
    if earlier:
        print(f"{len(earlier)} jobs passed with these inputs; delete build/passed to repeat them")
    jobs = [record.recording(job) for job, outcome in known if outcome is None]
    builds = builds_for(jobs, options.steps)
    install_tools(jobs)
    until = start + 60 * options.minutes
    count = max(1, min(options.lanes, len(jobs)))
    LOGS.mkdir(parents=True, exist_ok=True)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the servers are stopped
    with tempfile.TemporaryDirectory(prefix="mt", dir=scratch_parent(count)) as scratch:
        os.chmod(scratch, 0o1777)  # servers run as other users
        os.environ["TMPDIR"] = tempfile.tempdir = scratch
        results, left = run_all(builds, jobs, [Lane(number) for number in range(count)], until)
    results = earlier + results
    if options.coverage:
        reach.report()
    total = summarize(results)
    if options.coverage and not options.names and not options.wide:
        total += reach.check_statements()
    if jobs and len(results) == len(builds) and not total.failed and not left:
        sys.exit("scripts/test: these names select no test; see --help")
    print(f"{len(results)} jobs in {time.monotonic() - start:.0f} s")
    if options.full:
        print(f"{left} jobs left")
    print(f"{total.passed} passed, {total.failed} failed")
    sys.exit(1 if total.failed else JOBS_LEFT if left else 0)


if __name__ == "__main__":
    main()
