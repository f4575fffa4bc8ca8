"""The data that handlers change, and one call of a handler."""

import dataclasses
from typing import Any, NamedTuple

from facts import OneOf
from wording import Words


class Failure(Exception):
    """A failed call, with its class from docs/reference/codes.md."""

    def __init__(self, kind: str, *, permanent: bool = False, catchable: bool = False,
                 reason: str = "") -> None:
        super().__init__(kind)
        self.kind = kind
        self.reason = reason or kind
        self.permanent = permanent
        self.catchable = catchable  # by pcall; ctx:try catches every failure


class Message(NamedTuple):
    """The fields of an event that handlers use. `number` identifies it within its case."""

    kind: int
    number: int
    value: int


class Deadline(NamedTuple):
    due: float
    message: Message
    failures: int = 0
    retry_at: int = 0
    dead: bool = False
    reason: OneOf | None = None


class Job(NamedTuple):
    message: Message
    created: int
    due: int
    priority: int
    unique: int | None
    status: str = "pending"
    attempts: int = 0
    renewed: int = 0  # when an operator retried it
    event: int = 0  # its index in Data.recorded
    reason: OneOf | None = None


class Row(NamedTuple):
    amount: int
    tag: int | None
    label: str


@dataclasses.dataclass(frozen=True)
class Table:
    """The constraints of a consumer's table, beside its primary key and NOT NULL."""

    unique: bool
    check: bool


@dataclasses.dataclass
class Data:
    """Everything that the handlers of one consumer have stored for one key."""

    notes: list[Any] = dataclasses.field(default_factory=list)
    rows: dict[int, Row] = dataclasses.field(default_factory=dict)
    tally: int = 0
    emitted: list[Message] = dataclasses.field(default_factory=list)
    published: list[Any] = dataclasses.field(default_factory=list)
    totals: list[int] = dataclasses.field(default_factory=list)
    decided: list[int] = dataclasses.field(default_factory=list)
    outcomes: dict[str, tuple[int, int | str]] = dataclasses.field(default_factory=dict)
    total: int = 0
    ended: bool = False
    deadlines: dict[int, Deadline] = dataclasses.field(default_factory=dict)
    rounds: list[Any] = dataclasses.field(default_factory=list)  # of steps.py
    alias_changes: list[tuple[str, bool]] = dataclasses.field(default_factory=list)
    jobs: list[Job] = dataclasses.field(default_factory=list)
    recorded: list[Job] = dataclasses.field(default_factory=list)  # a new job for each typed event
    cancelled: set[int] = dataclasses.field(default_factory=set)  # the events of cancelled jobs

    def copy(self) -> "Data":
        """The members hold only values that are never changed in place."""
        return Data(**{name: value.copy() if isinstance(value, (list, dict, set)) else value
                       for name, value in vars(self).items()})


@dataclasses.dataclass
class World:
    """What the consumers of one case share. Times are minutes."""

    dialect: str
    words: Words
    now: int = 0
    version: int = 0
    # The totals that each read model has had since the current run began.
    readable: dict[tuple[str, str], list[int | None]] = dataclasses.field(default_factory=dict)


@dataclasses.dataclass
class Call:
    """A running handler. It changes a copy of the data, which its caller keeps or drops."""

    world: World
    table: Table | None
    key: str
    message: Message
    attempt: int
    data: Data
    notes: list[Any] = dataclasses.field(default_factory=list)

    def content(self) -> list[Any]:
        return self.world.words.content(self.message.value)
