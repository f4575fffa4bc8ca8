"""The list of settings, from the table that the program reads them with."""

import pathlib
import re
import sys
from collections.abc import Iterator

from markup import prose, table

SOURCE = "host/app/config/settings_key.c"
OPEN_TABLES = "host/app/config/settings_unknown.c"
MACROS = ["host/driver/db/url.h", "host/engine/rows/policy.h"]
STRING = r'"(?:[^"\\]|\\.)*"'
# Each section has the first parts of its settings' names, and the pages that explain them.
SECTIONS = {
    "Database": ("database partitions prepare notify notify_url installation schema",
                 "[the database](configuration.md#database)"),
    "Host": ("application workers batch poll reload deploy lease stop_timeout log clock_offset",
             "[the host](configuration.md#host) and [batch size](configuration.md#batch-size)"),
    "Scripts": ("scripts strict limits jit grants modules test",
                "[scripts](configuration.md#scripts) and the [sandbox](sandbox.md)"),
    "Retries": ("retry on_error",
                "[retries](configuration.md#retries) and [failures](../guide/failures.md)"),
    "Retention": ("commands sagas jobs recorded capture compaction tombstones",
                  "[retention](configuration.md#retention)"),
    "Outbox and inbox": ("outbox inbox",
                         "[the outbox and inbox](configuration.md#outbox-and-inbox)"),
    "HTTP calls": ("http", "[calling services](../guide/http-calls.md)"),
    "HTTP server": ("admin", "[the HTTP server](rules/http.md)"),
}
# The program computes these defaults when it starts.
COMPUTED = {"workers": "the number of cores; 1 on SQLite, H2 and HSQLDB",
            "log.format": "depends on the output", "outbox.relay": "depends on `brokers`",
            "test.scratch": "not set"}

Setting = dict[str, str]


def text_of(literals: str) -> str:
    """Joins adjacent C strings."""
    return "".join(re.sub(r"\\(.)", r"\1", part[1:-1]) for part in re.findall(STRING, literals))


def read_settings(root: pathlib.Path, code: str) -> list[Setting]:
    headers = "".join((root / name).read_text(encoding="utf-8") for name in MACROS)
    macros = dict(re.findall(r"#define (\w+) (.*)", headers.replace("\\\n", "")))
    settings = []
    for entry in code.partition("{.name = NULL}")[0].split("{.name =")[1:]:
        setting = {}
        for key, value in re.findall(rf"\.(name|kind|fallback|allowed|doc) =((?:\s*{STRING})+|"
                                     r"\s*\w+)", ".name =" + entry):
            value = value.strip()
            if key != "kind" and not value.startswith('"') and value not in macros:
                sys.exit(f"{SOURCE}: add the header of {value} to MACROS in {__file__}")
            setting[key] = value if key == "kind" else text_of(macros.get(value, value))
        settings.append(setting)
    return settings


def default(setting: Setting) -> str:
    if setting["name"] in COMPUTED:
        return COMPUTED[setting["name"]]
    value = setting["fallback"]
    if setting["kind"] == "SETTINGS_LIST":
        return "`{}`"
    if re.fullmatch(r"true|false|[\d.]+", value):
        return f"`{value}`"
    return f'`"{value}"`' if value else "not set"


def row(setting: Setting) -> list[str]:
    name = f"**`{setting['name']}`**"
    if setting["kind"] != "SETTINGS_LIST":
        name += f"<br>`MOONTIDE_{setting['name'].upper().replace('.', '_')}`"
    return [name, prose(setting["doc"]), default(setting), prose(setting["allowed"])]


def check_open_tables(root: pathlib.Path) -> None:
    """The program has no descriptions of these settings, so the page's introduction has them."""
    code = (root / OPEN_TABLES).read_text(encoding="utf-8")
    names = set(re.findall(r'"(.+?)"', code.partition("open_tables[] = {")[2].partition("}")[0]))
    page = (root / "docs/reference/settings.md").read_text(encoding="utf-8")
    listed = set(re.findall(r"^\| `([\w.]+)` \|", page, re.M))
    if names != listed:
        sys.exit(f"docs/reference/settings.md: its first table and open_tables in {OPEN_TABLES} "
                 f"differ in {', '.join(sorted(names ^ listed))}")


def paragraphs(root: pathlib.Path) -> Iterator[str]:
    code = (root / SOURCE).read_text(encoding="utf-8")
    check_open_tables(root)
    rest = read_settings(root, code)
    for title, (prefixes, links) in SECTIONS.items():
        own = [setting for setting in rest if setting["name"].split(".")[0] in prefixes.split()]
        rest = [setting for setting in rest if setting not in own]
        yield from [f"## {title}", f"Read more about {links}.",
                    table(["setting and variable", "meaning", "default", "values"], map(row, own))]
    if rest:
        sys.exit(f"{SOURCE}: add {rest[0]['name']} to SECTIONS in {__file__}")
