"""The broker part of scripts/servers: brokers.py STATE_FOLDER ACTION [NAME]."""
import contextlib
import dataclasses
import fcntl
import json
import os
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from broker_setup import SETUPS, Setup, make_certificate

START_LIMIT = 240  # seconds


def identity(pid: int) -> str:
    """The pid with its start time, because pids are reused. Empty after the process ends."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return ""
    ended = fields[0] == "Z" and int(fields[17]) <= 1
    return "" if ended else f"{pid} {fields[19]}"


class Broker:
    def __init__(self, state: Path, name: str) -> None:
        self.name = name
        self.link = state / name  # points to the temporary folder
        self.log = state / f"{name}.log"

    def setup(self) -> Setup:
        return Setup(**json.loads((self.link / "setup.json").read_text()))

    def pid(self) -> int:
        """0 when the broker is not running."""
        try:
            recorded = (self.link / "pid").read_text()
        except FileNotFoundError:
            return 0
        pid = int(recorded.partition(" ")[0] or 0)
        return pid if identity(pid) == recorded else 0

    def create(self) -> None:
        self.stop()
        folder = Path(tempfile.mkdtemp(prefix=f"moontide-{self.name}."))
        self.link.symlink_to(folder)
        make_certificate(folder)
        setup = SETUPS[self.name](folder)
        (folder / "setup.json").write_text(json.dumps(dataclasses.asdict(setup)))

    def launch(self) -> None:
        setup = self.setup()
        with self.log.open("w") as log:
            process = subprocess.Popen(
                setup.command, cwd=self.link, env={**os.environ, **setup.environment},
                stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)
        (self.link / "pid").write_text(identity(process.pid))
        deadline = time.monotonic() + START_LIMIT
        while setup.ready not in (text := self.log.read_text(errors="replace")):
            if process.poll() is not None or time.monotonic() > deadline:
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGKILL)
                sys.exit(f"{text[-3000:]}\n{self.name} did not start; see {self.log}")
            time.sleep(0.05)
        if setup.finish:
            subprocess.run(setup.finish, check=True, capture_output=True, timeout=START_LIMIT)

    def start(self) -> None:
        if self.pid():
            return
        try:
            if not (self.link / "setup.json").exists():
                self.create()
            self.launch()
        except BaseException:
            self.stop()
            raise

    def kill(self) -> None:
        if pid := self.pid():
            os.killpg(pid, signal.SIGKILL)
        while self.pid():
            time.sleep(0.02)

    def crash(self) -> None:
        self.require_running()
        self.kill()
        self.start()

    def stop(self) -> None:
        self.kill()
        if self.link.is_symlink():
            if self.link.resolve().name.startswith(f"moontide-{self.name}."):
                shutil.rmtree(self.link.resolve(), ignore_errors=True)
            self.link.unlink()

    def require_running(self) -> None:
        if not self.pid():
            sys.exit(f"{self.name} is not running; run scripts/servers start {self.name}")

    def env(self) -> None:
        self.require_running()
        values = {"URL": self.setup().url, "TLS_URL": self.setup().tls_url,
                  "TLS_CA": self.link.resolve() / "ca.pem", "GROUP_PID": self.pid()}
        for key, value in values.items():
            print(f"export {self.name.upper()}_{key}={shlex.quote(str(value))}")


def main(state: Path, action: str, names: list[str]) -> None:
    state.mkdir(parents=True, exist_ok=True)
    if not names:  # also stops the brokers of spec files that were interrupted
        for nested in state.glob("brokers-*"):
            main(nested, action, names)
    for name in names or SETUPS:
        with open(state / f"{name}.lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            try:
                getattr(Broker(state, name), action)()
            except FileNotFoundError as error:
                sys.exit(f"{error.filename} is missing; run scripts/setup")
            except subprocess.CalledProcessError as error:
                sys.exit(f"{error.stderr.decode()}\ncannot prepare {name}")


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[2], sys.argv[3:])
