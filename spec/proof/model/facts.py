"""Facts: the results that the model predicts and that the database shows."""

import dataclasses
from typing import Any

# A fact is named by its consumer, its subject and a key. Empty values are left out.
Name = tuple[str, str, str]
Facts = dict[Name, Any]
Row = dict[str, Any]
# The rows of each query of an observation, by the query's name.
Tables = dict[str, list[Row]]


@dataclasses.dataclass(frozen=True, eq=False)
class OneOf:
    """A prediction for which the manual allows several values."""

    values: tuple[object, ...]

    def __eq__(self, other: object) -> bool:
        return other in self.values


class Undefined(Exception):
    """The manual allows several histories from here on. The case is judged up to this point."""


def add(facts: Facts, name: Name, value: object) -> None:
    facts.setdefault(name, []).append(value)


def case_of(name: str) -> str:
    """Every name that a case declares begins with the case's name and an underscore."""
    return name.partition("_")[0]
