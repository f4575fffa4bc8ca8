"""A loopback proxy that fails without closing the connection on which some text passes.

    mariadb_silence.py PORT TEXT FAULT

    FAULT     that connection     new connections
    lost      gets no more data   work
    gone      gets no more data   are closed at once
    hung      gets no more data   get no greeting
    full      works               get "Too many connections" until its answer has passed

Prints its own port. When the client gives up, it prints the seconds of the silence.
"""

import contextlib
import select
import socket
import socketserver
import sys
import threading
import time

PORT, TEXT, FAULT = int(sys.argv[1]), sys.argv[2].encode(), sys.argv[3]
TOO_MANY = b"\xff" + (1040).to_bytes(2, "little") + b"Too many connections"
failing = threading.Event()


def await_close(client: socket.socket) -> None:
    with contextlib.suppress(ConnectionError):
        while client.recv(65536):
            pass


def relay(client: socket.socket, server: socket.socket) -> None:
    awaited = False
    while True:
        for peer in select.select([client, server], [], [])[0]:
            data = peer.recv(65536)
            if not data:
                return
            if awaited and peer is server:
                awaited = False
                failing.clear()
            (server if peer is client else client).sendall(data)
            if TEXT not in data or failing.is_set():
                continue
            failing.set()
            awaited = True
            if FAULT != "full":
                began = time.monotonic()
                await_close(client)
                print(f"gave up after {time.monotonic() - began:.0f}", flush=True)
                return


class Handler(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        if not failing.is_set() or FAULT == "lost":
            with socket.create_connection(("127.0.0.1", PORT)) as server:
                for peer in self.request, server:
                    peer.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                with contextlib.suppress(ConnectionError):
                    relay(self.request, server)
        elif FAULT == "hung":
            await_close(self.request)
        elif FAULT == "full":
            print("refused", flush=True)
            self.request.sendall(len(TOO_MANY).to_bytes(4, "little") + TOO_MANY)


with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as proxy:
    print(proxy.server_address[1], flush=True)
    proxy.serve_forever()
