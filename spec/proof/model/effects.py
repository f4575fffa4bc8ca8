"""The effects of listeners, sagas and jobs, and the declarations that they need."""

import dataclasses

from facts import OneOf
from operations import Body, Operation, flatten
from state import Call, Failure, Message

BROKEN_AMOUNT = 13
NULL_AMOUNT = 3  # is sent with `free = null`
PAYLOAD = ("{ number = number, value = value, text = text, data = data, "
           "alias = WORDS.aliases[value + 1] }")


@dataclasses.dataclass(frozen=True)
class Emit(Operation):
    kind: int

    def run(self, call: Call) -> None:
        call.data.emitted.append(Message(self.kind, call.message.number, call.message.value))

    def lua(self) -> str:
        return f'ctx:emit(NAME .. ".{self.kind}", {PAYLOAD}, {{ key = key, metadata = data }})'


@dataclasses.dataclass(frozen=True)
class Publish(Operation):
    label: int

    def run(self, call: Call) -> None:
        call.data.published.append([str(self.label), call.message.number, *call.content()])

    def lua(self) -> str:
        return f'ctx:publish(NAME .. "_out", "{self.label}", {PAYLOAD}, {{ ordering_key = key }})'


@dataclasses.dataclass(frozen=True)
class Dispatch(Operation):
    """Adds to a total that must not become negative, in an aggregate or by a decision.

    The spelling of the argument `at` varies, which never makes a repeat another command.
    """

    decision: bool
    amount: int
    has_id: bool
    strict: bool = False
    only_tests: bool = False  # the handler does not read the events, so their append can wait

    def note(self, call: Call, outcome: int | str) -> None:
        if outcome == "rejected":
            call.notes.append(call.world.words.rejections[call.key])
        else:
            call.notes.append("accepted" if self.only_tests else outcome)

    def run(self, call: Call) -> None:
        data = call.data
        command_id = f"{self.decision}/{call.message.value}"
        if self.has_id and command_id in data.outcomes:
            first_amount, outcome = data.outcomes[command_id]
            if self.strict and first_amount != self.amount:
                raise Failure("error")
            self.note(call, outcome)
            return
        is_free = self.amount == NULL_AMOUNT and not self.strict
        outcome = add_to(data.decided if self.decision else data.totals,
                         0 if is_free else self.amount)
        if self.has_id:
            data.outcomes[command_id] = (self.amount, outcome)
        self.note(call, outcome)

    def lua(self) -> str:
        target = 'NAME .. "_decision"' if self.decision else 'NAME .. "_total", key, "add"'
        options = (f', {{ command_id = support.id(NAME, key, value, "{self.decision}") }}'
                   if self.has_id else "")
        free = "moontide.null" if self.amount == NULL_AMOUNT else "nil"
        call = (f"ctx:dispatch({target}, {{ account = key, reason = WORDS.rejections[key], "
                f"amount = {self.amount}, free = {free}, at = support.noon(number) }}{options})")
        if self.only_tests:
            return (f"\ndo local ok, reason = {call} "
                    'support.note(notes, not ok and reason or "accepted") end\n')
        return f"support.outcome(notes, {call})"

    def declaration(self) -> str:
        """The way in which a decision selects its events does not change its result."""
        if not self.decision:
            return "total"
        return "varied_decision" if self.has_id else "decision"

    def failure_classes(self) -> tuple[str, ...]:
        return ("error",) if self.amount == BROKEN_AMOUNT or self.strict and self.has_id else ()


def add_to(totals: list[int], amount: int) -> int | str:
    """The command of support.total and support.decision."""
    if amount == BROKEN_AMOUNT:
        raise Failure("error")
    total = amount + (totals[-1] if totals else 0)
    if total < 0:
        return "rejected"
    totals.append(total)
    return total


@dataclasses.dataclass(frozen=True)
class Read(Operation):
    """Does not wait, so any total since the start of the run is right."""

    needs: str

    def run(self, call: Call) -> None:
        totals = call.world.readable.get((self.needs, call.key), [None])
        call.notes.append(OneOf(tuple("none" if total is None else total for total in totals)))

    def lua(self) -> str:
        state = f'ctx:read("{self.needs}", key, {{ wait = false }})'
        return f'support.note(notes, ({state} or {{}}).total or "none")'


@dataclasses.dataclass(frozen=True)
class Request(Operation):
    """Calls the service of driver.lua, which checks that the call keeps one key of its own."""

    path: int
    skipped_attempt: int
    changes: bool  # in each attempt

    def run(self, call: Call) -> None:
        if call.attempt != self.skipped_attempt:
            call.notes.append([call.attempt if self.changes else call.message.number,
                               *call.content()])

    def lua(self) -> str:
        value = "ctx.attempt" if self.changes else "number"
        return (f"if ctx.attempt ~= {self.skipped_attempt} then "
                f"support.request(ctx, notes, NAME, {self.path}, {{ {value}, text, data }}) end")


def declarations(body: Body) -> list[str]:
    """The Lua code of the publishers, aggregates and decisions that the operations use."""
    found = set()
    for operation in flatten(body):
        if isinstance(operation, Publish):
            found.add("support.publisher(NAME)")
        elif isinstance(operation, Dispatch):
            found.add(f"support.{operation.declaration()}(NAME)")
    if "support.varied_decision(NAME)" in found:
        found.discard("support.decision(NAME)")
    return sorted(found)
