"""Sagas that read the events of their associations from a second source."""

import copy
import dataclasses
from collections.abc import Iterator

from associations import AssociatingSaga, AssociationModel, alias_of
from consumers import Event
from delivery import Entry, Policy
from facts import Facts, Undefined
from state import Failure, World

# Added to the positions of the second source, so that no acquisition is too late for its events.
SECOND_SOURCE = 1000


@dataclasses.dataclass(frozen=True)
class TwoSourceSaga(AssociatingSaga):
    relay: str  # the listener that emits those events

    def start(self, world: World) -> "TwoSourceModel":
        return TwoSourceModel(self, world)

    def saga_options(self) -> list[str]:
        text = "\n".join(super().saga_options())
        for kind in (3, 4):
            text = text.replace(f'"{self.source}.{kind}"', f'"{self.relay}.{kind}"')
        return ['source = { "event-store", "event-capture" },', text]


class TwoSourceModel(AssociationModel):
    """Sources have no common order, so a run is defined only if all orders agree."""

    def __init__(self, saga: TwoSourceSaga, world: World) -> None:
        super().__init__(saga, world)
        self.relay = saga.relay
        self.unread: tuple[list[int], list[int]] = ([], [])

    def receive(self, event: Event) -> None:
        second = alias_of(event) is not None
        if event.source == (self.relay if second else self.saga.source):
            self.unread[second].append(len(self.topic))
            self.topic.append(event)

    def is_in_doubt(self, entry: Entry) -> bool:
        return bool(self.unread[0])

    def fail(self, entry: Entry, failure: Failure, policy: Policy) -> None:
        raise Undefined  # a failure blocks its saga in one source only

    def read(self, source: int) -> None:
        index = self.unread[source].pop(0)
        event = self.topic[index]
        self.entries += [Entry(index + SECOND_SOURCE * source, key, event)
                         for key in self.keys(event)]
        self.deliver_due()

    def facts(self) -> Facts:
        facts: Facts = {}
        self.predict(facts)
        return facts

    def outcomes(self, seen: set[str]) -> Iterator[Facts]:
        if not any(self.unread):
            yield self.facts()
        for source in (source for source in (0, 1) if self.unread[source]):
            other = copy.copy(self)
            other.data, other.owners = dict(self.data), dict(self.owners)
            other.entries = [copy.copy(entry) for entry in self.entries]
            other.unread = copy.deepcopy(self.unread)
            other.read(source)
            if (state := repr((other.unread, other.owners, other.facts()))) not in seen:
                seen.add(state)
                yield from other.outcomes(seen)

    def run(self) -> list[Event]:
        if self.is_running() and all(self.unread):
            outcomes = self.outcomes(set())
            first = next(outcomes)
            if any(other != first for other in outcomes):
                raise Undefined
        while self.is_running() and any(self.unread):
            self.read(0 if self.unread[0] else 1)
        return []
