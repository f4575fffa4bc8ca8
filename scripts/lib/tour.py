"""Runs docs/start/tutorial.md step by step on one database.

    tour.py MOONTIDE URL CLIENT...

Each command must print the output that the tutorial shows,
except for times and rates. CLIENT are the words of the
database's own client, which takes the place of `sqlite3 .moontide/dev.db`. Ends
with `N passed, N failed`.
"""

import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
WAIT = int(os.environ.get("TOUR_WAIT", "60"))  # seconds
ADDRESS = r"(localhost|127\.0\.0\.1):7780"

# What a reader is told to change, by words of that sentence.
EDITS = [
    ('replace `reject "already on loan"` with '
     '`reject("already on loan", { reader = book.reader })`', "handlers/book.lua",
     [('reject "already on loan"', 'reject("already on loan", { reader = book.reader })')]),
    ("add `since = t.date()` to the fields", "handlers/loans.lua",
     [("overdue = t.boolean()", "overdue = t.boolean(), since = t.date()"),
      ("reader, false\n", "reader, false\n      loan.since = moontide.date.of(event.occurred_at)\n")]),
]

VARIABLE = [
    (r"\d+\.\d s \([\d,]+/s\)", "TIME"),
    (r"[\d.]+ seconds", "TIME"),
    (r"\d{4}-\d\d-\d\d", "DAY"),
]


def plain(text):
    for pattern, word in VARIABLE:
        text = re.sub(pattern, word, text)
    return [line.rstrip() for line in text.strip().splitlines()]


def same(wanted, found):
    """A final ` ...` stands for the rest of the output."""
    wanted, found = "\n".join(plain(wanted)), "\n".join(plain(found))
    return found.startswith(wanted[:-4]) if wanted.endswith(" ...") else wanted == found


class Tour:
    def __init__(self, folder, moontide, url, client):
        self.folder, self.client = folder, client
        self.passed = self.failed = 0
        self.host = self.address = None
        self.env = {name: value for name, value in os.environ.items()
                    if not name.startswith(("MOONTIDE", "LUA_"))}
        self.env["PATH"] = f"{pathlib.Path(moontide).parent}:{self.env['PATH']}"
        self.env["MOONTIDE_LOG_FORMAT"] = "text"  # as on a terminal
        self.env.pop("DATABASE_URL", None)
        self.url = url

    def judge(self, good, title, detail=""):
        self.passed += good
        self.failed += not good
        print(f"{'pass' if good else 'FAIL'} {title}{'' if good else detail}")

    def shell(self, script):
        return subprocess.run(
            ["bash", "-c", script], cwd=self.folder, env=self.env, text=True,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, check=False)

    def serve(self, text, ready=r"http://(\S+).*ready in"):
        """The host in the second terminal, on a free port."""
        log = self.folder / "host.log"
        with log.open("w") as out:
            self.host = subprocess.Popen(
                [*shlex.split(text), "--listen", "127.0.0.1:0",
                 *(["--database", self.url] if self.url else [])], cwd=self.folder, env=self.env,
                stdin=subprocess.DEVNULL, stdout=out, stderr=out)
        self.address = self.printed(ready)[1]

    def printed(self, pattern):
        log = self.folder / "host.log"
        limit = time.monotonic() + WAIT
        while not (found := re.search(pattern, log.read_text(), re.DOTALL)):
            if self.host.poll() is not None or time.monotonic() > limit:
                raise RuntimeError(log.read_text())
            time.sleep(0.05)
        return found

    def script(self, text):
        """A block of commands without output."""
        if text.startswith("export "):
            name, value = text.split()[1].split("=")
            self.env[name] = self.url or value
            return
        if text.startswith("moontide dev"):
            self.serve(text)
            return
        if text.startswith("mkdir -p library"):
            text = text.replace("library/handlers library/spec && cd library", "handlers spec")
        done = self.shell("set -e\n" + text)
        self.judge(done.returncode == 0, text.splitlines()[0], "\n" + done.stdout)
        if saved := re.match(r"cat > (handlers/\S+)", text):
            self.printed(f"saved {saved[1]}.*ready in")

    def session(self, text):
        """Commands behind `$ `, each with what it prints."""
        for part in re.split(r"^\$ ", text.replace("\\\n", ""), flags=re.MULTILINE)[1:]:
            command, _, wanted = part.partition("\n")
            limit = time.monotonic() + WAIT
            while True:
                done = self.shell(re.sub(ADDRESS, lambda _: self.address, command))
                good = same(wanted, done.stdout)
                # A reader is slower than the running host.
                if good or not self.host or time.monotonic() > limit:
                    break
                time.sleep(0.1)
            self.judge(good, command,
                       f"\nwanted:\n{wanted}\nfound:\n{done.stdout}")

    def edit(self, name, changes):
        path = self.folder / name
        text = path.read_text()
        for old, new in changes:
            self.judge(old in text, f"change of {name}", f": no {old}")
            text = text.replace(old, new, 1)
        path.write_text(text)

    def follow(self, page):
        told = 0
        for part in re.split(r"^(```\w*\n.*?^```\n)", page, flags=re.MULTILINE | re.DOTALL):
            block = re.match(r"```(\w*)\n(.*)^```\n", part, re.MULTILINE | re.DOTALL)
            if block is not None:
                (self.script if block[1] == "sh" else self.session)(block[2])
                continue
            prose = " ".join(part.split())
            for words, name, changes in EDITS:
                if words in prose:
                    told += 1
                    self.edit(name, changes)
            for query in re.findall(r"`sqlite3 .moontide/dev.db '(.*?)'`", prose):
                client = shlex.join(self.client or ["sqlite3", ".moontide/dev.db"])
                found = self.shell(f"echo '{query};' | {client}").stdout
                self.judge("Ada" in found, query, f"\n{found}")
        self.judge(told == len(EDITS), "every change was told")


def main():
    moontide, url, *client = sys.argv[1:]
    section = (ROOT / "docs/start/tutorial.md").read_text()
    with tempfile.TemporaryDirectory(prefix="moontide-tour-") as folder:
        tour = Tour(pathlib.Path(folder), moontide, url, client)
        try:
            tour.follow(section)
        finally:
            if tour.host:
                tour.host.terminate()
                tour.host.wait()
    print(f"{tour.passed} passed, {tour.failed} failed")
    sys.exit(1 if tour.failed else 0)


if __name__ == "__main__":
    main()
