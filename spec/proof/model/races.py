"""Removes the actions of a case after which the manual allows several results."""

import dataclasses

from application import Case, Tick
from facts import Undefined
from history import LAST_RUN, CaseModel


def first_race(case: Case, ticks: tuple[Tick, ...]) -> int:
    """Returns the index of the tick with the first race, or the number of ticks."""
    model = CaseModel(case, "sqlite")
    for index, tick in enumerate(ticks):
        model.prepare(tick)
        try:
            model.tick(tick)
        except Undefined:
            return index
    return len(ticks)


def without_races(case: Case, ticks: tuple[Tick, ...]) -> Case:
    """Prefers the latest action whose removal resolves a race by itself."""
    ticks = (*ticks, LAST_RUN)
    while (race := first_race(case, ticks)) < len(ticks):
        actions = case.actions
        shorter = [dataclasses.replace(case, actions=actions[:index] + actions[index + 1:])
                   for index in reversed(range(len(actions)))
                   if actions[index].time <= ticks[race].time]
        case = next((item for item in shorter if first_race(item, ticks[:race + 1]) > race),
                    shorter[0])
    return case
