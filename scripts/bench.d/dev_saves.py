"""The dev case of scripts/bench: the time from a save until `moontide dev` serves the result."""

import argparse
import http.client
import json
import shutil
import statistics
import subprocess
import time
from collections.abc import Iterable
from typing import Any

ORDERS = 2_500  # with four events each
GOAL = 1.0  # seconds


def events() -> str:
    item = ("ItemAdded", {"item": "tea", "cents": 5})
    return "".join(
        json.dumps({"aggregate_type": "shop.order", "aggregate_id": f"O-{n + 1}",
                    "type": f"order.{name}", "payload": payload}) + "\n"
        for n in range(ORDERS)
        for name, payload in (("Placed", {"customer": f"C-{n}"}), item, item, ("Paid", {})))


def await_line(output: Iterable[str], text: str) -> str:
    for line in output:
        if "error:" in line:
            raise SystemExit(f"bench: dev: {line}")
        if text in line:
            return line
    raise SystemExit("bench: `moontide dev` has exited")


def last_total(address: str) -> int:
    connection = http.client.HTTPConnection(address, timeout=60)
    connection.request("GET", f"/v1/read-models/orders/O-{ORDERS}")
    total = int(json.load(connection.getresponse())["state"]["cents"])
    connection.close()
    return total


def saves(bench: Any, options: argparse.Namespace, db: Any) -> list[dict[str, Any]]:
    if db.name != "sqlite":
        return []
    folder = bench.WORK / "app-dev"
    shutil.rmtree(folder, ignore_errors=True)
    bench.must([bench.MOONTIDE, "new", folder])
    (folder / "events.ndjson").write_text(events())
    script = folder / "handlers/orders.lua"
    text = script.read_text()
    times = []
    with subprocess.Popen(
            [bench.MOONTIDE, "dev", "--seed", "events.ndjson", "--listen", "127.0.0.1:0"],
            cwd=folder, stdout=subprocess.PIPE, text=True) as dev:
        try:
            assert dev.stdout is not None
            address = await_line(dev.stdout, "console").split("//")[1].strip()
            await_line(dev.stdout, "ready in")
            for fee in range(1, options.rounds + 1):
                began = time.monotonic()
                script.write_text(text.replace("cents = 0", f"cents = {fee}"))
                await_line(dev.stdout, "ready in")
                if last_total(address) != 10 + fee:
                    raise SystemExit("bench: dev: the last order has an outdated total")
                times.append(time.monotonic() - began)
        finally:
            dev.terminate()
    median = statistics.median(times)
    return [{"name": "dev", "seconds": median, "goal": GOAL, "reached": median < GOAL,
             "text": f"a save shows after {median:.2f} s [{min(times):.2f}..{max(times):.2f}] "
                     f"with {4 * ORDERS:,} events; goal below {GOAL:.0f} s"}]
