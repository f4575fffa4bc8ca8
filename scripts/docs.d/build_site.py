"""Builds the manual with MkDocs. The tables of docs/README.md give the sidebar."""

import importlib.resources
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parent.parent
DOCS, SITE = ROOT / "docs", ROOT / "build/site"
CHANGELOG = ROOT / "CHANGELOG.md"
LINK = re.compile(r"\[([^][]+)\]\(([^)#:\s]+)(#[^)]*)?\)")


def in_site(path: pathlib.Path) -> str:
    """The changelog is the only page from outside docs/."""
    return path.name if path == CHANGELOG else str(path.relative_to(DOCS))


def sidebar() -> list[dict[str, Any]]:
    """A section for each folder, with a group for each row of its table."""
    sections: list[dict[str, Any]] = [{"Manual": "README.md"}]
    for part in (DOCS / "README.md").read_text(encoding="utf-8").split("\n## ")[1:]:
        title = part.partition("\n")[0]
        if not (DOCS / title.lower()).is_dir():
            continue
        groups = {subject: [{text[0].upper() + text[1:]: in_site((DOCS / page).resolve())}
                            for text, page, _ in LINK.findall(links)]
                  for subject, links in re.findall(r"^\| ([^|]+) \| (\[.*) \|$", part, re.M)}
        if len(groups) == 1:
            sections.append({title: groups.popitem()[1]})
        elif groups:
            sections.append({title: [{subject: pages} for subject, pages in groups.items()]})
    return sections


def for_site(page: pathlib.Path) -> str:
    """The site has no other files of the checkout, so links to those become paths."""
    def replace(link: re.Match[str]) -> str:
        target = (page.parent / link[2]).resolve()
        if not target.exists():
            return link[0]
        if target.is_relative_to(DOCS) or target == CHANGELOG:
            path = os.path.relpath(DOCS / in_site(target), (DOCS / in_site(page)).parent)
            return f"[{link[1]}]({path}{link[3] or ''})"
        path = str(target.relative_to(ROOT))
        return f"`{path}`" if "/" in link[1] or link[1] == path else f"{link[1]} (`{path}`)"

    return LINK.sub(replace, page.read_text(encoding="utf-8"))


def build(work: pathlib.Path) -> int:
    shutil.copytree(DOCS, work / "docs")
    for page in [*DOCS.rglob("*.md"), CHANGELOG]:
        (work / "docs" / in_site(page)).write_text(for_site(page), encoding="utf-8")
    (work / "mkdocs.yml").write_text(json.dumps({
        "site_name": "Moontide", "site_dir": str(SITE), "nav": sidebar(),
        "use_directory_urls": False, "extra_css": ["manual.css"],
        "theme": {"name": "readthedocs", "custom_dir": str(HERE / "theme"), "highlightjs": False,
                  "search_index_only": True},
        "markdown_extensions": [{"codehilite": {"noclasses": True, "guess_lang": False}},
                                {"toc": {"permalink": True}},
                                # Numbered rules continue after a table.
                                "sane_lists"]}), encoding="utf-8")
    return subprocess.call([sys.executable, "-m", "mkdocs", "build", "--strict"], cwd=work)


def add_search() -> None:
    """A page that is opened as a file can load scripts, but not JSON or a worker."""
    index = SITE / "search/search_index.json"
    sections = json.loads(index.read_text(encoding="utf-8"))["docs"]
    (SITE / "search/sections.js").write_text(f"showResults({json.dumps(sections)});\n")
    index.unlink()
    mkdocs = pathlib.Path(str(importlib.resources.files("mkdocs")))
    shutil.copy(mkdocs / "contrib/search/templates/search/lunr.js", SITE / "search")


def problems() -> Iterator[str]:
    listed = json.dumps(sidebar())
    for page in DOCS.rglob("*.md"):
        if f'"{page.relative_to(DOCS)}"' not in listed:
            yield f"{page.relative_to(ROOT)}: add it to a table of docs/README.md"
    pages = {page.resolve(): page.read_text(encoding="utf-8") for page in SITE.rglob("*.html")
             if page.name != "404.html"}
    for page, html in pages.items():
        for url in re.findall(r'<(?:script|img|link)[^>]* (?:src|href)="(\w*:?//[^"]*)', html):
            yield f"{page.name}: {url} needs a network"
        for name, anchor in set(re.findall(r' (?:href|src)="([^"#:]*)#?([^":]*)"', html)):
            target = (page.parent / name).resolve() if name else page
            if not target.exists() or (anchor and f'id="{anchor}"' not in pages.get(target, "")):
                yield f"{page.name}: the link to {name}#{anchor} is broken"


def main() -> None:
    with tempfile.TemporaryDirectory() as work:
        if build(pathlib.Path(work)) != 0:
            sys.exit(1)
    add_search()
    if found := sorted(problems()):
        sys.exit("\n".join(found))
    print(f"Open {SITE / 'index.html'}")


if __name__ == "__main__":
    main()
