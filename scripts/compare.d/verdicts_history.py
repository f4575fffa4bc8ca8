"""Deploys generated releases one after another. Only one process runs at a time."""

import json
import re
import subprocess
from collections.abc import Callable

import fixed_clock
import rows
from case import HERE, CannotRun, Observation, Trial
from verdicts_app import App
from verdicts_edits import BYSTANDERS, PROJECTIONS, Editor
from verdicts_site import Site

STEPS = 7
AWAITS_RETRY = 75  # an exit status
# These findings depend on the time that has passed. The lag shows the same.
TIMED = ("stalled", "lagging")
# Log lines that differ only in these count once, because the host limits their rate.
VALUE = re.compile(r"(?<!\w)'[^']*'|\b\d[\d.]*")
RESULTS = {"effects": "SELECT payload FROM EVENT_CAPTURE_RECORDS",
           "outbox": "SELECT event_type, ordering_key, payload FROM OUTBOX"}


def refusal(done: subprocess.CompletedProcess[str]) -> str:
    last = done.stderr.strip().rpartition("\n")[2]
    return f"exit status {done.returncode}: {last}" if done.returncode else ""


class History(Site):
    def __init__(self, trial: Trial, seed: str, first: Callable[[Editor], App]) -> None:
        super().__init__(trial, seed)
        fixed_clock.install(trial)
        self.app = self.previous = first(self.editor)
        self.states: dict[str, str] = {}
        self.log = ""

    def decide(self, name: str, reason: str) -> bool:
        self.stage(name, decisive=True).add("outcome", "refuse" if reason else "allow", reason)
        return not reason

    def start(self, app: App, name: str) -> bool:
        done = self.run(app, "run", "--until-idle")
        self.log += done.stderr
        # A host that has started prints its counts, even if a consumer is halted.
        started = done.stdout or done.returncode == AWAITS_RETRY
        return self.decide(name, "" if started else refusal(done))

    def reload(self, app: App, *options: str) -> bool:
        done = self.trial.run(self.program, "lua", str(HERE / "verdicts_reload.lua"),
                              self.folder(self.app), self.folder(app), *options,
                              COMPARE_URL=self.database.url, DATABASE_URL="")
        self.log += done.stderr
        return self.decide(" ".join(["reload", *options]), done.stdout)

    def check(self, app: App) -> bool:
        done = self.run(app, "check")
        if not self.decide("load", refusal(done)):
            return False
        stage = self.stage("check")
        for warning in json.loads(done.stdout)["warnings"]:
            stage.add(warning.partition(":")[0], "warn", warning)
        return True

    def operate(self) -> None:
        """Pauses a consumer, or applies the usual remedy to a stopped or removed one."""
        kinds = {item.name: item.kind for item in self.app.consumers}
        for name, state in self.states.items():
            if name not in kinds:
                words, chance = ["unsubscribe", name], 0.15
            elif state == "RUNNING":
                words, chance = ["pause", name], 0.04
            elif state == "HALTED" and kinds[name] in (*PROJECTIONS, "total"):
                words, chance = ["rebuild", name], 0.7
            else:
                words, chance = ["resume", name, *["--accept"] * (state == "HALTED")], 0.4
            if self.chooser.random() < chance:
                done = self.run(self.app, *words)
                self.decide(" ".join(words), refusal(done))

    def deploy(self, app: App) -> None:
        """After a refusal, the previous release stays."""
        self.operate()
        if self.chooser.random() < 0.4:
            self.traffic(self.app)
        if not self.check(app):
            return
        # A start of 0.7.0 passes some changes that its reload refuses, and its reload keeps `app`.
        passes, needs_start = self.plan(app), app.footer != self.app.footer
        if needs_start or self.chooser.random() < 0.6 and passes:
            deployed = passes and self.start(app, "start")
        else:
            insists = self.chooser.random() < 0.5
            deployed = self.reload(app) or insists and self.reload(app, "--accept")
        if deployed and app != self.app:
            self.previous, self.app = self.app, app

    def record_status(self) -> bool:
        """Returns whether a retry is scheduled."""
        status = self.ask(self.app, "status")
        self.states = dict(sorted((item["name"], item["state"]) for item in status["consumers"]))
        stage = self.stage("consumers", decisive=True)
        for item in status["consumers"]:
            if item["state"] != "RUNNING":
                stage.add(item["name"], "halt", item["state"])
            elif not item["declared"]:
                stage.add(item["name"], "warn", "undeclared")
            elif item["lag"]["messages"] or item["next_retry_at"]:
                stage.add(item["name"], "halt", "does not catch up")
        stage = self.stage("status")
        for finding, problem in zip(status["findings"], status["problems"], strict=True):
            if finding["kind"] not in TIMED:
                stage.add(f"{finding['kind']} of {finding['subject']}", "warn", problem)
        return any(item["next_retry_at"] for item in status["consumers"])

    def record_log(self) -> None:
        """In real time, the log also has warnings about slow work."""
        lines = [json.loads(line) for line in self.log.splitlines() if line.startswith('{"ts"')]
        warnings = {(line.get("consumer", "the host"), VALUE.sub("_", line["msg"]))
                    for line in lines if line["level"] in ("warn", "error")
                    and "position" not in line and self.trial.dialect == "sqlite"}
        stage, self.log = self.stage("log"), ""
        for subject, message in sorted(warnings):
            stage.add(subject, "warn", message)

    def record_rows(self) -> None:
        queries = dict(RESULTS)
        for item in self.app.consumers:
            if item.kind in PROJECTIONS and self.states.get(item.name) == "RUNNING":
                table = item.name if item.kind == "projection" else f"{item.file}_rows"
                queries[item.name] = f"SELECT n FROM {table}"
        self.stage("results").rows = rows.observe(
            {name: self.database.query(sql) for name, sql in queries.items()})

    def work(self) -> bool:
        """Returns whether the history continues. The moment of a retry would affect later steps."""
        self.traffic(self.app)
        if not self.start(self.app, "restart"):
            return False
        retries = self.record_status()
        self.record_log()
        self.record_rows()
        return not retries

    def begin(self, program: str) -> None:
        self.program, self.step = program, "step 0 (first release)"
        if not (self.start(self.app, "start") and self.work()):
            raise CannotRun(f"the first release does not start:\n{self.log[-1500:]}")

    def advance(self, number: int, app: App, title: str) -> bool:
        self.step = f"step {number} ({title})"
        self.deploy(app)
        return self.work()

    def upgrade(self, number: int) -> bool:
        """The plan precedes the migration, which a start or `schema upgrade` runs."""
        self.program, self.step = self.trial.program, f"step {number} (upgrade)"
        if not self.check(self.app):
            return False
        self.plan(self.app)
        if self.chooser.random() < 0.5:
            return self.start(self.app, "start") and self.work()
        done = self.run(self.app, "schema", "upgrade")
        return (self.decide("schema upgrade", refusal(done))
                and self.advance(number, self.app, "after the migration"))


def observe(seed: str, upgrades: bool, trial: Trial) -> Observation:
    history = History(trial, seed, Editor.first_release)
    upgrade = history.chooser.randint(1, 4) if upgrades else 0
    history.begin(trial.former if upgrades else trial.program)
    for number in range(1, STEPS + 1):
        if number == upgrade:
            continues = history.upgrade(number)
        elif history.previous != history.app and history.chooser.random() < 0.3:
            continues = history.advance(number, history.previous,
                                        f"return to {history.folder(history.previous)}")
        else:
            continues = history.advance(number, *history.editor.next_release(history.app))
        if not continues:
            break
    return history.stages


def observe_catalog(seed: str, upgrades: bool, trial: Trial) -> Observation:
    """Every kind of consumer, with every key function, meets the edits that do not concern it."""
    history = History(trial, seed, Editor.catalog)
    history.begin(trial.former if upgrades else trial.program)
    if upgrades and not history.upgrade(0):
        return history.stages
    for number, edit in enumerate(BYSTANDERS, 1):
        if not history.advance(number, *history.editor.edited(history.app, edit)):
            break
    return history.stages
