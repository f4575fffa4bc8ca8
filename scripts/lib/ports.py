"""Finds loopback ports for servers that start later. As a program, it prints one."""

import contextlib
import fcntl
import pathlib
import random
import socket

# Below the ports that the kernel hands out, or a client could take one before its server starts.
CANDIDATES = range(20000, 32000)
# A port looks free until its server has started, so parallel jobs share a list of the latest ones.
OFFERED = pathlib.Path(__file__).resolve().parents[2] / "build/ports"
REMEMBERED = 500


def unused_port(excluded: list[str]) -> int:
    for port in random.SystemRandom().sample(CANDIDATES, 100):
        if str(port) in excluded:
            continue
        with contextlib.suppress(OSError), socket.socket() as probe:
            probe.bind(("127.0.0.1", port))
            return port
    raise OSError(f"found no free port from {CANDIDATES[0]} to {CANDIDATES[-1]}")


def free_port() -> int:
    OFFERED.parent.mkdir(exist_ok=True)
    with OFFERED.open("a+") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        file.seek(0)
        offered = file.read().split()[-REMEMBERED:]
        port = unused_port(offered)
        file.truncate(0)
        print(*offered, port, file=file)
    return port


def free_ports(count: int) -> list[int]:
    return [free_port() for _ in range(count)]


if __name__ == "__main__":
    print(free_port())
