"""Shrinks a failing application with Hypothesis.

Each item of a tuple in the application is a part that can be left out. A mask has one bit per
part, so a seed and a mask name the small application, whatever the version of Hypothesis.
"""

import dataclasses
import functools
import itertools
import random
import time
from collections.abc import Callable, Iterator
from typing import Any

from application import Application

SECONDS = 60


def pruned(node: Any, keeps: Iterator[bool]) -> Any:
    if isinstance(node, tuple):
        parts = [(next(keeps), pruned(item, keeps)) for item in node]
        return tuple(item for kept, item in parts if kept)
    if dataclasses.is_dataclass(node):
        return type(node)(**{name: pruned(value, keeps) for name, value in vars(node).items()})
    return node


def masked(application: Application, mask: int) -> Application:
    result: Application = pruned(application, (bool(mask >> bit & 1) for bit in itertools.count()))
    return result


def count_parts(application: Application) -> int:
    counter = itertools.count()
    pruned(application, (index >= 0 for index in counter))
    return next(counter)


def smallest(count: int, fails: Callable[[int], bool]) -> int:
    """Returns a mask of `count` bits that fails, given that the full mask does."""
    import hypothesis  # loading it takes as long as checking an application
    from hypothesis import strategies

    best, end = (1 << count) - 1, time.monotonic() + SECONDS

    def still_fails(parts: list[bytes]) -> bool:
        nonlocal best
        # Only a zero removes a part, so most random examples are the whole application.
        mask = best & sum(1 << bit for bit, part in enumerate(parts) if part != b"\0")
        if mask != best and (time.monotonic() > end or not fails(mask)):
            return False
        best = mask
        return True

    part = strategies.binary(min_size=1, max_size=1)
    settings = hypothesis.settings(database=None, deadline=None, max_examples=1000)
    try:
        hypothesis.find(strategies.lists(part, min_size=count, max_size=count), still_fails,
                        settings=settings, random=random.Random(0))
    except hypothesis.errors.HypothesisException:
        pass  # `best` has failed once, even if the failure is not repeatable
    return best


def shrink(application: Application, fails: Callable[[Application], bool]) -> int:
    """Returns the mask of a small part of the application that still fails."""
    cached = functools.cache(lambda small: small.is_valid() and fails(small))
    return smallest(count_parts(application), lambda mask: cached(masked(application, mask)))
