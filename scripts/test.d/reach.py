"""Reports the lines of host/ and the SQL statements that the coverage build's tests missed."""

import collections
import itertools
import json
import pathlib
import shutil
import subprocess
import sys

from job import WITHOUT_CONDA
from lane import ROOT, STATEMENTS
from outcome import Outcome

sys.path.append(str(ROOT / "sql"))
import embed  # noqa: E402

BUILD = ROOT / "build/coverage"
REPORT = BUILD / "missed.txt"


def reset() -> None:
    shutil.rmtree(STATEMENTS, ignore_errors=True)
    for path in BUILD.rglob("*.gcda"):
        path.unlink()


def line_counts() -> dict[str, collections.Counter[int]]:
    notes = [str(path) for path in BUILD.glob("CMakeFiles/*/host/**/*.gcno")]
    printed = subprocess.run(["gcov", "--json-format", "--stdout", *notes], cwd=BUILD, check=True,
                             capture_output=True, text=True).stdout
    counts: dict[str, collections.Counter[int]] = collections.defaultdict(collections.Counter)
    for document in printed.splitlines():
        for file in json.loads(document)["files"]:
            path = pathlib.Path(file["file"])
            if path.is_relative_to(ROOT / "host"):
                for line in file["lines"]:
                    counts[str(path.relative_to(ROOT))][line["line_number"]] += line["count"]
    return counts


def missed_ranges(counts: collections.Counter[int]) -> str:
    runs = (list(run) for ran, run in itertools.groupby(sorted(counts), lambda n: counts[n] > 0)
            if not ran)
    return " ".join(f"{run[0]}-{run[-1]}" if run[1:] else str(run[0]) for run in runs)


def statements() -> dict[str, dict[str, bool]]:
    """Whether each statement ran, by dialect. A derived dialect has only its overrides."""
    used = {line for path in STATEMENTS.glob("*") for line in path.read_text().splitlines()}
    sources = embed.Sources(ROOT / "sql")
    return {dialect.name: {name: f"{dialect.name} {name}" in used
                           for name, texts in sources.statements.items()
                           if sources.statement(dialect, name) is not None
                           and (dialect.folders[1] == embed.COMMON or dialect.name in texts)}
            for dialect in sources.dialects}


def check_statements() -> Outcome:
    """Fails if a statement did not run on a database that has it."""
    lines = [f"failed: no test runs {name} on {dialect}; see sql/README.md"
             for dialect, ran in statements().items() for name in ran
             if not ran[name] and not (WITHOUT_CONDA and dialect == "mysql8")]
    for line in lines:
        print(line)
    return Outcome(0, 1) if lines else Outcome(1, 0)


def report() -> None:
    missed: list[str] = []
    groups: dict[str, list[bool]] = collections.defaultdict(list)
    for name, counts in sorted(line_counts().items()):
        for folder in pathlib.PurePath(name).parents[:-1]:
            groups[f"lines of {folder}"] += [count > 0 for count in counts.values()]
        if ranges := missed_ranges(counts):
            missed.append(f"{name}: {ranges}")
    for dialect, ran in statements().items():
        groups[f"statements of {dialect}"] = list(ran.values())
        missed += [f"{dialect}: {name}" for name in ran if not ran[name]]
    for title, reached in sorted(groups.items()):
        print(f"{title:40} {sum(reached):6} of {len(reached):6} {sum(reached) / len(reached):7.1%}")
    REPORT.write_text("".join(f"{line}\n" for line in missed))
    print(f"{REPORT.relative_to(ROOT)} lists the lines and statements that no test reached")
