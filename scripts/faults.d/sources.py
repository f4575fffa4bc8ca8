"""Real third-party writers fill their own stores while hosts are killed and the source crashes.

`moontide new --from` declares each source. The read models are in another database.
"""

import collections
import datetime
import itertools
import json
import pathlib
import random
import shutil
import subprocess
import threading
import time
from collections.abc import Callable
from typing import Any

from campaigns import Host, end_well, kill
from databases import DEADLINE, comes_true, fail, wait_until
from sources_writers import PARTS, Store, Writer

LANES, STREAM_EVENTS = 3, 20
LONG_SECONDS = 0.5
ROLLBACK_EVERY, LONG_EVERY = 5, 7  # transactions
CRASH_EVERY = 4  # kills
SETTINGS = """return {{ workers = {workers}, stop_timeout = "90s",
  databases = {{ store = "{url}" }},
  lease = {{ duration = "2s", heartbeat = "200ms", rebalance = "200ms" }},
  retry = {{ attempts = 1000, delay = "1ms", max_delay = "5ms" }} }}
"""

Rule = Callable[[str, bool, str], None]


class Traffic:
    """Concurrent writers, and the outcome of each event's transaction where it is known."""

    def __init__(self, connect: Callable[[], Writer], log: pathlib.Path) -> None:
        self.connect, self.log = connect, log
        self.numbers = itertools.count(1)
        self.committed: dict[int, float] = {}  # with the time of the commit
        self.rolled_back: set[int] = set()
        self.long: set[int] = set()
        self.stopped = threading.Event()
        self.threads: list[threading.Thread] = []

    def open(self) -> Writer:
        limit = time.monotonic() + DEADLINE
        while not (writer := self.connect()).ready():
            writer.close()
            if time.monotonic() > limit:
                fail(f"a writer does not start; the end of {self.log}:\n"
                     + self.log.read_text(errors="replace")[-2000:])
            time.sleep(0.2)
        return writer

    def start(self, chance: random.Random) -> None:
        # The writers start one by one, because each of them creates the tables.
        for lane, writer in enumerate([self.open() for _ in range(LANES)]):
            self.threads.append(threading.Thread(
                target=self.write, args=(lane, writer, random.Random(chance.random())),
                daemon=True))
            self.threads[-1].start()

    def write(self, lane: int, writer: Writer, chance: random.Random) -> None:
        """Each lane has its own category, because Message DB serializes the writers of one."""
        stream, version = 0, 0
        for turn in itertools.count(lane):
            if self.stopped.wait(chance.uniform(0, 0.02)):
                break
            numbers = [next(self.numbers) for _ in range(chance.randint(1, 3))]
            word = "commit" if turn % ROLLBACK_EVERY else "rollback"
            alive = writer.insert(f"lane{lane}-{stream}", version, numbers)
            if alive and turn % LONG_EVERY == 0:
                self.long.update(numbers)
                time.sleep(LONG_SECONDS)
            if not (alive and writer.end(word)):
                # The outcome is unknown, and so is the stream's version.
                writer.close()
                writer, version = self.open(), STREAM_EVENTS
            elif word == "commit":
                self.committed.update(dict.fromkeys(numbers, time.monotonic()))
                version += len(numbers)
            else:
                self.rolled_back.update(numbers)
            if version >= STREAM_EVENTS:
                stream, version = stream + 1, 0
        writer.close()

    def await_more(self, count: int) -> None:
        wanted = len(self.committed) + count
        wait_until(lambda: len(self.committed) >= wanted, f"the writers commit; see {self.log}")

    def stop(self) -> None:
        self.stopped.set()
        wait_until(lambda: not any(thread.is_alive() for thread in self.threads), "the writers end")


class Campaign:
    def __init__(self, rule: Rule, store: Store, source: Any, host: Host) -> None:
        self.rule, self.store, self.source, self.host = rule, store, source, host
        self.began = time.time()

    def applied(self) -> dict[str, list[list[Any]]]:
        """Each key's position, sequence, number, type and time, in the order of application."""
        return {str(key): json.loads(state)["rows"] for key, state
                in self.host.query("SELECT read_model_id, state FROM ledger")}

    def numbers(self) -> dict[int, int]:
        """The position of each applied number."""
        return {row[2]: row[0] for rows in self.applied().values() for row in rows}

    def letters(self) -> dict[int, str]:
        """Includes the rows that wait for a retry because their host was killed."""
        return dict(self.host.query(
            "SELECT m.message_position, coalesce(m.failure_reason, 'waits')"
            " FROM CONSUMER_UNDELIVERED_MESSAGES AS m JOIN CONSUMERS AS c ON c.id = m.consumer_id"
            " WHERE c.consumer_name = 'ledger'"))

    def has_finished(self, rows: int) -> bool:
        letters = self.letters()
        return (all(reason.startswith("late") for reason in letters.values())
                and len(self.numbers()) + len(letters) >= rows)

    def progress(self) -> int:
        return int(self.host.query(
            "SELECT coalesce(sum(position), 0) FROM CONSUMER_CHECKPOINTS")[0][0])

    def disturb(self, traffic: Traffic, kills: int, chance: random.Random) -> Any:
        """Returns the running host. Each fault hits a host that has just applied rows."""
        runner, hit, crashes, survived = self.host.start("run"), 0, 0, 0

        def await_progress() -> None:
            before = self.progress()
            traffic.await_more(20)
            if not comes_true(lambda: self.progress() > before, DEADLINE):
                runner.give_up("applies nothing")

        for number in range(kills):
            await_progress()
            if number % CRASH_EVERY == 1 and self.source.name != "sqlite":
                self.source.crash()
                await_progress()
                crashes, survived = crashes + 1, survived + (runner.poll() is None)
            time.sleep(chance.uniform(0, 0.2))
            hit += kill(runner)
            runner = self.host.start("run")
        self.rule("working hosts were killed", hit == kills, f"{hit} of {kills}")
        if crashes:
            self.rule("hosts outlived the source's crashes", survived == crashes,
                      f"{survived} of {crashes}")
        return runner

    def commit_late(self, traffic: Traffic) -> int:
        """Keeps a transaction open until a later row is applied, and returns its number."""
        writer, number = traffic.open(), next(traffic.numbers)
        if not writer.insert("late-1", 0, [number]):
            fail(f"the late writer failed; see {traffic.log}")
        later = next(traffic.numbers)
        wait_until(lambda: max(self.numbers(), default=0) > later, "the gap has settled")
        writer.end("commit")
        writer.close()
        return number

    def judge(self, traffic: Traffic, late_number: int | None) -> None:
        rows = sorted(self.source.query(self.store.rows), key=lambda row: int(row[1]))
        comes_true(lambda: self.has_finished(len(rows)), DEADLINE)
        applied, numbers, letters = self.applied(), self.numbers(), self.letters()
        expected = collections.defaultdict(list)
        for key, position in rows:
            if position not in letters:
                expected[str(key)].append(position)
        self.rule("every committed row is applied once, in order per key",
                  {key: [row[0] for row in list_] for key, list_ in applied.items()} == expected,
                  f"{len(numbers)} of {len(rows)} rows, {len(expected)} keys")
        if late_number is None:
            self.rule("there is no dead letter", not letters, str(len(letters)))
        else:
            # A stalled machine can make other commits late too.
            self.rule("a late row is a dead letter", late_number not in numbers
                      and any(key == "late-1" and at in letters for key, at in rows)
                      and all(reason.startswith("late") for reason in letters.values()),
                      str(len(letters)))
        self.rule("handlers saw the committed payloads, and none that was rolled back",
                  len(traffic.committed.keys() - numbers.keys()) <= max(len(letters) - 1, 0)
                  and bool(traffic.rolled_back) and not traffic.rolled_back & numbers.keys(),
                  f"{len(traffic.committed)} committed, {len(traffic.rolled_back)} rolled back")
        self.judge_overtaking(traffic, numbers)
        self.judge_fields(applied, whole=len(letters) <= 1)

    def judge_overtaking(self, traffic: Traffic, numbers: dict[int, int]) -> None:
        order = sorted(numbers.keys() & traffic.committed.keys(), key=numbers.__getitem__)
        overtaken = sum(traffic.committed[low] > traffic.committed[high] + LONG_SECONDS / 2
                        for low, high in itertools.pairwise(order))
        self.rule("long transactions committed" + " after later positions" * self.store.overtakes,
                  bool(traffic.long & numbers.keys())
                  and (overtaken > 0 or not self.store.overtakes),
                  f"{overtaken} were overtaken")

    def judge_fields(self, applied: dict[str, list[list[Any]]], whole: bool) -> None:
        def is_right(index: int, row: list[Any]) -> bool:
            at = datetime.datetime.fromisoformat(row[4]).timestamp()
            return ((row[1] == index or not whole) and row[3] in self.store.types
                    and (self.began - 1 <= at <= time.time() if self.store.timed else at == 0))

        wrong = [row for rows in applied.values() for index, row in enumerate(rows)
                 if not is_right(index, row)]
        self.rule("the layout gives each event its sequence, type and time", not wrong,
                  str(wrong[:3]) if wrong else "")


def run(rule: Rule, program: pathlib.Path, folder: pathlib.Path, store: Store, source: Any,
        own: Any, chance: random.Random, kills: int) -> None:
    folder.mkdir(parents=True)
    (folder / "writer.log").touch()
    application = folder / "application"
    host = Host(program, application, own)
    campaign = Campaign(rule, store, source, host)
    traffic = Traffic(store.prepare(source, folder), folder / "writer.log")
    traffic.start(chance)
    traffic.await_more(10)

    found = json.loads(subprocess.run([program, "new", application, "--json", "--from", source.url],
                                      check=True, stdout=subprocess.PIPE).stdout)["source"]
    tested = subprocess.run([program, "test"], cwd=application, check=False, capture_output=True)
    rule("new --from recognizes the store, and its spec passes",
         found["layout"] == store.layout and tested.returncode == 0
         and {entry["type"] for entry in found["types"]} == set(store.types), found["table"])
    shutil.copy(PARTS / "ledger.lua", application / "handlers")
    (application / "moontide.conf.lua").write_text(
        SETTINGS.format(workers=1 if own.name == "sqlite" else 2, url=source.url), encoding="utf-8")
    host.run("schema", "upgrade")

    runner = campaign.disturb(traffic, kills, chance)
    late_number = campaign.commit_late(traffic) if source.name == "mysql" else None
    traffic.stop()
    campaign.judge(traffic, late_number)
    rule("SIGTERM ends the host with 0", end_well(runner) == 0, "")
