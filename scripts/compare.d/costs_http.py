"""The costs of HTTP requests, and of an idle host."""

import contextlib
import dataclasses
import http.client
import itertools
import threading

from case import TIME_LIMIT, CannotRun, Observation, Trial
from costs_host import Host
from costs_meter import Counts, readable
from ports import free_port

PAUSE = 30  # seconds without requests
PATIENCE = 2  # seconds that a request may wait for timers


@dataclasses.dataclass(frozen=True)
class Route:
    """Each request replaces # with a new number."""
    path: str
    body: str = ""
    key: str = ""


ROUTES = {
    "readiness": Route("/readyz"),
    "read model": Route("/v1/read-models/items/item-1"),
    "read model with wait": Route("/v1/read-models/items/item-1?wait=event-store:2"),
    "read model list": Route("/v1/read-models/items?where=n%3E0&limit=20"),
    "query": Route("/v1/queries/stocked"),
    "aggregate": Route("/v1/aggregates/item/item-1"),
    "events": Route("/v1/events?after=100&limit=20"),
    "events of a stream": Route("/v1/events?aggregate_type=item&key=item-1"),
    "events past the end": Route("/v1/events?after=1000000"),
    "status": Route("/v1/status"),
    "metrics": Route("/metrics"),
    "jobs": Route("/v1/jobs"),
    "command": Route("/v1/commands/item/new-#/reserve", "{}"),
    "command with key": Route("/v1/commands/item/new-#/reserve", "{}", "key-#"),
    "repeated command": Route("/v1/commands/item/item-2/reserve", "{}", "same"),
    "decision": Route("/v1/decisions/claim", '{"name":"name-#"}'),
    "append": Route("/v1/events",
                    '{"aggregate_type":"note","aggregate_id":"#","type":"Noted","payload":{}}'),
    "emit": Route("/v1/emit", '{"type":"Noted","payload":{}}'),
    "repeated emit": Route(
        "/v1/emit", '{"id":"00000000-0000-4000-8000-000000000001","type":"Noted","payload":{}}'),
    "emit job": Route("/v1/emit", '{"type":"Due","payload":{"n":#},"after":"1d"}'),
}
# One route for each kind of work.
MAIN_ROUTES = ["readiness", "read model", "query", "events", "command", "decision", "append"]
LOCKED_TABLE = "EVENT_CAPTURE_RECORDS"
ROUTES_BESIDE_LOCK = ["read model", "events", "command"]  # these do not need that table
LOCKS = {"postgres": ("BEGIN; LOCK TABLE {}", "ROLLBACK"),
         "mysql": ("LOCK TABLES {} WRITE", "UNLOCK TABLES")}


def least(results: list[Counts | str]) -> Counts | str:
    """Leaves out the cost of preparing statements, which only some requests pay."""
    samples = [result for result in results if isinstance(result, dict)]
    if len(samples) < len(results):
        return next(result for result in results if isinstance(result, str))
    return {name: min(counts[name] for counts in samples) for name in samples[0]}


class Client:
    def __init__(self, trial: Trial, consumer: str = "listener") -> None:
        self.host, self.numbers = Host(trial, COSTS_CONSUMER=consumer), itertools.count(1000)
        self.port = free_port()
        trial.cleanup.enter_context(
            self.host.running("--workers", "1", "--listen", f"127.0.0.1:{self.port}"))
        self.host.spend(3, step=0.1)
        self.pause()

    def pause(self) -> None:
        self.host.spend(PAUSE, step=PAUSE / 2)
        if self.host.process.poll() is not None:
            raise CannotRun("the host has exited:\n" + self.host.log.read_text()[-1500:])

    def request(self, name: str) -> Counts | str:
        number = str(next(self.numbers))
        path, body, key = (text.replace("#", number) for text in dataclasses.astuple(ROUTES[name]))
        headers = {"Content-Type": "application/json"} | ({"Idempotency-Key": key} if key else {})
        link = http.client.HTTPConnection("127.0.0.1", self.port, TIME_LIMIT)
        with contextlib.closing(link), self.host.counting(name) as counts:
            link.request("POST" if body else "GET", path, body or None, headers)
            if not self.host.spend(PATIENCE, lambda: readable(link.sock)):
                return "no answer"
            response = link.getresponse()
            response.read()
        return counts if response.status < 300 else f"status {response.status}"

    def warm(self, name: str) -> Counts | str:
        return least([self.request(name) for _ in range(4)])

    def after_pause(self, name: str) -> Counts | str:
        self.pause()
        return self.request(name)

    def beside_lock(self, name: str) -> Counts | str:
        database, released = self.host.database, threading.Lock()
        lock, unlock = LOCKS[database.dialect]

        def release() -> bool:
            if first := released.acquire(blocking=False):
                connection.cursor().execute(unlock)
            return first

        with contextlib.closing(database.connect()) as connection:
            connection.cursor().execute(lock.format(LOCKED_TABLE))
            # On the stopped clock, a request would retry forever.
            self.host.meter.on_lock_timeout = release
            result = self.request(name)
            return result if release() else "waits for the lock"

    def on_full_server(self, name: str) -> Counts | str:
        self.host.meter.away = True
        result = self.request(name)
        self.host.meter.away = False
        return result


def observe_routes(trial: Trial) -> Observation:
    client = Client(trial)
    seen = {name: client.warm(name) for name in ROUTES}
    for name in MAIN_ROUTES:
        client.request(name)
        seen[f"{name} after a pause"] = least([client.after_pause(name) for _ in range(2)])
    return seen


def observe_obstacles(trial: Trial) -> Observation:
    client, seen = Client(trial), {}
    for place, request, names in (("on a full server", client.on_full_server, MAIN_ROUTES),
                                  ("beside a lock", client.beside_lock, ROUTES_BESIDE_LOCK)):
        for name in names:
            client.request(name)
            seen[f"{name} {place}"] = least([request(name) for _ in range(3)])
            client.pause()
            seen[f"{name} after a pause {place}"] = request(name)
    return seen


def observe_idle(trial: Trial) -> Observation:
    client = Client(trial, "saga")
    host = client.host
    with host.counting("one minute") as counts:
        host.spend(60, step=0.25)
    seen = {"one minute": counts | {"open connections": len(host.meter.connections)}}
    for name in ROUTES:
        client.request(name)
    seen["after requests"] = {"open connections": len(host.meter.connections)}
    client.pause()
    seen["after requests and a pause"] = {"open connections": len(host.meter.connections)}
    return seen
