"""Counts a program's database traffic, with the proxy of scripts/lib."""

import collections
import re
import select
import socket
from collections.abc import Callable
from typing import Any, TextIO

import proxy
from costs_clock import Clock

MEASURES = TRIPS, OPENED, SENT, RECEIVED = (
    "round trips", "new connections", "bytes sent", "bytes received")
Counts = dict[str, int]
LOCK_TIMEOUT = re.compile(b"\0C55P03\0|Lock wait timeout|max_statement_time exceeded")


def readable(end: socket.socket, seconds: float = 0) -> bool:
    return bool(select.select([end], [], [], seconds)[0])


class MeteredConnection(proxy.Connection):  # type: ignore[misc]
    def __init__(self, meter: "Meter", client: socket.socket, number: int) -> None:
        super().__init__(meter, client, number)
        self.port: int = client.getpeername()[1]
        self.listens = False
        self.counts = collections.Counter({OPENED: 1})
        meter.metered.append(self)

    def from_client(self, piece: bytes) -> None:
        self.counts[SENT] += len(piece)
        super().from_client(piece)

    def from_server(self, piece: bytes) -> None:
        if self.listens and not self.asking and piece.startswith(b"A"):
            return  # a notification would wake the worker at an unpredictable moment
        if self.asking:
            self.finish_request()
            self.counts[TRIPS] += 1
        if LOCK_TIMEOUT.search(piece):
            self.proxy.on_lock_timeout()
        self.counts[RECEIVED] += len(piece)
        super().from_server(piece)
        self.listens = any(text.startswith("LISTEN") for text in self.since[:4])

    def finish_request(self) -> None:
        """Holds the answer until the client waits, so that a pipeline is always one round trip."""
        while True:
            waits = self.proxy.clock.awaits(self.port)
            if readable(self.client, 0 if waits else 0.001):
                self.from_client(self.receive(self.client))
            elif waits:
                return


class Meter(proxy.Proxy):  # type: ignore[misc]
    connection_class = MeteredConnection

    def __init__(self, dialect: str, server: Any, clock: Clock, trace: TextIO) -> None:
        self.clock = clock
        self.on_lock_timeout: Callable[[], object] = lambda: None
        self.metered: list[MeteredConnection] = []
        super().__init__(dialect, server, trace=trace)

    def counts(self) -> Counts:
        return {name: sum(link.counts[name] for link in self.metered) for name in MEASURES}

    def idle_ports(self) -> set[int]:
        """The connections on which a wait is not a wait for an answer."""
        return {link.port for link in self.metered if link.listens and not link.asking}

    def drained(self) -> bool:
        try:
            return not any(readable(link.client) for link in list(self.connections))
        except (OSError, ValueError):  # a connection is closing
            return False
