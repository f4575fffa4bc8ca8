"""Writes moontide(1) from the program's help: manual_page.py PROGRAM OUTPUT"""

import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator

ESCAPES = {"\\": r"\e", "-": r"\-", "'": r"\(aq", "`": r"\(ga"}
FOOTER = r""".SH ENVIRONMENT
.TP
.B DATABASE_URL
The database, unless MOONTIDE_DATABASE or \-\-database is set.
.TP
.BI MOONTIDE_ SETTING
Overrides a setting. For example, MOONTIDE_LIMITS_TIME overrides limits.time.
.TP
.B NO_COLOR
Disables colours.
.SH FILES
.TP
.I moontide.conf.lua
The configuration. Its folder is the application folder.
.SH SEE ALSO
The full manual starts at
.I share/doc/moontide/README.md
under the installation prefix, which is /usr for the Debian package.
"""


def paragraphs(*command: str) -> list[str]:
    return subprocess.check_output(command, text=True).strip().split("\n\n")


def escape(text: str) -> str:
    """Returns one line of roff text."""
    return r"\&" + "".join(ESCAPES.get(char, char) for char in " ".join(text.split()))


def entries(table: str) -> list[str]:
    return re.split(r"\n  (?=\S)", table)[1:]


def options(table: str) -> Iterator[str]:
    for entry in entries(table):
        term, meaning = re.split(r"\s{2,}", entry, maxsplit=1)
        yield f".TP\n\\fB{escape(term)}\\fR\n{escape(meaning)}"


def subcommand(program: str, name: str) -> Iterator[str]:
    usage, summary, *rest = paragraphs(program, "help", name)
    summary = summary.removeprefix(f"{name}: ")
    yield ".SS " + escape(usage.removeprefix("Usage: moontide "))
    yield escape(summary[0].upper() + summary[1:])
    for paragraph in rest:
        if paragraph.startswith("Options\n"):
            yield from options(paragraph)
        elif not paragraph.startswith(("Global options\n", "Exit codes\n")):
            yield ".PP\n" + escape(paragraph)


def page(program: str) -> Iterator[str]:
    usage, description, *rest = paragraphs(program, "--help")
    sections = {paragraph.splitlines()[0]: paragraph for paragraph in rest}
    yield f'.TH MOONTIDE 1 "" "{paragraphs(program, "--version")[0]}"\n.nh\n.ad l'
    yield ".SH NAME\nmoontide \\- event processing host scripted in Lua"
    yield ".SH SYNOPSIS\n" + escape(usage.removeprefix("Usage: "))
    yield ".SH DESCRIPTION\n" + escape(description)
    yield ".SH OPTIONS"
    yield from options(sections["Global options"])
    yield ".SH SUBCOMMANDS"
    for entry in entries(sections["Subcommands"]):
        yield from subcommand(program, entry.split()[0])
    yield ".SH EXIT STATUS"
    for code, meaning in re.findall(r"(\d+)\s([^,]+)", sections["Exit codes"]):
        yield f".TP\n.B {code}\n{escape(meaning)}"
    yield FOOTER


if __name__ == "__main__":
    pathlib.Path(sys.argv[2]).write_text("\n".join(page(sys.argv[1])), encoding="utf-8")
