"""Waves of events that find their sagas by associations (sagas/handlers/shipping.lua).
Some arrive before their association, and some while their saga awaits a retry."""

import json
import uuid
from collections.abc import Callable
from typing import Any

from races import Races

ORDERS, EVENTS = 8, 80
STATES = "SELECT saga_id, state_json FROM SAGA_INSTANCES WHERE saga_type = 'shipping'"


class Shipments:
    """Appends the events, and computes what a serial run without failures gives."""

    def __init__(self, races: Races) -> None:
        self.races, self.chance = races, races.chance
        self.sent = 0
        self.seen: dict[str, str] = {}
        self.owners: dict[tuple[str, str], str] = {}
        self.early: dict[tuple[str, str], str] = {}

    def event(self, kind: str, **payload: Any) -> str:
        self.sent += 1
        return json.dumps({
            "id": str(uuid.UUID(int=self.chance.getrandbits(128), version=4)),
            "aggregate_type": "hosts.shipment", "aggregate_id": "all", "type": f"shipping.{kind}",
            "payload": {"n": self.sent, "flaky": self.chance.random() < 0.15, **payload}})

    def order(self, order: str, name: str) -> str:
        event = self.event("Order", order=order, name=name, take=f"S{order}")
        self.owners[name, f"S{order}"] = order
        self.seen[order] = (self.seen.get(order, "") + f" {self.sent}"
                            + self.early.pop((name, f"S{order}"), ""))
        return event

    def shipment(self, order: str, name: str) -> str:
        key = (name, f"S{order}")
        event = self.event(name, value=key[1])
        if key in self.owners:
            self.seen[order] += f" {self.sent}"
        elif name == "awaited":
            self.early[key] = self.early.get(key, "") + f" {self.sent}"
        return event

    def wave(self) -> bool:
        orders = [f"O-{self.sent}-{n}" for n in range(ORDERS)]
        events = [
            (self.order if self.chance.random() < 0.3 else self.shipment)(
                self.chance.choice(orders), self.chance.choice(["awaited", "ignored"]))
            for _ in range(EVENTS)]
        events += [self.order(order, "awaited") for order in orders]
        self.races.append_all([self.races.file("shipments", events)])
        return True

    def found(self) -> dict[str, str]:
        return {key: json.loads(state)["seen"] for key, state in self.races.database.query(STATES)}

    def is_over(self) -> bool:
        return self.found() == self.seen and not self.races.database.query(
            "SELECT 1 FROM CONSUMER_UNDELIVERED_MESSAGES LIMIT 1")

    def judge(self, rule: Callable[[str, bool, str], None]) -> None:
        found = self.found()
        wrong = [(key, found.get(key), seen) for key, seen in self.seen.items()
                 if found.get(key) != seen]
        rule("events reach their sagas by associations, once and in order",
             bool(self.seen) and found == self.seen, str(wrong[:2] or f"{self.sent} events"))
