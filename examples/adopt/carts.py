"""A small application on the eventsourcing library. It knows nothing about Moontide."""

# The library is not installed where the types are checked.
# mypy: allow-subclassing-any, allow-untyped-decorators

import uuid

from eventsourcing.application import Application
from eventsourcing.domain import Aggregate, event


class Cart(Aggregate):
    @event("Opened")
    def __init__(self, customer: str) -> None:
        self.customer, self.cents, self.paid = customer, 0, False

    @event("ItemAdded")
    def add(self, item: str, cents: int) -> None:
        self.cents += cents

    @event("Paid")
    def pay(self) -> None:
        self.paid = True


class Shop(Application[uuid.UUID]):
    def __init__(self, path: str) -> None:
        super().__init__({"PERSISTENCE_MODULE": "eventsourcing.sqlite", "SQLITE_DBNAME": path})
