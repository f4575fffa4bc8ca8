"""Appends with the eventsourcing library. ../sources_writers.py describes the protocol.

The environment chooses the database, as in any application of that library.
"""

# The library is not installed where the types are checked.
# mypy: allow-subclassing-any, allow-untyped-decorators

import contextlib
import sys
import uuid
from typing import Any

from eventsourcing.application import Application
from eventsourcing.domain import Aggregate, event


class Rollback(BaseException):
    """The PostgreSQL recorder would commit before it raises an ordinary exception again."""


class Counter(Aggregate):
    @staticmethod
    def create_id(stream: str) -> uuid.UUID:
        return uuid.uuid5(uuid.NAMESPACE_URL, stream)

    def __init__(self, stream: str, n: int) -> None:
        self.stream, self.n = stream, n

    @event("Added")
    def add(self, n: int) -> None:
        self.n = n


class Shop(Application[uuid.UUID]):
    pass


def pause_after_insert(recorder: Any) -> None:
    """The library has no hook inside its transaction, so this wraps the last step of that."""
    name = next(name for name in ("_fetch_ids_after_insert_events", "_insert_events")
                if hasattr(recorder, name))
    insert = getattr(recorder, name)

    def paused(*args: Any, **options: Any) -> Any:
        result = insert(*args, **options)
        print("open", flush=True)
        if input() != "commit":
            raise Rollback
        return result

    setattr(recorder, name, paused)


def main() -> None:
    shop = Shop()
    pause_after_insert(shop.recorder)
    print("ready", flush=True)
    for line in sys.stdin:
        stream, version, *words = line.split()
        numbers = [int(word) for word in words]
        counter: Counter = (Counter(stream, numbers.pop(0)) if version == "0"
                            else shop.repository.get(Counter.create_id(stream)))
        for n in numbers:
            counter.add(n)
        with contextlib.suppress(Rollback):
            shop.save(counter)
        print("done", flush=True)


if __name__ == "__main__":
    main()
