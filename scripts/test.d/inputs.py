"""Determines the files that a job's result depends on.

A job depends on every file, except those of the areas below that it does not use. An unlisted
file therefore repeats too many jobs, and never too few.
"""

import pathlib
import re

from job import Job

# Each of these files is an area of its own, used by the jobs that name it.
TEST_FILE = re.compile(r"spec/(?:[^/]+/){1,2}[^/]+(?:_spec\.lua|_test\.c|\.test\.js|\.mutant)")
# The files of each other area, and what a job's name or test files contain if it uses them.
AREAS = {
    r"docs/.*|[^/]+\.md|spec/manual/.*": r"\bdocs\b|README|\bmanual\b|\A(tour|install|examples-)",
    r"spec/proof/model/.*": r"scripts/model|\A(model|jdbc)",
    r"spec/proof/simulator/.*": r"scripts/simulate|\Asimulate",
    r"scripts/(faults|bench)\.d/.*": r"scripts/(faults|bench)|\A(faults|bench|jdbc-bench)",
    r"scripts/compare\.d/.*": r"scripts/compare|\Acompare",
    r"scripts/(check|compilers|image|platforms)(\.d/.*)?":
        r"scripts/(check|compilers|image|platforms)",
    r"\.ci/run": r"\.ci/run",
    r"spec/fuzz/.*": r"\Afuzz",
    r"spec/scripts/.*\.py": r"\Ascripts",
}
WHOLE_TREE = ("check", "check-paths", "check-self", "compare", "compilers", "every-file", "image",
              "mutants-apply", "package", "package-check", "platforms", "scripts")


def area_of(file: str) -> str:
    """Returns "" for the product and the shared test support."""
    if TEST_FILE.fullmatch(file):
        return file
    return next((area for area in AREAS if re.fullmatch(area, file)), "")


def areas_of(job: Job, root: pathlib.Path) -> set[str] | None:
    """Returns None if the job depends on all files."""
    if job.step in WHOLE_TREE:
        return None
    files = [path for pattern in job.files for path in root.glob(pattern)]
    name = f"{job.original} {job.name}".strip()
    text = "\n".join([name, *(path.read_text(errors="replace") for path in files)])
    return {"", *(area_of(str(path.relative_to(root))) for path in files),
            *(area for area, sign in AREAS.items() if re.search(sign, text))}
