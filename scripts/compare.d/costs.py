"""Compares round trips, connections and bytes. A subject has counts, or the text of its failure."""

import functools
from collections.abc import Callable, Iterator

import costs_ctx
import costs_http
from case import Case, Difference, Observation, Trial, Workload
from costs_meter import RECEIVED, SENT

RISE_PERCENT = 20
# Times and ids vary in length, and a few more bytes fit into the same packet.
IGNORED_RISE = {SENT: 200, RECEIVED: 200}


def has_risen(measure: str, former: int, new: int) -> bool:
    rise = new - former
    return rise > IGNORED_RISE.get(measure, 0) and 100 * rise >= RISE_PERCENT * former


def worse(former: Observation, new: Observation, may_fail: bool) -> list[Difference]:
    """Unless `may_fail`, a failure of both programs is reported, because it measures nothing."""
    found = []
    for subject, after in new.items():
        before = former[subject]
        if isinstance(before, str):
            if isinstance(after, str) and not may_fail:
                found.append(Difference(subject, before, after))
        elif isinstance(after, str):
            found.append(Difference(subject, "success", after))
        else:
            found += [Difference(f"{subject}, {measure}", before[measure], count)
                      for measure, count in after.items()
                      if has_risen(measure, before[measure], count)]
    return found


def cases(_: Workload) -> Iterator[Case]:
    observers: dict[str, Callable[[Trial], Observation]] = {
        "obstacles": costs_http.observe_obstacles,
        "routes": costs_http.observe_routes,
        "idle": costs_http.observe_idle,
    }
    for name, mode in costs_ctx.MODES.items():
        observers[f"ctx/{name}"] = functools.partial(costs_ctx.observe, mode)
    for name, observe in observers.items():
        for dialect in "postgres", "mysql":
            # The server's clock still runs, and the kernel orders a host's processes.
            yield Case(f"costs/{name}/{dialect}", dialect, observe,
                       functools.partial(worse, may_fail=name == "obstacles"), real_time=True)
