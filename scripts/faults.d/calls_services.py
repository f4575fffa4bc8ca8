"""The services of examples/checkout, with a fault for each order."""

import collections
import json
import sys
import threading
import time
from collections.abc import Callable
from typing import Any, NamedTuple

from databases import DEADLINE, ROOT

sys.path.append(str(ROOT / "examples/checkout"))
import services  # noqa: E402

TIMEOUT = 3  # seconds, of each step
GATEWAY_TIMEOUT: services.Answer = 504, {}
# Each of these meets the first request, or the first cancellation, of one resource.
BRIEF = ("lost response", "504 before acting", "504 after acting")
# These meet the requests only.
LASTING = ("504 and a late action", "504 until the timeout", "slow response")
# These wait for the campaign.
STAGED = ("kill", "cancellation", "fresh retry")
REFUSED_LATE = "504, a refusal and a late action"


class Fate(NamedTuple):
    fault: str
    resource: str
    method: str = "POST"


class Held(NamedTuple):
    order: str
    key: str
    port: int  # of the client


class Services(services.Server):  # type: ignore[misc]  # mypy does not find the example
    def __init__(self) -> None:
        super().__init__(0, Handler, services.Books())
        self.fates: dict[str, Fate] = {}
        self.met: dict[str, float] = {}  # the orders whose fault has happened, and its time
        self.orders: dict[str, str] = {}  # by key
        self.requests: collections.Counter[str] = collections.Counter()  # by key, of both methods
        self.late: list[tuple[str, str, services.Body]] = []
        self.held: list[Held] = []
        self.gate = threading.Event()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, request: Any, client_address: Any) -> None:
        """Killed hosts close their connections."""
        if not isinstance(sys.exc_info()[1], (ConnectionError, json.JSONDecodeError)):
            super().handle_error(request, client_address)

    def fault_for(self, method: str, resource: str, key: str) -> tuple[str, bool]:
        """Returns the fault of this request or "", and whether it meets the order's first."""
        with self.books.lock:
            self.requests[key] += 1
            order = self.orders.get(key, "")
            fate = self.fates.get(order)
            # The first line stays reserved, so that each fault leaves a partial reservation.
            if not fate or fate[1:] != (resource, method) or key.endswith("-1"):
                return "", False
            first = order not in self.met
            self.met.setdefault(order, time.monotonic())
            return fate.fault, first


class Handler(services.Handler):  # type: ignore[misc]
    server: Services

    def answer(self, fault: str, act: Callable[[], services.Answer]) -> None:
        answer = GATEWAY_TIMEOUT if fault == "504 before acting" else act()
        if fault != "lost response":
            self.respond(GATEWAY_TIMEOUT if fault == "504 after acting" else answer)

    def do_DELETE(self) -> None:
        _, resource, key = self.path.split("/")
        fault, first = self.server.fault_for("DELETE", resource, key)
        self.answer(fault if first else "", lambda: self.server.books.cancel(resource, key))

    def do_POST(self) -> None:
        server = self.server
        resource, key, body = request = self.read_request()
        order = server.orders[key] = body["order"]
        fault, first = server.fault_for("POST", resource, key)
        lasts = bool(fault) and time.monotonic() < server.met[order] + TIMEOUT + 1

        def act() -> services.Answer:
            return server.books.create(*request)

        if first and fault in ("504 and a late action", REFUSED_LATE):
            server.late.append(request)
            self.respond(GATEWAY_TIMEOUT)
        elif fault == REFUSED_LATE:
            self.respond((422, {"reason": "no van is free"}))
        elif lasts and fault == "504 and a late action":
            self.answer("504 before acting", act)
        elif lasts and fault == "504 until the timeout":
            self.answer("504 after acting", act)
        elif first and fault == "slow response":
            time.sleep(TIMEOUT + 1)
            self.answer("", act)
        elif first and fault in ("kill", "cancellation"):
            answer = act()
            server.held.append(Held(order, key, self.client_address[1]))
            server.gate.wait(DEADLINE)
            self.respond(answer)
        elif fault == "fresh retry" and not server.gate.is_set():
            self.answer("504 after acting", act)
        else:
            self.answer(fault if first else "", act)
