"""Runs a host with simulated shop traffic until interrupted: serve.py PROGRAM FOLDER PORT"""

import base64
import itertools
import json
import math
import os
import pathlib
import random
import re
import shutil
import signal
import subprocess
import sys
import time
import urllib.request
from collections.abc import Iterator

HERE = pathlib.Path(__file__).resolve().parent
TICK_SECONDS = 0.5
Event = dict[str, object]


def create(folder: pathlib.Path) -> None:
    (folder / "handlers").mkdir(parents=True)
    for path in [HERE / "shop.lua", *HERE.parents[1].glob("examples/orders/handlers/order*.lua")]:
        shutil.copy(path, folder / "handlers")
    secret = base64.b64encode(os.urandom(32)).decode()
    (folder / "moontide.conf.lua").write_text(
        'return { database = "sqlite:shop.db", scripts = "handlers", outbox = { relay = true },\n'
        f'  secrets = {{ carrier = "whsec_{secret}" }} }}\n')


def order(number: int) -> Iterator[Event]:
    """Yields an order, then the replies of the other services."""
    key = f"O-{number:05}"

    def event(kind: str, **payload: object) -> Event:
        return {"aggregate_type": "shop." + kind.split(".")[0], "aggregate_id": key, "type": kind,
                "payload": dict(order_id=key, **payload), "metadata": {"correlation_id": key}}

    yield event("order.Placed", total=random.randrange(500, 20000),
                customer="guest" if number % 500 == 2 else f"C-{random.randrange(200)}",
                item="telescope" if number % 100 == 1 else random.choice(["book", "lamp", "tea"]))
    yield event("payment.Authorized", authorization=f"A-{number}")
    yield event("stock.Reserved")
    if number % 10 == 3:
        yield from map(event, ["shipment.Rejected", "stock.Released", "payment.Voided"])
    else:
        yield event("shipment.Accepted")


def send_traffic(url: str) -> None:
    client = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    orders = map(order, itertools.count(1))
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
        client.open(urllib.request.Request(url + "/v1/events", json.dumps(events).encode(),
                                           {"Content-Type": "application/json"})).close()
        time.sleep(TICK_SECONDS)


def main(program: str, folder: pathlib.Path, port: str) -> None:
    create(folder)
    log = folder / "host.log"
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    signal.signal(signal.SIGHUP, signal.default_int_handler)
    # In its own session, the host gets one signal instead of two on Ctrl-C.
    with log.open("w") as output, subprocess.Popen(
            [program, "run", "--database", "sqlite:shop.db", "--listen", f"127.0.0.1:{port}"],
            cwd=folder, stderr=output, start_new_session=True) as host:
        try:
            while not (found := re.search(r"listening on (http://[\d.:]+)", log.read_text())):
                if host.poll() is not None:
                    sys.exit(log.read_text())
                time.sleep(0.1)
            print(f"The console is at {found[1]}/ (Ctrl-C stops it).\n"
                  f"To fix the dead letters, edit {folder}/handlers/shop.lua.", flush=True)
            send_traffic(found[1])
        except KeyboardInterrupt:
            pass
        except OSError as error:
            sys.exit(f"cannot append events: {error}; see {log}")
        finally:
            host.terminate()


main(sys.argv[1], pathlib.Path(sys.argv[2]), sys.argv[3])
