"""Reads intended.txt, and tracks which of its lines are used."""

import dataclasses
import re

from case import Difference


def matches(pattern: str, text: str) -> bool:
    """Only * is special, because differences contain brackets and question marks."""
    return bool(re.fullmatch(".*".join(map(re.escape, pattern.split("*"))), text, re.DOTALL))


@dataclasses.dataclass
class Allowance:
    line: int
    case: str
    difference: str
    used: bool = False


def parse(text: str) -> list[Allowance]:
    allowances = []
    for number, line in enumerate(text.splitlines(), 1):
        if not line.strip() or line.startswith("#"):
            continue
        fields = [field.strip() for field in line.split(" | ")]
        if len(fields) != 3 or not all(fields):
            raise ValueError(f"line {number}: write CASE | DIFFERENCE | REASON")
        if not re.search(r"\w", fields[1]):
            raise ValueError(f"line {number}: allows every difference; name its subject")
        allowances.append(Allowance(number, fields[0], fields[1]))
    return allowances


def allow(allowances: list[Allowance], case: str, difference: Difference) -> bool:
    found = [item for item in allowances
             if matches(item.case, case) and matches(item.difference, str(difference))]
    for item in found:
        item.used = True
    return bool(found)
