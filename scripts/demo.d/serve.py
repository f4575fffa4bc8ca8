"""Runs a host with simulated shop traffic until interrupted."""

import argparse
import base64
import functools
import itertools
import json
import math
import os
import pathlib
import random
import re
import shutil
import signal
import socket
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Iterator

HERE = pathlib.Path(__file__).resolve().parent
TICK_SECONDS = 0.5
BACKLOG_ORDERS = 3600  # about 3,000 dead letters
Event = dict[str, object]


def create(folder: pathlib.Path) -> None:
    (folder / "handlers").mkdir(parents=True)
    for path in [HERE / "shop.lua", *HERE.parents[1].glob("examples/orders/handlers/order*.lua")]:
        shutil.copy(path, folder / "handlers")
    secret = base64.b64encode(os.urandom(32)).decode()
    (folder / "moontide.conf.lua").write_text(
        'return { database = "sqlite:shop.db", scripts = "handlers", outbox = { relay = true },\n'
        f'  secrets = {{ carrier = "whsec_{secret}" }} }}\n')


def add_faults(folder: pathlib.Path, closed_port: int) -> None:
    source = (HERE / "unhealthy.lua").read_text()
    (folder / "handlers/unhealthy.lua").write_text(
        source.replace("127.0.0.1:0", f"127.0.0.1:{closed_port}"))


def make_event(key: str, kind: str, **payload: object) -> Event:
    return {"aggregate_type": "shop." + kind.split(".")[0], "aggregate_id": key, "type": kind,
            "payload": dict(order_id=key, **payload), "metadata": {"correlation_id": key}}


def order(number: int) -> Iterator[Event]:
    """Yields an order, then the replies of the other services."""
    event = functools.partial(make_event, f"O-{number:05}")
    yield event("order.Placed", total=random.randrange(500, 20000),
                customer="guest" if number % 500 == 2 else f"C-{random.randrange(200)}",
                item="telescope" if number % 100 == 1 else random.choice(["book", "lamp", "tea"]))
    yield event("payment.Authorized", authorization=f"A-{number}")
    yield event("stock.Reserved")
    if number % 10 == 3:
        yield from map(event, ["shipment.Rejected", "stock.Released", "payment.Voided"])
    else:
        yield event("shipment.Accepted")


def post(url: str, body: object) -> None:
    client = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    client.open(urllib.request.Request(url, json.dumps(body).encode(),
                                       {"Content-Type": "application/json"})).close()


def send_backlog(url: str, orders: Iterator[Iterator[Event]], count: int) -> None:
    """Appends finished orders, and refunds that never get their last reply."""
    events = []
    for number in range(1, 13):
        events.append(make_event(f"R-{number:03}", "refund.Requested"))
        if number % 3:
            events.append(make_event(f"R-{number:03}", "refund.Held"))
    events += itertools.chain.from_iterable(itertools.islice(orders, count))
    for start in range(0, len(events), 500):
        post(url + "/v1/events", events[start:start + 500])
    post(url + "/v1/consumers/campaigns-by-customer/pause", {})


def send_traffic(url: str, orders: Iterator[Iterator[Event]]) -> None:
    active: list[Iterator[Event]] = []
    for tick in itertools.count():
        events = []
        for process in random.sample(active, len(active) // 3):
            if event := next(process, None):
                events.append(event)
            else:
                active.remove(process)
        for process in itertools.islice(orders, round(5 + 4 * math.sin(tick / 8))):
            events.append(next(process))
            active.append(process)
        post(url + "/v1/events", events)
        time.sleep(TICK_SECONDS)


def wait_until_ready(url: str) -> None:
    client = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    while True:
        try:
            client.open(url + "/readyz").close()
            return
        except urllib.error.HTTPError:
            time.sleep(0.1)


def main(options: argparse.Namespace, closed_port: int) -> None:
    folder = options.folder
    create(folder)
    if options.unhealthy:
        add_faults(folder, closed_port)
    log = folder / "host.log"
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    signal.signal(signal.SIGHUP, signal.default_int_handler)
    # In its own session, the host gets one signal instead of two on Ctrl-C.
    with log.open("w") as output, subprocess.Popen(
            [options.program, "run", "--watch", "--database", options.database,
             "--listen", f"127.0.0.1:{options.port}"],
            cwd=folder, stderr=output, start_new_session=True) as host:
        try:
            while not (found := re.search(r"listening on (http://[\d.:]+)", log.read_text())):
                if host.poll() is not None:
                    sys.exit(log.read_text())
                time.sleep(0.1)
            orders = map(order, itertools.count(1))
            if options.unhealthy:
                wait_until_ready(found[1])
                send_backlog(found[1], orders, options.backlog)
            print(f"The console is at {found[1]}/ (Ctrl-C stops it).\n"
                  f"To fix the dead letters, edit the scripts in {folder}/handlers.", flush=True)
            send_traffic(found[1], orders)
        except KeyboardInterrupt:
            pass
        except OSError as error:
            sys.exit(f"cannot append events: {error}; see {log}")
        finally:
            host.terminate()


parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program")
parser.add_argument("folder", type=pathlib.Path)
parser.add_argument("port", nargs="?", type=int, default=7780)
parser.add_argument("--unhealthy", action="store_true", help="add many consumers and faults")
parser.add_argument("--backlog", type=int, default=BACKLOG_ORDERS,
                    help="the orders that an unhealthy shop starts with")
parser.add_argument("--database", default="sqlite:shop.db", help="the URL of an empty database")
# A socket that is bound but does not listen refuses connections, and keeps its port.
with socket.socket() as closed:
    closed.bind(("127.0.0.1", 0))
    main(parser.parse_intermixed_args(), closed.getsockname()[1])
