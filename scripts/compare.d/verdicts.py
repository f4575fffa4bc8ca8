"""The part that finds new refusals, halts and warnings in generated deployments."""

import functools
from collections.abc import Iterator

import verdicts_history
import verdicts_judge
import verdicts_rolling
from case import Case, Workload, numbered


def cases(workload: Workload) -> Iterator[Case]:
    for kind, observe, numbers in [
            ("rolling", verdicts_rolling.observe, numbered(workload, postgres=3)),
            ("catalog", verdicts_history.observe_catalog, numbered(workload, sqlite=2)),
            ("edits", verdicts_history.observe,
             numbered(workload, sqlite=17, postgres=2, mysql=1))]:
        for number, dialect in numbers:
            upgrades = number % 2 == 0
            yield Case(f"verdicts/{kind}/{number}{'-upgrade' * upgrades}/{dialect}", dialect,
                       functools.partial(observe, f"{workload.seed}/{kind}/{number}", upgrades),
                       verdicts_judge.worse, real_time=dialect != "sqlite", seeded=True)
