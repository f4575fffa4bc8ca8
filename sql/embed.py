#!/usr/bin/env python3
"""Expands the statements of sql/ for each dialect. See sql/README.md."""

import argparse
import re
import sys
from pathlib import Path
from typing import NamedTuple

sys.dont_write_bytecode = True
import standard  # noqa: E402

COMMON = "common"
STANDARD = "standard"  # no database has this dialect; it translates what it inherits
# Comments and quoted text match first, so nothing inside them is rewritten.
LITERAL = r"""--[^\n]*|/\*[\s\S]*?\*/|'[^']*'|"[^"]*"|@@"""
FRAGMENT = re.compile(LITERAL + r"|@(\w+)(?:\(([^()]*)\))?")
CAST = re.compile(LITERAL + r"|(::\w+(?:\[\])?)")
DEFINITION = re.compile(r"(parent|casts|inherit_schema|from_mysql|@\w+)(?:\((.*?)\))? *= *(.*)")
FILE_NAMES = {"statement": r"(?!(count|none)$)[a-z][a-z0-9_]*", "schema": r"\d\d-[a-z][a-z0-9-]*"}
FILE_NAMES["touch"] = FILE_NAMES["statement"]
FILE_NAMES["migration"] = r"\d{3}-[a-z][a-z0-9-]*"
SECTION = re.compile(r"^-- statement: *(\S+) *\n", re.MULTILINE)
TABLE = re.compile(r"CREATE TABLE IF NOT EXISTS \$\{(\w+)\} \((.*?)\n\)", re.DOTALL)
INDEX = re.compile(r"CREATE INDEX IF NOT EXISTS (\S+)\s+ON \$\{(\w+)\}[^;]*")
LOCK = re.compile(r"\b(FOR UPDATE|LOCK IN SHARE MODE)\b", re.IGNORECASE)
UNNEEDED = "mysql/touch/unneeded.txt"


class SqlError(Exception):
    """An error in a file of sql/."""


class Part(NamedTuple):
    """A column or index of a table. See struct catalog_part."""

    table: str
    name: str
    kind: str
    ddl: str
    blank: str = "NULL"


def parts_of(table: str, entry: str, typed: bool) -> list[Part]:
    """Takes one entry of a CREATE TABLE. A constraint is no part."""
    if index := re.fullmatch(r"INDEX (\S+) (.*)", entry):
        return [Part(table, index[1], "INDEX",
                     f"CREATE INDEX {index[1]} ON ${{{table}}} {index[2]}")]
    if not entry[0].islower():
        return []
    needs_value = "PRIMARY KEY" in entry or ("NOT NULL" in entry and "DEFAULT" not in entry)
    name, sql_type = entry.split()[:2]
    default = re.search(r"DEFAULT ('[^']*'|\d+|TRUE|FALSE)", entry)
    blank = default[1] if default else "NULL"
    return [Part(table, name, "COLUMN_WITHOUT_DEFAULT" if needs_value else "COLUMN",
                 f"ALTER TABLE ${{{table}}} ADD COLUMN {entry}",
                 f"CAST({blank} AS {sql_type})" if typed else blank)]


def split_arguments(text: str | None) -> list[str]:
    return [part.strip() for part in text.split(",")] if text else []


def tokens(text: str) -> list[str]:
    """Splits a statement, dropping white space and line comments."""
    found = re.findall(LITERAL + r"|[\w?${}]+|\S", text)
    return [token for token in found if not token.startswith("--")]


class Dialect:
    """A dialect.txt, merged with those of its ancestors."""

    def __init__(self, root: Path, name: str) -> None:
        self.name = name
        self.folders: list[str] = []  # in lookup order
        self.definitions: dict[str, tuple[list[str], str]] = {}
        while name != COMMON:
            if name in self.folders:
                raise SqlError(f"sql/{name}/dialect.txt: the dialect is its own ancestor")
            self.folders.append(name)
            self.read(root / name / "dialect.txt")
            name = self.definitions.pop("parent", ([], COMMON))[1]
        self.folders.append(COMMON)

    def read(self, path: Path) -> None:
        if not path.is_file():
            raise SqlError(f"{path}: missing")
        for line in re.sub(r"\n +", " ", path.read_text("utf-8")).splitlines():
            if match := DEFINITION.fullmatch(line):
                self.definitions.setdefault(match[1], (split_arguments(match[2]), match[3]))
            elif line and not line.startswith("#"):
                raise SqlError(f"{path}: expected parent, casts or @fragment = TEXT: {line}")

    def fragment(self, match: re.Match[str]) -> str:
        if not match[1]:
            return match[0]
        if "@" + match[1] not in self.definitions:
            raise SqlError(f"sql/{self.name}/dialect.txt does not define @{match[1]}")
        parameters, text = self.definitions["@" + match[1]]
        arguments = split_arguments(match[2])
        if len(arguments) != len(parameters):
            raise SqlError(f"@{match[1]} takes {len(parameters)} arguments (no nested parentheses)")
        for parameter, argument in zip(parameters, arguments):
            text = text.replace(f"{{{parameter}}}", argument)
            text = text.replace(f"{{#{parameter}}}", re.sub(r"\D", "", argument))
        return FRAGMENT.sub(self.fragment, text)

    def expand(self, text: str) -> str:
        text = FRAGMENT.sub(self.fragment, text)
        if self.definitions.get("casts") == ([], "keep"):
            return text
        return CAST.sub(lambda match: "" if match[1] else match[0], text)


class Sources:
    """The dialects, statements and schema scripts of a sql/ folder."""

    def __init__(self, root: Path) -> None:
        self.statements = self.read(root, "statement")
        self.scripts = self.read(root, "schema")
        self.touches = self.read(root, "touch")
        self.migrations = self.read(root, "migration")
        if orphans := self.touches.keys() - self.statements.keys():
            raise SqlError(f"touch/{min(orphans)}.sql: there is no statement of this name")
        folders = {path.parent.name for path in root.glob("*/dialect.txt")}
        folders = folders.union(*self.statements.values(), *self.scripts.values())
        self.dialects = [Dialect(root, name) for name in sorted(folders - {COMMON, STANDARD})]

    @staticmethod
    def read(root: Path, kind: str) -> dict[str, dict[str, str]]:
        """Returns the texts by name, then by folder."""
        files: dict[str, dict[str, str]] = {}
        for path in sorted(root.glob(f"*/{kind}/*.sql"), key=lambda path: path.stem):
            if not re.fullmatch(FILE_NAMES[kind], path.stem):
                raise SqlError(f"{path}: the name must match {FILE_NAMES[kind]}")
            files.setdefault(path.stem, {})[path.parts[-3]] = path.read_text("utf-8")
        return files

    def statement(self, dialect: Dialect, name: str) -> str | None:
        """Returns the expanded text, or None if it is marked as not for the dialect."""
        texts = self.statements.get(name, {})
        markers = re.findall(r"^-- not for: (.*)$", "\n".join(texts.values()), re.MULTILINE)
        for folder in dialect.folders:
            path = f"sql/{folder}/statement/{name}.sql"
            if folder in " ".join(markers).split():
                if folder in texts:
                    raise SqlError(f"{path}: exists, but is marked as not for {folder}")
                return None
            if folder in texts:
                try:
                    if STANDARD in dialect.folders:
                        return self.translate(dialect, name, folder)
                    return dialect.expand(texts[folder]) + self.touch(dialect, name)
                except SqlError as error:
                    raise SqlError(f"{path}: {error}") from error
        raise SqlError(f"sql/{dialect.name}/statement/{name}.sql: missing, and not in sql/common")

    def translate(self, dialect: Dialect, name: str, folder: str) -> str:
        text = self.statements[name][folder]
        if name in dialect.definitions["from_mysql"][1].split():
            text = self.statements[name].get("mysql", text)
        if folder not in (dialect.name, STANDARD):
            text = standard.statement(text)
        return standard.finish(name, dialect.expand(text))

    def touch(self, dialect: Dialect, name: str) -> str:
        """Returns the comment from which host/driver/db/mysql/mysql_galera.c reads a touch."""
        text = re.sub(r"--.*", "", self.touches.get(name, {}).get(dialect.name, ""))
        return f"/*touch {' '.join(dialect.expand(text).split())}*/" if text else ""

    def script(self, dialect: Dialect, name: str) -> str:
        texts = self.scripts[name]
        if dialect.name in texts:
            return texts[dialect.name]
        if STANDARD in dialect.folders:
            return texts.get(STANDARD) or standard.script(texts["postgres"])
        old, new = dialect.definitions.get("inherit_schema", ([], ""))
        if not old or dialect.folders[1] not in texts:
            raise SqlError(f"sql/{dialect.name}/schema/{name}.sql: missing")
        return texts[dialect.folders[1]].replace(old[0], new)

    def parts(self, dialect: Dialect) -> list[Part]:
        """Lists the columns and indexes of the scripts, each with the DDL that adds it."""
        found = []
        typed = "postgres" in dialect.folders or STANDARD in dialect.folders
        for name in self.scripts:
            script = re.sub(r"--.*", "", self.script(dialect, name))
            for table, body in TABLE.findall(script):
                for entry in re.split(r"\n    (?=\S)", body)[1:]:
                    found += parts_of(table, " ".join(entry.split()).rstrip(","), typed)
            found += [Part(match[2], match[1], "INDEX", " ".join(match[0].split()))
                      for match in INDEX.finditer(script)]
        return found

    def step(self, dialect: Dialect, name: str) -> dict[str, str]:
        """Returns the expanded statements of a migration step. An empty override removes one."""
        found: dict[str, str] = {}
        for folder in reversed(dialect.folders):
            pieces = SECTION.split(self.migrations[name].get(folder, ""))
            for section, text in zip(pieces[1::2], pieces[2::2]):
                text = re.sub(r"(?m)^ *--.*\n", "", text).strip().rstrip(";")
                if text and STANDARD in dialect.folders:
                    own = folder in (dialect.name, STANDARD)
                    text = standard.finish(section, dialect.expand(
                        text if own else standard.statement(text)))
                else:
                    text = dialect.expand(text)
                found[section] = text.strip()
        for section, text in found.items():
            if text.startswith("UNPORTED"):
                raise SqlError(f"sql/{STANDARD}/migration/{name}.sql: needs statement {section}")
        return {section: text for section, text in found.items() if text}

    def step_head(self, name: str) -> tuple[str, str]:
        """Returns the title of a migration step, and the initial of each type of its key."""
        texts = self.migrations[name]
        head = SECTION.split(texts.get(COMMON) or next(iter(texts.values())))[0]
        title, key = re.match(r"-- (.+?)\.?\n", head), re.search(r"(?m)^-- key: (.*)", head)
        types = split_arguments(key[1] if key else None)
        if not title or len(types) > 4 or set(types) - {"uuid", "text", "int"}:
            raise SqlError(f"migration/{name}.sql: needs a title in its first line, and a key"
                           " of at most four of uuid, text and int")
        return title[1][0].lower() + title[1][1:], "".join(kind[0] for kind in types)

    def redundant(self) -> list[str]:
        """Lists the statement files that can be deleted or merged."""
        found = []
        for name, texts in self.statements.items():
            used = set()
            for dialect in self.dialects:
                chain = [folder for folder in dialect.folders if folder in texts]
                used.update(chain[:1])
                if len(chain) > 1 and chain[0] == dialect.name:
                    own, inherited = (tokens(dialect.expand(texts[at])) for at in chain[:2])
                    if own == inherited:
                        found.append(f"sql/{chain[0]}/statement/{name}.sql: same as in {chain[1]}")
            found += [f"sql/{at}/statement/{name}.sql: unused" for at in texts.keys() - used]
        return found

    def untouched(self, root: Path) -> list[str]:
        """Lists the locking statements that have neither a touch nor a reason to lack one."""
        if not (root / "mysql").is_dir():
            return []
        mysql = Dialect(root, "mysql")
        locking = {name for name in self.statements
                   if LOCK.search(" ".join(tokens(self.statement(mysql, name) or "")))}
        needed = locking - self.touches.keys()
        listed = set(re.findall(r"(?m)^(\w+): +\S", (root / UNNEEDED).read_text("utf-8")))
        return [f"sql/mysql/touch/{name}.sql: missing; add it, or give a reason in sql/{UNNEEDED}"
                for name in sorted(needed - listed)] \
            + [f"sql/{UNNEEDED}: remove {name}" for name in sorted(listed - needed)]


def c_string(text: str) -> str:
    escaped = re.sub(rb'[^ -~]|["?\\]', lambda match: b"\\%03o" % match[0][0], text.encode())
    return f'"{escaped.decode()}"'


def c_row(name: str, text: str | None) -> str:
    if text is None:
        return f'    {{"{name}", {{NULL, 0}}}},'
    return f'    {{"{name}", {{{c_string(text)}, {len(text.encode())}}}}},'


def c_steps(sources: Sources, dialect: Dialect) -> list[str]:
    lines, steps = [], []
    for name in sources.migrations:
        array = f"{dialect.name}_step_{name[:3]}"
        lines.append(f"static const struct catalog_script {array}[] = {{")
        lines += [c_row(*statement) for statement in sources.step(dialect, name).items()]
        lines.append("    {NULL, {NULL, 0}}};")
        title, key = sources.step_head(name)
        steps.append(f'    {{{int(name[:3])}, "{name}", {c_string(title)}, "{key}", {array}}},')
    return [*lines, f"static const struct catalog_step {dialect.name}_steps[] = {{", *steps,
            "    {0, NULL, NULL, NULL, NULL}};"]


def c_columns(sources: Sources) -> list[str]:
    """SQLite's scripts name the columns, because they have a table in place of each sequence."""
    tables: dict[str, list[str]] = {}
    for dialect in sources.dialects:
        for part in sources.parts(dialect) if dialect.name == "sqlite" else []:
            if part.kind != "INDEX":
                tables.setdefault(part.table, []).append(f'"{part.name}"')
    return ["const struct sql_table sql_tables[] = {",
            *(f'    {{"{table}", (const char *const[]){{{", ".join(columns)}, NULL}}}},'
              for table, columns in tables.items()), "    {NULL, NULL}};"]


def c_tables(sources: Sources) -> list[str]:
    lines = ['#include "driver/db/sql_files.h"',
             '#pragma GCC diagnostic ignored "-Woverlength-strings"', *c_columns(sources)]
    for dialect in sources.dialects:
        lines.append(f"static const struct sql_file {dialect.name}_statements[] = {{")
        lines += [c_row(name, sources.statement(dialect, name)) for name in sources.statements]
        lines.append("    {NULL, {NULL, 0}}};")
        lines.append(f"static const struct catalog_script {dialect.name}_scripts[] = {{")
        lines += [c_row(name[3:], sources.script(dialect, name)) for name in sources.scripts]
        lines.append("    {NULL, {NULL, 0}}};")
        lines.append(f"static const struct catalog_part {dialect.name}_parts[] = {{")
        lines += [f'    {{"{part.table}", "{part.name}", CATALOG_{part.kind},'
                  f" {c_string(part.ddl)}, {c_string(part.blank)}}},"
                  for part in sources.parts(dialect)]
        lines.append("    {NULL, NULL, CATALOG_COLUMN, NULL, NULL}};")
        lines += c_steps(sources, dialect)
    lines.append("const struct sql_dialect sql_dialects[] = {")
    for name in (dialect.name for dialect in sources.dialects):
        lines.append(f'    {{"{name}", {name}_statements, {name}_scripts,')
        lines.append(f"     {len(sources.scripts)}, {name}_parts, {name}_steps}},")
    return [*lines, "    {NULL, NULL, NULL, 0, NULL, NULL}};"]


def c_header(sources: Sources) -> list[str]:
    names = [f"#define SQL_{name.upper()} ((enum sql_statement){number})"
             for number, name in enumerate(sources.statements)]
    return ["#ifndef SQL_STATEMENTS_H", "#define SQL_STATEMENTS_H",
            '#include "driver/db/catalog.h"', *names, f"#define SQL_COUNT {len(names)}", "#endif"]


def write_if_changed(path: Path, lines: list[str]) -> None:
    text = "\n".join(["/* Generated by sql/embed.py. */", *lines, ""])
    if not path.exists() or path.read_text("utf-8") != text:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, "utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--root", type=Path, default=Path(__file__).parent, help="the sql folder")
    action = parser.add_mutually_exclusive_group(required=True)
    action.add_argument("--out", type=Path, help="write the C files into this folder")
    action.add_argument("--show", nargs=2, metavar=("DIALECT", "NAME"), help="print a statement")
    action.add_argument("--check", action="store_true", help="report missing and redundant files")
    options = parser.parse_args()
    sources = Sources(options.root)
    if options.show:
        dialect, name = options.show
        print(sources.statement(Dialect(options.root, dialect), name) or "", end="")
        return
    tables = c_tables(sources)
    if options.out:
        write_if_changed(options.out / "sql_files.c", tables)
        write_if_changed(options.out / "sql_statements.h", c_header(sources))
    elif problems := sources.redundant() + sources.untouched(options.root):
        raise SqlError("\n".join(problems))


if __name__ == "__main__":
    try:
        main()
    except SqlError as failure:
        sys.exit(str(failure))
