"""A service that honours Idempotency-Key, and fails at random before or after it acts.

The argument is the seed. Each action is printed once, as a JSON line.
"""
import http.server
import json
import random
import sys
import threading
import time

LOCK = threading.Lock()
RANDOM = random.Random(int(sys.argv[1]))
ACTIONS: dict = {}


def act(key: str, body: str) -> tuple:
    """Returns the status, or None to drop the connection, and the action's number."""
    luck = RANDOM.randrange(20)
    if luck == 0:
        return 503, 0
    if key not in ACTIONS:
        ACTIONS[key] = (body, len(ACTIONS) + 1)
        print(json.dumps({"id": len(ACTIONS), "key": key, **json.loads(body)}), flush=True)
    first, number = ACTIONS[key]
    if first != body:
        return 422, 0
    return {1: 500, 2: None}.get(luck, 200), number


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        with LOCK:
            status, number = act(self.headers["Idempotency-Key"], body)
            delay = RANDOM.random() / 50
        time.sleep(delay)
        if status is None:
            return
        text = json.dumps({"id": number}).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *_: object) -> None:
        pass


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 256


server = Server(("127.0.0.1", 0), Handler)
print(server.server_port, flush=True)
server.serve_forever()
