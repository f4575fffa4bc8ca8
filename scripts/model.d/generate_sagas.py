"""Generates the sagas of a case."""

from typing import TYPE_CHECKING, Any

import effects
from associations import NAMES, Associate, AssociatingSaga
from consumers import Handler
from operations import Body, When
from sagas import CancelDeadline, Complete, Saga, SetDeadline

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
                  keeps_notes=False, unknown=case.pick("ignore", "dead_letter", "error")),
             actions + ["retry deadlines"] * 2)


def associating_saga(case: "Generator") -> None:
    """Mostly, kind 1 takes a value and kind 2 releases it."""
    case.keys, case.values = ["k0", "k1", "k2"][:case.pick(2, 2, 3)], range(case.pick(1, 1, 2))
    names = list(NAMES.values())
    makers = case.some([lambda: Associate(case.pick(*names), case.chance(0.6)),
                        lambda: When(case.pick(*case.values), (Complete(),)),
                        lambda: effects.Emit(0)], 0.25)
    usual: list[Body] = [(Associate("b", True),) * case.chance(0.5), (Associate("a", True),),
                         (Associate("a", False),), (), ()]
    failing = case.pick(0.0, 0.0, 0.3)
    handlers = tuple(
        Handler(kind, case.with_failures(body + case.body(makers, 0.2, 2), failing))
        for kind, body in enumerate(usual))
    reader: dict[str, Any] = case.reader(follows=False) | {
        "key_rule": "first", "on_error": case.pick("dead_letter_key", "dead_letter", "skip")}
    case.add(AssociatingSaga(**reader, handlers=handlers, deadlines=(), table=None,
                             keeps_notes=False, unknown="ignore",
                             ignoring=tuple(name for name in names if case.chance(0.25))),
             ["pause", "resume", "resume", "delete", "retry key"])
    case.appends([0, 0, 1, 1, 2, 2, 3, 3, 4], 8, 24)
