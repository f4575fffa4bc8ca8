"""Counts how often each part of the default runs executes each line.

Both tools are deterministic, so a part that does not execute a line cannot notice a change of it.
"""

import concurrent.futures
import hashlib
import json
import pathlib
import shutil
import sys

import parts
from variants import PROGRAMS, RELEASE, ROOT, Builder, output

FOLDER = ROOT / "build/line-counts"
INPUTS = ("spec/proof/model/*.py", "spec/proof/**/*.lua", "spec/proof/**/*.sql",
          "scripts/simulate", "scripts/lib/sizes.py")
Counts = dict[int, dict[str, int]]  # by line and part; a line without code is absent


def digest(paths: list[pathlib.Path]) -> str:
    return hashlib.sha256(b"".join(path.read_bytes() for path in sorted(paths))).hexdigest()[:16]


class LineCounts:
    """The counts are kept until the programs or the tools change."""

    def __init__(self, builder: Builder, files: list[str],
                 pool: concurrent.futures.Executor) -> None:
        self.programs = FOLDER / digest([RELEASE / name for name in PROGRAMS])
        self.runs = self.programs / digest([path for glob in INPUTS for path in ROOT.glob(glob)])
        if not (self.programs / PROGRAMS[-1]).exists():
            shutil.rmtree(FOLDER, ignore_errors=True)
            self.programs.mkdir(parents=True)
            list(pool.map(lambda file: output(*builder.compiler(file), "-O0", "--coverage", "-o",
                                              self.object_of(file), ROOT / file), files))
            # The simulator ends with _exit, which writes no counts.
            builder.link(self.programs, *map(self.object_of, files), "--coverage",
                         "-Wl,--undefined=__gcov_dump")
        listed = parts.listed()
        self.cpu_seconds = dict(zip(listed, pool.map(self.measure, listed)))

    def object_of(self, file: str) -> pathlib.Path:
        return self.programs / pathlib.Path(file.replace("/", "-")).with_suffix(".o")

    def measure(self, part: str) -> float:
        folder = self.runs / part
        if not (folder / "seconds").exists():
            shutil.rmtree(folder, ignore_errors=True)
            result = parts.run(part, self.programs, GCOV_PREFIX=str(folder), GCOV_PREFIX_STRIP="99")
            if result.failure or result.timed_out:
                sys.exit(f"`{part}` fails without a change: {result.failure or 'it timed out'}")
            for notes in self.programs.glob("*.gcno"):
                (folder / notes.name).symlink_to(notes)
            (folder / "seconds").write_text(str(result.cpu_seconds))
        return float((folder / "seconds").read_text())

    def of(self, file: str) -> Counts:
        data = [self.runs / part / self.object_of(file).name for part in self.cpu_seconds]
        reports = output("gcov", "--json-format", "--stdout", *data).splitlines()
        counts: Counts = {}
        for part, report in zip(self.cpu_seconds, reports, strict=True):
            for source in json.loads(report)["files"]:
                for line in source["lines"] if source["file"].endswith(file) else []:
                    by_part = counts.setdefault(line["line_number"], {})
                    if line["count"]:
                        by_part[part] = line["count"]
        return counts


def promising(counts: Counts, lines: range, cpu_seconds: dict[str, float]) -> list[str]:
    """Returns the parts that execute the lines. The kinds of parts take turns, and each begins
    with the part that executes the lines most often per second."""
    known = [counts[line] for line in lines if line in counts] or [dict.fromkeys(cpu_seconds, 1)]
    rates = {part: sum(line.get(part, 0) for line in known) / seconds
             for part, seconds in cpu_seconds.items()}
    spent: dict[str, float] = {}
    ends = {}
    for part in sorted(filter(rates.get, rates), key=lambda part: -rates[part]):
        kind = part.rpartition(" ")[0]
        ends[part] = spent[kind] = spent.get(kind, 0) + cpu_seconds[part]
    return sorted(ends, key=lambda part: ends[part])
