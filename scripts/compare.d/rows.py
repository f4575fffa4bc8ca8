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


def differences(former: Observation, new: Observation) -> list[Difference]:
    """Each row is its own difference, so that an intended one hides no other."""
    found = []
    for subject in sorted({**former, **new}, key=lambda subject: "equal ids" in subject):
        before, after = (collections.Counter(side.get(subject, [])) for side in (former, new))
        found += [Difference(subject, f"({row}) {before[row]}", after[row])
                  for row in sorted(before | after) if before[row] != after[row]]
    return found
