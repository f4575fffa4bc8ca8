"""Stand-ins for the payment, warehouse, carrier and mail services, with their own books."""

import collections
import json
import subprocess
from typing import Any

STOCK = 1_000_000
ITEMS = ("tea", "coffee", "cocoa")


def fate(order: str) -> str:
    """The services' behaviour depends on the order's number."""
    fates = {3: "declined", 23: "declined", 7: "sold out", 11: "rejected", 17: "late"}
    return fates.get(int(order[2:]) % 40, "fulfilled")


class Services:
    def __init__(self, url: str) -> None:
        self.url = url
        self.cursors = dict.fromkeys(("payments", "warehouse", "carrier", "mail"), "0")
        self.answers: dict[str, str | None] = {}  # by command id
        self.replies: list[list[str]] = []
        self.delayed: dict[str, dict[str, str]] = {}
        self.charged: collections.Counter[str] = collections.Counter()
        self.stock = dict.fromkeys(ITEMS, STOCK)
        self.reserved: dict[str, str] = {}
        self.shipped: list[str] = []
        self.mailed: list[str] = []
        self.duplicates = self.late_refunds = 0

    def redis(self, commands: list[list[str]]) -> list[Any]:
        script = "".join(" ".join(map(json.dumps, words)) + "\n" for words in commands)
        output = subprocess.check_output(["redis-cli", "-e", "--json", "-u", self.url],
                                         input=script, text=True)
        return [json.loads(line) for line in output.splitlines()]

    def execute(self, command: str, payload: dict[str, Any]) -> str | None:
        order = payload["order_id"]
        match command, fate(order):
            case "payment.Authorize", "declined":
                return "payment.Declined"
            case "payment.Authorize", _:
                self.charged[order] += payload["amount"]
                return "payment.Authorized"
            case "payment.Void", reason:
                if self.charged.pop(order, 0) and reason == "late":
                    self.late_refunds += 1
                return "payment.Voided"
            case "stock.Reserve", "sold out":
                return "stock.SoldOut"
            case "stock.Reserve", _:
                self.reserved[order] = payload["item"]
                self.stock[payload["item"]] -= 1
                return "stock.Reserved"
            case "stock.Release", _:
                if order in self.reserved:
                    self.stock[self.reserved.pop(order)] += 1
                return "stock.Released"
            case "shipment.Request", "rejected":
                return "shipment.Rejected"
            case "shipment.Request", _:
                self.shipped.append(order)
                return "shipment.Accepted"
            case "mail.ConfirmOrder", _:
                self.mailed.append(order)
                return None
        raise ValueError(f"unknown command {command}")

    def answer(self, message: dict[str, str]) -> None:
        """Executes each command id once, and gives a duplicate the same reply."""
        command_id, order = message["ce_id"], message["ce_partitionkey"]
        if command_id in self.answers:
            self.duplicates += 1
        else:
            self.answers[command_id] = self.execute(message["ce_type"], json.loads(message["data"]))
        if reply := self.answers[command_id]:
            self.replies.append([
                "XADD", "replies", "*", "ce_id", f"{command_id}/{message.get('ce_resend', 0)}",
                "ce_type", reply, "ce_partitionkey", order,
                "ce_metadata", json.dumps({"command_id": command_id}),
                "data", json.dumps({"order_id": order})])

    def receive(self, message: dict[str, str]) -> None:
        order = message["ce_partitionkey"]
        if (message["ce_type"] == "payment.Authorize" and fate(order) == "late"
                and message["ce_id"] not in self.answers):
            self.delayed[order] = message
            return
        self.answer(message)
        # The worst case: the card is charged after the saga has cancelled the payment.
        if order in self.delayed:
            self.answer(self.delayed.pop(order))

    def serve(self, count: int) -> bool:
        """Answers up to `count` commands per service. False if none arrived."""
        streams = self.redis([["XREAD", "COUNT", str(count), "BLOCK", "300", "STREAMS",
                               *self.cursors, *self.cursors.values()]])[0]
        for stream, entries in dict(streams or {}).items():
            for position, fields in entries:
                self.cursors[stream] = position
                self.receive(dict(zip(fields[::2], fields[1::2])))
        self.redis(self.replies)
        self.replies.clear()
        return bool(streams)
