"""Runs costs_app behind the meter, on a clock that moves only while the program is idle."""

import contextlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import time
import urllib.parse
from collections.abc import Callable, Iterable, Iterator

from case import TIME_LIMIT, CannotRun, Trial, environment
from costs_clock import SECOND, Clock
from costs_meter import Counts, Meter
from costs_server import undisturbed_database

APP = pathlib.Path(__file__).with_name("costs_app")
PLAIN_TEXT = {"postgres": "sslmode=disable&gssencmode=disable", "mysql": "ssl-mode=disabled"}
ITEMS = 120


class Host:
    process: subprocess.Popen[bytes]

    def __init__(self, trial: Trial, **variables: str) -> None:
        self.trial, self.variables = trial, variables
        shutil.copytree(APP, trial.folder, dirs_exist_ok=True)
        self.database = undisturbed_database(trial)
        self.log = trial.folder / "host.log"
        self.clock = Clock(trial)
        url = urllib.parse.urlsplit(self.database.url)
        trace = trial.cleanup.enter_context((trial.folder / "statements.ndjson").open("w"))
        self.meter = Meter(trial.dialect, (url.hostname, url.port), self.clock, trace)
        trial.cleanup.callback(self.meter.close)
        self.url = url._replace(
            netloc=f"{url.netloc.rpartition('@')[0]}@127.0.0.1:{self.meter.port}",
            query=PLAIN_TEXT[trial.dialect]).geturl()
        self.write("append", ({"aggregate_type": "item", "aggregate_id": f"item-{n % ITEMS}",
                               "type": "Stocked", "payload": {"note": "x" * 100}}
                              for n in range(4 * ITEMS)))
        self.unmetered("run", "--until-idle")

    def unmetered(self, *words: str) -> None:
        self.trial.run(self.trial.program, "--database", self.database.url, *words, check=True,
                       **self.variables)

    def write(self, subcommand: str, events: Iterable[object]) -> None:
        (self.trial.folder / "input.ndjson").write_text("\n".join(map(json.dumps, events)))
        self.unmetered(subcommand, "input.ndjson")

    @contextlib.contextmanager
    def running(self, *options: str) -> Iterator[None]:
        self.clock.reset(self.meter.port)
        with self.log.open("w") as log:
            self.process = subprocess.Popen(
                [self.trial.program, "--database", self.url, "run", *options],
                cwd=self.trial.folder, env=environment(**self.variables, **self.clock.variables),
                stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=log,
                start_new_session=True)
        try:
            yield
        finally:
            if self.process.poll() is None:
                os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait()

    @contextlib.contextmanager
    def counting(self, subject: str) -> Iterator[Counts]:
        """The result is filled when the block ends."""
        self.meter.trace({"begins": subject})
        counts = self.meter.counts()
        yield counts
        counts.update({name: total - counts[name] for name, total in self.meter.counts().items()})
        self.meter.trace({"counted": counts})

    def await_idle(self) -> dict[int, int]:
        """Waits until the program is idle or has exited, and returns its threads."""
        began = time.monotonic()
        while (waited := time.monotonic() - began) < TIME_LIMIT:
            threads = self.clock.idle_threads(self.process.pid, self.meter.idle_ports())
            if (threads or self.process.poll() is not None) and self.meter.drained():
                return threads
            time.sleep(min(0.0005 + waited / 4, 0.01))
        raise CannotRun(f"the host never became idle; its waits are {self.clock.waits()}\n"
                        + self.log.read_text()[-1500:])

    def spend(self, seconds: int, done: Callable[[], bool] = lambda: False,
              step: float = 0) -> bool:
        """Lets time pass until `done`, and returns it. A `step` in seconds merges timers."""
        limit = self.clock.now + seconds * SECOND
        while (threads := self.await_idle()) and not done():
            if not self.clock.advance(threads, int(step * SECOND), limit):
                break
        return done()
