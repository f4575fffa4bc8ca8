"""Controls the stopped clock of costs_clock.c."""

import ctypes
import mmap
import os
import pathlib
import signal
import time
from typing import NamedTuple

from case import Trial

SECOND = 10**9
WAITS = 96
NOW, WALL_OFFSET, DATABASE_PORT, WAITS_BEGUN, FIRST_WAIT = range(5)
# Its calls keep the interpreter's lock, which is slow to regain beside the proxy's threads.
LIBC = ctypes.PyDLL(None)


class Wait(NamedTuple):
    thread: int
    deadline: int
    port: int


def processes_of(session: int) -> list[int]:
    return [process for process in map(int, filter(str.isdigit, os.listdir("/proc")))
            if LIBC.getsid(process) == session]


def sleeps(process: int, thread: int) -> bool:
    text = ctypes.create_string_buffer(64)
    file = LIBC.open(f"/proc/{process}/task/{thread}/stat".encode(), os.O_RDONLY)
    LIBC.read(file, text, len(text))
    LIBC.close(file)
    return text.value.rpartition(b") ")[2][:1] in (b"S", b"Z")


def sleeping_threads(session: int) -> dict[int, int]:
    """Maps the threads of a session to their processes. Is empty unless all of them sleep."""
    try:
        threads = {int(thread): process for process in processes_of(session)
                   for thread in os.listdir(f"/proc/{process}/task")}
    except (FileNotFoundError, ProcessLookupError):
        return {}
    return threads if all(sleeps(process, thread) for thread, process in threads.items()) else {}


class Clock:
    def __init__(self, trial: Trial) -> None:
        library, path = trial.folder / "clock.so", trial.folder / "clock"
        trial.run(os.environ.get("CC") or "cc", "-std=c11", "-shared", "-fPIC", "-o", str(library),
                  str(pathlib.Path(__file__).with_suffix(".c")))
        self.variables = {"LD_PRELOAD": str(library), "COSTS_CLOCK": str(path)}
        with path.open("w+b") as file:
            file.truncate(8 * (FIRST_WAIT + 3 * WAITS))
            self.words = memoryview(mmap.mmap(file.fileno(), 0)).cast("q")

    def reset(self, database_port: int) -> None:
        """Prepares the start of a program, at the next whole second of the real time."""
        for at in range(len(self.words)):
            self.words[at] = 0
        self.words[DATABASE_PORT] = database_port
        self.words[NOW] = 100_000 * SECOND
        self.words[WALL_OFFSET] = int(time.time() + 1) * SECOND - self.now

    @property
    def now(self) -> int:
        return self.words[NOW]

    def waits(self) -> list[Wait]:
        words = self.words[FIRST_WAIT:].tolist()
        return [Wait(*words[at:at + 3]) for at in range(0, len(words), 3) if words[at]]

    def awaits(self, port: int) -> bool:
        return port in self.words[FIRST_WAIT + 2::3].tolist()

    def idle_threads(self, session: int, idle_ports: set[int]) -> dict[int, int]:
        """The result of sleeping_threads if only time can wake them, and otherwise empty."""
        begun, waits = self.words[WAITS_BEGUN], self.waits()
        if not waits or any(wait.port not in idle_ports | {0} for wait in waits):
            return {}
        # During one pass, a thread could wake another that was already seen asleep.
        threads = sleeping_threads(session)
        if not threads or threads != sleeping_threads(session):
            return {}
        return threads if (begun, waits) == (self.words[WAITS_BEGUN], self.waits()) else {}

    def advance(self, threads: dict[int, int], least: int, limit: int) -> bool:
        """Ends only the first wait, because simultaneous timers would race. If the clock must move,
        it moves by `least` or more. Returns false if no wait is due by `limit`."""
        deadline, thread = min(((wait.deadline, wait.thread) for wait in self.waits()
                                if wait.thread in threads), default=(limit + 1, 0))
        if deadline > self.now:
            self.words[NOW] = min(max(deadline, self.now + least), limit)
        if deadline > limit:
            return False
        LIBC.tgkill(threads[thread], thread, signal.SIGURG)
        return True
