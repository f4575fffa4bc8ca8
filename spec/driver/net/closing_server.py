"""An HTTPS service that prints each request with the number of its connection.

It answers one connection at a time. A request to its second port closes that connection, and is
answered afterwards. The arguments are a PEM file and the way of closing: "tls", "tcp", "both" or
"reset".
"""
import contextlib
import itertools
import select
import socket
import ssl
import struct
import sys

ANSWER = b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"


def read_body(connection):
    data = b""
    while not data.endswith(b"}"):
        part = connection.recv(65536)
        if not part:
            raise ConnectionError
        data += part
    return data.partition(b"\r\n\r\n")[2].decode()


def close(connection, way):
    if way in ("tls", "both"):
        connection.setblocking(False)
        with contextlib.suppress(ssl.SSLWantReadError):
            connection.unwrap()
    if way == "reset":
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    if way != "tls":
        connection.close()


def serve(connection, number):
    while control not in select.select([connection, control], [], [])[0]:
        print(number, read_body(connection), flush=True)
        connection.sendall(ANSWER)
    with control.accept()[0] as order:
        read_body(order)
        close(connection, sys.argv[2])
        order.sendall(ANSWER.replace(b"OK", b"OK\r\nConnection: close"))


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(sys.argv[1])
service, control = (socket.create_server(("127.0.0.1", 0)) for _ in range(2))
service.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
print(service.getsockname()[1], control.getsockname()[1], flush=True)
connections = []
for count in itertools.count(1):
    connections.append(context.wrap_socket(service.accept()[0], server_side=True))
    with contextlib.suppress(OSError):
        serve(connections[-1], count)
