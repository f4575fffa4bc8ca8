"""A lane runs one job at a time and has database servers of its own. A test may
therefore list sessions, terminate them or change global settings."""

import contextlib
import os
import pathlib
import re
import shlex
import shutil
import signal
import struct
import subprocess
import tempfile
import threading
import time
import zlib
from collections.abc import Mapping, Sequence
from typing import Any

from outcome import SHOWN, Outcome

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
LOGS = ROOT / "build/log"
STATEMENTS = ROOT / "build/coverage/statements"
TIME_LIMIT = 1800  # seconds per command; it only ends one that hangs
LONG_LIMIT = 7200  # for builds, the static analyzer and the model on a slow database
NOT_INHERITED = ("DATABASE_URL", "MOONTIDE", "LUA_PATH", "LUA_CPATH", "POSTGRES_URL",
                 "MARIADB_URL", "MOONTIDE_DIALECTS", "SERVER_SET", "SPEC_REUSES_SCHEMA",
                 "MOONTIDE_H2_JAR", "MOONTIDE_HSQLDB_JAR", "MOONTIDE_JDBC_OWNER")


def kill_session(leader: int) -> None:
    """Kills a command and its descendants, which may have their own process groups."""
    for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
        with contextlib.suppress(OSError):
            if os.getsid(pid) == leader:
                os.kill(pid, signal.SIGKILL)


class Lane:
    def __init__(self, number: int) -> None:
        self.env = {name: value for name, value in os.environ.items()
                    if name not in NOT_INHERITED}
        # Debian's psql is a slow wrapper around these programs.
        postgres = sorted(pathlib.Path("/usr/lib/postgresql").glob("*/bin"), reverse=True)
        self.env.update(PATH=":".join([*map(str, postgres), self.env["PATH"]]),
                        ASAN_OPTIONS="detect_leaks=1:abort_on_error=0",
                        UBSAN_OPTIONS="print_stacktrace=1",
                        MOONTIDE_SERVERS=f"lane-{number}")
        self.running: int | None = None
        self.cancelled = False

    def servers(self, *words: str) -> str:
        done = subprocess.run([ROOT / "scripts/servers", *words], env=self.env, text=True,
                              stdin=subprocess.DEVNULL, capture_output=True, check=False)
        if done.returncode != 0:
            raise RuntimeError(f"scripts/servers {' '.join(words)} failed:\n{done.stderr}")
        return done.stdout

    def server_seconds(self) -> dict[str, float]:
        """The CPU time of each database server, with that of its ended sessions, by pid."""
        state = ROOT / "build" / self.env["MOONTIDE_SERVERS"] / self.env["SERVER_SET"] / "state"
        seconds = {}
        with contextlib.suppress(OSError):
            for pid in re.findall(r"^\w+_pid=(\d+)$", state.read_text(), re.M):
                fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
                seconds[pid] = sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")
        return seconds

    def cancel(self) -> None:
        self.cancelled = True
        if self.running is not None:
            kill_session(self.running)


class Log:
    """Runs the commands of one job, with their output in one file."""

    def __init__(self, lane: Lane, name: str) -> None:
        self.lane = lane
        self.path = LOGS / (re.sub(r"[^\w.]+", "-", name) + ".log")
        self.path.write_bytes(b"")
        self.env: dict[str, str] = {}
        self.proxies: dict[str, str] = {}  # URLs that replace those of the servers
        self.cpu = 0.0  # seconds of its commands, and of the processes that they waited for

    def fix_clock(self, preset: str) -> None:
        """Gives the job's commands a clock and random numbers of their own."""
        folder = pathlib.Path(tempfile.mkdtemp(prefix="clock"))
        # The checkout's path may have a space, which LD_PRELOAD does not allow.
        library = shutil.copy(ROOT / "build" / preset / "libfixed_clock.so", folder)
        state = folder / "state"
        state.write_bytes(struct.pack("qQ", 0, zlib.crc32(self.path.name.encode()) << 32))
        for path, mode in ((folder, 0o755), (library, 0o755), (state, 0o666)):
            os.chmod(path, mode)  # some specs change their user
        self.env.update(LD_PRELOAD=str(library), SPEC_CLOCK=str(state))

    def servers(self) -> dict[str, str]:
        """Starts the lane's servers if necessary, and returns their URL variables."""
        try:
            printed = self.lane.servers("env")
        except RuntimeError:
            self.lane.servers("start", "--no-sync")
            printed = self.lane.servers("env")
        urls = dict(word.split("=", 1) for word in shlex.split(printed) if "=" in word)
        return urls | self.proxies

    def statements(self) -> pathlib.Path:
        """The file in which a coverage build lists the SQL statements of this job."""
        STATEMENTS.mkdir(parents=True, exist_ok=True)
        return STATEMENTS / self.path.stem

    def run(self, command: Sequence[object], cwd: pathlib.Path = ROOT,
            env: Mapping[str, str] | None = None, stdin: str = os.devnull,
            limit: int = TIME_LIMIT) -> tuple[int, str]:
        """Returns the exit status and the output."""
        if self.lane.cancelled:
            raise RuntimeError("interrupted")
        words = [str(word) for word in command]
        with open(self.path, "ab", buffering=0) as log, open(stdin, "rb") as given:
            log.write(f"$ {shlex.join(words)}\n".encode())
            start, began = log.tell(), time.monotonic()
            with subprocess.Popen(words, cwd=cwd, stdin=given, stdout=log, stderr=log,
                                  env={**self.lane.env, **self.env, **(env or {})},
                                  start_new_session=True) as process:
                self.lane.running = process.pid
                timer = threading.Timer(limit, kill_session, [process.pid])
                timer.start()
                _, status, usage = os.wait4(process.pid, 0)
                process.returncode = os.waitstatus_to_exitcode(status)
                self.cpu += usage.ru_utime + usage.ru_stime
                timer.cancel()
                if time.monotonic() - began >= limit:
                    log.write(f"killed after {limit} s\n".encode())
                kill_session(process.pid)
                self.lane.running = None
        return process.returncode, self.path.read_bytes()[start:].decode("utf-8", "replace")

    def succeeds(self, *command: object, **options: Any) -> Outcome:
        """Counts as one test: the command exits with status 0."""
        code, output = self.run(command, **options)
        if code == 0:
            return Outcome(1, 0)
        return Outcome(0, 1, [f"exit status {code}", *output.splitlines()[1 - SHOWN:]])
