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
KINDS = ("slow", "specs", "quick")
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


@dataclasses.dataclass(frozen=True)
class Selection:
    """The specs that one step takes from each file."""

    dialect: str
    slow: bool
    wide: bool | None = None  # only the specs with, or without, #wide in their name

    def words(self) -> list[str]:
        words = ["--tags=slow" if self.slow else "--exclude-tags=slow"]
        if self.wide is not None:
            words.append("--tags=wide" if self.wide else "--exclude-tags=wide")
        words += ["--exclude-tags=conda"] * WITHOUT_CONDA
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
    if reuse and not any(fnmatch.fnmatch(file, line) for line in listed("fresh-schema.txt")):
        env["SPEC_REUSES_SCHEMA"] = "1"
    return count_tap(*busted(log, preset, ".", ["-o", "TAP", *selection.words(), file], **env))


def files() -> list[str]:
    # Deeper ones belong to the applications of spec/compat.
    paths = [*ROOT.glob("spec/*/*_spec.lua"), *ROOT.glob("spec/*/*/*_spec.lua")]
    return sorted(str(path.relative_to(ROOT)) for path in paths)


def selection_of(job: Job) -> Selection | None:
    kind, _, suffix = job.step.partition("-")
    return select(kind, suffix, job.subject) if kind in KINDS else None


def select(kind: str, suffix: str, file: str) -> Selection:
    """`quick-release` takes the first tier's specs, and `specs-release` the others."""
    split = suffix == "release" and kind != "slow" and "#wide" not in tags_of(file)
    return Selection(CONFIGURATIONS[suffix][1], kind == "slow", kind == "specs" if split else None)


def tier_of(kind: str, suffix: str, file: str) -> Tier:
    tags, dialect = tags_of(file), CONFIGURATIONS[suffix][1]
    if kind == "quick":
        return Tier.QUICK
    if suffix in ("release", "postgres", "mysql"):
        wide = f"#cheap-{dialect}" in tags if kind == "slow" else f"#full-{dialect}" not in tags
    else:
        wide = (kind, suffix) == ("specs", "asan") and "#asan" in tags
    return Tier.WIDE if wide else Tier.FULL


def may_have_tests(kind: str, suffix: str, file: str) -> bool:
    if kind == "quick":
        return suffix == "release" and "#wide" not in tags_of(file)
    return suffix != "valgrind" or (kind == "specs" and file.startswith("spec/model/"))


def candidates(reuse: bool) -> Iterator[Job]:
    for kind, file, suffix in itertools.product(KINDS, files(), CONFIGURATIONS):
        if may_have_tests(kind, suffix, file):
            preset, _, server_set = CONFIGURATIONS[suffix]
            tools: tuple[str, ...] = ("quick",) if kind == "quick" else ("wide",)
            tools += ("brokers",) * ("/net/" in file) + ("full",) * (suffix == "valgrind")
            yield Job(f"{kind}-{suffix}", file,
                      partial(run_file, file, select(kind, suffix, file), reuse), preset,
                      server_set=server_set, alone=file in TIMED, any_build=True, files=(file,),
                      tier=tier_of(kind, suffix, file), fixed_clock=kind == "quick", tools=tools)


def files_with_tests(jobs: list[Job], log: Log) -> set[str]:
    """Asks busted which of the files of one step have a test."""
    found: set[str] = set()
    for selection in set(map(selection_of, jobs)):
        assert selection
        names = [job.subject for job in jobs if selection_of(job) == selection]
        code, output = busted(log, jobs[0].preset, ".", ["--list", *selection.words(), *names],
                              **selection.environment(log))
        # A file that does not load lists no test. It must run, and so report its error.
        found.update(names if code else re.findall(r"^(spec/\S+_spec\.lua):\d+: ", output, re.M))
    return found


def every_file_runs(log: Log) -> Outcome:
    """Checks that .ci/run runs a spec of each file."""
    jobs = [job for job in candidates(reuse=False) if job.tier <= Tier.WIDE and not job.server_set]
    missing = {file for file in files() if "/jdbc_" not in file}  # see jdbc_jobs.py
    for step in sorted({job.step for job in jobs if job.preset == "release"}, reverse=True):
        own = [job for job in jobs if job.step == step and job.subject in missing]
        missing -= files_with_tests(own, log) if own else set()
    if WITHOUT_CONDA:
        missing = {file for file in missing if "#conda" not in (ROOT / file).read_text()}
    lines = [f"{file} never runs; see the tags in CONTRIBUTING.md" for file in sorted(missing)]
    return Outcome(0, 1, lines) if lines else Outcome(1, 0)
