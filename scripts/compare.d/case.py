"""A case observes one program at a time, and lists what the new program does worse."""

import contextlib
import dataclasses
import os
import pathlib
import subprocess
from collections.abc import Callable, Mapping
from typing import Any

import scratch

HERE = pathlib.Path(__file__).resolve().parent
TIME_LIMIT = 300  # seconds; ends a command that hangs

# JSON values by subject. Subjects are stable, because intended.txt refers to them.
Observation = Mapping[str, Any]


class CannotRun(Exception):
    """The case could not observe a program."""


class Killed(CannotRun):
    """The harness took a program for stuck and killed it. That judgement can be wrong."""


@dataclasses.dataclass(frozen=True)
class Difference:
    subject: str
    former: object
    new: object

    def __str__(self) -> str:
        return f"{self.subject}: {self.former} -> {self.new}"


@dataclasses.dataclass(frozen=True)
class Workload:
    """The input from which a part generates its cases."""
    seed: int
    size: int  # multiplies the number of generated cases, and changes none of them
    source: pathlib.Path  # the former release's files


@dataclasses.dataclass(frozen=True)
class Trial:
    """One program's turn in a case."""
    program: str
    former: str  # the former release's program, for work that precedes an upgrade
    folder: pathlib.Path  # starts empty
    dialect: str
    cleanup: contextlib.ExitStack  # closed after the observation
    baseline: Observation | None = None  # in the new program's turn, the former's observation
    variables: dict[str, str] = dataclasses.field(default_factory=dict)  # for each `run`

    def write(self, files: Mapping[str, str]) -> None:
        for name, text in files.items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text(text)

    def database(self) -> scratch.Database:
        """Creates an empty database, which is dropped after the observation."""
        return self.cleanup.enter_context(scratch.create(self.dialect, self.folder))

    def run(self, *command: str, check: bool = True,
            **variables: str) -> subprocess.CompletedProcess[str]:
        done = subprocess.run(command, cwd=self.folder,
                              env=environment(**self.variables | variables),
                              stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=TIME_LIMIT)
        if check and done.returncode != 0:
            raise CannotRun(f"{' '.join(command)} exited with status {done.returncode}:\n"
                            f"{done.stdout[-1500:]}{done.stderr[-1500:]}")
        return done


def environment(**variables: str) -> dict[str, str]:
    """The caller's settings must not reach the programs."""
    return {name: value for name, value in os.environ.items()
            if not name.startswith(("MOONTIDE", "DATABASE_URL"))} | variables


def unequal(former: Observation, new: Observation) -> list[Difference]:
    return [Difference(subject, former.get(subject), new.get(subject))
            for subject in {**former, **new} if former.get(subject) != new.get(subject)]


@dataclasses.dataclass(frozen=True)
class Case:
    name: str  # PART/..., without spaces
    dialect: str  # sqlite, postgres or mysql
    observe: Callable[[Trial], Observation]  # runs in a thread, beside other cases
    worse: Callable[[Observation, Observation], list[Difference]] = unequal  # former, new
    real_time: bool = False  # load may change an observation, so a difference must recur
    seeded: bool = False  # another seed gives the case other work


def numbered(workload: Workload, **counts: int) -> list[tuple[int, str]]:
    """Returns the number and dialect of each generated case, given the counts for size 1."""
    dialects = [dialect for dialect, count in counts.items() for _ in range(count)]
    return list(enumerate(dialects * workload.size, 1))
