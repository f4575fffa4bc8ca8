"""A generated application: independent cases that share a host, a clock and a timeline."""

import dataclasses
from typing import Literal

from consumers import Consumer
from jobs import Options
from wording import Wording


@dataclasses.dataclass(frozen=True)
class Action:
    """Something that happens to one case, before the first tick whose time is not earlier."""

    time: int


@dataclasses.dataclass(frozen=True)
class Append(Action):
    kind: int
    value: int
    stream: str
    first: str
    second: str


@dataclasses.dataclass(frozen=True)
class EmitJob(Action):
    consumer: str
    kind: int
    value: int
    key: str
    options: Options
    from_sql: bool

    @property
    def cancels(self) -> bool:
        """A third of the requests with a unique text cancel its jobs instead."""
        return self.from_sql and self.options.unique is not None and self.kind == 2


@dataclasses.dataclass(frozen=True)
class Operate(Action):
    """An operator's action. The consumer's model knows the names, and skips what does not apply."""

    consumer: str
    name: str
    key: str


@dataclasses.dataclass(frozen=True)
class Case:
    name: str
    consumers: tuple[Consumer, ...]
    actions: tuple[Action, ...]
    wording: Wording = Wording()

    def is_valid(self) -> bool:
        names = {consumer.name for consumer in self.consumers}
        return bool(names) and all(consumer.is_valid() and consumer.needs() <= names
                                   for consumer in self.consumers)


@dataclasses.dataclass(frozen=True)
class Tick:
    """Something that happens to the host. `advance` moves the clock by one hour."""

    time: int
    name: Literal["run", "redeliver", "advance", "restart", "deploy", "refused reload",
                  "refused start"]
    restarts: bool = False  # a deployment starts a new host instead of reloading


@dataclasses.dataclass(frozen=True)
class Application:
    """The host runs before the first tick and after the last one."""

    number: int  # with the seed, it selects the sizes
    batch: int
    partitions: int
    live: bool  # the host works as under `moontide run`, with shared transactions
    strict: bool
    ticks: tuple[Tick, ...]
    cases: tuple[Case, ...]

    def consumers(self) -> list[Consumer]:
        return [consumer for case in self.cases for consumer in case.consumers]

    def is_valid(self) -> bool:
        return bool(self.cases) and all(case.is_valid() for case in self.cases)
