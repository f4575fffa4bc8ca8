"""Compares rows regardless of their order, the current time and the values of generated ids."""

import collections
import itertools
import json
import re
from collections.abc import Iterator, Mapping
from typing import Any

from case import Difference, Observation

ID = re.compile(r"\b[0-9a-f]{8}(?:-?[0-9a-f]{4}){3}-?[0-9a-f]{12}\b")
# Earlier times come from a frozen clock or from the input, and are compared.
CURRENT_TIME = re.compile(r"\b20(?:2[6-9]|[3-9]\d)-\d\d-\d\d(?:[T ][\d:.]+(?:Z|[+-][\d:]+)?)?")
# The host adds microseconds to order the rows of a batch, whose size depends on the load.
FRACTION = re.compile(r"(?<=\d\d:\d\d:\d\d)\.\d+")
# Many rows share these. Pairing each with the id that it names is enough.
REFERENCES = ("causation_id", "correlation_id")
WIDTH = 300  # of an example row


def cells(value: Any, path: str = "") -> Iterator[tuple[str, str]]:
    """Flattens a row. JSON texts are decoded, because the order of their members is free."""
    if isinstance(value, str) and value.startswith(("{", "[")):
        try:
            value = json.loads(value)
        except ValueError:
            pass
    if value and isinstance(value, (dict, list)):
        for name in sorted(value) if isinstance(value, dict) else range(len(value)):
            yield from cells(value[name], f"{path}.{name}" if path else str(name))
    else:
        yield path, json.dumps(value, default=str)


def observe(tables: Mapping[str, list[Any]]) -> dict[str, list[str]]:
    """Lists the rows of each table, and for each two columns the rows that have the same id."""
    seen = collections.defaultdict(list)
    places = collections.defaultdict(list)
    for table, rows in tables.items():
        for row in rows:
            flat = list(cells(row))
            text = " ".join(f"{path}={value}" for path, value in flat)
            text = CURRENT_TIME.sub("TIME", FRACTION.sub("", ID.sub("ID", text)))
            seen[f"rows of {table}"].append(text)
            for path, value in flat:
                if ID.search(value):
                    places[value].append((f"{table}.{path}", text))
    for found in places.values():
        for (left, left_row), (right, right_row) in itertools.combinations(sorted(found), 2):
            if not (left.endswith(REFERENCES) and right.endswith(REFERENCES)):
                seen[f"equal ids in {left} and {right}"].append(f"{left_row} & {right_row}")
    return {subject: sorted(items) for subject, items in sorted(seen.items())}


def summary(own: list[str], other: list[str]) -> str:
    only = list((collections.Counter(own) - collections.Counter(other)).elements())
    if not only:
        return str(len(own))
    example = only[0][:WIDTH] + "..." * (len(only[0]) > WIDTH)
    return f"{len(own)} ({len(only)} only here, such as {example})"


def differences(former: Observation, new: Observation) -> list[Difference]:
    found = []
    for subject in {**former, **new}:
        before, after = former.get(subject, []), new.get(subject, [])
        if before != after:
            found.append(Difference(subject, summary(before, after), summary(after, before)))
    return sorted(found, key=lambda item: "equal ids" in item.subject)
