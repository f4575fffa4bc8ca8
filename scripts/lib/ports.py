"""Finds loopback ports for servers that start later. As a program, it prints one."""

import contextlib
import random
import socket

# Below the ports that the kernel hands out, or a client could take one before its server starts.
CANDIDATES = range(20000, 32000)


def free_port() -> int:
    for port in random.SystemRandom().sample(CANDIDATES, 100):
        with contextlib.suppress(OSError), socket.socket() as probe:
            probe.bind(("127.0.0.1", port))
            return port
    raise OSError(f"found no free port from {CANDIDATES[0]} to {CANDIDATES[-1]}")


def free_ports(count: int) -> list[int]:
    ports: set[int] = set()
    while len(ports) < count:
        ports.add(free_port())
    return list(ports)


if __name__ == "__main__":
    print(free_port())
