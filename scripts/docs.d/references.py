"""Checks or rewrites the generated reference pages: references.py PROGRAM [--update]

A page begins with an introduction that is written by hand. The text from MARK on is generated.
"""

import pathlib
import sys
from collections.abc import Iterable, Iterator

import codes_page
import lua_pages
import settings_page
import subcommands_page

ROOT = pathlib.Path(__file__).resolve().parents[2]
MARK = "<!-- scripts/docs --update generates the rest of this page"


def generated(program: str) -> Iterator[tuple[str, str, Iterable[str]]]:
    """Each page's name, source and paragraphs."""
    yield "subcommands.md", "moontide help", subcommands_page.paragraphs(program)
    yield "settings.md", settings_page.SOURCE, settings_page.paragraphs(ROOT)
    yield "codes.md", codes_page.SOURCE, codes_page.paragraphs()
    for name, paragraphs in lua_pages.pages(ROOT).items():
        yield name, lua_pages.SOURCE, paragraphs


def main(program: str, update: bool) -> None:
    outdated = []
    for name, source, paragraphs in generated(program):
        path = ROOT / "docs/reference" / name
        old = path.read_text(encoding="utf-8")
        introduction = old.partition(MARK)[0].rstrip()
        new = "\n\n".join([introduction, f"{MARK} from {source}. -->", *paragraphs]) + "\n"
        if new != old and update:
            path.write_text(new, encoding="utf-8")
        elif new != old:
            outdated.append(f"docs/reference/{name} differs from {source}")
    if outdated:
        sys.exit("\n".join([*outdated, "Run scripts/docs --update, and commit the result."]))


if __name__ == "__main__":
    main(sys.argv[1], "--update" in sys.argv[2:])
