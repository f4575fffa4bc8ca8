#!/usr/bin/env python3
"""Ends TLS in front of a PostgreSQL server or pooler, as a load balancer does.

  scripts/lib/tls_proxy.py PORT [SECONDS]

Prints the port that it listens on, on 127.0.0.1, and runs until it is killed. PostgreSQL sends
TLS records of at most 8 KiB, but this proxy fills them to 16 KiB. To fill them reliably, it
collects an answer until the server has been silent for SECONDS.
"""

import contextlib
import select
import socket
import ssl
import subprocess
import sys
import tempfile
import threading

TLS_REQUEST = bytes.fromhex("0000000804d2162f")
PIECE = 1 << 20


def new_context() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                        "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=proxy", "-keyout",
                        "key.pem", "-out", "proxy.pem"], cwd=folder, check=True,
                       capture_output=True)
        context.load_cert_chain(f"{folder}/proxy.pem", f"{folder}/key.pem")
    return context


def collect(source: socket.socket, silence: float) -> bytes:
    data = more = source.recv(PIECE)
    while more and len(data) < PIECE and select.select([source], [], [], silence)[0]:
        more = source.recv(PIECE)
        data += more
    return data


def relay(client: socket.socket, server: socket.socket, silence: float) -> None:
    """Never blocks in a write, because a pipeline can fill both directions at once."""
    unsent = {client: b"", server: b""}
    client.setblocking(False)
    server.setblocking(False)
    ended = False
    while not ended or any(unsent.values()):
        sources = [end for end, other in ((client, server), (server, client))
                   if not ended and not unsent[other]]
        readable, writable, _ = select.select(sources, [end for end in unsent if unsent[end]], [])
        for end in writable:
            with contextlib.suppress(ssl.SSLWantWriteError, BlockingIOError):
                unsent[end] = unsent[end][end.send(unsent[end]):]
        for end in readable:
            with contextlib.suppress(ssl.SSLWantReadError):
                data = collect(server, silence) if end is server else client.recv(PIECE)
                unsent[client if end is server else server] = data
                ended |= not data


def serve(client: socket.socket, context: ssl.SSLContext, port: int, silence: float) -> None:
    with contextlib.suppress(OSError), client, \
            socket.create_connection(("127.0.0.1", port)) as server:
        for end in (client, server):
            end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if client.recv(len(TLS_REQUEST), socket.MSG_PEEK | socket.MSG_WAITALL) == TLS_REQUEST:
            client.recv(len(TLS_REQUEST))
            client.sendall(b"S")
            with context.wrap_socket(client, server_side=True) as sealed:
                relay(sealed, server, silence)
        else:  # a cancel request, or a client without TLS
            relay(client, server, silence)


def main() -> None:
    port, silence = int(sys.argv[1]), float(sys.argv[2]) if sys.argv[2:] else 0.0
    context = new_context()
    with socket.create_server(("127.0.0.1", 0)) as listener:
        print(listener.getsockname()[1], flush=True)
        while True:
            threading.Thread(target=serve, args=(listener.accept()[0], context, port, silence),
                             daemon=True).start()


if __name__ == "__main__":
    main()
