"""A webhook that logs requests and answers as the JSON file in its argument says."""
import http.server
import json
import pathlib
import sys
import threading
import time

LOCK = threading.Lock()


def answer_for(name):
    answers = json.loads(pathlib.Path(sys.argv[1]).read_text())
    return answers.get(name, answers.get("*", 204))


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        name = (json.loads(body) or {}).get("n", "")
        answer = answer_for(name)
        headers = {key.lower(): value for key, value in self.headers.items()}
        with LOCK:
            print(json.dumps({"n": name, "answer": answer, "body": body, "headers": headers,
                              "path": self.path}), flush=True)
        while answer == "hang":
            time.sleep(0.02)
            answer = answer_for(name)
        status, text = answer if isinstance(answer, list) else (answer, "")
        self.send_response(status)
        self.send_header("Content-Length", str(len(text.encode())))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 256


server = Server(("127.0.0.1", 0), Handler)
print(server.server_port, flush=True)
server.serve_forever()
