"""Deploys and rolls back at random on two hosts, under a continuous writer.

Every handler writes a row with its event, its release and the database's time. At the end, each
event must have one row or one dead letter per handler, from the release that was current then."""

import bisect
import collections
import json
import pathlib
import random
import re
import signal
import subprocess
import threading
import time
from collections.abc import Callable
from typing import Any

from campaigns import Host, Process, end_well, kill
from databases import DEADLINE, comes_true, wait_until
from processes import Tracked

LEASE = 3  # seconds
SETTINGS = f"""return {{ workers = %d, partitions = 4, batch = 50, stop_timeout = "90s",
  poll = {{ max_interval = "30ms" }}, deploy = {{ abandon_after = "{2 * LEASE}s" }},
  lease = {{ duration = "{LEASE}s", heartbeat = "200ms", rebalance = "300ms" }},
  retry = {{ attempts = 1000, delay = "1ms", max_delay = "5ms" }} }}
"""
NOW = {"postgres": "clock_timestamp()", "mysql": "UTC_TIMESTAMP(6)",
       "sqlite": "strftime('%Y-%m-%dT%H:%M:%f000Z', 'now')"}
TIME = {"postgres": "TIMESTAMPTZ", "mysql": "DATETIME(6)", "sqlite": "TEXT"}
# Placed stays, Paid comes and goes, Sent moves between two listeners, and Billed is for jobs.
SCRIPT = """local m = require "moontide"
local function note(e, ctx)
  ctx:execute([[INSERT INTO done VALUES (?, ?, {number}, {now})]], e.payload.n, e.type)
end
local function bill(e, ctx)
  note(e, ctx)
  ctx:emit("Billed", {{ n = e.payload.n }})
end
return {{
  m.event_type "Billed" {{ store = "typed", fields = {{ n = m.types.integer() }} }},
  m.listener "bills" {{ start = "beginning", tables = "done.sql", key = m.by "{key}",
    on = {{ Placed = bill, {bills} }} }},
  m.listener "mails" {{ start = "beginning", on = {{ Never = note, {mails} }} }},
  m.listener "ledger" {{ delivery = "deferred", on = {{ Billed = function() end }} }},
  {job}
}}
"""
JOB = 'm.listener "greet" { delivery = "deferred", on = { Billed = note } },'
TYPES = ("Placed", "Paid", "Sent")
STEPS = ("deploy", "deploy", "reload", "restart", "replace", "undo", "canary", "roll_back",
         "roll_back", "kill_deploy", "freeze", "kill_workers")
REFUSED = 3

Rule = Callable[[str, bool, str], None]


class Site(Host):
    """A folder with one release's files, and perhaps a running host."""

    process: Process

    def __init__(self, program: pathlib.Path, folder: pathlib.Path, database: Any) -> None:
        super().__init__(program, folder, database)
        (folder / "handlers").mkdir(parents=True)
        (folder / "moontide.conf.lua").write_text(SETTINGS % (1 + (database.name != "sqlite")))
        (folder / "done.sql").write_text(
            "CREATE TABLE done (n INTEGER, kind VARCHAR(10), script INTEGER,"
            f" done_at {TIME[database.name]});")

    def save(self, number: int, script: str) -> None:
        """The file's name shows the release's number in the list of changes."""
        for path in (self.folder / "handlers").iterdir():
            path.unlink()
        (self.folder / f"handlers/release{number}.lua").write_text(script)

    def call(self, *words: str) -> int:
        with open(self.folder / "commands.log", "ab") as log:
            return subprocess.run(self.command(*words), stdout=log, stderr=log,
                                  timeout=DEADLINE, check=False).returncode

    def launch(self) -> None:
        self.process = self.start("run", quiet=False)
        wait_until(lambda: "msg=\"running " in self.said() or self.process.poll() is not None,
                   f"{self.folder} has started")

    def said(self) -> str:
        return str(self.process.path.read_bytes()[self.process.begin:], "utf-8", "replace")

    def signal_all(self, number: int) -> None:
        for pid in [self.process.pid, *Tracked(self.process.pid).children()]:
            Tracked(pid).signal(number)


class Campaign:
    """Each name in STEPS is a method. A step acts on the first of the shuffled hosts."""

    def __init__(self, program: pathlib.Path, folder: pathlib.Path, database: Any,
                 chance: random.Random) -> None:
        self.chance, self.database = chance, database
        self.hosts = [Site(program, folder / name, database) for name in ("first", "second")]
        self.pipeline = Site(program, folder / "pipeline", database)
        self.shop = Site(program, folder / "shop", database)
        self.scripts: list[str] = []
        self.stored = 0
        self.ends = threading.Event()
        self.counts: collections.Counter[str] = collections.Counter()

    def write(self) -> None:
        path = self.shop.folder / "events.ndjson"
        while not self.ends.wait(0.05):
            path.write_text("\n".join(
                json.dumps({"id": n, "aggregate_type": "order", "aggregate_id": f"O-{n % 17}",
                            "type": TYPES[n % 3],
                            "payload": {"n": n, "a": f"A-{n % 7}", "b": f"B-{n % 11}"}})
                for n in range(self.stored + 1, self.stored + 7)))
            self.shop.append(path)
            self.stored += 6

    def new_release(self, site: Site, complete: bool = False) -> int:
        def sometimes(text: str) -> str:
            return text if complete or self.chance.random() < 0.6 else ""

        sent = sometimes("Sent = note,")
        self.scripts.append(SCRIPT.format(
            number=len(self.scripts), now=NOW[self.database.name],
            key=self.chance.choice("aaab"), bills=sometimes("Paid = note,") + sent,
            mails="" if sent else "Sent = note", job=sometimes(JOB)))
        site.save(len(self.scripts) - 1, self.scripts[-1])
        return len(self.scripts) - 1

    def ask(self, site: Site, *words: str) -> None:
        code = site.call(*words)
        if code not in (0, REFUSED):
            raise RuntimeError(f"{words[0]} exited with status {code}; see {site.folder}")
        self.counts["refusals"] += code == REFUSED

    def relaunch(self, host: Site, number: int) -> None:
        if self.chance.random() < 0.4:
            self.counts["kills"] += kill(host.process)
        elif end_well(host.process) != 0:
            raise RuntimeError(f"{host.folder} did not stop cleanly")
        host.save(number, self.scripts[number])
        host.launch()

    def deploy(self) -> None:
        self.new_release(self.pipeline)
        self.ask(self.pipeline, "deploy")

    def reload(self) -> None:
        self.new_release(self.hosts[0])
        self.ask(self.hosts[0], "reload")

    def restart(self) -> None:
        self.relaunch(self.hosts[0], self.chance.randrange(len(self.scripts)))

    def replace(self) -> None:
        number = self.new_release(self.pipeline)
        for host in self.hosts:
            self.relaunch(host, number)

    def undo(self) -> None:
        number = self.chance.randrange(len(self.scripts))
        for host in self.hosts:
            self.relaunch(host, number)

    def canary(self) -> None:
        self.new_release(self.pipeline)
        self.pipeline.launch()
        time.sleep(self.chance.uniform(0, 1))
        self.counts["kills"] += kill(self.pipeline.process)
        time.sleep(self.chance.uniform(0, 4 * LEASE))

    def roll_back(self) -> None:
        if len(self.deployments()) > 1:
            self.ask(self.shop, "rollback")

    def kill_deploy(self) -> None:
        self.new_release(self.pipeline)
        process = self.pipeline.start("deploy")
        state = self.chance.choice(["OFFERED", "BEGUN"])
        while process.poll() is None and not self.database.query(
                f"SELECT 1 FROM MOONTIDE_RELEASES WHERE state = '{state}'"):
            pass
        self.counts["killed deployments"] += kill(process)

    def freeze(self) -> None:
        frozen = self.hosts[0]
        frozen.signal_all(signal.SIGSTOP)
        thaw = threading.Timer(self.chance.uniform(0.5, 2) * LEASE, frozen.signal_all,
                               [signal.SIGCONT])
        thaw.start()
        self.chance.choice([self.deploy, self.roll_back])()
        thaw.join()

    def kill_workers(self) -> None:
        host = Tracked(self.hosts[0].process.pid)
        workers = set(host.workers())
        for pid in workers:
            Tracked(pid).signal(signal.SIGKILL)
        wait_until(lambda: workers.isdisjoint(host.children()), "the workers are gone")
        self.deploy()

    def count(self, kind: str) -> int:
        return int(self.database.query(f"SELECT count(*) FROM done WHERE kind = '{kind}'")[0][0])

    def deployments(self) -> list[tuple[Any, int]]:
        """The time and the release's number of each switch."""
        rows = self.database.query("SELECT deployed_at, changes FROM MOONTIDE_RELEASES"
                                   " WHERE state = 'DEPLOYED' ORDER BY deployment_no")
        return [(at, int(found[1])) for at, changes in rows
                if (found := re.search(r"release(\d+)\.lua added", changes))]

    def missing(self) -> dict[str, list[int]]:
        """The events that were not handled exactly once. Only Paid may be a dead letter."""
        seen = collections.Counter((kind, int(n)) for n, kind in
                                   self.database.query("SELECT n, kind FROM done"))
        for payload, reason in self.database.query(
                "SELECT e.payload, u.failure_reason FROM CONSUMER_UNDELIVERED_MESSAGES u"
                " JOIN EVENT_STORE e ON e.global_position = u.message_position"):
            event = ("Paid", json.loads(payload)["n"])
            # After a change of the key, a dead letter says that it may have been handled.
            seen[event] += not (seen[event] and "may have been passed" in reason)
        wanted = collections.Counter((TYPES[n % 3], n) for n in range(1, self.stored + 1))
        wanted.update(("Billed", n) for n in range(3, self.stored + 1, 3))
        wrong = collections.defaultdict(list)
        for what, keys in (("lost", wanted - seen), ("repeated", seen - wanted)):
            for kind, n in sorted(keys):
                wrong[f"{what} {kind}"].append(n)
        return {what: numbers[:5] for what, numbers in wrong.items()}

    def strays(self) -> list[tuple[Any, ...]]:
        """The listeners' rows from a release that was not current. A job has no fence."""
        switches = self.deployments()
        times = [at for at, _ in switches]
        return [(n, kind, script) for n, kind, script, at in self.database.query(
            "SELECT n, kind, script, done_at FROM done WHERE kind <> 'Billed'")
                if switches[bisect.bisect_right(times, at) - 1][1] != int(script)]

    def take_steps(self, steps: int) -> None:
        deck: list[str] = []
        for _ in range(steps):
            deck = deck or self.chance.sample(STEPS, len(STEPS))
            step = deck.pop()
            self.chance.shuffle(self.hosts)
            with open(self.shop.folder / "steps.log", "a", encoding="utf-8") as journal:
                print(time.strftime("%T"), step, self.hosts[0].folder.name, file=journal)
            getattr(self, step)()
            due = self.stored // 3 + 2
            wait_until(lambda due=due: self.count("Placed") >= due, f"the work after {step}")

    def run(self, rule: Rule, steps: int) -> None:
        first = self.new_release(self.pipeline, complete=True)
        self.pipeline.run("deploy")
        for host in self.hosts:
            host.save(first, self.scripts[first])
            host.launch()
        writer = threading.Thread(target=self.write, daemon=True)
        writer.start()
        self.take_steps(steps)
        self.ends.set()
        writer.join(DEADLINE)
        self.new_release(self.pipeline, complete=True)
        self.pipeline.run("deploy", "--accept")
        comes_true(lambda: not self.missing(), DEADLINE)
        switches = len(self.deployments())
        rule("each event was handled once or is a dead letter", not self.missing(),
             str(self.missing() or f"{self.stored} events, {switches} switches, "
                 + ", ".join(f"{count} {what}" for what, count in sorted(self.counts.items()))))
        rule("only the current release ran a listener", not self.strays(), str(self.strays()[:5]))
        rule("most steps switched the release", switches > steps // 2, f"{switches} of {steps}")
        codes = [end_well(host.process) for host in self.hosts]
        rule("hosts exit with status 0", codes == [0, 0], str(codes))


def run(rule: Rule, program: pathlib.Path, folder: pathlib.Path, database: Any,
        chance: random.Random, steps: int) -> None:
    Campaign(program, folder, database, chance).run(rule, steps)
