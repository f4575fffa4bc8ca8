"""An editor for lua-language-server: language_client.py PROGRAM LOG_FOLDER, in the workspace.

It reads {"check": [FILE], "complete": [TEXT]}, where "¦" marks the cursor in a TEXT. It prints
{"problems": ["FILE:LINE: CODE: MESSAGE"], "completions": [[LABEL]]}, without hints.
"""
import json
import pathlib
import subprocess
import sys

WARNING, PLAIN_WORD = 2, 1


class Client:
    def __init__(self, program, logs):
        # With --preview, the server answers a request for diagnostics once it has published them.
        self.server = subprocess.Popen(
            [program, "--preview", f"--logpath={logs}/log", f"--metapath={logs}/meta"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.count, self.published = 0, {}
        self.ask("initialize", rootUri=pathlib.Path.cwd().as_uri(), capabilities={})
        self.send(method="initialized", params={})

    def send(self, **message):
        body = json.dumps({"jsonrpc": "2.0", **message}).encode()
        self.server.stdin.write(b"Content-Length: %d\r\n\r\n%s" % (len(body), body))
        self.server.stdin.flush()

    def receive(self):
        length = int(self.server.stdout.readline().split(b":")[1])
        self.server.stdout.readline()
        return json.loads(self.server.stdout.read(length).decode(errors="replace"))

    def ask(self, method, **params):
        self.count += 1
        self.send(id=self.count, method=method, params=params)
        while True:
            message = self.receive()
            if message.get("method") == "textDocument/publishDiagnostics":
                self.published[message["params"]["uri"]] = message["params"]["diagnostics"]
            elif "method" in message and "id" in message:
                self.send(id=message["id"], result=None)
            elif message.get("id") == self.count:
                return message["result"]

    def open(self, name, text):
        uri = (pathlib.Path.cwd() / name).as_uri()
        self.send(method="textDocument/didOpen", params={
            "textDocument": {"uri": uri, "languageId": "lua", "version": 1, "text": text}})
        return uri

    def problems(self, name):
        uri = self.open(name, pathlib.Path(name).read_text(encoding="utf-8"))
        self.ask("textDocument/diagnostic", textDocument={"uri": uri})
        found = sorted((each["range"]["start"]["line"] + 1, each["code"], each["message"])
                       for each in self.published.get(uri, []) if each["severity"] <= WARNING)
        return [f"{name}:{line}: {code}: {message}" for line, code, message in found]

    def completions(self, text):
        lines = text[:text.index("¦")].split("\n")
        uri = self.open(f"unsaved{self.count}.lua", text.replace("¦", ""))
        self.ask("textDocument/diagnostic", textDocument={"uri": uri})  # waits for the workspace
        found = self.ask("textDocument/completion", textDocument={"uri": uri},
                         position={"line": len(lines) - 1, "character": len(lines[-1])})
        items = found["items"] if found else []
        return sorted({item["label"] for item in items if item["kind"] != PLAIN_WORD})


def main():
    wanted, client = json.load(sys.stdin), Client(*sys.argv[1:])
    try:
        json.dump({
            "problems": [line for name in wanted.get("check", [])
                         for line in client.problems(name)],
            "completions": [client.completions(text) for text in wanted.get("complete", [])],
        }, sys.stdout)
    finally:
        client.server.kill()
        client.server.wait()


if __name__ == "__main__":
    main()
