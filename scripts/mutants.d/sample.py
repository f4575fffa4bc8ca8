"""Tries random changes of the engine on the model and the simulator."""

import collections
import concurrent.futures
import dataclasses
import itertools
import os
import pathlib
import random
import sys
import tempfile
from collections.abc import Callable, Iterable, Iterator

import mutations
import parts
from line_counts import LineCounts, promising
from mutations import Mutation
from variants import ROOT, Builder

FOLDERS = ("host/engine", "host/model")
VERDICTS = ("caught", "survived", "not executed", "undecided")
REASON_LENGTH = 200


def files() -> list[str]:
    return sorted(str(path.relative_to(ROOT)) for folder in FOLDERS
                  for path in (ROOT / folder).rglob("*.c"))


def all_mutations() -> list[Mutation]:
    return [mutation for file in files()
            for mutation in mutations.find(file, (ROOT / file).read_text(encoding="utf-8"))]


def new_pool() -> concurrent.futures.Executor:
    return concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0)))


def compiled(builder: Builder, candidates: Iterable[Mutation],
             scratch: pathlib.Path) -> Iterator[tuple[Mutation, pathlib.Path]]:
    """Yields those that compile and change the object code, each with its object file."""
    for mutation in candidates:
        target = pathlib.Path(tempfile.mkdtemp(dir=scratch), "mutant.o")
        code = builder.compile(mutation.file, mutation.applied(), target)
        if code and code != builder.compile(mutation.file, mutation.source, scratch / "same.o"):
            yield mutation, target


@dataclasses.dataclass
class Trial:
    mutation: Mutation
    order: list[str]  # the parts that execute the line
    run: Callable[[str], parts.Result]
    passed: int = 0

    def advance(self) -> tuple[str, str] | None:
        """Runs the next part. Returns a verdict and its reason, once there is one."""
        if self.passed == len(self.order):
            return "survived" if self.order else "not executed", f"{self.passed} parts passed"
        part = self.order[self.passed]
        result = self.run(part)
        if result.timed_out:
            return "undecided", f"`{part}` had no result after {parts.REAL_SECONDS} seconds"
        if result.failure:
            return "caught", f"by `{part}`: {result.failure[:REASON_LENGTH]}"
        self.passed += 1
        return None


def judge(trials: list[Trial],
          pool: concurrent.futures.Executor) -> Iterator[tuple[Mutation, str, str]]:
    """The trials take turns, so that survivors do not delay the other verdicts."""
    running = {pool.submit(trial.advance): trial for trial in trials}
    while running:
        future = next(concurrent.futures.as_completed(running))
        trial = running.pop(future)
        if ended := future.result():
            yield trial.mutation, ended[0], ended[1]
        else:
            running[pool.submit(trial.advance)] = trial


def try_first(count: int, candidates: list[Mutation]) -> None:
    builder = Builder()
    verdicts: collections.Counter[str] = collections.Counter()
    with tempfile.TemporaryDirectory(prefix="moontide-mutants-") as scratch, new_pool() as pool:
        counts = LineCounts(builder, files(), pool)

        def prepare(mutant: tuple[Mutation, pathlib.Path]) -> Trial:
            mutation, code = mutant
            order = promising(counts.of(mutation.file), mutation.lines, counts.cpu_seconds)
            if order:
                builder.link(code.parent, code)
            return Trial(mutation, order, lambda part: parts.run(part, code.parent))

        mutants = itertools.islice(compiled(builder, candidates, pathlib.Path(scratch)), count)
        for mutation, verdict, reason in judge(list(pool.map(prepare, mutants)), pool):
            verdicts[verdict] += 1
            print(f"{verdict}: {mutation.place}: {mutation.change}", reason,
                  f"repeat: scripts/mutants --at {mutation.place}", sep="\n  ", flush=True)
    print(", ".join(f"{verdicts[verdict]} {verdict}" for verdict in VERDICTS))
    if verdicts.total() < count:
        sys.exit(f"only {verdicts.total()} of the changes compile and change the object code")


def draw(count: int, seed: int) -> None:
    candidates = all_mutations()
    random.Random(seed).shuffle(candidates)
    try_first(count, candidates)


def repeat(places: list[str]) -> None:
    known = {mutation.place: mutation for mutation in all_mutations()}
    for place in places:
        if place not in known:
            sys.exit(f"no condition or statement begins at {place}; use a place that --sample"
                     " printed for this version of the file")
    try_first(len(places), [known[place] for place in places])


def list_missed() -> None:
    total, missed = 0, {}
    with new_pool() as pool:
        counts = LineCounts(Builder(), files(), pool)
    for file in files():
        lines = counts.of(file)
        total += len(lines)
        missed[file] = [line for line in sorted(lines) if not lines[line]]
    for file in sorted(filter(missed.get, missed), key=lambda file: -len(missed[file])):
        print(f"{len(missed[file])} in {file}:", *missed[file])
    print(f"neither tool executes {sum(map(len, missed.values()))} of {total} lines")
