"""Stand-ins for the stock, payment and shipping APIs of the example.

POST /RESOURCE creates a resource once for each Idempotency-Key.
DELETE /RESOURCE/KEY cancels the request with that key, even if it has not arrived yet.
"""

import http.server
import json
import threading
from typing import Any

Body = dict[str, Any]
Answer = tuple[int, Body]


def refusal(resource: str, body: Body) -> str | None:
    if resource == "reservations" and body["item"] == "saffron":
        return "saffron is sold out"
    if resource == "charges" and body["amount"] > 10_000:
        return "the card was declined"
    if resource == "shipments" and body["address"] == "Atlantis":
        return "no parcels go to Atlantis"
    return None


class Books:
    """The ledger lists each action with its resource, key and request."""

    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.ledger: list[tuple[str, str, str, Body]] = []
        self.open: dict[tuple[str, str], Body] = {}
        self.cancelled: set[tuple[str, str]] = set()

    def record(self, action: str, resource: str, key: str, body: Body) -> None:
        self.ledger.append((action, resource, key, body))

    def create(self, resource: str, key: str, body: Body) -> Answer:
        with self.lock:
            # A delayed request must not act after its compensation.
            if (resource, key) in self.cancelled:
                return 422, {"reason": "the request was cancelled"}
            if reason := refusal(resource, body):
                return 422, {"reason": reason}
            if (resource, key) not in self.open:
                self.open[resource, key] = body
                self.record("created", resource, key, body)
            return 201, {"id": f"{resource[0].upper()}-{key[-8:]}"}

    def cancel(self, resource: str, key: str) -> Answer:
        with self.lock:
            self.cancelled.add((resource, key))
            if body := self.open.pop((resource, key), None):
                self.record("cancelled", resource, key, body)
            return 200, {}


class PrintedBooks(Books):
    def record(self, action: str, resource: str, key: str, body: Body) -> None:
        print(f"{body['order']}  {action:9}  {resource:12}  {body.get('item', '')}", flush=True)


class Handler(http.server.BaseHTTPRequestHandler):
    server: "Server"

    def respond(self, answer: Answer) -> None:
        self.send_response_only(answer[0])
        self.end_headers()
        self.wfile.write(json.dumps(answer[1]).encode())

    def read_request(self) -> tuple[str, str, Body]:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        return self.path[1:], self.headers["Idempotency-Key"], body

    def do_POST(self) -> None:
        self.respond(self.server.books.create(*self.read_request()))

    def do_DELETE(self) -> None:
        _, resource, key = self.path.split("/")
        self.respond(self.server.books.cancel(resource, key))


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 256

    def __init__(self, port: int, handler: type[Handler], books: Books) -> None:
        super().__init__(("127.0.0.1", port), handler)
        self.books = books


if __name__ == "__main__":
    Server(8026, Handler, PrintedBooks()).serve_forever()
