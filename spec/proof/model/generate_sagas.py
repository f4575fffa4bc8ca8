"""Generates the sagas of a case."""

from typing import TYPE_CHECKING, Any

import effects
from application import Append
from associations import NAMES, Associate, AssociatingSaga
from consumers import Handler
from listeners import Listener
from operations import Body, When
from saga_sources import TwoSourceSaga
from sagas import CancelDeadline, Complete, Saga, SetDeadline
from steps import CANCEL, Command, SagaStep, StepSaga

if TYPE_CHECKING:
    from generate import Generator


def saga(case: "Generator", actions: list[str]) -> None:
    sql = case.sql() if case.chance(0.3) else []
    makers = sql + case.effects() + case.some([
        lambda: CancelDeadline(case.pick(0, 1)),
        lambda: When(case.pick(*case.values), (Complete(),))])
    makers += [lambda: SetDeadline(case.pick(0, 1), case.pick(0, 0, 1))] * 2
    case.add(Saga(**case.reader(follows=False), handlers=case.handlers(3, makers),
                  deadlines=case.handlers(2, makers), table=case.table() if sql else None,
                  keeps_notes=False, unknown=case.pick("ignore", "dead_letter", "error"),
                  restart=case.chance(0.5)),
             actions + ["retry deadlines"] * 2)


def step_saga(case: "Generator", actions: list[str]) -> None:
    sql = case.sql() if case.chance(0.2) else []
    makers = sql + (case.effects() if case.chance(0.4) else []) + case.some([
        lambda: SetDeadline(0, case.pick(0, 1)), lambda: CancelDeadline(0)], 0.25)
    failing, local = case.pick(0.0, 0.0, 0.2), case.pick(0.0, 0.3, 0.7)

    def body() -> Body:
        own = case.body(makers, 0.2, 2) if case.chance(0.5) else ()
        return own + (case.failure(not sql and case.chance(0.2)),) * case.chance(failing)

    def command(*timeouts: int | None) -> Command:
        if case.chance(local):
            return Command(body(), case.pick(1, 2, 2, -1, -3), None)
        return Command(body(), None, case.pick(35, 35, 95, *timeouts))

    def saga_step(number: int, role: Any) -> SagaStep:
        skips = case.pick(*case.values) if case.chance(0.25) else None
        if role == "plain" and case.chance(0.85):
            return SagaStep(number, role, command(), command(), skips)
        return SagaStep(number, role, command(35 if role == "pivot" else None), None, skips)

    roles: list[Any] = ["plain"] * case.pick(0, 1, 2, 2, 3)
    roles += ["pivot", "retriable", "retriable"][:case.pick(0, 0, 1, 2, 3) if roles else 2]
    steps = tuple(saga_step(10 * number, role) for number, role in enumerate(roles, 1))
    replies = [kind for step in steps for kind in step.replies()]
    cancels = [CANCEL] * case.chance(0.5)
    handled = [0, 1, *(kind for kind in replies + cancels if case.chance(0.6))]
    case.add(StepSaga(**case.reader(follows=False), steps=steps, on_end=body(),
                      on_cancel_refused=body() if cancels else None,
                      handlers=tuple(Handler(kind, body()) for kind in handled),
                      deadlines=(Handler(0, body()),), table=case.table() if sql else None,
                      keeps_notes=False, unknown=case.pick("ignore", "ignore", "dead_letter")),
             actions + ["retry deadlines", "sagas.retry", "sagas.confirm"] * 3)
    for key in case.keys:
        # The replies of a correct receiver: some successes, a failure, and the confirmations.
        reached = steps[:case.random.randint(1, len(steps) + 1)]
        kinds = [0, *(step.number for step in reached)]
        kinds[-1] += case.chance(0.5)
        kinds += [step.number + 2 for step in reversed(reached)]
        if cancels:
            kinds.insert(case.random.randint(1, len(kinds)), CANCEL)
        append_in_order(case, [(kind, key, case.pick(*case.values))
                               for kind in kinds if not kind or case.chance(0.85)])
    case.appends([0, 1, *replies, *cancels], 0, 12)


def append_in_order(case: "Generator", events: list[tuple[int, str, int]]) -> None:
    for time, (kind, key, value) in zip(sorted(case.times(len(events), len(events))), events):
        case.actions.append(Append(time, kind, value, key, key, key))


def two_source_saga(case: "Generator") -> None:
    case.keys, case.values = ["k0", "k1"], range(case.pick(1, 2))

    def reader(key_rule: str) -> dict[str, Any]:
        return {**case.reader(follows=False), "key_rule": key_rule, "on_error": "dead_letter",
                "table": None, "keeps_notes": False}

    relay = Listener(**reader("one"), handlers=(Handler(3, (effects.Emit(3),)),))
    case.add(relay, ["pause", "resume", "resume"])
    take, release = Associate("a", True), Associate("a", False)
    bodies: list[Body] = [(), (take,), (release,), case.pick((), (), (release,), (Complete(),))]
    case.add(TwoSourceSaga(**reader("first"),
                           handlers=tuple(Handler(*item) for item in enumerate(bodies)),
                           deadlines=(), unknown="ignore", ignoring=(), relay=relay.name),
             ["pause", "resume", "resume"])
    append_in_order(case, [(kind, key, 0) for key in case.keys for kind in (0, 1, 3, 2)
                           if case.chance(0.9)])
    case.appends([0, 1, 3, 3], 0, 4)


def associating_saga(case: "Generator") -> None:
    """Mostly, kind 1 takes a value and kind 2 releases it."""
    case.keys, case.values = ["k0", "k1", "k2"][:case.pick(2, 2, 3)], range(case.pick(1, 1, 2, 3))
    names = list(NAMES.values())
    sql = case.sql() if case.chance(0.15) else []
    makers = sql + case.some([lambda: Associate(case.pick(*names), case.chance(0.6)),
                              lambda: Associate(case.pick(*names), True),
                              lambda: When(case.pick(*case.values), (Complete(),)),
                              lambda: SetDeadline(0, case.pick(0, 1)),
                              lambda: effects.Emit(0)], case.pick(0.1, 0.4))
    failing = case.pick(0.0, 0.0, 0.3, 0.5)

    def handlers(*usual: Body) -> tuple[Handler, ...]:
        return tuple(Handler(kind, case.with_failures(body + case.body(makers, 0.2, 2), failing))
                     for kind, body in enumerate(usual))

    reader: dict[str, Any] = case.reader(follows=False) | {
        "key_rule": "first", "on_error": case.pick("dead_letter_key", "dead_letter", "skip")}
    case.add(AssociatingSaga(
        **reader, table=case.table() if sql else None, keeps_notes=False,
        handlers=handlers((Associate("b", True),) * case.chance(0.5), (Associate("a", True),),
                          (Associate("a", False),), (), ()),
        deadlines=handlers((Associate(case.pick(*names), case.chance(0.6)),)),
        unknown=case.pick("ignore", "ignore", "ignore", "error"), restart=case.chance(0.4),
        ignoring=tuple(name for name in names if case.chance(0.25))),
        ["pause", "resume", "resume", "delete", "retry key", "retry", "retry deadlines"])
    # Random events soon block every saga, so most histories are turns with a few displaced events.
    turns = [(kind, case.keys[turn % len(case.keys)], turn if kind in (0, 4) else value)
             for turn, value in enumerate(case.random.choices(case.values, k=case.pick(0, 2, 3, 5)))
             for kind in (0, 1, 3, 4, 3, 2) if case.chance(0.9)]
    for _ in range(case.pick(1, 3, 6) if turns else 0):
        turns.insert(case.random.randrange(len(turns)),
                     turns.pop(case.random.randrange(len(turns))))
    append_in_order(case, turns)
    case.appends([0, 0, 1, 1, 2, 2, 3, 3, 4, 4], *((0, 6) if turns else (8, 30)))
