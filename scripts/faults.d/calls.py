"""Two hosts run examples/checkout against faulty services, whose ledger gives the verdict."""

import collections
import json
import pathlib
import random
import re
import shutil
import signal
import subprocess
import time
from collections.abc import Callable
from typing import Any

from calls_services import BRIEF, LASTING, REFUSED_LATE, STAGED, TIMEOUT, Fate, Held, Services
from campaigns import Host, Process, end_well, kill
from databases import DEADLINE, ROOT, comes_true, fail, lease_duration, wait_until
from processes import Tracked

SETTINGS = """return { workers = 1, stop_timeout = "90s",
  http = { allow = { "127.0.0.1" }, timeout = "5m" }, poll = { max_interval = "20ms" },
  lease = { duration = "%s", heartbeat = "200ms", rebalance = "200ms" },
  retry = { attempts = 1000, delay = "50ms", max_delay = "500ms" } }
"""
RESOURCES = ("reservations", "charges", "shipments")
FATES = (*(Fate(fault, resource) for fault in BRIEF + LASTING + STAGED for resource in RESOURCES),
         *(Fate(fault, resource, "DELETE") for fault in BRIEF for resource in RESOURCES[:2]),
         Fate(REFUSED_LATE, "shipments"))
# These orders have no fault. The services refuse all but the first.
PLAIN: tuple[dict[str, Any], ...] = (
    {}, {"total": 20_000}, {"address": "Atlantis"},
    {"lines": [{"item": "tea", "count": 1}, {"item": "saffron", "count": 1}]})
LINES = [{"item": item, "count": 1} for item in ("tea", "cups", "kettle")]
REFUSED = 1  # the exit status of a refused request
REASONS = {"compensated timeout": "no answer", "compensated cancellation": "cancelled by"}
EXTRA_ROUNDS = 12  # for the faults that have always missed

Rule = Callable[[str, bool, str], None]


def event(order: str, event_type: str, **payload: Any) -> str:
    return json.dumps({"id": f"{event_type} {order}", "aggregate_type": "shop.order",
                       "aggregate_id": order, "type": event_type,
                       "payload": {"order_id": order, **payload}})


class Campaign:
    def __init__(self, host: Host, services: Services, chance: random.Random) -> None:
        self.host, self.services, self.chance = host, services, chance
        self.orders: list[str] = []
        self.hits: collections.Counter[str] = collections.Counter()
        self.codes: list[int] = []
        host.run("run", "--until-idle")
        self.running = [host.start("run"), host.start("run")]

    def count(self, rest: str) -> int:
        return int(self.host.query("SELECT count(*) " + rest)[0][0])

    def active(self) -> int:
        return len(self.orders) - self.count("FROM SAGA_INSTANCES WHERE completed_at IS NOT NULL")

    def append(self, lines: list[str]) -> None:
        path = self.host.folder / "events.ndjson"
        path.write_text("\n".join(lines))
        self.host.append(path)

    def place(self, fate: Fate | None, **payload: Any) -> str:
        self.orders.append(order := f"O-{len(self.orders)}")
        if fate:
            self.services.fates[order] = fate
        # Only a failed order has compensations.
        address = "Atlantis" if fate and fate.method == "DELETE" else "Oslo"
        return event(order, "order.Placed",
                     **{"lines": LINES, "total": 450, "address": address, **payload})

    def holder(self) -> tuple[Process, Tracked, Held] | None:
        """Returns a host and its worker that wait for a request that has acted."""
        for held in self.chance.sample(self.services.held, len(self.services.held)):
            for process in self.running:
                for worker in map(Tracked, Tracked(process.pid).workers()):
                    if held.port in worker.ports():
                        return process, worker, held
        return None

    # Each fault returns whether it hit.

    def kill_host(self, process: Process, _worker: Tracked, _held: Held) -> bool:
        if not (killed := kill(process)):
            self.codes.append(process.returncode)
        self.running[self.running.index(process)] = self.host.start("run")
        return bool(killed)

    def kill_worker_near_commit(self, _process: Process, worker: Tracked, _held: Held) -> bool:
        self.services.gate.set()
        time.sleep(self.chance.uniform(0, 0.01))
        return bool(worker.signal(signal.SIGKILL))

    def stop_past_lease(self, process: Process, worker: Tracked, held: Held) -> bool:
        """The worker wakes up with a response, after the other host has repeated or undone it."""
        stopped, seen = [Tracked(process.pid), worker], self.services.requests[held.key]
        for one in stopped:
            one.signal(signal.SIGSTOP)
        self.services.gate.set()
        # A worker that was stopped in a transaction keeps its locks.
        taken = comes_true(lambda: self.services.requests[held.key] > seen, 15)
        for one in stopped:
            one.signal(signal.SIGCONT)
        return bool(taken)

    def play(self, fault: Callable[[Process, Tracked, Held], bool]) -> None:
        services, first = self.services, len(self.orders)
        services.gate.clear()
        services.held.clear()
        lines = [self.place(fate) for fate in self.chance.sample(FATES, len(FATES))]
        lines += [self.place(None, **payload) for payload in PLAIN]
        # This cancellation races with the first claim.
        self.append([*lines, self.place(None), event(self.orders[-1], "order.CancelRequested")])
        staged = {order: fate for order in self.orders[first:]
                  if (fate := services.fates.get(order)) and fate.fault in STAGED}
        # On a slow machine, an order can time out before it reaches its fault.
        comes_true(lambda: staged.keys() <= services.met.keys(), 2 * TIMEOUT)
        self.append([event(order, "order.CancelRequested") for order, fate in staged.items()
                     if fate.fault == "cancellation"])
        for order, fate in staged.items():
            if fate.fault == "fresh retry" and order in services.met:
                self.retry_fresh(order)
        holder = self.holder()
        self.hits[fault.__name__] += bool(holder and fault(*holder))
        services.gate.set()
        wait_until(lambda: self.active() < len(FATES) // 3, "most orders end")
        for name, reason in REASONS.items():
            self.hits[name] = self.count("FROM SAGA_STEPS WHERE state = 'COMPENSATED'"
                                         f" AND failure_reason LIKE '%{reason}%'")

    def retry_fresh(self, order: str) -> None:
        """The awaited call has acted, so a new one would act twice."""
        done = subprocess.run(self.host.command("sagas", "retry", "checkout", order, "--fresh"),
                              capture_output=True, text=True, timeout=DEADLINE)
        self.hits["refused fresh retry"] += done.returncode == REFUSED and "--force" in done.stderr

    def missed(self) -> list[str]:
        fates = set(FATES) - {self.services.fates[order] for order in list(self.services.met)}
        return sorted([*map(" ".join, fates), *(name for name, n in self.hits.items() if not n)])

    def disturb(self, rule: Rule, count: int) -> None:
        faults = [self.kill_host, self.kill_worker_near_commit, self.stop_past_lease]
        self.hits["refused fresh retry"] = 0
        self.hits.update({fault.__name__: 0 for fault in faults})
        schedule = (faults * count)[:count]
        self.chance.shuffle(schedule)
        for number, fault in enumerate(schedule + faults * (EXTRA_ROUNDS // len(faults))):
            if number < count or self.missed():
                self.play(fault)
        rule(f"each of {len(FATES)} faults of a service, and each other kind, happened",
             not self.missed(), ", ".join(self.missed()) or ", ".join(
                 [f"{len(self.services.met)} at services",
                  *(f"{n} {name}" for name, n in self.hits.items())]))

    def finish(self, rule: Rule) -> None:
        ended = comes_true(lambda: not self.active() and not self.count(
            "FROM SAGA_STEPS WHERE state IN ('COMPENSATING', 'STUCK')"), DEADLINE)
        rule("every order ended", ended, f"{len(self.orders)} orders")
        # A worker that was stopped past its lease may have a late success to report.
        self.codes += [end_well(process) for process in self.running]
        self.host.run("run", "--until-idle")
        for request in self.services.late:
            self.services.books.create(*request)
        rule("hosts exit only on request, with status 0", self.codes == [0, 0], str(self.codes))

    def reported(self) -> set[str]:
        return {saga["id"] for saga in json.loads(subprocess.check_output(self.host.command(
            "sagas", "list", "checkout", "--state", "unresolved", "--json",
            "--limit", len(self.orders))))["sagas"]}


def judge(rule: Rule, orders: list[str], services: Services, reported: set[str]) -> None:
    """Reads only the ledger. A report excuses an order only if its carrier has acted late."""
    made: collections.Counter[tuple[str, str]] = collections.Counter()
    kept: collections.Counter[tuple[str, str]] = collections.Counter()
    for action, resource, _, body in services.books.ledger:
        made[body["order"], resource] += action == "created"
        kept[body["order"], resource] += 1 if action == "created" else -1
    late = {order for order in services.met if services.fates[order].fault == REFUSED_LATE}
    shipped = {order for order in orders if kept[order, "shipments"]}

    def none(name: str, found: list[str]) -> None:
        rule(f"no order {name}", not found, ", ".join(
            f"{order} {' '.join(services.fates.get(order, ()))}" for order in found[:5]))

    none("is charged twice", [order for order in orders if made[order, "charges"] > 1])
    none("is shipped twice", [order for order in orders if made[order, "shipments"] > 1])
    none("is charged and neither shipped nor refunded",
         [order for order in orders if kept[order, "charges"] and order not in shipped])
    none("keeps a reservation without a shipment",
         [order for order in orders if kept[order, "reservations"] and order not in shipped])
    unpaid = {order for order in shipped
              if (kept[order, "charges"], kept[order, "reservations"]) != (1, len(LINES))}
    none("is shipped without its payment and stock, unless it is reported",
         sorted(unpaid - (reported & late)))
    refunded = sum(made[order, "charges"] > kept[order, "charges"] for order in orders)
    rule("orders were shipped, refunded and reported", bool(shipped and refunded and unpaid),
         f"{len(shipped)} shipped, {refunded} refunded, {len(reported)} reported")


def run(rule: Rule, program: pathlib.Path, folder: pathlib.Path, database: Any,
        chance: random.Random, count: int) -> None:
    services = Services()
    shutil.copytree(ROOT / "examples/checkout/handlers", folder / "handlers")
    path = folder / "handlers/checkout.lua"
    # The held requests must leave room for the others.
    script, timeouts = re.subn(r'timeout = "\w+"', f'timeout = "{TIMEOUT}s", concurrency = 100',
                               path.read_text(encoding="utf-8"))
    if timeouts != len(RESOURCES) or "127.0.0.1:8026" not in script:
        fail("examples/checkout has other steps or another address than the campaign expects")
    path.write_text(script.replace("127.0.0.1:8026", f"127.0.0.1:{services.server_port}"))
    (folder / "moontide.conf.lua").write_text(SETTINGS % lease_duration(database.name, "1s"))
    try:
        campaign = Campaign(Host(program, folder, database), services, chance)
        campaign.disturb(rule, count)
        campaign.finish(rule)
        judge(rule, campaign.orders, services, campaign.reported())
    finally:
        services.shutdown()
