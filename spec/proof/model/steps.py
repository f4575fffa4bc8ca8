"""Sagas with steps: replies, timeouts and compensations (docs/reference/rules/saga-steps.md)."""

import dataclasses
from collections.abc import Iterator
from typing import Literal, NamedTuple
from unittest.mock import ANY

import effects
from consumers import Step
from facts import Facts, OneOf, Tables, Undefined, add
from operations import Body, block, run_all
from sagas import STEP_DEADLINE, Saga, SagaModel
from state import Call, Data, Deadline, Message, World

# The kind of a reply is the number of its step plus one of these.
SUCCESS, FAILURE, CONFIRMATION = range(3)
# The messages of the step deadline. A function sees no event, and uses 0 for its fields.
TIMEOUT, RETRY, CONFIRM = (Message(kind, 0, 0) for kind in range(3))
CANCEL = 2  # the kind of the events in `cancels`
SECOND = 1 / 60
REASON_KEPT = 700  # at least this many characters fit beside the actions of operators
AWAITS_REPLY = ("SENT", "OVERDUE")
AWAITS_CONFIRMATION = ("COMPENSATING", "STUCK")


def function(head: str, label: str, body: Body, last: str = "") -> str:
    first = ("local event = type(input) == 'table' and input or WORDS.no_event\n"
             "local key, number, value = saga.id, event.payload.number, event.payload.value\n"
             "local text, data = support.content(event, WORDS)\n"
             f"local notes = {{ {label}, number, ctx.attempt, text, data }}")
    return block(f"{head} = function(saga, input, ctx)", [
        first, *(item.lua() for item in body), "support.note(saga.state.notes, notes)", last],
        "end,")


@dataclasses.dataclass(frozen=True)
class Command:
    """Goes to a publisher, or adds `amount` to a local aggregate."""

    body: Body  # of the `message` function
    amount: int | None
    timeout: int | None  # None: a publisher's command awaits no reply

    def lua(self, label: str, replies: str) -> list[str]:
        if self.amount is not None:
            target = 'aggregate = NAME .. "_total", command = "add",'
            payload = f"{{ account = key, amount = {self.amount}, reason = WORDS.rejections[key] }}"
        else:
            target = f'to = NAME .. "_out", command = "{label}",'
            target += f' timeout = "{self.timeout}m", {replies}' if self.timeout else ""
            payload = effects.PAYLOAD
        return [target, function("message", f'"{label}"', self.body, f"return {payload}")]


@dataclasses.dataclass(frozen=True)
class SagaStep:
    number: int  # 10, 20 and so on
    role: Literal["plain", "pivot", "retriable"]
    command: Command
    compensation: Command | None
    skips: int | None = None  # the value of a triggering event for which `when` is false

    def replies(self) -> list[int]:
        kinds = [SUCCESS, FAILURE] if self.command.timeout else []
        kinds += [CONFIRMATION] if self.compensation and self.compensation.timeout else []
        return [self.number + kind for kind in kinds]

    def lua(self, source: str) -> str:
        success, failure, confirmation = (f'"{source}.{self.number + kind}"' for kind in range(3))
        lines = self.command.lua(f"do{self.number}", f"succeeds = {success}, fails = {failure},")
        if self.compensation:
            undo = self.compensation.lua(f"undo{self.number}", f"succeeds = {confirmation},")
            lines.append(block("compensate = {", undo, "},"))
        else:
            lines.append("compensate = false," if self.role == "plain" else f"{self.role} = true,")
        if self.skips is not None:
            lines.append("when = function(_, event) "
                         f"return (event and event.payload.value or 0) ~= {self.skips} end,")
        return block(f'{{ name = "s{self.number}",', lines, "},")


@dataclasses.dataclass(frozen=True)
class StepSaga(Saga):
    steps: tuple[SagaStep, ...]
    on_end: Body
    on_cancel_refused: Body | None = None  # None: the saga has no `cancels`

    def start(self, world: World) -> "StepModel":
        return StepModel(self, world)

    def operations(self) -> Body:
        """The first two stand for the commands, which need a publisher and an aggregate."""
        return (effects.Publish(0), effects.Dispatch(False, 1, False), *super().operations(),
                *self.on_end, *(self.on_cancel_refused or ()),
                *(item for step in self.steps
                  for command in (step.command, step.compensation) if command
                  for item in command.body))

    def is_valid(self) -> bool:
        roles = {step.role for step in self.steps}
        return (super().is_valid() and bool(self.steps and self.deadlines)
                and ("pivot" in roles or "retriable" not in roles))

    def saga_options(self) -> list[str]:
        cancels = [] if self.on_cancel_refused is None else [
            f'cancels = "{self.source}.{CANCEL}",',
            function("on_cancel_refused", '"refused"', self.on_cancel_refused)]
        return [*super().saga_options(), function("on_end", "input", self.on_end), *cancels,
                block("steps = {", [step.lua(self.source) for step in self.steps], "},")]

    def queries(self, version: int) -> Iterator[tuple[str, str]]:
        yield from super().queries(version)
        yield "steps", ("SELECT saga_type, saga_id, step_name, state, sends, compensation_sends"
                        " FROM SAGA_STEPS ORDER BY step_no, round")

    def observed(self, tables: Tables, facts: Facts) -> None:
        super().observed(tables, facts)
        for row in tables["steps"]:
            if row["saga_type"] == self.name:
                add(facts, (self.name, "steps", row["saga_id"]),
                    [row["step_name"], row["state"], row["sends"], row["compensation_sends"]])


class Round(NamedTuple):
    step: SagaStep
    state: str
    sends: int = 0
    compensation_sends: int = 0
    succeeded: bool = False
    declined: bool = False  # since the command was last sent
    rejected: bool = False  # the latest local command or compensation
    orders: tuple[tuple[str, bool], ...] = ()  # of operators, and whether for the compensation


def awaited(rounds: list[Round]) -> int | None:
    return next((index for index, item in enumerate(rounds)
                 if item.state in AWAITS_REPLY + AWAITS_CONFIRMATION), None)


class Turn:
    """Advances one saga for one event or deadline. `index` selects one of its rounds."""

    def __init__(self, saga: StepSaga, call: Call) -> None:
        self.saga = saga
        self.call = call
        self.rounds: list[Round] = list(call.data.rounds)

    def result(self) -> Data:
        self.call.data.rounds = self.rounds
        return self.call.data

    def run(self, label: str, body: Body) -> None:
        self.call.notes = [label, self.call.message.number, self.call.attempt, *self.call.content()]
        run_all(body, self.call)
        self.call.data.notes.append(self.call.notes)

    def end_wait(self, index: int, state: str) -> None:
        self.rounds[index] = self.rounds[index]._replace(state=state)
        self.call.data.deadlines.pop(STEP_DEADLINE, None)

    def send(self, index: int) -> None:
        item = self.rounds[index]
        undoes = item.state in AWAITS_CONFIRMATION
        command = item.step.compensation if undoes else item.step.command
        assert command
        earlier = item.compensation_sends if undoes else item.sends
        self.rounds[index] = item._replace(sends=item.sends + (not undoes), declined=False,
                                           compensation_sends=item.compensation_sends + undoes)
        label = f"{'undo' if undoes else 'do'}{item.step.number}"
        if not earlier:
            self.run(label, command.body)
            if command.amount is None:  # a resend finds this message still in the outbox
                self.call.data.published.append(
                    [label, self.call.message.number, *self.call.content()])
        wait = max(command.timeout or SECOND, self.saga.retry.delay(earlier) if earlier else 0)
        self.call.data.deadlines[STEP_DEADLINE] = Deadline(self.call.world.now + wait, TIMEOUT)
        if command.amount is None:
            if not command.timeout:
                self.confirm(index)
            return
        rejected = effects.add_to(self.call.data.totals, command.amount) == "rejected"
        self.rounds[index] = self.rounds[index]._replace(rejected=rejected)
        if not rejected:
            self.confirm(index)
        elif not undoes:
            self.decline(index)

    def note_order(self, index: int, action: str) -> None:
        """A repeated order replaces the earlier one."""
        item = self.rounds[index]
        order = action, item.state in AWAITS_CONFIRMATION
        self.rounds[index] = item._replace(
            orders=(*(other for other in item.orders if other != order), order))

    def forward(self) -> None:
        if len(self.rounds) == len(self.saga.steps):
            self.end("Completed")
        elif self.saga.steps[len(self.rounds)].skips == self.call.message.value:
            self.rounds.append(Round(self.saga.steps[len(self.rounds)], "SKIPPED", succeeded=True))
            self.forward()
        else:
            self.rounds.append(Round(self.saga.steps[len(self.rounds)], "SENT"))
            self.send(len(self.rounds) - 1)

    def backward(self) -> None:
        if awaited(self.rounds) is not None:
            return
        left = [index for index, item in enumerate(self.rounds)
                if item.state in ("SUCCEEDED", "TIMED_OUT") and item.step.compensation]
        if left:
            index = max(left, key=lambda other: self.rounds[other].step.number)
            self.end_wait(index, "COMPENSATING")
            self.send(index)
        elif not self.call.data.ended:
            self.end("Cancelled")

    def end(self, outcome: str) -> None:
        self.call.message = TIMEOUT
        self.run(outcome, self.saga.on_end)
        self.call.data.ended, self.call.data.deadlines = True, {}

    def confirm(self, index: int) -> None:
        if self.rounds[index].state in AWAITS_CONFIRMATION:
            self.end_wait(index, "COMPENSATED")
            self.backward()
        else:
            self.rounds[index] = self.rounds[index]._replace(succeeded=True)
            self.end_wait(index, "SUCCEEDED")
            self.forward()

    def decline(self, index: int) -> None:
        if self.rounds[index].step.role == "retriable":
            self.rounds[index] = self.rounds[index]._replace(state="OVERDUE", declined=True)
        else:
            self.end_wait(index, "FAILED")
            self.backward()

    def reply(self, index: int, answer: int) -> None:
        if answer == FAILURE:
            self.decline(index)
        elif answer == CONFIRMATION or self.rounds[index].state in AWAITS_REPLY:
            self.confirm(index)
        else:
            self.rounds.append(Round(self.rounds[index].step, "SUCCEEDED", succeeded=True))
            self.backward()

    def time_out(self, index: int) -> None:
        item = self.rounds[index]
        if item.state in AWAITS_REPLY and item.step.role == "plain":
            self.end_wait(index, "TIMED_OUT")
            self.backward()
            return
        if item.state in AWAITS_REPLY:
            self.end_wait(index, "OVERDUE")
        elif item.compensation_sends >= self.saga.retry.attempts:
            self.end_wait(index, "STUCK")
        self.send(index)


def answered(rounds: list[Round], kind: int) -> int | None:
    """The round that accepts a reply. Duplicate and unsolicited replies have none."""
    own = {index: item for index, item in enumerate(rounds) if item.step.number == kind - kind % 10}
    if kind % 10 == SUCCESS:
        return None if any(item.succeeded for item in own.values()) else min(own, default=None)
    states = AWAITS_REPLY if kind % 10 == FAILURE else AWAITS_CONFIRMATION
    return next((index for index, item in own.items()
                 if item.state in states and not item.declined), None)


class StepModel(SagaModel):
    def __init__(self, saga: StepSaga, world: World) -> None:
        super().__init__(saga, world)
        self.declaration = saga
        self.replies = {kind for step in saga.steps for kind in step.replies()}
        self.cancels = set() if saga.on_cancel_refused is None else {CANCEL}
        self.own_bodies = self.bodies
        # Any event can reach any function, and fail with that function's classes.
        self.bodies = dict.fromkeys(self.bodies.keys() | self.replies | self.cancels,
                                    saga.operations())

    def turn(self, key: str, message: Message, attempt: int, data: Data) -> Turn:
        return Turn(self.declaration,
                    Call(self.world, self.saga.table, key, message, attempt, data.copy()))

    def apply(self, key: str, message: Message, attempt: int) -> None:
        data, index = self.data.get(key, Data()), None
        if message.kind in self.replies:
            if (index := answered(data.rounds, message.kind)) is None:
                return
        elif message.kind in self.cancels:
            if any(item.state not in ("SUCCEEDED", "SKIPPED", *AWAITS_REPLY)
                   for item in data.rounds):
                return
            if data.ended or any(item.step.role != "plain" for item in data.rounds):
                turn = self.turn(key, message, attempt, data)
                turn.run("refused", self.declaration.on_cancel_refused or ())
                self.keep(key, turn.result())
                return
            index = awaited(data.rounds)
        elif data.ended or message.kind == 0 and key in self.data:
            return
        if message.kind in self.own_bodies:
            data = self.call(self.own_bodies[message.kind], key, message, attempt, data)
        turn = self.turn(key, message, attempt, data)
        if message.kind == 0:
            turn.forward()
        elif index is not None and message.kind in self.cancels:
            turn.time_out(index)
        elif index is not None:
            turn.reply(index, message.kind % 10)
        self.keep(key, turn.result())

    def on_deadline(self, key: str, name: int, message: Message, attempt: int, data: Data) -> None:
        if name != STEP_DEADLINE:
            super().on_deadline(key, name, message, attempt, data)
            return
        turn, index = self.turn(key, message, attempt, data), awaited(data.rounds)
        assert index is not None
        if message != TIMEOUT:
            turn.note_order(index, "retry" if message == RETRY else "confirm")
        {TIMEOUT: turn.time_out, RETRY: turn.send, CONFIRM: turn.confirm}[message](index)
        following = turn.result().deadlines.get(STEP_DEADLINE)
        if following and self.is_due(following) and (
                key in self.delayed or self.data[key].deadlines[name].due > self.world.now):
            raise Undefined  # it is due one second after the end of the run
        self.keep(key, turn.result())

    def act(self, action: str, key: str) -> list[Step]:
        data = self.data.get(key, Data())
        if not action.startswith("sagas.") or (index := awaited(data.rounds)) is None:
            return super().act(action, key)
        arguments = {"type": self.name, "id": key}
        if action == "sagas.confirm":
            arguments["step"] = f"s{data.rounds[index].step.number}"
        data.deadlines[STEP_DEADLINE] = Deadline(self.world.now,
                                                 CONFIRM if "step" in arguments else RETRY)
        return self.request("call", action, arguments)

    def shown(self, key: str) -> list[object]:
        """The operators' actions and the reason of each round, as tools.lua reads them."""
        rejection = self.world.words.rejections[key]

        def reason(item: Round) -> object:
            if not item.rejected or item.state in ("SUCCEEDED", "COMPENSATED"):
                return ANY
            shortened = [rejection[:end] + "..." for end in range(REASON_KEPT, len(rejection))]
            return OneOf((rejection, *shortened)) if item.orders else rejection

        return [[[list(order) for order in item.orders], reason(item)]
                for item in sorted(self.data[key].rounds, key=lambda item: int(item.step.number))]

    def predict(self, facts: Facts) -> None:
        super().predict(facts)
        for key, data in self.data.items():
            facts[self.name, "steps", key] = [
                [f"s{item.step.number}", item.state, item.sends, item.compensation_sends]
                for item in sorted(data.rounds, key=lambda item: int(item.step.number))]
