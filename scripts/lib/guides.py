"""Runs the opening of each guide as printed, in the folder that the tutorial leaves.

    guides.py MOONTIDE [PAGE...]

The opening is the text before the first section. A block that begins with a comment such as
`-- handlers/fines.lua` is saved under that name. A `sh` block is run, and each `$ ` line of a
`console` block must print the lines after it, where `...` stands for any text. Only the ports
of the host and of the stand-in service are replaced. TOUR_WAIT sets the seconds to wait for an
output. Ends with `N passed, N failed`.
"""

import http.server
import json
import pathlib
import re
import shutil
import sys
import tempfile
import threading
import time

from tour import ADDRESS, ROOT, WAIT, Tour, plain

SERVICE = "127.0.0.1:8025"
# Each host, with the pattern that shows that its consumers have started.
HOSTS = {"moontide dev --connect": ".*ready in", "moontide run": ".*running"}
OLD_BOOKS = re.compile(r"\bB-[012]\b")
RETURNED_BOOK = """moontide command library.book B-0 lend '{"reader":"Ada"}'
moontide command library.book B-0 give_back"""
# Consumers follow a moment later, so these commands are repeated until their output is right.
READS = re.compile(r"moontide (read|query|events|state|status|\S+ (list|show))\b"
                   r"|curl (?!.*(--json|-X|-d) )|sqlite3 \S+ .SELECT")


class Service(http.server.ThreadingHTTPServer):
    """Answers like the stand-in service of docs/guide/scripts.md, and keeps the requests."""

    def __init__(self) -> None:
        requests: list[str] = []

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"]))
                requests.append(f"{self.path} {body.decode()}")
                self.send_response(200)
                self.end_headers()
                self.wfile.write(b'{"id":"X-1"}')

            def log_message(self, *_: object) -> None:
                pass

        super().__init__(("127.0.0.1", 0), Handler)
        self.requests = requests
        threading.Thread(target=self.serve_forever, daemon=True).start()


def matches(wanted: str, found: str) -> bool:
    pattern = ".*".join(map(re.escape, "\n".join(plain(wanted)).split("...")))
    return re.fullmatch(pattern, "\n".join(plain(found)), re.DOTALL) is not None


def blocks(page: pathlib.Path) -> list[tuple[str, str]]:
    opening = page.read_text(encoding="utf-8").partition("\n## ")[0]
    return re.findall(r"^```(\w*)\n(.*?)^```$", opening, re.MULTILINE | re.DOTALL)


def file_name(block: str) -> str | None:
    name = re.match(r"-- (\S+\.(lua|sql))\n", block)
    return name[1] if name else None


class Reader(Tour):
    """Follows one page in a copy of the tutorial's folder."""

    def __init__(self, folder: pathlib.Path, moontide: str, title: str, command: str) -> None:
        super().__init__(folder, moontide, "", [])
        self.env["MOONTIDE_DATABASE"] = "sqlite:.moontide/dev.db"
        self.title, self.command, self.compares = title, command, True

    def expect(self, good: bool, what: str, detail: str) -> None:
        self.judge(good, f"{self.title}: {what}", "\n" + detail)

    def stop(self) -> None:
        if self.host:
            self.host.terminate()
            self.host.wait()
        self.host = None

    def save(self, name: str, text: str) -> None:
        self.stop()
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_text(text)

    def start(self) -> None:
        if self.host is None:
            self.serve(self.command, r"http://([\d.:]+)\s" + HOSTS[self.command])

    def addressed(self, command: str) -> str:
        return re.sub(ADDRESS, str(self.address), command)

    def catch_up(self) -> None:
        limit = time.monotonic() + WAIT
        while time.monotonic() < limit:
            status = json.loads(self.shell("moontide status --json").stdout)
            if (all(topic["mark"] >= topic["end"] for topic in status["topics"])
                    and not any((consumer["lag"] or {}).get("messages")
                                for consumer in status["consumers"])):
                return
            time.sleep(0.1)

    def converse(self, text: str) -> None:
        for part in re.split(r"^\$ ", text.replace("\\\n", ""), flags=re.MULTILINE)[1:]:
            command, _, wanted = part.partition("\n")
            self.start()
            if not self.compares:  # No output shows that the consumers have caught up.
                self.catch_up()
            limit = time.monotonic() + (WAIT if READS.match(command) else 0)
            wanted = wanted if self.compares else "..."
            while True:
                found = self.shell(self.addressed(command)).stdout
                if matches(wanted, found) or time.monotonic() > limit:
                    break
                time.sleep(0.1)
            self.expect(matches(wanted, found), command, f"wanted:\n{wanted}found:\n{found}")

    def read(self, page: pathlib.Path, service: Service) -> None:
        old_events = len(self.shell("moontide events --json").stdout.splitlines())
        calls = False
        for language, printed in blocks(page):
            calls |= SERVICE in printed
            text = printed.replace(SERVICE, f"127.0.0.1:{service.server_port}")
            if name := file_name(text):
                self.save(name, text)
            elif language == "console":
                self.converse(text)
            elif language == "sh" and text.startswith("moontide dev"):
                self.stop()
                self.serve(text)
            elif language == "sh":
                self.start()
                done = self.shell("set -e\n" + self.addressed(text))
                self.expect(done.returncode == 0, text.splitlines()[0], done.stdout)
            else:
                self.expect(language == "text", "each block can be run", text)
        self.expect(self.passed + self.failed > 0, "the opening runs a command", "")
        limit = time.monotonic() + WAIT
        while calls and not service.requests and time.monotonic() < limit:
            time.sleep(0.1)
        self.stop()
        done = self.shell("moontide run --until-idle")
        self.expect(done.returncode == 0, "all work is done", done.stdout)
        self.expect(calls == bool(service.requests), "the service is called as printed", "")
        events = self.shell("moontide events --json").stdout.splitlines()
        effects = "\n".join(service.requests + events[old_events:])
        self.expect(not OLD_BOOKS.search(effects), "nothing acts on old events", effects)
        status = self.shell("moontide status --json").stdout
        self.expect(json.loads(status)["problems"] == [], "status has no problem", status)

    def read_opening(self, page: pathlib.Path) -> None:
        with Service() as service:
            try:
                self.read(page, service)
            finally:
                service.shutdown()


def together(reader: Reader, pages: list[pathlib.Path]) -> None:
    """The guides build one application, so their scripts must load side by side."""
    settings = []
    for page in pages:
        for _, text in blocks(page):
            if (name := file_name(text)) == "moontide.conf.lua":
                settings.append(text[text.index("{") + 1:text.rindex("}")].rstrip(" ,\n"))
            elif name:
                reader.save(name, text)
    reader.save("moontide.conf.lua", "return {%s\n}" % "\n,".join(["strict = true", *settings]))
    done = reader.shell("moontide check --quiet && moontide test")
    reader.expect(done.returncode == 0, "the scripts load, and the specs pass", done.stdout)


def main(moontide: str, names: list[str]) -> None:
    pages = [ROOT / name for name in names] or sorted(ROOT.glob("docs/guide/*.md"))
    with tempfile.TemporaryDirectory(prefix="moontide-guides-") as work:
        library = pathlib.Path(work) / "library"
        library.mkdir()
        readers = [Reader(library, moontide, "tutorial", "")]
        try:
            readers[0].follow((ROOT / "docs/start/tutorial.md").read_text(encoding="utf-8"))
            readers[0].stop()

            def copy(title: str, command: str) -> Reader:
                folder = shutil.copytree(library, pathlib.Path(work) / str(len(readers)))
                readers.append(Reader(folder, moontide, title, command))
                return readers[-1]

            for page in pages:
                for command in HOSTS:
                    copy(f"{page.name} with {command}", command).read_opening(page)
                # The tutorial returns no book. A further book changes the printed output.
                reader = copy(f"{page.name} after a return", "moontide run")
                reader.script(RETURNED_BOOK)
                reader.compares = False
                reader.read_opening(page)
            together(copy("all guides", ""), pages)
        finally:
            for reader in readers:
                reader.stop()
    failed = sum(reader.failed for reader in readers)
    print(f"{sum(reader.passed for reader in readers)} passed, {failed} failed")
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main(str(pathlib.Path(sys.argv[1]).resolve()), sys.argv[2:])
