"""A slow message service for the example. It prints each idempotency key's message once."""

import http.server
import json
import time

SEEN: set[str] = set()


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        message = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        key = self.headers["Idempotency-Key"]
        if key not in SEEN:
            SEEN.add(key)
            print(f"to {message['to']}: {message['text']}", flush=True)
        time.sleep(0.5)
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(json.dumps({"id": f"m-{key[-8:]}"}).encode())


http.server.ThreadingHTTPServer(("127.0.0.1", 8025), Handler).serve_forever()
