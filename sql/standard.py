"""Translates SQLite's statements and PostgreSQL's schema scripts for sql/standard."""

import re
from collections.abc import Callable

Rule = tuple[str, str | Callable[[re.Match[str]], str]]

# A statement that still has one of these after the translation needs an override.
FOREIGN = re.compile(r"\b(json_\w+|pragma_\w+|sqlite_\w+|strftime|julianday|printf|instr|iif"
                     r"|rowid|moontide_head|ON CONFLICT|RETURNING|MATERIALIZED|GLOB|OVER|COLLATE)\b"
                     r"|->>|^UPDATE [^(;]* FROM (?!\?)")
NOW = r"strftime\('[^']*', 'now', "
LIST = r"json_each\((\?\d+)\)"
VALUE = r"(?:[^(),]|\([^()]*\))+"
NESTED = r"\((?:[^()]|\([^()]*\))*\)"
EQUAL = r"[\w.]+ = (?:\?\d+(?:::\w+)?|'\w+'|\w+\.item\d|l\.listener)"
FIXED = rf"{EQUAL}(?: AND {EQUAL})*"
# Columns that follow others in the index of a large table.
KEYS = "aggregate_id|read_model_key|row_id|saga_id|topic_position|value"

STATEMENT_RULES: list[Rule] = [
    (r"(?<=[(\s])\+(?=[a-z])", ""),  # SQLite's hint against an index
    (rf"([\w.]+) NOT IN \(SELECT value FROM {LIST}\)", r"NOT (@in_list(\1, \2, text))"),
    (rf"([\w.]+) IN \(SELECT value FROM {LIST}\)", r"@in_list(\1, \2, text)"),
    # The engines use no index for a list of pairs.
    (r"\((\w+), \w+\) IN \(SELECT a, b FROM @pairs\((\?\d+)",
     r"@in_list(\1, \2, text) AND \g<0>"),
    # H2 would prefer the index of a filter to the index that gives the order.
    (r"(?<=IS NULL OR )@in_list\((aggregate_type|partition_key),[^)]*\)",
     r"CASE WHEN \g<0> THEN 1 END = 1"),
    (NOW + r"\((\?\d+) / 1000000.0\) \|\| ' seconds'\)",
     r"CAST(DATEADD('millisecond', \1 / 1000, @now) AS TIMESTAMP(6))"),
    (NOW + r"'(\d+) seconds'\)", r"(@now + INTERVAL '\1' SECOND)"),
    (r"2 \* julianday\((\w+)\) - julianday\((\w+)\) > julianday\('now'\)",
     r"DATEDIFF('millisecond', @now, \1) > DATEDIFF('millisecond', \1, \2)"),
    (r"CAST\(\(julianday\(([\w.]+)\) - julianday\('now'\)\) \* 86400000000.0 AS INTEGER\)",
     r"DATEDIFF('millisecond', @now, \1) * 1000"),
    (r"CROSS JOIN (\S+ AS \w+) ON", r"JOIN \1 ON"),
    (rf"\bmax\(({VALUE},)", r"greatest(\1"),
    (r"(\?\d+) % ([\w.]+)", r"MOD(\1, \2)"),
    (r" IS NOT (\?\d+)", r" IS DISTINCT FROM \1"),
    (r"(EXISTS \((?:[^()]|\([^()]*\))*\)) = ", r"(\1) = "),
    (r"\bunresolved = 1", "unresolved"),
    (r"(coalesce\([\w.]+ > @now), 0\)", r"\1, FALSE)"),
    (r"\bNULL::text\b", "CAST(NULL AS VARCHAR(1))"),
    (r"\bNULL::bigint\b", "CAST(NULL AS BIGINT)"),
]

LONG = "(1000000000)"
SCRIPT_RULES: list[Rule] = [
    (r"(?m)^ *--.*\n", ""),
    (r"(?ms)^(?:CREATE OR REPLACE|DO )(?:[^$]|\$\{)*(\$\w*\$).*?\1;\n*", ""),  # routines
    (r'\s+COLLATE "C"|\s+WITH \(.*?\)|\s+WHERE [^;]*|USING hash ', ""),
    (r"\((\w+) \|\| ''\)", r"\1"),
    # The engines count UTF-16 units, and a character can have two.
    (r"VARCHAR\((\d+)\)", lambda match: f"VARCHAR({2 * int(match[1])})"),
    (r" DEFAULT gen_random_uuid\(\)", ""),  # HSQLDB allows no such default
    (r"\bUUID\b", "VARCHAR(36)"),
    (r"\b(JSON|TEXT)\b", "VARCHAR" + LONG),
    ("BYTEA", "VARBINARY" + LONG),
    # The application's session, which may be in any zone, gives this default.
    (r"(requested_at) TIMESTAMPTZ NOT NULL DEFAULT clock_timestamp\(\)",
     r"\1 TIMESTAMP(6) WITH TIME ZONE DEFAULT CURRENT_TIMESTAMP(6) NOT NULL"),
    ("TIMESTAMPTZ", "TIMESTAMP(6)"),
    (r"now\(\)|clock_timestamp\(\)", "LOCALTIMESTAMP(6)"),
    ("AS IDENTITY", "AS IDENTITY (START WITH 1)"),
    (r"NOT NULL +(DEFAULT [^,\s]+)", r"\1 NOT NULL"),
    (r"(?<=\S) {2,}(?=NOT NULL|DEFAULT)", " "),
    (r"CREATE SEQUENCE IF NOT EXISTS (\S+_positions_table})[^;]*",
     r"CREATE TABLE IF NOT EXISTS \1 (\n    topic VARCHAR(510) NOT NULL PRIMARY KEY,\n"
     r"    val   BIGINT NOT NULL\n)"),
    (r"CREATE SEQUENCE IF NOT EXISTS (\S+)[^;]*",
     r"CREATE TABLE IF NOT EXISTS \1 (\n    id  TINYINT NOT NULL PRIMARY KEY,\n"
     r"    val BIGINT NOT NULL\n)"),
]


def apply(rules: list[Rule], text: str) -> str:
    for pattern, replacement in rules:
        text = re.sub(pattern, replacement, text)
    return text


def unnest(text: str) -> str:
    """Replaces each json_each with UNNEST."""
    while found := re.search(rf"{LIST} AS (\w+)", text):
        name = found[2]
        text = text.replace(
            found[0], f"UNNEST({found[1]}) WITH ORDINALITY AS {name} (item1, place)", 1)
        text = re.sub(rf"\b{name}\.key\b", f"({name}.place - 1)", text)
        text = re.sub(rf"\b{name}\.value\b", f"{name}.item1", text)
    return text


def merge(text: str) -> str:
    """Replaces an INSERT with ON CONFLICT by a MERGE."""
    match = re.fullmatch(r"INSERT INTO (\S+)(?: AS (\w+))? \((.*?)\) (.*?)(?: WHERE true)? "
                         r"ON CONFLICT \((.*?)\) DO (?:NOTHING|UPDATE SET (.*?)(?: WHERE (.*))?)",
                         text)
    if not match:
        return text
    table, alias, columns, rows, keys, changes, condition = match.groups()
    alias = alias or "stored"
    names = columns.split(", ")
    same = " AND ".join(f"{alias}.{key} = excluded.{key}" for key in keys.split(", "))
    text = f"MERGE INTO {table} AS {alias} USING ({rows}) AS excluded ({columns}) ON {same}"
    if changes:
        # Both tables have these columns, so a name that is read needs its table.
        bare = rf"(?<![.\w])(?<!^)({'|'.join(names)})\b(?! = )"
        text += f" WHEN MATCHED{f' AND {condition}' if condition else ''} THEN UPDATE SET "
        text += re.sub(bare, rf"{alias}.\1", changes)
    values = ", ".join(f"excluded.{name}" for name in names)
    return f"{text} WHEN NOT MATCHED THEN INSERT ({columns}) VALUES ({values})"


def ordered(text: str) -> str:
    """Starts an ORDER BY with the fixed columns. The engines otherwise sort all matching rows."""
    def extend(match: re.Match[str]) -> str:
        fixed, rest, order = match.groups()
        if re.search(r" (OR|GROUP|UNION) ", re.sub(NESTED, "", rest)):
            return match[0]
        direction = " DESC" * order.endswith(" DESC")
        leading = "".join(f"{name}{direction}, " for name in re.findall(r"([\w.]+) = ", fixed))
        return f"WHERE {fixed}{rest} ORDER BY {leading}{order} LIMIT"

    if "SELECT DISTINCT" in text:
        return text
    return re.sub(rf"WHERE ({FIXED})((?: AND (?:[^()]|{NESTED})*?)??) ORDER BY ([\w., ]+?) LIMIT",
                  extend, text)


def keyed(text: str) -> str:
    """Joins a list of keys. For `a = ?1 AND b IN list`, the engines search an index only by a."""
    match = re.fullmatch(
        rf"(SELECT .*? FROM|DELETE FROM|UPDATE) (\S+(?: AS \w+)?)( SET [^()]*| JOIN [^()]*)? "
        rf"WHERE ({FIXED}) AND @in_list\(((?:\w+\.)?(?:{KEYS})), (\?\d+), \w+\)(.*)", text)
    if not match or match[1].count("(") != match[1].count(")") \
            or " OR " in re.sub(NESTED, "", match[7]):
        return text
    verb, table, more, fixed, column, keys, rest = match.groups("")
    listed = f"(SELECT DISTINCT item FROM UNNEST({keys}) AS items (item)) AS listed"
    same = f"{fixed} AND {column} = listed.item"
    if verb.startswith("SELECT"):
        # H2 keeps the order of an outer join.
        return f"{verb} {listed} LEFT JOIN {table} ON {same}{more} WHERE {column} IS NOT NULL{rest}"
    return f"MERGE INTO {table} USING {listed} ON {same}{rest} WHEN MATCHED THEN {verb[:6]}{more}"


def statement(text: str) -> str:
    text = " ".join(re.sub(r"--.*", "", text).split()).rstrip(";")
    return keyed(ordered(merge(unnest(apply(STATEMENT_RULES, text))))) + "\n"


def limited(text: str) -> str:
    """Adds LIMIT 1 to each EXISTS, for which HSQLDB otherwise reads all rows."""
    for match in reversed(list(re.finditer(r"EXISTS \((?=\s*SELECT)", text))):
        end, depth = match.end(), 1
        while depth := depth + (text[end] == "(") - (text[end] == ")"):
            end += 1
        if not re.search(r"\b(LIMIT|OFFSET) [?\d]+\s*$", text[match.end():end]):
            text = f"{text[:end]} LIMIT 1{text[end:]}"
    return text


def finish(name: str, text: str) -> str:
    """Takes an expanded statement. The bridge answers UNPORTED with an error that names it."""
    if FOREIGN.search(re.sub(r"--.*", "", text)):
        return f"UNPORTED {name}\n"
    text = limited(text)
    # A source on HSQLDB may pad the shorter of two literals.
    return re.sub(r"\b(THEN|ELSE) ('[^']*')(?! \|\|)", r"\1 CAST(\2 AS VARCHAR(255))", text)


def script(text: str) -> str:
    return apply(SCRIPT_RULES, text).strip() + "\n"
