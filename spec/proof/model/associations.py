"""Sagas that events also find by associated values (docs/reference/rules/sagas.md)."""

import dataclasses

from consumers import Event
from delivery import Entry
from facts import Facts, Undefined
from operations import Operation, block
from sagas import Saga, SagaModel
from state import Call, Data, Failure, Message, World
from wording import ALIAS_PREFIX as PREFIX

# The association with each name, by the kind of the events that it receives.
NAMES = {3: "a", 4: "b"}


@dataclasses.dataclass(frozen=True)
class Associate(Operation):
    """Adds or releases the value of the event."""

    name: str
    holds: bool

    def run(self, call: Call) -> None:
        call.data.alias_changes.append(
            (f"{self.name}={call.world.words.aliases[call.message.value]}", self.holds))

    def lua(self) -> str:
        method = "associate" if self.holds else "dissociate"
        return f'saga:{method}("{self.name}", WORDS.aliases[value + 1])'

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
            lines.append(f'{name} = {{ value = moontide.by "alias", events = {{ {events} }}, '
                         f'unknown = "{unknown}" }},')
        return [*super().saga_options(), block("associations = {", lines, "},")]


@dataclasses.dataclass
class Owner:
    key: str
    since: int  # earlier events are late events of a former owner
    released: bool = False


def alias_of(event: Event) -> str | None:
    name = NAMES.get(event.message.kind)
    return name and f"{name}={event.payload['alias']}"


def mentions(event: Event, value: str) -> bool:
    scalars = [scalar for member in event.payload.values()
               for scalar in (member.values() if isinstance(member, dict) else [member])]
    return value in (event.stream, *map(str, scalars))


class AssociationModel(SagaModel):
    def __init__(self, saga: AssociatingSaga, world: World) -> None:
        super().__init__(saga, world)
        self.ignoring = saga.ignoring
        self.owners: dict[str, Owner] = {}
        self.current = 0
        self.may_yield = False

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

    def has_contender(self, alias: str, key: str) -> bool:
        """Whether another saga's undelivered event may be the first to associate the value."""
        parked = [entry.position for entry in self.entries if entry.key == PREFIX + alias]
        before = min(self.current, max(parked, default=0)) if self.is_awaited(alias) else 0
        dead = {entry.key for entry in self.entries if entry.status == "DEAD_LETTER_KEY"}
        return self.may_yield and any(
            other.position < (self.current if other.status in ("FAILED", "WAITING")
                              and other.key not in dead else before)
            and other.key != key and not other.key.startswith(PREFIX)
            and mentions(other.event, alias.partition("=")[2])
            for other in self.entries)

    def begin_again(self, key: str, message: Message, attempt: int) -> None:
        before = self.owners
        self.owners = {alias: Owner(key, owner.since, True) if owner.key == key else owner
                       for alias, owner in before.items()}
        try:
            super().begin_again(key, message, attempt)
        except Failure:
            self.owners = before
            raise

    def key_of(self, entry: Entry, alias: str) -> str:
        owner = self.owner(alias)
        return owner.key if owner and owner.since <= entry.position else PREFIX + alias

    def move(self, entry: Entry, key: str) -> None:
        entry.key, entry.failures, entry.due = key, 0, 0
        entry.status = "DEAD_LETTER_KEY" if key.startswith(PREFIX) else "WAITING"

    def deliver_due(self) -> None:
        """An event without a saga is ignored only after all due retries."""
        super().deliver_due()
        if self.is_running():
            self.entries = [
                entry for entry in self.entries if not entry.key.startswith(PREFIX)
                or self.is_awaited(entry.key.removeprefix(PREFIX)) or self.is_in_doubt(entry)]

    def next_entry(self) -> Entry | None:
        """A parked event blocks no event that has a saga."""
        found = [entry for entry in self.entries
                 if entry.key.startswith(PREFIX) and entry.status != "DEAD_LETTER_KEY"]
        if first := super().next_entry():
            found.append(first)
        return min(found, key=lambda entry: entry.position) if found else None

    def attempt(self, entry: Entry) -> None:
        self.current = entry.position
        self.may_yield = (self.reader.on_error != "skip" and not self.reader.decides
                          or entry.failures + 1 < self.reader.retry.attempts)
        alias = alias_of(entry.event)
        key = self.key_of(entry, alias) if alias else entry.key
        if key != entry.key or key.startswith(PREFIX):
            self.move(entry, key)
        else:
            super().attempt(entry)

    def fire(self, key: str, name: int) -> None:
        """A postponed or retried deadline keeps its order only within its own saga."""
        due = [(other, self.data[other].deadlines[own]) for _, other, own in self.due_deadlines()]
        if any(other != key for other, _ in due) and any(
                other in self.delayed or deadline.retry_at for other, deadline in due):
            raise Undefined
        self.current = 0
        super().fire(key, name)

    def keep(self, key: str, data: Data) -> None:
        changed: dict[str, Owner] = {}
        for alias, holds in data.alias_changes:
            owner = changed.get(alias) or self.owner(alias)
            if owner and owner.key == key:
                changed[alias] = Owner(key, owner.since, released=not holds)
            elif holds and (owner or self.has_contender(alias, key)):
                raise Failure("unique")
            elif holds:
                changed[alias] = Owner(key, 0 if self.is_awaited(alias) else self.current)
        self.owners |= changed
        data.alias_changes = []
        super().keep(key, data)
        for entry in self.entries:
            owner = changed.get(entry.key.removeprefix(PREFIX))
            if owner and entry.key.startswith(PREFIX) and owner.since <= entry.position:
                self.move(entry, key)

    def predict(self, facts: Facts) -> None:
        super().predict(facts)
        for name in [name for name in facts if name[0] == self.name and name[2].startswith(PREFIX)]:
            del facts[name]
        for entry in self.entries:
            if entry.key.startswith(PREFIX):
                parked = facts.setdefault((self.name, "parked", entry.key), [])
                parked.append(entry.event.message.number)
        for alias in self.owners:
            if owner := self.owner(alias):
                facts[self.name, "owner", alias] = owner.key
