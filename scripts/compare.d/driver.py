"""The command line of scripts/compare."""

import argparse
import concurrent.futures
import contextlib
import dataclasses
import importlib
import itertools
import json
import os
import pathlib
import shlex
import shutil
import signal
import sys
import tempfile
import time
import traceback

import intended
import prepare
from case import CannotRun, Case, Difference, Killed, Observation, Trial, Workload

# Each part is a module with `cases(workload: Workload) -> Iterable[Case]`.
PARTS: list[str] = [
    "results",
    "verdicts",
    "costs",
]
INTENDED = "scripts/compare.d/intended.txt"
SHOWN = 12  # differences of one case
RUNS = 3  # of a case in real time, all of which must differ
TURNS = 3  # of a program that the harness kills
DEFAULT_SEED = 1


def parse(description: str | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=description)
    option = parser.add_argument
    option("cases", nargs="*", metavar="CASE",
           help=f"a part ({', '.join(PARTS)}), a case, or a pattern with *; default all")
    option("--former", default=os.environ.get("MOONTIDE_FORMER", ""), metavar="COMMIT|PROGRAM",
           help="default MOONTIDE_FORMER, or else the last release")
    option("--new", metavar="COMMIT|PROGRAM", help="default a build of the working tree")
    option("--seed", type=int, default=DEFAULT_SEED, help=f"default {DEFAULT_SEED}")
    option("--size", type=int, default=1, metavar="N",
           help="generate N times as many cases; default 1")
    option("--jobs", type=int, default=2, metavar="N", help="run N cases at once; default 2")
    option("--list", action="store_true", help="only print the names of the cases")
    option("--keep", type=pathlib.Path, metavar="FOLDER",
           help="keep the files and observations of each case, and print all differences")
    arguments = parser.parse_args()
    if min(arguments.size, arguments.jobs) < 1:
        parser.error("--size and --jobs must be at least 1")
    return arguments


def select(cases: list[Case], patterns: list[str]) -> list[Case]:
    def selects(pattern: str, case: Case) -> bool:
        return intended.matches(pattern.rstrip("/") + "/*", case.name + "/")

    for pattern in patterns:
        if not any(selects(pattern, case) for case in cases):
            sys.exit(f"compare: no case matches '{pattern}'; --list prints the names")
    return [case for case in cases if any(selects(pattern, case) for pattern in patterns or ["*"])]


@dataclasses.dataclass
class Result:
    differences: list[Difference]
    error: str = ""
    seconds: float = 0
    allowed: int = 0
    unconfirmed: list[Difference] = dataclasses.field(default_factory=list)
    kills: list[str] = dataclasses.field(default_factory=list)  # the reasons for repeated turns


@dataclasses.dataclass(frozen=True)
class Comparison:
    former: str
    new: str
    allowances: list[intended.Allowance]
    keep: pathlib.Path | None = None

    def observe(self, case: Case, baseline: Observation | None) -> Observation:
        side, program = ("new", self.new) if baseline else ("former", self.former)
        with contextlib.ExitStack() as cleanup:
            folder = pathlib.Path(
                cleanup.enter_context(tempfile.TemporaryDirectory(prefix="moontide-compare-")))
            if self.keep:
                shutil.rmtree(self.keep / case.name / side, ignore_errors=True)
                cleanup.callback(shutil.copytree, folder, self.keep / case.name / side,
                                 symlinks=True)
            seen = case.observe(
                Trial(program, self.former, folder, case.dialect, cleanup, baseline))
            if self.keep:
                (folder / "observed.json").write_text(json.dumps(seen, indent=1, default=str))
        if not seen:
            raise CannotRun("the case observed nothing")
        return seen

    def observe_again_if_killed(self, case: Case, baseline: Observation | None,
                                kills: list[str]) -> Observation:
        """A program that really hangs is killed in each turn, and fails the case."""
        for _ in range(TURNS - 1):
            try:
                return self.observe(case, baseline)
            except Killed as error:
                kills.append(f"the {'new' if baseline else 'former'} program: {error}")
        return self.observe(case, baseline)

    def run_once(self, case: Case, kills: list[str]) -> Result:
        former = None
        try:
            former = self.observe_again_if_killed(case, None, kills)
            found = case.worse(former, self.observe_again_if_killed(case, former, kills))
        except Exception as error:
            reason = str(error) if isinstance(error, CannotRun) else traceback.format_exc()
            return Result([], f"with the {'new' if former else 'former'} program: {reason}")
        rest = [item for item in found if not intended.allow(self.allowances, case.name, item)]
        return Result(rest, allowed=len(found) - len(rest))

    def run(self, case: Case) -> Result:
        start = time.monotonic()
        kills: list[str] = []
        first = result = self.run_once(case, kills)
        for _ in range(RUNS - 1):
            if case.real_time and result.differences:
                result = self.run_once(case, kills)
        result.kills = kills
        result.unconfirmed = [] if result.differences else first.differences
        result.seconds = time.monotonic() - start
        return result


def repeat_command(arguments: argparse.Namespace, case: Case) -> str:
    words = ["scripts/compare", case.name]
    for name in "former", "new", "seed", "size":
        if getattr(arguments, name) not in (None, "", 1):
            words += [f"--{name}", str(getattr(arguments, name))]
    return shlex.join(words)


def sample(differences: list[Difference]) -> list[Difference]:
    """Two of each subject show a changed row before and after."""
    groups = itertools.groupby(differences, lambda item: item.subject)
    return [item for _, group in groups for item in itertools.islice(group, 2)][:SHOWN]


def report(arguments: argparse.Namespace, case: Case, result: Result) -> bool:
    lines = list(map(str, result.differences if arguments.keep else sample(result.differences)))
    if more := len(result.differences) - len(lines):
        lines.append(f"and {more} more; --keep FOLDER prints all")
    if result.error:
        lines.append(result.error)
    if lines:
        lines.append("repeat: " + repeat_command(arguments, case))
    note = f"{result.seconds:.1f} s" + f", {result.allowed} intended" * bool(result.allowed)
    if result.unconfirmed:
        note += f", did not recur: {result.unconfirmed[0]}"
    repeats = [f"repeated after the harness killed {kill.splitlines()[0]}" for kill in result.kills]
    print(f"{'FAIL' if lines else 'pass'} {case.name} ({note})", *repeats,
          *"\n".join(lines).splitlines(), sep="\n  ", flush=True)
    return not lines


def report_unused(allowances: list[intended.Allowance], cases: list[Case],
                  compared: set[str], seed: int) -> list[bool]:
    """A line can be needed by a case that was not compared, or by the default seed's work."""
    unknown = [case.name for case in cases
               if case.name not in compared or case.seeded and seed != DEFAULT_SEED]
    unused = [item for item in allowances
              if not (item.used or any(intended.matches(item.case, name) for name in unknown))]
    for item in unused:
        print(f"FAIL {INTENDED}:{item.line} matches no difference; remove the line")
    return [False] * len(unused)


def main(description: str | None) -> None:
    arguments = parse(description)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("compare: terminated"))
    try:
        allowances = intended.parse((prepare.ROOT / INTENDED).read_text())
    except ValueError as error:
        sys.exit(f"compare: {INTENDED}, {error}")
    prepare.packages()
    workload = Workload(arguments.seed, arguments.size, prepare.source(arguments.former))
    known = [case for part in PARTS for case in importlib.import_module(part).cases(workload)]
    cases = select(known, arguments.cases)
    if arguments.list:
        print(*(case.name for case in cases), sep="\n")
        return
    new = prepare.program(arguments.new) if arguments.new else prepare.working_tree()
    comparison = Comparison(prepare.program(arguments.former), new, allowances, arguments.keep)
    with prepare.servers({case.dialect for case in cases}), \
            concurrent.futures.ThreadPoolExecutor(arguments.jobs) as pool:
        passes, compared = [], set()
        for case, result in zip(cases, pool.map(comparison.run, cases)):
            passes.append(report(arguments, case, result))
            if not result.error:
                compared.add(case.name)
    if not (arguments.former or arguments.new):
        passes += report_unused(allowances, known, compared, arguments.seed)
    print(f"{passes.count(True)} passed, {passes.count(False)} failed")
    sys.exit(0 if passes and all(passes) else 1)
