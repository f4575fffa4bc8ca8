"""Eight writers share a few tags while they and the hosts are killed: decisions, aggregate
commands, imports and moontide_append. decisions_judge.py then checks every decision."""

import collections
import contextlib
import http.client
import json
import pathlib
import random
import re
import shutil
import sqlite3
import subprocess
import time
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import campaigns
import decisions_judge
from databases import DEADLINE, fail, wait_until

HERE = pathlib.Path(__file__).resolve().parent
COURSES, STUDENTS = 3, 5
PER_GENERATION = 150  # writes; new tags then keep the histories short
PER_KILL = 25  # answered decisions
KINDS = ("decision", "aggregate", "import", "sql")

PLAIN_INSERT = """INSERT INTO EVENT_STORE (id, aggregate_id, aggregate_type, sequence_no,
    event_type, event_revision, payload, partition_key, global_position)
    SELECT ?1, ?1, 'sql', 0, ?2, ?3, ?4, 0, val FROM EVENT_STORE_GLOBAL_POSITION"""


def new_id(chance: random.Random) -> str:
    return str(uuid.UUID(int=chance.getrandbits(128), version=4))


class Server:
    """A host that serves HTTP."""

    def __init__(self, host: Any) -> None:
        self.host = host
        self.port = 0
        self.process: Any = None

    def listens(self) -> bool:
        if self.process is None or self.process.poll() is not None:
            self.process = self.host.start("run", "--listen=127.0.0.1:0", "--workers=1",
                                           quiet=False)
        found = re.search(r"listening on http://[\d.]+:(\d+)", self.process.story(""))
        self.port = int(found[1]) if found else self.port
        return found is not None

    def restart(self) -> None:
        if self.process is not None:
            campaigns.kill(self.process)
        wait_until(self.listens, "the host's HTTP server")

    def post(self, path: str, body: object, key: str) -> Any:
        """Repeats the request until it is accepted or rejected."""
        limit, said = time.monotonic() + DEADLINE, ""
        while time.monotonic() < limit:
            connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=DEADLINE)
            with contextlib.closing(connection), \
                    contextlib.suppress(OSError, http.client.HTTPException):
                connection.request("POST", path, json.dumps(body),
                                   {"Content-Type": "application/json", "Idempotency-Key": key})
                response = connection.getresponse()
                said = response.read().decode()
                if response.status in (200, 422):
                    return json.loads(said)
                if response.status != 503:
                    break
            time.sleep(0.02)
        return fail(f"{path}: {said or 'no answer'}")


class Campaign:
    def __init__(self, program: pathlib.Path, folder: pathlib.Path, database: Any) -> None:
        def host(name: str, scripts: bool) -> Any:
            (folder / name).mkdir(parents=True)
            # Without a name of its own, the importer would use the tags of the current release.
            (folder / name / "moontide.conf.lua").write_text(
                "return {}" if scripts else 'return { application = "importer" }', encoding="utf-8")
            if scripts:
                (folder / name / "handlers").mkdir()
                shutil.copy(HERE / "decisions.lua", folder / name / "handlers")
            return campaigns.Host(program, folder / name, database)

        self.database = database
        self.decider = host("decider", True)
        self.importer = host("importer", False)
        self.servers = [Server(host(name, True))
                        for name in ("a", "b")[:1 if database.name == "sqlite" else 2]]
        self.written: list[str] = []  # the ids of acknowledged events
        self.rejected: dict[str, dict[str, Any]] = {}
        self.answers: list[str] = []
        self.kills: list[str] = []
        self.over = False

    def pair(self, chance: random.Random) -> dict[str, Any]:
        generation = (len(self.written) + len(self.rejected)) // PER_GENERATION
        return {"course": f"C-{generation}-{chance.randrange(COURSES)}",
                "student": generation * STUDENTS + chance.randrange(STUDENTS)}

    def event(self, chance: random.Random, by: str) -> dict[str, Any]:
        """An event that no decision has checked, sometimes of an older revision."""
        payload = {**self.pair(chance), "by": by, "id": new_id(chance)}
        if chance.random() < 0.7:
            return {"type": "Left", "revision": 0, "payload": payload}
        revision = 2 if by == "aggregate" else chance.randrange(3)
        if revision < 2:
            payload["pupil"] = payload.pop("student")
        return {"type": "Joined", "revision": revision, "payload": payload}

    def note(self, args: dict[str, Any], outcome: dict[str, Any]) -> None:
        self.answers.append(outcome["command_id"])
        if outcome["outcome"] == "accepted":
            self.written.append(outcome["command_id"])
        else:
            self.rejected[outcome["command_id"]] = {**args, **outcome["details"]}

    def decide(self, chance: random.Random) -> None:
        args = self.pair(chance)
        self.note(args, chance.choice(self.servers).post("/v1/decisions/toggle", args,
                                                         new_id(chance)))

    def command(self, chance: random.Random) -> None:
        event = self.event(chance, "aggregate")
        key = event["payload"]["id"]
        chance.choice(self.servers).post(f"/v1/commands/office/{key}/record", event, key)
        self.written.append(key)
        time.sleep(chance.uniform(0, 0.02))

    def run_program(self, command: list[str], chance: random.Random) -> str:
        """Kills one run in three early, and repeats the command until it has a result."""
        patience = chance.uniform(0.01, 0.15) if chance.random() < 1 / 3 else DEADLINE
        limit = time.monotonic() + DEADLINE
        while time.monotonic() < limit:
            try:
                done = subprocess.run(command, capture_output=True, text=True, timeout=patience,
                                      check=False)
            except subprocess.TimeoutExpired:
                self.kills.append("program")
                patience = DEADLINE
                continue
            if done.returncode == 0 or (done.returncode == 3 and '"rejected"' in done.stdout):
                return done.stdout
            if done.returncode != campaigns.BUSY:
                fail(f"{command[1]} exited with {done.returncode}: {done.stderr}")
        raise SystemExit(f"faults: {command[1]} got no result")

    def decide_in_program(self, chance: random.Random) -> None:
        args = self.pair(chance)
        self.note(args, json.loads(self.run_program(self.decider.command(
            "decide", "toggle", json.dumps(args), "--json", "--id", new_id(chance)), chance)))

    def append_file(self, chance: random.Random) -> None:
        events = [self.event(chance, "import") for _ in range(chance.randint(1, 4))]
        ids = [event["payload"]["id"] for event in events]
        path = self.importer.folder / "events.ndjson"
        path.write_text("".join(
            json.dumps({**event, "id": key, "aggregate_type": "import", "aggregate_id": key}) + "\n"
            for event, key in zip(events, ids)), encoding="utf-8")
        self.run_program(self.importer.command("append", path), chance)
        self.written += ids

    def append_slowly(self, chance: random.Random) -> None:
        """Holds a position for a moment, and sometimes disconnects without a commit."""
        event = self.event(chance, "sql")
        key, payload = event["payload"]["id"], json.dumps(event["payload"])
        commits, pause = chance.random() < 0.8, chance.uniform(0, 0.03)
        if self.database.name == "sqlite":  # it has no routines
            with contextlib.closing(sqlite3.connect(self.database.path, DEADLINE)) as connection:
                connection.execute("UPDATE EVENT_STORE_GLOBAL_POSITION SET val = val + 1")
                connection.execute(PLAIN_INSERT, (key, event["type"], event["revision"], payload))
                time.sleep(pause)
                if commits:
                    connection.commit()
        else:
            call = (f"SELECT 1 FROM moontide_append(NULL::event_store, 'sql', '{key}', 'any',"
                    f" ARRAY['{event['type']}'], ARRAY['{payload}']::json[],"
                    f" revisions => ARRAY[{event['revision']}])"
                    if self.database.name == "postgres" else
                    f"CALL moontide_append('sql', '{key}', 'any', '{json.dumps([event])}')")
            with contextlib.closing(self.database.open()) as session:
                if session.rows(f"BEGIN; {call}") is None:
                    fail(f"moontide_append: {session.why()}")
                time.sleep(pause)
                commits = commits and session.rows("COMMIT") is not None
        if commits:
            self.written.append(key)
        else:
            self.kills.append("session")
        time.sleep(chance.uniform(0, 0.1))

    def repeat(self, write: Callable[[random.Random], None], chance: random.Random) -> None:
        try:
            while not self.over:
                write(chance)
        finally:
            self.over = True

    def run(self, chance: random.Random, kills: int) -> None:
        writers = [self.decide, self.decide, self.decide, self.decide_in_program, self.command,
                   self.append_file, self.append_slowly, self.append_slowly]
        self.decider.run("schema", "upgrade")
        self.decider.run("tags", "index")
        for server in self.servers:
            server.restart()
        with ThreadPoolExecutor(len(writers)) as pool:
            running = [pool.submit(self.repeat, write, random.Random(chance.random()))
                       for write in writers]
            try:
                for number in range(kills + 1):
                    goal = len(self.answers) + PER_KILL * chance.uniform(1, 3)
                    wait_until(lambda: self.over or len(self.answers) >= goal, "more decisions")
                    if number < kills and not self.over:
                        chance.choice(self.servers).restart()
                        self.kills.append("host")
            finally:
                self.over = True
        for server in self.servers:
            campaigns.kill(server.process)
        for writer in running:
            writer.result()


def run(rule: Callable[..., None], program: pathlib.Path, folder: pathlib.Path, database: Any,
        chance: random.Random, kills: int) -> None:
    campaign = Campaign(program, folder, database)
    campaign.run(chance, kills)
    events = decisions_judge.read_events(database)
    replay = decisions_judge.Replay(events)
    by = collections.Counter(event.payload["by"] for event in events)
    killed = collections.Counter(campaign.kills)
    rule("decisions", "every kind of writer wrote, and hosts were killed",
         all(by[kind] > 0 for kind in KINDS) and killed["host"] == kills,
         f"events: {dict(by)}; kills: {dict(killed)}")
    rule("decisions", "the store has each acknowledged event once, and no other",
         sorted(event.payload["id"] for event in events) == sorted(campaign.written))
    wrong = replay.wrong_decisions()
    rule("decisions", "each decision is right for the events before it", not wrong,
         f"{len(wrong)} of {by['decision']} are wrong, at {wrong[:5]}" if wrong else "")
    refused = replay.wrong_rejections(campaign.rejected)
    rule("decisions", "each rejection is right for the events up to the last that it saw",
         bool(campaign.rejected) and not refused,
         f"{len(refused)} of {len(campaign.rejected)} are wrong")
