"""The model of work that spans several small pages. Each action returns its step for
backlogs_driver.lua and the result that the manual requires."""

import copy
import random
from collections.abc import Callable
from typing import Any

from streams import Check

STREAMS = [f"s{number}" for number in range(14)]
ROUNDS = 2
Rows = dict[str, list[int]]


class Backlogs:
    def __init__(self, seed: str, swaps: bool) -> None:
        self.random = random.Random(seed)
        self.swaps = swaps  # whether the database has side-by-side rebuilds
        self.serial = 0
        self.items: Rows = {}
        self.tables: dict[str, Rows] = {"items": self.items, "families": {}, "spread": {}}
        self.family: dict[str, str] = {}  # of each stream's first event
        self.worked: list[int] = []
        self.echoed: list[int] = []
        self.sagas: dict[str, list[str]] = {}

    def numbers(self, least: int = 4, most: int = 9) -> list[int]:
        first = self.serial
        self.serial += self.random.randint(least, most)
        return list(range(first, self.serial))

    def add(self) -> Check:
        events = []
        for n in self.numbers(15, 30):
            stream, family = self.random.choice(STREAMS), f"f{n % 4}"
            events.append([stream, "Added", {"n": n, "family": family}])
            keys = {"items": [stream], "families": [self.family.setdefault(stream, family)],
                    "spread": [f"k{(n + i) % 10}" for i in range(1, 8)]}
            for name in keys:
                for key in keys[name]:
                    self.tables[name].setdefault(key, []).append(n)
        return ["add", events], copy.deepcopy(self.tables)

    def subscribe(self) -> Check:
        self.tables["mirror"] = self.items
        return ["subscribe"], copy.deepcopy(self.tables)

    def rebuild(self, **options: Any) -> Check:
        """Half of the streams lose their events, so their rows must go."""
        voided = self.random.sample(sorted(self.items), len(self.items) // 2)
        for stream in voided:
            del self.items[stream]
        return ["rebuild", voided, options], copy.deepcopy(self.tables)

    def rebuild_keys(self) -> Check:
        return self.rebuild(keys=sorted(self.items))

    def side_by_side(self) -> Check:
        return self.rebuild(side_by_side=self.swaps)

    def jobs(self) -> Check:
        numbers = self.numbers()
        self.worked += numbers
        return ["jobs", numbers], [len(numbers), list(self.worked)]

    def letters(self) -> Check:
        numbers = self.numbers()
        self.echoed += numbers
        return (["letters", [[f"e{n % 3}", "Called", {"n": n}] for n in numbers]],
                [len(numbers), list(self.echoed)])

    def deadlines(self) -> Check:
        """The deadlines cause a backlog of events, and must take turns with its pages."""
        ids = [f"t{n}" for n in self.numbers()]
        events = [[saga, "Armed", {}] for saga in ids]
        self.sagas |= {saga: ["due"] for saga in ids}
        return ["deadlines", events], self.sagas | {"retried": len(ids)}

    def acquisitions(self) -> Check:
        """A retried letter acquires a parked event, which must not overtake a waiting retry."""
        numbers, events = self.numbers(), []
        for n in numbers:
            types = ["Opened", "Labelled", *["Weighed"] * self.random.randint(0, 1),
                     *["Scanned"] * self.random.randint(1, 3)]
            events += [[f"p{n}", kind, {"n": n}] for kind in types]
            self.sagas[f"p{n}"] = types
        return (["sagas", events, "dead-letters", {"consumer": "parcel", "error": "gate"}],
                self.sagas | {"retried": len(numbers)})

    def history(self) -> list[Check]:
        checks = [self.add(), self.subscribe()]
        actions: list[Callable[[], Check]] = [
            self.rebuild, self.rebuild, self.rebuild_keys, self.side_by_side, self.jobs,
            self.letters, self.deadlines, self.acquisitions] * ROUNDS
        for action in self.random.sample(actions, len(actions)):
            checks += [self.add()] if len(self.items) < len(STREAMS) * 2 / 3 else []
            checks.append(action())
        return checks
