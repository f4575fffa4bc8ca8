"""The jobs that run spec files: one for each file, database and build that has a test."""

import dataclasses
import fnmatch
import itertools
import re
from collections.abc import Iterator
from functools import partial

from job import WITHOUT_CONDA, Job, Tier, listed, tags_of
from lane import ROOT, Log
from outcome import Outcome, count_tap

VALGRIND = ["valgrind", "--quiet", "--error-exitcode=99"]
# `fresh` repeats the specs on a server with a new schema for each.
KINDS = ("slow", "specs", "quick", "fresh")
# Its handlers race a time limit, so they need a free core.
TIMED = ("spec/script/abuse/abuse_spec.lua",)
# The step's suffix, and its build, database and set of servers.
CONFIGURATIONS = {
    "release": ("release", "sqlite", ""),
    "asan": ("asan", "sqlite", ""),
    "valgrind": ("valgrind", "sqlite", ""),
    "postgres": ("release", "postgres", ""),
    "mysql": ("release", "mysql", ""),
    "mysql8": ("release", "mysql", "mysql"),
}


# The full names of the specs in each file.
Listing = dict[str, list[str]]


def pattern_of(name: str) -> str:
    """The Lua pattern that matches exactly this name."""
    return "^" + re.sub(r"[][^$()%.*+?-]", r"%\g<0>", name) + "$"


@dataclasses.dataclass(frozen=True)
class Selection:
    """The specs that one step takes from each file."""

    dialect: str
    # Only the specs with, or without, that tag in their name. None takes both.
    slow: bool | None
    wide: bool | None = None
    # Full names of specs.
    only: tuple[str, ...] = ()
    without: tuple[str, ...] = ()

    def words(self) -> list[str]:
        words = [f"--tags={tag}" if wanted else f"--exclude-tags={tag}"
                 for tag, wanted in (("slow", self.slow), ("wide", self.wide))
                 if wanted is not None]
        words += ["--exclude-tags=conda"] * WITHOUT_CONDA
        words += [f"--filter-out={pattern_of(name)}" for name in self.without]
        if self.only:
            return words + [f"--filter={pattern_of(name)}" for name in self.only]
        # Specs that need no database run with those for SQLite.
        return words + [f"--filter=on {self.dialect} "] * (self.dialect != "sqlite")

    def environment(self, log: Log) -> dict[str, str]:
        urls = {} if self.dialect == "sqlite" else log.servers()
        return {"MOONTIDE_DIALECTS": self.dialect, **urls}


def busted(log: Log, preset: str, folder: str, words: list[str], **env: str) -> tuple[int, str]:
    program = ROOT / "build" / preset / "moontide"
    env.update(PATH=f"{program.parent}:{log.lane.env['PATH']}", MOONTIDE=str(program))
    return log.run([*VALGRIND * (preset == "valgrind"), program, "test", *words],
                   cwd=ROOT / folder, env=env)


def run_file(file: str, selection: Selection, reuse: bool, preset: str, log: Log) -> Outcome:
    env = selection.environment(log)
    if reuse and not needs_fresh_schema(file):
        env["SPEC_REUSES_SCHEMA"] = "1"
    return count_tap(*busted(log, preset, ".", ["-o", "TAP", *selection.words(), file], **env))


def files() -> list[str]:
    # Deeper ones belong to the applications of spec/compat.
    paths = [*ROOT.glob("spec/*/*_spec.lua"), *ROOT.glob("spec/*/*/*_spec.lua")]
    return sorted(str(path.relative_to(ROOT)) for path in paths)


def selection_of(job: Job) -> Selection | None:
    kind, _, suffix = (job.original or job.step).partition("-")
    return select(kind, suffix, job.subject) if kind in KINDS else None


def select(kind: str, suffix: str, file: str) -> Selection:
    """`quick-release` takes the first tier's specs, and `specs-release` the others."""
    split = suffix == "release" and kind != "slow" and "#wide" not in tags_of(file)
    return Selection(CONFIGURATIONS[suffix][1], None if kind == "fresh" else kind == "slow",
                     kind == "specs" if split else None)


def tier_of(kind: str, suffix: str, file: str) -> Tier:
    if kind == "quick":
        return Tier.QUICK
    if kind != "fresh" and suffix in ("release", "postgres", "mysql"):
        return Tier.ALWAYS if kind == "specs" and "#central" in tags_of(file) else Tier.ROTATION
    if (kind, suffix) == ("specs", "asan"):
        return Tier.ROTATION if "#asan" in tags_of(file) else Tier.FULL
    return Tier.EXHAUSTIVE


def needs_fresh_schema(file: str) -> bool:
    return any(fnmatch.fnmatch(file, line) for line in listed("fresh-schema.txt"))


def may_have_tests(kind: str, suffix: str, file: str) -> bool:
    if kind == "quick":
        return suffix == "release" and "#wide" not in tags_of(file)
    if kind == "fresh":
        return suffix in ("postgres", "mysql") and not needs_fresh_schema(file)
    return suffix != "valgrind" or (kind == "specs" and file.startswith("spec/model/"))


def candidates() -> Iterator[Job]:
    for kind, file, suffix in itertools.product(KINDS, files(), CONFIGURATIONS):
        if may_have_tests(kind, suffix, file):
            preset, _, server_set = CONFIGURATIONS[suffix]
            tools: tuple[str, ...] = ("quick",) if kind == "quick" else ("wide",)
            tools += ("brokers",) * ("/net/" in file) + ("full",) * (suffix == "valgrind")
            reuse = kind != "fresh" and not server_set
            yield Job(f"{kind}-{suffix}", file,
                      partial(run_file, file, select(kind, suffix, file), reuse), preset,
                      server_set=server_set, alone=file in TIMED, any_build=True, files=(file,),
                      tier=tier_of(kind, suffix, file), fixed_clock=kind == "quick", tools=tools)


def list_specs(names: list[str], selection: Selection, preset: str, log: Log) -> Listing:
    """Asks busted for the specs of these files, and omits the files that have none."""
    code, output = busted(log, preset, ".", ["--list", *selection.words(), *names],
                          **selection.environment(log))
    # A file that does not load lists no test. It must run, and so report its error.
    found: Listing = {file: [] for file in names if code}
    for file, name in re.findall(r"^(spec/\S+_spec\.lua):\d+: (.*)", output, re.M):
        found.setdefault(file, []).append(name)
    return found


def list_step(jobs: list[Job], log: Log) -> Listing:
    found: Listing = {}
    for selection in set(map(selection_of, jobs)):
        assert selection
        names = [job.subject for job in jobs if selection_of(job) == selection]
        found.update(list_specs(names, selection, jobs[0].preset, log))
    return found


def list_sqlite(jobs: list[Job], log: Log) -> Listing:
    return list_specs(files(), Selection("sqlite", slow=None), jobs[0].preset, log)


def run_named(file: str, selection: Selection, preset: str, log: Log) -> Outcome:
    """Fails if a name selects nothing, because that spec would leave the fixed part unnoticed."""
    outcome = run_file(file, selection, True, preset, log)
    if outcome.failed or outcome.passed == len(selection.only):
        return outcome
    return outcome + Outcome(0, 1, [f"{len(selection.only)} specs were listed; give each a"
                                    " printable name that is the same in every run"])


def split_server_only(job: Job, names: list[str], on_sqlite: list[str]) -> list[Job]:
    """Moves the specs that SQLite does not run from a job in rotation to one that always runs."""
    selection = selection_of(job)
    if not selection or selection.dialect == "sqlite" or selection.slow \
            or job.tier != Tier.ROTATION:
        return [job]
    own = tuple(name for name in names
                if name.replace(f"on {selection.dialect} ", "on sqlite ", 1) not in on_sqlite)
    if not own:
        return [job]
    always = dataclasses.replace(
        job, step=f"only-{selection.dialect}", tier=Tier.ALWAYS,
        function=partial(run_named, job.subject, dataclasses.replace(selection, only=own)))
    rest = dataclasses.replace(job, function=partial(
        run_file, job.subject, dataclasses.replace(selection, without=own), True))
    return [always, rest] if len(own) < len(names) else [always]


def every_file_runs(log: Log) -> Outcome:
    """Checks that .ci/run can reach a spec of each file."""
    jobs = [job for job in candidates() if job.tier <= Tier.ROTATION]
    missing = {file for file in files() if "/jdbc_" not in file}  # see jdbc_jobs.py
    for step in sorted({job.step for job in jobs if job.preset == "release"}, reverse=True):
        own = [job for job in jobs if job.step == step and job.subject in missing]
        missing -= set(list_step(own, log))
    if WITHOUT_CONDA:
        missing = {file for file in missing if "#conda" not in (ROOT / file).read_text()}
    lines = [f"{file} never runs; see the tags in docs/internals/testing.md"
             for file in sorted(missing)]
    return Outcome(0, 1, lines) if lines else Outcome(1, 0)
