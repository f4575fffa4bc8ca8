"""Erasures beside two busy hosts, with kill -9 of the command and of the hosts."""

import base64
import collections
import contextlib
import fnmatch
import functools
import hmac
import http.client
import json
import pathlib
import random
import re
import shutil
import subprocess
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from campaigns import Host, end_well, kill
from databases import DEADLINE, fail, lease_duration, wait_until

OTHERS, HISTORY, CHUNK = 40, 200, 5
PER_ROUND = 120  # the most events of others; more would make each rebuild slower than the last
KEYED = ("people", "shops", "mirror", "directory", "census", "origins", "sightings", "picky")
REBUILT = ("people", "letters")
USED = ("MOONTIDE_INBOX", "MOONTIDE_SAGA_ASSOCIATIONS", "MOONTIDE_OUTBOX_DELAYS",
        "MOONTIDE_JOBS WHERE stack_trace IS NOT NULL", "census", "origins")
SECRET = b"the secret of the forget campaign"
SETTINGS = """return { workers = 1, batch = 20, stop_timeout = "90s", reload = { watch = false },
  secrets = { hooks = "whsec_""" + base64.b64encode(SECRET).decode() + """" },
  lease = { duration = "LEASE", heartbeat = "100ms", rebalance = "100ms" },
  outbox = { relay = true },
  poll = { max_interval = "20ms" }, retry = { attempts = 1000, delay = "1ms", max_delay = "5ms" } }
"""
LETTERS = ("CREATE TABLE IF NOT EXISTS letters"
           " (customer VARCHAR(99) PRIMARY KEY, name VARCHAR(99));\n")
TABLES = {
    "sqlite": "SELECT name FROM sqlite_schema WHERE type = 'table'",
    "postgres": "SELECT tablename FROM pg_tables WHERE schemaname = current_schema()",
    "mysql": "SELECT table_name FROM information_schema.tables WHERE table_schema = database()",
}
# The rows that hosts have still to process. A dead letter and the messages behind it stay.
BUSY = """SELECT (SELECT count(*) FROM MOONTIDE_JOBS WHERE status <> 'done')
  + (SELECT count(*) FROM OUTBOX WHERE outbox_route = 'sent' AND status <> 'published')"""

Rule = Callable[[str, bool, str], None]


def marker(subject: str) -> str:
    return f"MARK-{subject}-"


def event(number: int, customer: str, text: str, stays: bool = False) -> dict[str, Any]:
    """Every third event has the old revision."""
    name, email, shop = f"{text}name {number} é\"", f"{text}mail", f"S-{number % 7 % 3}"
    payload: dict[str, Any] = {"client": customer, "label": name, "mail": email, "shop": shop}
    if number % 3 or stays:
        payload = {"customer": customer, "name": name, "email": email, "shop": shop, "stays": stays}
    return {"id": number, "aggregate_type": "customer", "aggregate_id": customer, "type": "Named",
            "revision": int("name" in payload), "payload": payload, "metadata": {"ip": f"{text}ip"}}


class Campaign:
    def __init__(self, hosts: list[Host], chance: random.Random) -> None:
        self.hosts, self.host, self.chance = hosts, hosts[0], chance
        self.others: list[dict[str, Any]] = []
        self.allowed = 0  # the writer pauses at this many of them
        self.done = threading.Event()
        self.kills: collections.Counter[str] = collections.Counter()
        self.reports: dict[str, Any] = {}
        self.took = 0.3  # seconds of the latest erasure
        self.append_others(HISTORY)
        self.host.run("run", "--until-idle")
        self.running = [self.start(host) for host in hosts]

    @staticmethod
    def start(host: Host) -> Any:
        return host.start("run", "--listen=127.0.0.1:0", quiet=False)

    def post(self, inbox: str, message_id: str, body: str) -> bool:
        """Sends a signed webhook. False if it must be sent again."""
        process = self.running[0]
        port = re.search(rb"listening on http://[\d.]+:(\d+)",
                         process.path.read_bytes()[process.begin:])
        if port is None:
            return False
        now = str(int(time.time()))
        signature = hmac.digest(SECRET, f"{message_id}.{now}.{body}".encode(), "sha256")
        connection = http.client.HTTPConnection("127.0.0.1", int(port[1]), timeout=DEADLINE)
        with contextlib.closing(connection):
            connection.request("POST", f"/inbox/{inbox}", body, {
                "Content-Type": "application/json", "webhook-id": message_id,
                "webhook-timestamp": now,
                "webhook-signature": "v1," + base64.b64encode(signature).decode()})
            response = connection.getresponse()
            if response.status not in (200, 503):
                fail(f"inbox {inbox}: {response.status} {response.read().decode()}")
            return response.status == 200

    def receive(self, subject: str, person: dict[str, str]) -> None:
        """No saga has the second ticket, so that reply becomes a dead letter."""
        for inbox, kind, ticket in (("replies", "Replied", "T"), ("replies", "Replied", "U"),
                                    ("visits", "Seen", "V")):
            body = json.dumps({"type": kind, "data": {**person, "ticket": f"{ticket}-{subject}"}})
            wait_until(functools.partial(self.post, inbox, f"{ticket}-{subject}", body),
                       "the inbox stores a message")

    def rebuild(self, subject: str) -> None:
        """Starts side-by-side rebuilds once the live tables hold the marker."""
        for name in REBUILT:
            wait_until(functools.partial(self.holds, name, subject), f"{name} has the subject")
        for name in REBUILT:
            self.call("rebuild", name, "--side-by-side", "--restart")

    def holds(self, table: str, subject: str) -> bool:
        return marker(subject) in str(self.host.query(f"SELECT name FROM {table}"))

    def erase(self, subject: str) -> bool:
        """False while a side-by-side rebuild is an obstacle."""
        began = time.monotonic()
        report = json.loads(self.call("forget", subject, "--json", codes=(0, 3)))
        if any("side-by-side" not in entry["reason"] for entry in report["obstacles"]):
            fail(f"obstacles: {report['obstacles']}")
        self.kills["refused"] += report["refused"]
        self.reports[subject], self.took = report, time.monotonic() - began
        if report["refused"]:  # the attempt has held the locks that the rebuild needs
            time.sleep(2 * self.took)
        return not report["refused"]

    def append(self, name: str, events: list[dict[str, Any]]) -> None:
        path = self.host.folder / f"{name}.ndjson"
        path.write_text("\n".join(map(json.dumps, events)))
        self.host.append(path)

    def append_others(self, count: int) -> None:
        first = len(self.others)
        events = [event(n, f"other-{n % OTHERS}", f"plain-{n % OTHERS}-")
                  for n in range(first, first + count)]
        self.append("others", events)
        self.others += events

    def write(self) -> None:
        while not self.done.wait(0.1):
            if len(self.others) < self.allowed:
                self.append_others(CHUNK)

    def call(self, *words: str, codes: tuple[int, ...] = (0,)) -> str:
        result = subprocess.run(self.host.command(*words), capture_output=True, text=True,
                                timeout=DEADLINE, check=False)
        if result.returncode not in codes:
            fail(f"{words}: exit code {result.returncode}\n{result.stdout}{result.stderr}")
        return result.stdout

    def state(self, subject: str) -> str:
        rows = self.host.query(
            f"SELECT state FROM MOONTIDE_ERASURES WHERE subject_value = '{subject}'")
        return str(rows[0][0]) if rows else "unrecorded"

    def forget(self, number: int) -> None:
        """The hosts are still applying the subject's last events when the erasure starts."""
        subject = f"subject{number}"
        self.allowed = len(self.others) + PER_ROUND
        events = [event(10**6 + 100 * number + n, subject, marker(subject), number % 2 == n == 1)
                  for n in range(40)]
        self.append(subject, events[:10])
        self.call("command", "customer", subject, "repeat_name", json.dumps({"customer": subject}))
        self.call("command", "customer", subject, "ask", "--id",
                  f"00000000-0000-7000-8000-{number:012}", codes=(3,))
        person = {"customer": subject, "name": f"{marker(subject)}alias é\"",
                  "email": f"{marker(subject)}address"}
        for code in (0, 3):
            self.call("decide", "claim", json.dumps(person), "--id",
                      f"00000000-0000-7000-9{code:03}-{number:012}", codes=(code,))
        self.receive(subject, person)
        self.append(subject, events)
        if number % 3 == 2:
            self.rebuild(subject)
        else:
            process = self.host.start("forget", subject)
            wait_until(lambda: self.state(subject) != "unrecorded" or process.poll() is not None,
                       "the request is recorded")
            time.sleep(self.chance.uniform(0, self.took / 2) if self.kills["pending"] else 0)
            kill(process)
            self.kills[self.state(subject)] += 1
        if number % 2 == 0:
            which = self.chance.randrange(2)
            self.kills["hosts" if kill(self.running[which]) else "exited"] += 1
            self.running[which] = self.start(self.hosts[which])
        wait_until(lambda: self.erase(subject), "the erasure has no obstacle")
        self.append(subject, events)
        self.receive(subject, person)

    def disturb(self, rule: Rule, rounds: int) -> None:
        with ThreadPoolExecutor() as pool:
            writer = pool.submit(self.write)
            try:
                for number in range(rounds + 10):
                    if number < rounds or not self.kills["pending"]:
                        self.forget(number)
            finally:
                self.done.set()
            writer.result()
        rule("erasures were killed before they ended, and hosts too",
             self.kills["pending"] > 0 and self.kills["hosts"] > 0, str(dict(self.kills)))
        codes = [end_well(process) for process in self.running]
        rule("hosts exit only on request, with status 0",
             codes == [0, 0] and not self.kills["exited"], str(codes))

    def drain(self) -> None:
        def is_idle() -> bool:
            self.call("run", "--until-idle", codes=(0, 75))
            return bool(self.host.query(BUSY)[0][0] == 0)
        wait_until(is_idle, "the hosts have nothing to do")

    def dump(self) -> dict[str, str]:
        names = [row[0] for row in self.host.query(TABLES[self.host.database.name])]
        return {name.lower(): str(self.host.query(f"SELECT * FROM {name}")) for name in names}

    def holders(self) -> dict[str, set[str]]:
        dump = self.dump()
        return {subject: {name for name, rows in dump.items() if marker(subject) in rows}
                for subject in self.reports}

    def judge_copies(self, rule: Rule) -> None:
        holders = self.holders()
        (self.host.folder / "reports.json").write_text(json.dumps(self.reports, indent=2))
        unreported = {
            subject: sorted(tables) for subject, report in self.reports.items()
            if (tables := [name for name in holders[subject] if not any(
                fnmatch.fnmatch(name, entry["table"].lower())
                for entry in report["remaining"] if entry["table"])])}
        rule("the dump has a marker only where the report says so", not unreported,
             str(unreported or sorted(set().union(*holders.values()))))
        places = {e["place"] for report in self.reports.values() for e in report["erased"]}
        rule("copies were erased", {"events", "snapshots", "command-results"} <= places,
             ", ".join(sorted(places)))
        unused = [table for table in USED if not self.host.query(f"SELECT 1 FROM {table} LIMIT 1")]
        rule("the features left rows in their tables", not unused, " ".join(unused))
        self.call("forget", "--resume")
        self.drain()
        kept = [name for name in self.dump() if "__" in name]
        rule("the erasures have dropped the kept tables", not kept, " ".join(kept))
        waiting = {"outbox", "moontide_outbox_delays", "saga_instances", "saga_deadlines",
                   "moontide_saga_associations"}
        wrong = {subject: tables for number, (subject, tables) in enumerate(self.holders().items())
                 if not tables <= (waiting if number % 2 else set())}
        rule("after --resume, only unsent messages and active sagas have one", not wrong,
             str(wrong or ""))
        rule("a further run changes nothing", not any(
            json.loads(self.call("forget", subject, "--json"))["erased"]
            for subject in self.reports), "")

    def judge(self, rule: Rule) -> None:
        self.drain()
        self.judge_copies(rule)
        stored = self.host.query(
            f"SELECT {self.host.database.name == 'mysql' and 'hex' or ''}(payload), metadata"
            " FROM EVENT_STORE WHERE aggregate_id LIKE 'other-%' ORDER BY global_position")
        if self.host.database.name == "mysql":  # its client would escape backslashes
            stored = [(bytes.fromhex(payload).decode(), metadata) for payload, metadata in stored]
        rule("other subjects' events are unchanged byte for byte",
             stored == [(json.dumps(e["payload"]), json.dumps(e["metadata"])) for e in self.others],
             f"{len(stored)} events")
        announced = self.host.query("SELECT count(*), count(DISTINCT aggregate_id) FROM EVENT_STORE"
                                    " WHERE event_type = 'subject.Forgotten'")[0]
        rule("each subject was announced", announced[1] == len(self.reports), str(announced))
        rule("no surviving key got a tombstone", not self.host.query(
            "SELECT id FROM READ_MODEL_CAPTURE_RECORDS WHERE deleted"), "")
        differs = [name for name in (*KEYED, "letters")
                   if json.loads(self.call("diff", name, "--json", codes=(0, 2)))["differs"]]
        rule("diff finds no difference", not differs, " ".join(differs))
        rule("the command logged no subject",
             "subject0" not in (self.host.folder / "forget.log").read_text(), "")


def run(rule: Rule, program: pathlib.Path, folder: pathlib.Path, database: Any,
        chance: random.Random, rounds: int) -> None:
    hosts = [Host(program, folder / name, database) for name in ("first", "second")]
    lease = lease_duration(database.name, "1s")
    for host in hosts:
        (host.folder / "handlers").mkdir(parents=True)
        (host.folder / "moontide.conf.lua").write_text(SETTINGS.replace("LEASE", lease))
        (host.folder / "letters.sql").write_text(LETTERS)
        shutil.copy(pathlib.Path(__file__).with_suffix(".lua"), host.folder / "handlers")
    campaign = Campaign(hosts, chance)
    campaign.disturb(rule, rounds)
    campaign.judge(rule)
