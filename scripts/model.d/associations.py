"""Sagas that events also find by associated values (docs/saga-associations.md)."""

import dataclasses

from consumers import Event
from delivery import Entry
from facts import Facts, OneOf
from operations import Operation, block
from sagas import Saga, SagaModel
from state import Call, Data, Failure, World

# The association with each name, by the kind of the events that it receives.
NAMES = {3: "a", 4: "b"}
PREFIX = "association:"


@dataclasses.dataclass(frozen=True)
class Associate(Operation):
    """Adds or releases the value of the event."""

    name: str
    holds: bool

    def run(self, call: Call) -> None:
        call.data.claims.append((f"{self.name}={call.message.value}", self.holds))

    def lua(self) -> str:
        return f'saga:{"associate" if self.holds else "dissociate"}("{self.name}", value)'

    def failure_classes(self) -> tuple[str, ...]:
        return ("unique",)


@dataclasses.dataclass(frozen=True)
class AssociatingSaga(Saga):
    ignoring: tuple[str, ...]  # the associations with unknown = "ignore"

    def start(self, world: World) -> "AssociationModel":
        return AssociationModel(self, world)

    def saga_options(self) -> list[str]:
        handled = {item.kind for item in self.handlers}
        lines = []
        for kind, name in NAMES.items():
            events = f'"{self.source}.{kind}"' if kind in handled else ""
            unknown = "ignore" if name in self.ignoring else "wait"
            lines.append(f'{name} = {{ value = moontide.by "value", events = {{ {events} }}, '
                         f'unknown = "{unknown}" }},')
        return [*super().saga_options(), block("associations = {", lines, "},")]


@dataclasses.dataclass
class Owner:
    key: str
    since: int  # earlier events are late events of a former owner
    released: bool = False


def alias_of(event: Event) -> str | None:
    name = NAMES.get(event.message.kind)
    return name and f"{name}={event.message.value}"


class AssociationModel(SagaModel):
    def __init__(self, saga: AssociatingSaga, world: World) -> None:
        super().__init__(saga, world)
        self.ignoring = saga.ignoring
        self.owners: dict[str, Owner] = {}
        self.current = 0

    def keys(self, event: Event) -> list[str]:
        alias = alias_of(event)
        if alias is None or event.message.kind not in self.bodies:
            return super().keys(event)
        return [PREFIX + alias]

    def owner(self, alias: str) -> Owner | None:
        owner = self.owners.get(alias)
        return owner if owner and not owner.released and not self.data[owner.key].ended else None

    def is_in_doubt(self, entry: Entry) -> bool:
        return any(other.position < entry.position and not other.key.startswith(PREFIX)
                   for other in self.entries)

    def is_awaited(self, alias: str) -> bool:
        return alias not in self.owners and alias.partition("=")[0] not in self.ignoring

    def key_of(self, entry: Entry, alias: str) -> str:
        owner = self.owner(alias)
        return owner.key if owner and owner.since <= entry.position else PREFIX + alias

    def next_entry(self) -> Entry | None:
        for entry in self.entries:
            alias = alias_of(entry.event)
            if alias and entry.key.startswith(PREFIX):
                key = self.key_of(entry, alias)
                if key != entry.key or not (self.is_awaited(alias) or self.is_in_doubt(entry)):
                    entry.key, entry.status, entry.failures = key, "WAITING", 0
        return super().next_entry()

    def attempt(self, entry: Entry) -> None:
        self.current = entry.position
        alias = alias_of(entry.event)
        if alias is None:
            super().attempt(entry)
        elif (key := self.key_of(entry, alias)) != entry.key:
            entry.key, entry.status, entry.failures = key, "WAITING", 0
        elif not key.startswith(PREFIX):
            super().attempt(entry)
        elif self.is_awaited(alias) or self.is_in_doubt(entry):
            entry.status, entry.failures = "DEAD_LETTER_KEY", entry.failures + 1
            entry.failure = OneOf(("association",))
        else:
            self.entries.remove(entry)

    def keep(self, key: str, data: Data) -> None:
        owners = {alias: dataclasses.replace(owner) for alias, owner in self.owners.items()}
        for alias, holds in data.claims:
            owner = owners.get(alias)
            if owner and (owner.released or owner.key != key and self.data[owner.key].ended):
                owner = None
            if owner and owner.key == key:
                owner.released = not holds
            elif holds and owner:
                raise Failure("unique")
            elif holds:
                early = self.is_awaited(alias) and alias not in owners
                owners[alias] = Owner(key, 0 if early else self.current)
        self.owners, data.claims = owners, []
        super().keep(key, data)

    def predict(self, facts: Facts) -> None:
        super().predict(facts)
        for name in [name for name in facts if name[0] == self.name and PREFIX in name[2]]:
            del facts[name]
        for entry in self.entries:
            if entry.key.startswith(PREFIX):
                parked = facts.setdefault((self.name, "parked", entry.key), [])
                parked.append(entry.event.message.number)
        for alias in self.owners:
            if owner := self.owner(alias):
                facts[self.name, "owner", alias] = owner.key
