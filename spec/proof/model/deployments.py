"""Deployments that change keys, restart the host or are refused
(docs/reference/rules/deployments.md)."""

import dataclasses
import random
from typing import Any

from application import Case, Tick
from consumers import Consumer
from facts import case_of
from listeners import Listener
from projections import SqlProjection

SENTINEL = 'return require "moontide".projection %s on = { %s = function() end } }\n'
ACCEPTED = {"handlers/sentinel.lua": SENTINEL % ('"sentinel" {', "Never")}
# A rename with a changed declaration is refused, and so is every change that comes with it.
REFUSED = {"handlers/sentinel.lua": SENTINEL % ('"other" { renamed_from = "sentinel",', "Seldom")}


def timeline(ticks: list[Tick], chooser: random.Random, end: int) -> list[Tick]:
    """Makes half of the deployments restarts, and adds refused ones."""
    ticks = [dataclasses.replace(tick, restarts=chooser.random() < 0.5)
             if tick.name == "deploy" else tick for tick in ticks]
    for _ in range(chooser.choice([0, 0, 1, 2])):
        name: Any = chooser.choice(["refused reload", "refused start"])
        ticks.append(Tick(chooser.randrange(end), name))
    return ticks


def with_new_key(consumer: Consumer, chooser: random.Random) -> Consumer:
    """A halt leaves partitions at different positions, which would refuse the whole deployment."""
    plain = isinstance(consumer, SqlProjection) and consumer.change == "code"
    if not (plain or type(consumer) is Listener) or chooser.random() < 0.5:
        return consumer
    assert isinstance(consumer, (Listener, SqlProjection))
    rule: Any = chooser.choice([rule for rule in ("stream", "first", "both", "one")
                                if rule != consumer.key_rule])
    if consumer.source != case_of(consumer.name):
        rule = "one"  # emitted events lack the members that the other rules read
    halts = consumer.on_error == "halt"
    return consumer if halts else dataclasses.replace(consumer, next_rule=rule)


def with_new_keys(case: Case, chooser: random.Random) -> Case:
    return dataclasses.replace(
        case, consumers=tuple(with_new_key(item, chooser) for item in case.consumers))
