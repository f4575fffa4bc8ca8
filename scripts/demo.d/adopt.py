"""adopt.py MOONTIDE FOLDER CARTS: the eventsourcing library fills its own store, while Moontide
projects that store into another database. The last line is `N passed, N failed`."""

import json
import os
import pathlib
import shlex
import shutil
import subprocess
import sys
import time
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
EXAMPLE = ROOT / "examples/adopt"
FIRST_CARTS = 10
DEADLINE = 120  # seconds


class Demo:
    def __init__(self, program: str, folder: pathlib.Path) -> None:
        self.program, self.folder, self.reports = program, folder, folder / "reports"
        self.library = subprocess.run(
            [sys.executable, ROOT / "scripts/servers.d/downloads.py", "eventsourcing"],
            check=True, stdout=subprocess.PIPE, text=True).stdout.strip()
        self.written: dict[str, Any] = {}

    def fill(self, count: int) -> None:
        lines = subprocess.run(
            ["/usr/bin/python3", "-B", EXAMPLE / "fill.py", self.folder / "shop.db", str(count)],
            env=os.environ | {"PYTHONPATH": self.library}, check=True,
            stdout=subprocess.PIPE).stdout
        self.written |= {cart.pop("id"): cart for cart in map(json.loads, lines.splitlines())}

    def show(self, *words: str) -> None:
        print(f"\n$ moontide {shlex.join(words)}", flush=True)
        subprocess.run([self.program, *words], check=True,
                       cwd=self.folder if words[0] == "new" else self.reports)

    def projected(self) -> dict[str, Any]:
        """Is empty until the host has created the projection."""
        done = subprocess.run(
            [self.program, "read", "carts", "--json", "--limit", str(len(self.written) + 1)],
            cwd=self.reports, check=False, capture_output=True)
        return {row["key"]: row["state"]
                for row in (json.loads(done.stdout) if done.returncode == 0 else [])}

    def run(self, count: int) -> bool:
        print(f"The eventsourcing library writes {FIRST_CARTS} carts to {self.folder}/shop.db.")
        self.fill(FIRST_CARTS)
        self.show("new", "reports", "--from", "sqlite:shop.db")
        shutil.copy(EXAMPLE / "carts.lua", self.reports / "handlers")
        print(f"\nA host runs examples/adopt/carts.lua while the library adds {count} carts.",
              flush=True)
        host = subprocess.Popen([self.program, "run", "--quiet"], cwd=self.reports)
        try:
            self.fill(count)
            limit = time.monotonic() + DEADLINE
            while (not (same := self.projected() == self.written) and host.poll() is None
                   and time.monotonic() < limit):
                time.sleep(0.1)
        finally:
            host.terminate()
        good = host.wait() == 0 and same
        self.show("read", "carts", "--where", "paid=true", "--order", "cents:desc", "--limit", "5")
        print(f"\nThe application is in {self.reports}.\n{'pass' if good else 'FAIL'}  the read "
              f"models equal the writer's own {len(self.written)} aggregates")
        return good


def main(program: str, folder: str, count: str) -> None:
    os.environ.pop("SOURCE_URL", None)
    os.makedirs(folder)
    good = Demo(program, pathlib.Path(folder)).run(int(count))
    print(f"{int(good)} passed, {int(not good)} failed")
    sys.exit(not good)


if __name__ == "__main__":
    main(*sys.argv[1:])
