"""Sagas with deadlines and completion (docs/reference/rules/sagas.md)."""

import dataclasses
from typing import Literal

from consumers import Event, Handler, Step, reasons
from delivery import Entry, Reader, ReaderModel
from effects import PAYLOAD
from facts import Facts, add
from operations import Body, Operation, block, flatten, handler
from state import Call, Data, Deadline, Failure, Message, World

STEP_DEADLINE = 9


@dataclasses.dataclass(frozen=True)
class SetDeadline(Operation):
    """Each name and saga has its own minute, because the order of equal times is not defined."""

    name: int
    hours: int

    def minutes(self) -> int:
        return 60 * self.hours + 10 * (self.name + 1)

    def run(self, call: Call) -> None:
        if call.data.ended and not call.data.rounds:
            raise Failure("error", catchable=True)
        due = call.world.now + self.minutes() + 3 * call.world.words.keys.index(call.key)
        call.data.deadlines[self.name] = Deadline(due, call.message)

    def failure_classes(self) -> tuple[str, ...]:
        return ("error",)

    def lua(self) -> str:
        return (f'saga:deadline("d{self.name}", 60 * ({self.minutes()} + 3 * WORDS.index[key]), '
                f"{PAYLOAD})")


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
    restart: bool = dataclasses.field(default=False, kw_only=True)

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
                "restart = true," if self.restart else "",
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
        self.delayed: set[str] = set()  # the sagas whose deadlines may have been postponed

    def run(self) -> list[Event]:
        self.delayed |= self.blocked()
        super().run()
        while self.is_running() and (due := self.due_deadlines()):
            self.fire(*due[0][1:])
            self.deliver_due()
        if self.is_running():
            self.delayed = self.blocked()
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
        elif self.saga.restart and message.kind == 0:
            self.begin_again(key, message, attempt)

    def begin_again(self, key: str, message: Message, attempt: int) -> None:
        """The effects of the old instance stay."""
        data = dataclasses.replace(self.data[key].copy(), ended=False, notes=[])
        self.keep(key, self.call(self.bodies[0], key, message, attempt, data))

    def keep(self, key: str, data: Data) -> None:
        if data.ended and not data.rounds:
            data.deadlines = {}
        super().keep(key, data)

    def blocked(self) -> set[str]:
        return {entry.key for entry in self.entries if entry.status != "DEAD_LETTER"}

    def is_due(self, deadline: Deadline) -> bool:
        """A run lasts a few seconds."""
        return not deadline.dead and max(deadline.due, deadline.retry_at) < self.world.now + 1

    def due_deadlines(self) -> list[tuple[float, str, int]]:
        return sorted(((deadline.due, key, name) for key in self.data.keys() - self.blocked()
                       for name, deadline in self.data[key].deadlines.items()
                       if self.is_due(deadline)),
                      key=lambda due: (due[0], self.world.words.keys.index(due[1]), due[2]))

    def fire(self, key: str, name: int) -> None:
        data = self.data[key].copy()
        deadline = data.deadlines.pop(name)
        attempt = deadline.failures + 1
        try:
            self.on_deadline(key, name, deadline.message, attempt, data)
        except Failure as failure:
            self.data[key].deadlines[name] = deadline._replace(
                retry_at=self.world.now + self.saga.retry.delay(attempt), failures=attempt,
                dead=failure.permanent or attempt >= self.saga.retry.attempts,
                reason=reasons(failure, self.saga.operations(), self.world.words))

    def on_deadline(self, key: str, name: int, message: Message, attempt: int, data: Data) -> None:
        body = next(item.body for item in self.saga.deadlines if item.kind == name)
        self.keep(key, data if data.ended else self.call(body, key, message, attempt, data))

    def act(self, action: str, key: str) -> list[Step]:
        if action != "retry deadlines":
            return super().act(action, key)
        deadlines = self.data.get(key, Data()).deadlines
        failed = [name for name, deadline in deadlines.items() if deadline.failures]
        for name in failed:
            deadlines[name] = deadlines[name]._replace(failures=0, retry_at=self.world.now,
                                                       dead=False)
        filters = {"type": self.name, "saga": key}
        return self.request("call", "deadlines.retry", filters) if failed else []

    def predict(self, facts: Facts) -> None:
        super().predict(facts)
        for key, data in self.data.items():
            facts[self.name, "saga", key] = [data.ended, list(data.notes)]
            for name, deadline in sorted(data.deadlines.items()):
                failed = "DEAD_LETTER" if deadline.dead else "FAILED"
                label = "moontide:step" if name == STEP_DEADLINE else f"d{name}"
                add(facts, (self.name, "deadlines", key),
                    [label, failed, deadline.failures, deadline.reason] if deadline.failures
                    else [label, "PENDING", 0])
