"""Runs orders through the saga and the stand-in services, and audits the services' books.

    run.py MOONTIDE FOLDER REDIS_URL ORDERS

`scripts/demo orders` provides the program, a new folder and an empty Redis.
"""

import collections
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import time
from typing import Any

from services import ITEMS, STOCK, Services, fate

HERE = pathlib.Path(__file__).resolve().parent
PATIENCE = 120  # seconds without a command
SETTINGS = """return {
  database = "sqlite:orders.db",
  brokers = { redis = { url = %s } },
  -- Short, so that the second host takes over quickly.
  lease = { duration = "2s", heartbeat = "400ms", rebalance = "400ms" },
}
"""


class Shop:
    def __init__(self, program: str, folder: pathlib.Path, url: str, count: int) -> None:
        self.program, self.folder = program, folder
        self.services = Services(url)
        self.orders: dict[str, dict[str, Any]] = {
            f"O-{n}": {"order_id": f"O-{n}", "customer": f"C-{n % 97}", "item": ITEMS[n % 3],
                       "total": 100 + n * 7919 % 9900} for n in range(1, count + 1)}
        self.fates = collections.Counter(map(fate, self.orders))
        shutil.copytree(HERE.parent / "handlers", folder / "handlers")
        shutil.copy(HERE / "messaging.lua", folder / "handlers/publishers.lua")
        (folder / "moontide.conf.lua").write_text(SETTINGS % json.dumps(url))
        self.moontide("append", "--quiet", stdin="\n".join(
            json.dumps({"aggregate_type": "shop.order", "aggregate_id": order, "expected": "none",
                        "type": "order.Placed", "payload": payload})
            for order, payload in self.orders.items()))
        self.host = self.start()

    def moontide(self, *words: str, stdin: str = "") -> str:
        return subprocess.check_output([self.program, *words], cwd=self.folder, input=stdin,
                                       text=True)

    def start(self) -> subprocess.Popen[bytes]:
        with open(self.folder / "host.log", "ab") as log:
            return subprocess.Popen([self.program, "run"], cwd=self.folder, stdout=log, stderr=log,
                                    start_new_session=True)

    def with_status(self, *statuses: str) -> list[str]:
        rows = json.loads(self.moontide("read", "order-status", "--json",
                                        "--limit", str(len(self.orders))))
        return sorted(row["key"] for row in rows if row["state"]["status"] in statuses)

    def is_done(self) -> bool:
        return (len(self.services.mailed) >= self.fates["fulfilled"]
                and self.services.late_refunds >= self.fates["late"]
                and len(self.with_status("completed", "cancelled")) == len(self.orders))

    def run(self) -> None:
        timed_out: set[str] = set()
        killed, active_at = False, time.monotonic()
        while self.host.poll() is None and time.monotonic() < active_at + PATIENCE:
            if self.services.serve(len(self.orders) // 10 + 1):
                active_at = time.monotonic()
            elif self.is_done():
                return
            if not killed and len(self.services.answers) >= 2 * len(self.orders):
                os.killpg(self.host.pid, signal.SIGKILL)
                self.host.wait()
                print(f"Killed the host after {len(self.services.answers)} commands, "
                      "and started another.", flush=True)
                killed, self.host = True, self.start()
            # Fires the payment timeout now instead of waiting ten minutes.
            for order in self.services.delayed.keys() - timed_out:
                self.moontide("deadlines", "fire", "order-fulfilment", order, "moontide:step")
                timed_out.add(order)
        sys.exit(f"The orders did not finish; see {self.folder / 'host.log'}")

    def audit(self) -> bool:
        books, completed = self.services, self.with_status("completed")
        sold = collections.Counter(self.orders[order]["item"] for order in completed)
        checks = {
            f"the {len(completed)} completed orders are those that every service accepted":
                completed == sorted(order for order in self.orders if fate(order) == "fulfilled"),
            f"money: {books.charged.total()} cents charged, the total of each completed order":
                books.charged == {order: self.orders[order]["total"] for order in completed},
            f"stock: {sold.total()} items left the warehouse, all others were returned":
                books.stock == {item: STOCK - sold[item] for item in ITEMS},
            "each completed order was shipped once and confirmed once":
                sorted(books.shipped) == sorted(books.mailed) == completed,
        }
        print(f"The services executed {len(books.answers)} commands, ignored {books.duplicates} "
              f"duplicates and refunded {books.late_refunds} late payments.\n")
        for name, good in checks.items():
            print(f"{'pass' if good else 'FAIL'}  {name}")
        passed = sum(checks.values())
        print(f"{passed} passed, {len(checks) - passed} failed")
        return passed == len(checks)


def main(program: str, folder: str, url: str, count: str) -> None:
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    shop = Shop(program, pathlib.Path(folder), url, int(count))
    try:
        print(f"Placed {count} orders, to be: "
              + ", ".join(f"{n} {name}" for name, n in shop.fates.items()), flush=True)
        shop.run()
    finally:
        shop.host.terminate()
        shop.host.wait()
    sys.exit(0 if shop.audit() else 1)


if __name__ == "__main__":
    main(*sys.argv[1:])
