"""Puts TLS in front of a test broker, with a certificate that names only 127.0.0.1.

    tls_front.py URL

Writes the certificate to front.pem and prints two ports: one that relays to the broker, and one
that accepts connections but never answers a handshake.
"""
import select
import socket
import ssl
import struct
import subprocess
import sys
import threading
import urllib.parse

URL = urllib.parse.urlparse(sys.argv[1])


def greet(client, broker):
    # A NATS server sends its greeting before the handshake.
    if URL.scheme == "nats":
        client.sendall(broker.recv(65536).replace(b"{", b'{"tls_required":true,', 1))


def relay(client, context, port):
    # Kafka's replies name the address to which the client connects next.
    old, new = (b"127.0.0.1" + struct.pack(">i", number) for number in (URL.port, port))
    try:
        with socket.create_connection((URL.hostname, URL.port)) as broker:
            greet(client, broker)
            with context.wrap_socket(client, server_side=True) as tls:
                while True:
                    source = select.select([tls, broker], [], [])[0][0]
                    data = source.recv(65536)
                    if not data:
                        return
                    (broker if source is tls else tls).sendall(data.replace(old, new))
    except OSError:
        client.close()


def freeze(listener):
    clients = []
    while True:
        clients.append(listener.accept()[0])
        with socket.create_connection((URL.hostname, URL.port)) as broker:
            greet(clients[-1], broker)


def main():
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
         "-nodes", "-subj", "/CN=front", "-addext", "subjectAltName=IP:127.0.0.1",
         "-keyout", "front.key", "-out", "front.pem"], check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("front.pem", "front.key")
    working, frozen = (socket.create_server(("127.0.0.1", 0)) for _ in range(2))
    port = working.getsockname()[1]
    print(port, frozen.getsockname()[1], flush=True)
    threading.Thread(target=freeze, args=[frozen], daemon=True).start()
    while True:
        threading.Thread(target=relay, args=[working.accept()[0], context, port],
                         daemon=True).start()


if __name__ == "__main__":
    main()
