"""The independent fold of the changes campaign. Handlers record the number of each event and
the version of their script, and this module decides which records are possible."""

import collections
import dataclasses
import math
from collections.abc import Iterable
from typing import NamedTuple

# An event's number determines its content. The moduli are coprime, so each key gets each type.
TYPES = ("Paid", "Refunded", "Shipped")
MEMBERS = {"thing": 41, "team": 29}
# An event's stream is its thing, and its "opener" is the team of that stream's first event.
KEYS = (*MEMBERS, "opener")
ORDERS = 37  # values of the key "order", which only a payment has


def type_of(n: int) -> str:
    return TYPES[n % len(TYPES)]


def payment_of(n: int) -> int:
    """A refund belongs to the next payment, and a shipment to the previous one."""
    return max(n + (0, 2, -2)[n % len(TYPES)], len(TYPES))


def key_of(n: int, by: str) -> str:
    if by == "order":
        return f"order-{payment_of(n) % ORDERS}"
    if by == "opener":
        return key_of((n - 1) % MEMBERS["thing"] + 1, "team")
    return f"{by}-{n % MEMBERS[by]}"


@dataclasses.dataclass(frozen=True)
class Version:
    """One state of a consumer's script."""

    name: str
    number: int = 0
    types: tuple[str, ...] = TYPES[:2]
    key: str = "thing"
    fields: tuple[tuple[str, str], ...] = ()  # name and type
    revision: int = 1
    on_change: str | None = None
    renamed_from: tuple[str, ...] = ()
    fails_on: range = range(0)  # the numbers of events

    @property
    def structure(self) -> tuple[object, ...]:
        """The parts that a projection cannot change without a rebuild or --accept."""
        return self.types, self.key, self.fields


class Entry(NamedTuple):
    """A handler's record of one event."""

    n: int
    version: int


@dataclasses.dataclass
class Period:
    """The events that a version may have met: those above `after`, up to `through`."""

    version: Version
    after: int
    through: float = math.inf


class History:
    """The versions that have run a consumer since its last rebuild."""

    def __init__(self, version: Version, lost: frozenset[int] = frozenset()) -> None:
        self.lost = lost  # events that retention deleted before a forced rebuild
        self.verified = 0  # all events up to this number were found applied
        # A key that was rebuilt alone has its own periods. None stands for all other keys.
        self.periods: dict[str | None, list[Period]] = {None: [Period(version, 0)]}

    def admit(self, version: Version, through: float = math.inf) -> None:
        for periods in self.periods.values():
            period = Period(version, self.verified, through)
            if period not in periods:
                periods.append(period)

    def hand_over(self, version: Version, through: int) -> None:
        """Only this version may meet the events above `through`."""
        for periods in self.periods.values():
            for period in periods:
                if period.version != version:
                    period.through = min(period.through, through)

    def rebuild_key(self, key: str, version: Version) -> None:
        self.periods[key] = [Period(version, 0)]

    def faults(self, rows: dict[str, list[Entry]], by: str, through: int) -> Iterable[str]:
        """Compares each key's entries with the events up to `through`."""
        wanted = collections.defaultdict(list)
        for n in range(1, through + 1):
            wanted[key_of(n, by)].append(n)
        for key in sorted({*wanted, *rows}):
            yield from self.key_faults(key, rows.get(key, []), by, wanted[key])

    def key_faults(self, key: str, entries: list[Entry], by: str,
                   wanted: list[int]) -> Iterable[str]:
        periods = self.periods.get(key, self.periods[None])
        ends: dict[tuple[int, str], float] = collections.defaultdict(int)
        for period in periods:
            for name in period.version.types:
                pair = period.version.number, name
                ends[pair] = max(ends[pair], period.through)
        applied: set[int] = set()
        last = 0
        for n, version in entries:
            if n in applied:
                yield f"event {n} was applied twice to {key}"
            elif n < last:
                yield f"event {n} was applied to {key} after event {last}"
            elif key_of(n, by) != key or n in self.lost:
                yield f"{key} has event {n} from before the rebuild"
            elif n > ends[version, type_of(n)]:
                yield f"event {n} of {key} was applied by the replaced version {version}"
            applied.add(n)
            last = n
        for n in wanted:
            if n not in applied and n not in self.lost and not any(
                    period.after < n <= period.through and type_of(n) not in period.version.types
                    for period in periods):
                yield f"event {n} ({type_of(n)}) of {key} was not applied"
