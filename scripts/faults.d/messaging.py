"""Two hosts relay, route and receive numbered messages while processes and servers fail.

The verdict comes from the broker, read by another client, and from a projection after the inboxes.
"""

import collections
import contextlib
import json
import os
import pathlib
import random
import shlex
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from typing import Any

from campaigns import Host, end_well, kill
from databases import DEADLINE, ROOT, comes_true, scripts_servers, wait_until
from processes import Tracked
from witnesses import Witnesses

WITNESSES = Witnesses("Numbered")
BROKERS = ("redis", "nats", "rabbitmq", "kafka")
PATHS = ("relayed", "routed")
KEYS, EVENTS_PER_FAULT = 50, 150
SETTINGS = """return { workers = 1, stop_timeout = "90s", inbox = { batch = 20 },
  brokers = { %s = { url = "%s", options = { %s } } },
  lease = { duration = "1s", heartbeat = "200ms", rebalance = "200ms" },
  retry = { attempts = 1000, delay = "1ms", max_delay = "5ms" } }
"""
CLAIMED = "FROM OUTBOX WHERE status = 'processing'"

Rule = Callable[[str, bool, str], None]


class Broker:
    def __init__(self, name: str) -> None:
        self.name = name
        self.prefix = f"faults{time.time_ns()}"
        self.url = self.variable("URL")
        self.scheme = self.url.partition(":")[0]
        self.audit = ".audit" if name == "rabbitmq" else ""
        self.sdks = "" if name != "nats" else subprocess.check_output(
            ["/usr/bin/python3", ROOT / "scripts/servers.d/downloads.py", "sdks"], text=True)
        for topic in {path + suffix for path in PATHS for suffix in ("", self.audit)}:
            self.client("create", topic)

    def variable(self, key: str) -> str:
        words = shlex.split(scripts_servers("env", self.name))
        return dict(w.split("=", 1) for w in words if "=" in w)[f"{self.name.upper()}_{key}"]

    def client(self, action: str, topic: str) -> bytes:
        return subprocess.check_output(
            ["/usr/bin/python3", ROOT / "spec/support/broker_client.py", self.url, action,
             self.prefix + topic], env={**os.environ, "PYTHONPATH": self.sdks.strip()})

    @contextlib.contextmanager
    def frozen(self) -> Iterator[None]:
        group = int(self.variable("GROUP_PID"))
        os.killpg(group, signal.SIGSTOP)
        try:
            yield
        finally:
            os.killpg(group, signal.SIGCONT)


class Campaign:
    def __init__(self, host: Host, broker: Broker, chance: random.Random) -> None:
        self.host, self.broker, self.chance = host, broker, chance
        self.database = host.database
        self.sent: collections.Counter[str] = collections.Counter()  # by key
        self.hits: collections.Counter[str] = collections.Counter()  # by fault
        self.codes: list[int] = []
        host.run("schema", "upgrade")
        self.running = [host.start("run"), host.start("run")]

    def count(self, rest: str) -> int:
        return int(self.host.query("SELECT count(*) " + rest)[0][0])

    def feed(self) -> None:
        path = self.host.folder / "events.ndjson"
        with open(path, "w", encoding="utf-8") as out:
            for _ in range(EVENTS_PER_FAULT):
                key = f"k{self.chance.randrange(KEYS)}"
                self.sent[key] += 1
                print(json.dumps({"id": f"{key}/{self.sent[key]}", "aggregate_type": "thing",
                                  "aggregate_id": key, "type": "Numbered",
                                  "payload": {"key": key, "n": self.sent[key]}}), file=out)
        self.host.append(path)

    def backlog(self) -> int:
        return len(PATHS) * self.sent.total() - self.count("FROM EVENT_CAPTURE_RECORDS")

    def feed_until_arriving(self) -> bool:
        """Returns whether messages are still on their way."""
        before = self.count("FROM EVENT_CAPTURE_RECORDS")
        self.feed()
        wait_until(lambda: self.count("FROM EVENT_CAPTURE_RECORDS") > before, "messages arrive")
        time.sleep(self.chance.uniform(0, 0.01))
        return self.backlog() > 0

    def feed_until_claimed(self) -> None:
        self.feed()
        wait_until(lambda: self.count(CLAIMED), "rows are claimed")

    def replace(self, count: int) -> None:
        for process in self.running[:count]:
            if not kill(process):
                self.codes.append(process.returncode)
        self.running[:count] = [self.host.start("run") for _ in range(count)]

    def signal_first(self, number: int) -> None:
        supervisor = Tracked(self.running[0].pid)
        supervisor.signal(number)
        for pid in supervisor.children():
            Tracked(pid).signal(number)

    # Each fault returns whether it met the situation that it aims at.

    def kill_host(self) -> bool:
        busy = self.feed_until_arriving()
        self.replace(1)
        return busy

    def kill_worker(self) -> bool:
        busy = self.feed_until_arriving()
        workers = Tracked(self.running[0].pid).workers()
        return any([Tracked(pid).signal(signal.SIGKILL) for pid in workers]) and busy

    def kill_before_confirmation(self) -> bool:
        with self.broker.frozen():
            self.feed_until_claimed()
            self.replace(2)
            return self.count(CLAIMED) > 0

    def kill_before_inbox_commit(self) -> bool:
        with self.broker.frozen():
            self.feed_until_claimed()
            lock = self.database.hold_writers("MOONTIDE_INBOX")
        with contextlib.closing(lock):
            time.sleep(0.3)
            self.replace(2)
            return self.backlog() > 0

    def kill_before_inbox_acknowledgement(self) -> bool:
        with self.broker.frozen():
            self.feed_until_claimed()
            lock = self.database.hold_writers("MOONTIDE_INBOX")
        time.sleep(0.3)
        with self.broker.frozen():
            before = self.backlog()
            lock.close()
            committed = comes_true(lambda: self.backlog() < before, 1)
            self.replace(2)
        return bool(committed)

    def stop_past_claim(self) -> bool:
        with self.broker.frozen():
            self.feed_until_claimed()
            self.signal_first(signal.SIGSTOP)
        time.sleep(1.5)  # longer than a send, so the remaining claims are the stopped host's
        claims = set(self.host.query("SELECT claim_token " + CLAIMED))
        # On SQLite, the stopped host may hold the write lock.
        taken = comes_true(
            lambda: claims.isdisjoint(self.host.query("SELECT claim_token " + CLAIMED)), 10)
        self.signal_first(signal.SIGCONT)
        return bool(claims and taken)

    def broker_outage(self) -> bool:
        """Lasts about 30 times the publishers' retry budget."""
        self.feed_until_arriving()
        scripts_servers("kill", self.broker.name)
        self.feed()
        time.sleep(1)
        reported = self.count("FROM MOONTIDE_OUTBOX_PUBLISHERS WHERE outage IS NOT NULL") > 0
        scripts_servers("start", self.broker.name)
        return reported

    def database_crash(self) -> bool:
        with self.broker.frozen():
            self.feed_until_claimed()
            self.database.crash()
        return self.backlog() > 0

    def disturb(self, rule: Rule, count: int) -> None:
        faults = [self.kill_host, self.kill_worker, self.kill_before_confirmation,
                  self.kill_before_inbox_commit, self.kill_before_inbox_acknowledgement,
                  self.stop_past_claim, self.broker_outage]
        if self.database.name != "sqlite":
            faults.append(self.database_crash)
        schedule = (faults * count)[:max(count, len(faults))]
        self.chance.shuffle(schedule)
        # A kind of fault that has always missed gets more attempts.
        for number, fault in enumerate(schedule + faults * 10):
            if number >= len(schedule) and self.hits[fault.__name__]:
                continue
            allowed = self.chance.choice((0, 2 * EVENTS_PER_FAULT))
            if not comes_true(lambda: self.backlog() <= allowed, DEADLINE):
                break
            self.chance.shuffle(self.running)
            self.hits[fault.__name__] += fault()
        rule(f"{len(schedule)} faults, and every kind met messages in transit",
             all(self.hits[fault.__name__] for fault in faults),
             ", ".join(f"{hits} {name}" for name, hits in sorted(self.hits.items())))

    def effects(self) -> dict[str, list[int]]:
        return {key: json.loads(state)["numbers"]
                for key, state in self.host.query("SELECT read_model_id, state FROM effects")}

    def judge(self, rule: Rule) -> None:
        unsent = "FROM OUTBOX WHERE status <> 'published'"
        total = len(PATHS) * self.sent.total()
        comes_true(lambda: not self.count(unsent) and self.backlog() <= 0
                   and sum(map(len, self.effects().values())) >= total, DEADLINE)
        WITNESSES.catch_up(self.host.query)
        self.codes += [end_well(process) for process in self.running]
        WITNESSES.judge(rule, self.host.query)
        wanted = {key: list(range(1, last + 1)) for key, last in self.sent.items()}
        effects = self.effects()
        for path in PATHS:
            messages = json.loads(self.broker.client("read", path + self.broker.audit))
            first: dict[str, dict[int, None]] = collections.defaultdict(dict)
            for payload in (json.loads(message["body"]) for message in messages):
                first[payload["key"]][payload["n"]] = None
            rule(f"{path}: the broker received every message",
                 {key: sorted(numbers) for key, numbers in first.items()} == wanted,
                 f"{self.sent.total()} messages, {len(messages)} deliveries")
            wrong = [key for key, numbers in first.items() if list(numbers) != sorted(numbers)]
            rule(f"{path}: first deliveries are in order per key", not wrong, " ".join(wrong))
            applied = {key: effects.get(f"{path}/{key}", []) for key in wanted}
            wrong = [key for key in wanted if sorted(applied[key]) != wanted[key]]
            rule(f"{path}: each message had one effect after the inbox", not wrong, " ".join(wrong))
            wrong = [key for key, numbers in applied.items() if numbers != sorted(numbers)]
            rule(f"{path}: the effects are in order per key", not wrong, " ".join(wrong))
        dropped = self.host.query("SELECT sum(duplicate_count) FROM MOONTIDE_INBOX_STATE")[0][0]
        rule("the inboxes met duplicates", bool(dropped), str(dropped))
        left = [self.count(rest) for rest in (unsent, "FROM MOONTIDE_INBOX_LETTERS",
                                              "FROM CONSUMER_UNDELIVERED_MESSAGES")]
        rule("nothing is parked, unsent or a dead letter", not any(left), str(left))
        if any(left):  # the database is dropped next
            for table in ("MOONTIDE_INBOX_LETTERS", "CONSUMER_UNDELIVERED_MESSAGES", "CONSUMERS"):
                print(table, *self.host.query("SELECT * FROM " + table)[:100], sep="\n")
        rule("hosts exit only on request, with status 0", self.codes == [0, 0], str(self.codes))


def run(rule: Rule, program: pathlib.Path, folder: pathlib.Path, database: Any,
        chance: random.Random, count: int, broker_name: str) -> None:
    scripts_servers("start", broker_name)
    try:
        broker = Broker(broker_name)
        script = (ROOT / "scripts/faults.d/messaging.lua").read_text(encoding="utf-8")
        options = '["session.timeout.ms"] = "6000"' if broker_name == "kafka" else ""
        (folder / "handlers").mkdir(parents=True)
        (folder / "handlers/messaging.lua").write_text(
            script.replace("${scheme}", broker.scheme).replace("${prefix}", broker.prefix))
        (folder / "moontide.conf.lua").write_text(SETTINGS % (broker.scheme, broker.url, options))
        WITNESSES.install(folder)
        campaign = Campaign(Host(program, folder, database), broker, chance)
        campaign.disturb(rule, count)
        campaign.judge(rule)
    finally:
        scripts_servers("stop", broker_name)
