"""A loopback proxy that drops CLIENT_FOUND_ROWS, as some poolers do.

    mariadb_handshake.py PORT [VERSION]

Prints its own port, then "login" or "no login" for each connection. VERSION
replaces the version in the server's greeting.
"""

import contextlib
import select
import socket
import socketserver
import sys

CLIENT_FOUND_ROWS = 2


def read_packet(peer: socket.socket) -> bytearray:
    size = int.from_bytes(peer.recv(4, socket.MSG_WAITALL)[:3], "little")
    return bytearray(peer.recv(size, socket.MSG_WAITALL))


def send_packet(peer: socket.socket, number: int, body: bytearray) -> None:
    peer.sendall(len(body).to_bytes(3, "little") + bytes([number]) + body)


def relay(client: socket.socket, server: socket.socket) -> None:
    greeting = read_packet(server)
    if len(sys.argv) > 2:
        greeting[1:greeting.index(0)] = sys.argv[2].encode()
    send_packet(client, 0, greeting)
    login = read_packet(client)
    print("login" if login else "no login", flush=True)
    if not login:
        return
    login[0] &= ~CLIENT_FOUND_ROWS
    send_packet(server, 1, login)
    while True:
        for peer in select.select([client, server], [], [])[0]:
            data = peer.recv(65536)
            if not data:
                return
            (server if peer is client else client).sendall(data)


class Handler(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        with socket.create_connection(("127.0.0.1", int(sys.argv[1]))) as server:
            for peer in self.request, server:
                peer.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            with contextlib.suppress(ConnectionError):
                relay(self.request, server)


with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as proxy:
    print(proxy.server_address[1], flush=True)
    proxy.serve_forever()
