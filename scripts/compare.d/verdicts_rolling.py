"""Rolls a release out and back as an orchestrator does: a host stops when the next one is ready."""

import select
import socket
import subprocess
import time

from case import TIME_LIMIT, CannotRun, Observation, Trial, environment
from verdicts_app import App
from verdicts_site import Site

# Seconds for the consumers to catch up. If the former program needs longer, the history ends.
FORMER_LIMIT, NEW_LIMIT = 8, 60
LEASES = {"MOONTIDE_LEASE_HEARTBEAT": "500ms", "MOONTIDE_LEASE_REBALANCE": "200ms",
          "MOONTIDE_LEASE_DURATION": "10s"}


def stop(host: subprocess.Popen[bytes]) -> None:
    host.terminate()
    try:
        host.wait(TIME_LIMIT)
    finally:
        host.kill()


class Rollout(Site):
    def start(self, app: App) -> subprocess.Popen[bytes] | None:
        """Returns a host that is ready, unless its start is refused."""
        manager = self.trial.cleanup.enter_context(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        manager.bind("")  # the kernel chooses an abstract name
        variables = environment(NOTIFY_SOCKET="@" + manager.getsockname()[1:].decode(),
                                **self.trial.variables)
        path = self.trial.folder / f"host{len(self.stages)}.log"
        with open(path, "w") as log:
            host = subprocess.Popen(self.command(app, "run", "--workers", "1"), env=variables,
                                    cwd=self.trial.folder, stdout=log, stderr=log)
        self.trial.cleanup.callback(stop, host)
        stage, limit = self.stage("start", decisive=True), time.monotonic() + TIME_LIMIT
        while host.poll() is None and "this host's files were refused" not in path.read_text():
            if select.select([manager], [], [], 0.05)[0] and b"READY=1" in manager.recv(4096):
                return host
            if time.monotonic() > limit:
                raise CannotRun(f"{self.step}: the host did not become ready")
        stage.add("outcome", "refuse", path.read_text()[-500:])
        return None

    def catches_up(self, app: App) -> bool:
        """The new program is awaited only for the consumers that the former one has run."""
        self.traffic(app)
        stage = self.stage("consumers", decisive=True)
        before = (self.trial.baseline or {}).get(f"{self.step}, consumers")
        excused = set(before.verdicts if before else [])
        must_run = before or len(self.releases) == 1
        limit = time.monotonic() + (NEW_LIMIT if must_run else FORMER_LIMIT)
        while True:
            items = [item for item in self.ask(app, "status")["consumers"] if item["declared"]]
            stopped = {item["name"] for item in items if item["state"] != "RUNNING"}
            behind = {item["name"] for item in items if item["lag"]["messages"]} - stopped
            if behind <= excused or time.monotonic() > limit:
                break
            time.sleep(0.2)
        for name in sorted(stopped | behind):
            stage.add(name, "halt", "does not catch up" if name in behind else "HALTED")
        return not behind


def observe(seed: str, upgrades: bool, trial: Trial) -> Observation:
    trial.variables.update(LEASES)
    site = Rollout(trial, seed)
    first = site.editor.first_release()
    second, edits = site.editor.next_release(first)
    steps = [(first, "first release"), *[(first, "upgrade")] * upgrades, (second, edits),
             (first, f"undo: {edits}"), (second, f"redo: {edits}")]
    site.program = trial.former if upgrades else trial.program
    running = None
    for number, (app, title) in enumerate(steps):
        site.step = f"step {number} ({title})"
        if running and title == "upgrade":
            stop(running)  # the migration is refused while a host of the former program runs
            site.program = trial.program
        host = site.start(app)
        if host and running:
            stop(running)
        if not (host and site.catches_up(app)):
            break
        running = host
    if not running:
        raise CannotRun(f"the first release does not run: {site.stages}")
    return site.stages
