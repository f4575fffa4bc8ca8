"""An application's folder and database, and the commands that an operator runs there."""

import json
import random
import subprocess
from typing import Any

import verdicts_app
from case import CannotRun, Trial
from verdicts_app import AGGREGATES, STEPS, TYPES, App
from verdicts_edits import Editor
from verdicts_judge import Stage

STATUSES = (0, 1, 3, 75, 78)  # any other means a crash, a wrong command or a lost database


class Site:
    def __init__(self, trial: Trial, seed: str) -> None:
        self.trial = trial
        self.chooser = random.Random(seed)
        self.editor = Editor(self.chooser)
        self.database = trial.database()
        trial.variables["DATABASE_URL"] = self.database.url
        self.program = trial.program
        self.stages: dict[str, Stage] = {}
        self.step = ""
        self.releases: list[App] = []
        self.events = 0

    def stage(self, name: str, decisive: bool = False) -> Stage:
        return self.stages.setdefault(f"{self.step}, {name}", Stage(decisive=decisive))

    def folder(self, app: App) -> str:
        if app not in self.releases:
            self.releases.append(app)
            self.trial.write({f"release{len(self.releases)}/{name}": text
                              for name, text in verdicts_app.files(app).items()})
        return f"release{self.releases.index(app) + 1}"

    def command(self, app: App, *words: str) -> list[str]:
        return [self.program, "--config", f"{self.folder(app)}/moontide.conf.lua", "--json", *words]

    def run(self, app: App, *words: str) -> subprocess.CompletedProcess[str]:
        done = self.trial.run(*self.command(app, *words), check=False)
        with open(self.trial.folder / "commands.log", "a") as log:
            log.write(f"# {self.step}\n$ {' '.join(done.args)}\n{done.stderr}"
                      f"exit status {done.returncode}\n")
        if done.returncode not in STATUSES:
            raise CannotRun(f"{self.step}: {words[0]} exited with status {done.returncode}:\n"
                            f"{done.stderr[-1500:]}")
        return done

    def ask(self, app: App, *words: str) -> Any:
        done = self.run(app, *words)
        if not done.stdout:
            raise CannotRun(f"{self.step}: {words[0]} printed no result:\n{done.stderr[-1500:]}")
        return json.loads(done.stdout)

    def store(self, app: App, subcommand: str, events: list[dict[str, Any]]) -> None:
        self.trial.write({"events.ndjson": "".join(json.dumps(item) + "\n" for item in events)})
        self.trial.run(*self.command(app, subcommand, "events.ndjson"))

    def traffic(self, app: App) -> None:
        """Appends each stored type for each aggregate, and replies to one step."""
        events = []
        for name in [*TYPES[:-1], self.chooser.choice(STEPS) + ".Done"]:
            for aggregate in AGGREGATES:
                self.events += 1
                stream = self.chooser.randint(1, 4)
                events.append({"aggregate_type": aggregate, "aggregate_id": f"{aggregate}-{stream}",
                               "type": name,
                               "payload": {"number": self.events, "customer": f"C{stream % 3}"}})
        self.store(app, "append", events)
        if names := verdicts_app.job_types(app):
            self.store(app, "emit", [{"type": f"{name}Job", "payload": {"number": self.events}}
                                     for name in names])

    def plan(self, app: App) -> bool:
        """Returns whether the former program's plan lets the release pass."""
        stage = self.stage("plan")
        for item in self.ask(app, "plan")["changes"]:
            stage.add(f"{item['change']} of {item['name']}", item["reload"], item["message"])
        former = (self.trial.baseline or {}).get(f"{self.step}, plan", stage)
        return all(verdict not in ("accept", "refuse") for verdict, _ in former.verdicts.values())
