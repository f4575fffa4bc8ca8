"""Sagas with deadlines and completion (docs/sagas.md)."""

import dataclasses
from typing import Literal

from consumers import Event, Handler, Step
from delivery import Entry, Reader, ReaderModel
from facts import Facts, Undefined, add
from operations import Body, Operation, block, flatten, handler
from state import Call, Data, Deadline, Failure, Message, World


@dataclasses.dataclass(frozen=True)
class SetDeadline(Operation):
    """Each name is due at its own minute, because the order of equal times is not defined."""

    name: int
    hours: int

    def minutes(self) -> int:
        return 60 * self.hours + 10 * (self.name + 1)

    def run(self, call: Call) -> None:
        if call.data.ended:
            raise Failure("error", catchable=True)
        call.data.deadlines[self.name] = Deadline(call.world.now + self.minutes(), call.message)

    def failure_classes(self) -> tuple[str, ...]:
        return ("error",)

    def lua(self) -> str:
        return (f'saga:deadline("d{self.name}", "{self.minutes()}m", '
                "{ number = number, value = value })")


@dataclasses.dataclass(frozen=True)
class CancelDeadline(Operation):
    name: int

    def run(self, call: Call) -> None:
        call.data.deadlines.pop(self.name, None)

    def lua(self) -> str:
        return f'saga:cancel("d{self.name}")'


@dataclasses.dataclass(frozen=True)
class Complete(Operation):
    def run(self, call: Call) -> None:
        call.data.ended = True

    def lua(self) -> str:
        return "saga:complete()"


@dataclasses.dataclass(frozen=True)
class Saga(Reader):
    """Events of kind 0 start it."""

    deadlines: tuple[Handler, ...]
    unknown: Literal["ignore", "dead_letter", "error"]

    def start(self, world: World) -> "SagaModel":
        return SagaModel(self, world)

    def operations(self) -> Body:
        return super().operations() + tuple(item for own in self.deadlines for item in own.body)

    def is_valid(self) -> bool:
        used = {item.name for item in flatten(self.operations())
                if isinstance(item, (SetDeadline, CancelDeadline))}
        return (any(item.kind == 0 for item in self.handlers)
                and used <= {item.kind for item in self.deadlines})

    def saga_options(self) -> list[str]:
        last = "support.note(saga.state.notes, notes)"
        deadlines = [f'd{item.kind} = {handler("saga, event, ctx", "saga.id", item.body, last)},'
                     for item in self.deadlines]
        return [*self.reader_options("id"), f'starts = {{ "{self.source}.0" }},',
                f'unknown = "{self.unknown}",', "initial = function() return { notes = {} } end,",
                self.on("saga, event, ctx", last, "saga.id"),
                block("deadlines = {", deadlines, "},") if deadlines else ""]

    def declarations(self, version: int) -> list[str]:
        owner = ["support.table_owner(NAME)"] if self.table else []
        return [block("moontide.saga(NAME) {", self.saga_options(), "}"), *owner]

    def common_options(self) -> list[str]:
        return [f"retry = {self.retry.lua()},"]


class SagaModel(ReaderModel):
    def __init__(self, saga: Saga, world: World) -> None:
        super().__init__(saga, world)
        self.saga = saga

    def run(self) -> list[Event]:
        super().run()
        while self.is_running() and (due := self.next_deadline()):
            self.fire(*due)
            self.deliver_due()
        return self.emitted

    def attempt(self, entry: Entry) -> None:
        if entry.key in self.data or entry.event.message.kind == 0:
            super().attempt(entry)
        elif self.saga.unknown == "ignore":
            self.entries.remove(entry)
        elif self.saga.unknown == "error":
            self.fail(entry, Failure("unknown"), self.saga.on_error)
        else:
            self.fail(entry, Failure("unknown", permanent=True), "dead_letter")

    def apply(self, key: str, message: Message, attempt: int) -> None:
        if key not in self.data or not self.data[key].ended:
            super().apply(key, message, attempt)

    def keep(self, key: str, data: Data) -> None:
        if data.ended:
            data.deadlines = {}
        super().keep(key, data)

    def next_deadline(self) -> tuple[str, int] | None:
        blocked = {entry.key for entry in self.entries if entry.status != "DEAD_LETTER"}
        due = sorted((deadline.due, key, name) for key, data in self.data.items()
                     for name, deadline in data.deadlines.items()
                     if deadline.due <= self.world.now and not deadline.dead and key not in blocked)
        if len(due) > 1 and due[0][:2] == due[1][:2]:
            raise Undefined
        return due[0][1:] if due else None

    def fire(self, key: str, name: int) -> None:
        data = self.data[key].copy()
        deadline = data.deadlines.pop(name)
        attempt = deadline.failures + 1
        try:
            self.on_deadline(key, name, deadline.message, attempt, data)
        except Failure as failure:
            self.data[key].deadlines[name] = deadline._replace(
                due=self.world.now + self.saga.retry.delay(attempt), failures=attempt,
                dead=failure.permanent or attempt >= self.saga.retry.attempts)

    def on_deadline(self, key: str, name: int, message: Message, attempt: int, data: Data) -> None:
        body = next(item.body for item in self.saga.deadlines if item.kind == name)
        self.keep(key, self.call(body, key, message, attempt, data))

    def act(self, action: str, key: str) -> list[Step]:
        if action != "retry deadlines":
            return super().act(action, key)
        deadlines = self.data.get(key, Data()).deadlines
        failed = [name for name, deadline in deadlines.items() if deadline.failures]
        for name in failed:
            deadlines[name] = Deadline(self.world.now, deadlines[name].message)
        filters = {"type": self.name, "saga": key}
        return self.request("call", "deadlines.retry", filters) if failed else []

    def predict(self, facts: Facts) -> None:
        super().predict(facts)
        for key, data in self.data.items():
            facts[self.name, "saga", key] = [data.ended, list(data.notes)]
            for name, deadline in sorted(data.deadlines.items()):
                failed = "DEAD_LETTER" if deadline.dead else "FAILED"
                add(facts, (self.name, "deadlines", key),
                    [f"d{name}", failed if deadline.failures else "PENDING", deadline.failures])
