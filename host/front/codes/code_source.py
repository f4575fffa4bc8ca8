"""Reads the explanations of the codes, for embed.py and for docs/reference/codes.md.

plan.txt, status.txt and failure.txt have this format:

    # A comment.

    [A subject]
    see: the manual's page for the codes of this subject

    family/name
    summary: One short sentence.
    cause: Text with `code`. An indented line continues it.
      * This line begins an item of a list.

      An indented line after an empty one begins a paragraph.
    risk: ...
    remedy: ...
    see: another page, if the subject's page does not fit

The verdict of a finding comes from the program's own table.
"""

import dataclasses
import pathlib
import re
import sys
from collections.abc import Iterator

FOLDER = pathlib.Path(__file__).resolve().parent
VERDICTS = FOLDER.parents[1] / "app/deploy/plan/verdicts.h"
FAMILIES = ("plan", "status", "failure")
FIELDS = ("summary", "cause", "risk", "remedy", "see")


@dataclasses.dataclass
class Code:
    """In the fields, each paragraph and each item is one line."""

    name: str
    subject: str
    fields: dict[str, str]
    verdict: str | None


def read_verdicts() -> dict[str, str]:
    rows = re.findall(r'X\(\w+, "([\w-]+)", (\w+)\)', VERDICTS.read_text(encoding="utf-8"))
    return {f"plan/{name}": verdict.lower() for name, verdict in rows}


def read_family(family: str) -> Iterator[Code]:
    path = FOLDER / f"{family}.txt"
    verdicts = read_verdicts()
    subject, field, previous = "", "", ""
    defaults: dict[str, str] = {}
    fields = defaults
    for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
        key, _, text = line.partition(": ")
        if re.fullmatch(r"\[.+\]", line):
            subject, field = line[1:-1], ""
            fields = defaults = {}
        elif subject and re.fullmatch(rf"{family}/[a-z_-]+", line):
            fields, field = dict(defaults), ""
            yield Code(line, subject, fields, verdicts.get(line))
        elif key in FIELDS and (key not in fields or key == "see"):
            fields[key], field = text, key
        elif field and line.startswith("  "):
            begins = not previous or line.lstrip().startswith("* ")
            fields[field] += ("\n" if begins else " ") + line.strip()
        elif line and not line.startswith("#"):
            sys.exit(f"{path}:{number}: expected a [subject], a code, a new field or indentation")
        previous = line


def read() -> list[Code]:
    codes = [code for family in FAMILIES for code in read_family(family)]
    names = [code.name for code in codes]
    for code in codes:
        if names.count(code.name) > 1:
            sys.exit(f"{FOLDER}: {code.name} is explained twice")
        for field in FIELDS:
            if not code.fields.get(field):
                sys.exit(f"{FOLDER}: {code.name} has no {field}")
    return codes
