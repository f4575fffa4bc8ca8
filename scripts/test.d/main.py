"""Builds the project and runs its tests. The last line is `N passed, N failed`."""

import argparse
import collections
import contextlib
import dataclasses
import math
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
from functools import partial

import commit
import libraries
import order
import plan
import reach
import specs
from job import WITHOUT_CONDA, Job, Tier
from lane import LOGS, ROOT, Lane
from outcome import Outcome
from record import Record
from schedule import Result, Schedule, line

MEMORY_FOLDER = "/dev/shm"
MEMORY_PER_LANE = 1 << 30  # bytes
JOBS_LEFT = 75  # exit status
PRESETS = ("release", "asan", "coverage", "valgrind", "fuzz", libraries.PRESET)


def part_of(text: str) -> tuple[int, int]:
    found = re.fullmatch(r"(\d+)/(\d+)", text)
    if not found or not 1 <= int(found[1]) <= int(found[2]):
        raise argparse.ArgumentTypeError(f"{text} is not K/N with K from 1 to N, such as 2/8")
    return int(found[1]), int(found[2])


def parse() -> argparse.Namespace:
    every = list(plan.jobs())
    steps = sorted({job.step for job in every} | {f"build-{name}" for name in PRESETS})
    parser = argparse.ArgumentParser(prog="scripts/test", description=__doc__,
                                     epilog="steps: " + " ".join(steps))
    parser.add_argument("names", nargs="*", metavar="STEP|FILE",
                        help="a file runs on SQLite, or in the steps that are named with it")
    tiers = parser.add_mutually_exclusive_group()
    tiers.add_argument("--wide", action="store_true",
                       help="the tests that .ci/run adds: a fixed part, then the rotation")
    tiers.add_argument("--full", action="store_true",
                       help="the release check, except the jobs that have passed with the same"
                            " inputs; delete build/passed to repeat them")
    tiers.add_argument("--exhaustive", action="store_true",
                       help="like --full, with the planted bugs, the other platforms and every"
                            " combination")
    parser.add_argument("--part", type=part_of, metavar="K/N",
                        help="with --full or --exhaustive: only the Kth of N fixed shares")
    parser.add_argument("--minutes", type=float, default=math.inf, metavar="N",
                        help="start no job after N minutes; --wide still finishes its fixed part,"
                             f" and the other tiers exit with status {JOBS_LEFT} if jobs are left"
                             " and none has failed")
    parser.add_argument("--since", metavar="COMMIT",
                        help="with --wide: the folders changed after this commit go first; the"
                             f" default is the last {commit.RECENT_COMMITS} commits")
    parser.add_argument("--list", action="store_true",
                        help="print the tier and name of each job in its order, and run none")
    parser.add_argument("--coverage", action="store_true",
                        help="report the lines and SQL statements that the specs, C tests and"
                             " examples of .ci/run, or the selected ones, do not reach")
    # Most jobs spend much of their time waiting for leases and timers.
    parser.add_argument("--lanes", type=int, metavar="N", help="jobs to run at once",
                        default=min(3 * len(os.sched_getaffinity(0)), 12))
    options = parser.parse_intermixed_args()
    options.resumes = (options.full or options.exhaustive) and not options.coverage
    if options.minutes != math.inf and not (options.minutes >= 0 and not options.coverage
                                            and (options.wide or options.resumes)):
        parser.error("--minutes needs a number from 0, and --wide, --full or --exhaustive"
                     " without --coverage")
    if options.part and not options.resumes:
        parser.error("--part needs --full or --exhaustive, without --coverage")
    if options.since and not (options.wide and commit.exists(options.since)):
        parser.error("--since needs --wide, and a commit that is in the git history")
    options.steps = {name for name in options.names if name in steps}
    options.subjects = {os.path.relpath(name, ROOT) if os.path.isfile(name) else name
                        for name in options.names if name not in steps}
    for name in options.subjects - {job.subject for job in every}:
        parser.error(f"{name} is not a step, a spec file or a C test; see --help")
    return options


def is_selected(job: Job, options: argparse.Namespace) -> bool:
    if options.subjects and job.subject not in options.subjects:
        return False
    if options.steps:
        return job.step in options.steps
    if options.full or options.exhaustive:
        return options.exhaustive or job.tier <= Tier.FULL
    if options.subjects:
        return job.step.endswith("-release")
    if options.wide:
        return job.tier in (Tier.ALWAYS, Tier.ROTATION)
    return job.tier <= (Tier.ROTATION if options.coverage else Tier.QUICK)


def select(options: argparse.Namespace) -> list[Job]:
    jobs = [job for job in plan.jobs() if is_selected(job, options)]
    # The shares come first, so that they are the same on every machine.
    jobs = order.share(jobs, *options.part) if options.part else jobs
    jobs = [job for job in jobs if not (job.needs_conda and WITHOUT_CONDA)]
    return for_coverage(jobs) if options.coverage else jobs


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
            build = libraries.build if preset == libraries.PRESET else plan.build
            builds.append(Job(f"build-{preset}", "", partial(build, preset, sorted(targets))))
    return builds


def install_tools(jobs: list[Job]) -> None:
    groups = {group for job in jobs for group in job.tools or (job.tier.tools,)}
    if groups - {"quick"} and subprocess.call([ROOT / "scripts/setup", *sorted(groups)]) != 0:
        sys.exit(1)


def scratch_parent(lanes: int) -> str | None:
    """Prefers a folder in memory, where fsync and creating tables cost little."""
    if "TMPDIR" in os.environ or not os.access(MEMORY_FOLDER, os.W_OK):
        return None
    found = os.statvfs(MEMORY_FOLDER)
    fits = found.f_bavail * found.f_frsize >= lanes * MEMORY_PER_LANE
    return MEMORY_FOLDER if fits and not found.f_flag & os.ST_NOEXEC else None


def with_tests(schedule: Schedule, jobs: list[Job], split: bool) -> list[Job]:
    """Drops the jobs whose spec file has nothing for their database or tag. With `split`, the
    server-only specs get jobs of their own."""
    steps = collections.defaultdict(list)
    for job in filter(specs.selection_of, jobs):
        steps[job.step].append(job)
    found = dict(zip(steps, schedule.ask(specs.list_step, steps.values())))
    jobs = [job for job in jobs if not specs.selection_of(job) or job.subject in found[job.step]]
    if not (split and jobs):
        return jobs
    on_sqlite, = schedule.ask(specs.list_sqlite, [jobs])
    return [part for job in jobs for part in specs.split_server_only(
        job, found.get(job.step, {}).get(job.subject, []), on_sqlite.get(job.subject, []))]


def run_all(schedule: Schedule, builds: list[Job], jobs: list[Job], options: argparse.Namespace,
            until: float) -> tuple[list[Result], list[Job]]:
    """Also returns the jobs that did not start."""
    results = [result for job in builds for result in schedule.run([job])]
    if any(result.outcome.failed for result in results):
        return results, jobs
    jobs = with_tests(schedule, jobs, split=options.wide and not options.coverage)
    if options.wide:
        jobs = order.for_ci(jobs, commit.changed_files(options.since), commit.seed())
    else:
        jobs = order.in_groups(jobs)
    if options.list:
        print("\n".join(f"{job.tier.name.lower():10} {job.name}" for job in jobs))
        sys.exit(0)
    ran = schedule.run(
        jobs, lambda job: math.inf if options.wide and job.tier != Tier.ROTATION else until)
    return results + ran, jobs[len(ran):]


def print_costs(results: list[Result]) -> None:
    steps = collections.defaultdict(list)
    for result in sorted(results, key=lambda result: result.job.step):
        steps[result.job.step].append(result)
    print("\nBy step:")
    for step, own in steps.items():
        print(line(f"{step} ({len(own)})", own))


def summarize(results: list[Result]) -> Outcome:
    for result in results:
        if result.outcome.failed:
            print(f"failed: {result.job.name}")
    if WITHOUT_CONDA:
        print("not run, because micromamba is missing: specs tagged #conda, the Lua type check,"
              " actionlint, MySQL, and the newest PostgreSQL, libraries and compilers")
    return sum((result.outcome for result in results), Outcome())


def main() -> None:
    options, start = parse(), time.monotonic()
    jobs = select(options)
    if options.coverage:
        reach.reset()
    if not builds_for(jobs, options.steps):
        sys.exit("scripts/test: these names select no test; see --help")
    record = Record(ROOT, enabled=options.resumes and not options.list)
    known = [(job, record.passed(job)) for job in jobs]
    earlier = [Result(job, outcome) for job, outcome in known if outcome is not None]
    if earlier:
        print(f"{len(earlier)} jobs passed with these inputs; delete build/passed to repeat them")
    jobs = [record.recording(job) for job, outcome in known if outcome is None]
    builds = builds_for(jobs, options.steps)
    if options.list:  # busted lists the same specs in every build
        jobs = [dataclasses.replace(job, preset="release", targets=("moontide",)) for job in jobs]
        builds = builds_for(jobs, set())
    install_tools(jobs)
    count = max(1, min(options.lanes, len(jobs)))
    LOGS.mkdir(parents=True, exist_ok=True)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the servers are stopped
    with tempfile.TemporaryDirectory(prefix="mt", dir=scratch_parent(count)) as scratch:
        os.chmod(scratch, 0o1777)  # servers run as other users
        os.environ["TMPDIR"] = tempfile.tempdir = scratch
        with contextlib.closing(Schedule([Lane(number) for number in range(count)])) as schedule:
            results, left = run_all(schedule, builds, jobs, options, start + 60 * options.minutes)
    if not options.names:
        print_costs(results)
    if options.coverage:
        reach.report()
    total = summarize(earlier + results)
    if options.coverage and not options.names and not options.wide:
        total += reach.check_statements()
    if jobs and len(results) == len(builds) and not earlier and not total.failed and not left:
        sys.exit("scripts/test: these names select no test; see --help")
    print(f"{len(earlier + results)} jobs in {time.monotonic() - start:.0f} s")
    if options.wide:
        print(f"{len(left)} jobs of the rotation were not reached")
    elif options.resumes:
        print(f"{len(left) + sum(bool(result.outcome.failed) for result in results)} jobs left")
    print(f"{total.passed} passed, {total.failed} failed")
    sys.exit(1 if total.failed else JOBS_LEFT if left and options.resumes else 0)


if __name__ == "__main__":
    main()
