"""Plays an application's history on the model, and lists the same steps for the product."""

import dataclasses
import sys

import deployments
import jobs
import observation
import sagas
import tools
from application import Action, Append, Application, Case, EmitJob, Operate, Tick
from consumers import Event, Step
from facts import Facts, Undefined
from projections import Projection
from state import Message, World
from wording import Words

HOUR = 60
LAST_RUN = Tick(sys.maxsize, "run")


@dataclasses.dataclass
class Prediction:
    steps: list[Step]
    # The facts of each case after each run. They end where the manual leaves the result open.
    runs: list[dict[str, Facts]]


class CaseModel:
    def __init__(self, case: Case, dialect: str) -> None:
        self.name = case.name
        self.dialect = dialect
        self.words = Words(case.name, case.wording)
        self.world = World(dialect, self.words)
        self.models = {item.name: item.start(self.world) for item in case.consumers}
        self.actions = list(enumerate(case.actions, 1))

    def publish(self, event: Event) -> None:
        for model in self.models.values():
            model.receive(event)

    def append(self, number: int, action: Append) -> list[Step]:
        """Two of three events have their `data` in the metadata instead of the payload."""
        words = self.words
        stream, first, second = map(words.key, (action.stream, action.first, action.second))
        payload = words.payload(number, action.value) | {words.first: first, words.second: second}
        metadata = [payload.pop("data")] if (action.time + action.kind) % 3 else []
        self.publish(Event(self.name, stream, Message(action.kind, number, action.value), payload,
                           first, second))
        return [words.spelling(action),
                ["append", self.name, stream, f"{self.name}.{action.kind}", payload, *metadata]]

    def act(self, number: int, action: Action) -> list[Step]:
        if isinstance(action, Append):
            return self.append(number, action)
        assert isinstance(action, (EmitJob, Operate))
        model, key = self.models.get(action.consumer), self.words.key(action.key)
        if isinstance(action, Operate):
            return model.act(action.name, key) if model else []
        if not isinstance(model, jobs.JobModel):
            return []
        steps = [self.words.spelling(action)]
        if action.cancels:
            return steps + model.request_cancel(key, action.options, self.dialect)
        return steps + model.emit(key, Message(action.kind, number, action.value), action.options,
                                  self.dialect if action.from_sql else None)

    def prepare(self, tick: Tick) -> list[Step]:
        steps = []
        while self.actions and self.actions[0][1].time <= tick.time:
            steps += self.act(*self.actions.pop(0))
        return steps + [step for model in self.models.values() for step in model.before(tick.name)]

    def tick(self, tick: Tick) -> None:
        name = tick.name
        self.world.now += HOUR * (name == "advance")
        self.world.version += name == "deploy"
        for model in self.models.values():
            if name in ("restart", "refused start"):
                model.restart()
            elif name == "deploy":
                if tick.restarts:
                    model.restart()
                model.deploy()
            elif name not in ("advance", "refused reload"):
                # A consumer reads only from those that are declared before it.
                for event in model.run():
                    self.publish(event)

    def facts(self) -> Facts:
        facts: Facts = {}
        for model in self.models.values():
            model.predict(facts)
        return {name: value for name, value in facts.items() if value}


def scripts(application: Application, version: int) -> dict[str, str]:
    refuses = any(tick.name.startswith("refused") for tick in application.ticks)
    files = {f"handlers/{item.name}.lua": item.script(version) for item in application.consumers()}
    return files | deployments.ACCEPTED if refuses else files


def predict(application: Application, dialect: str) -> Prediction:
    cases = [CaseModel(case, dialect) for case in application.cases]
    has_jobs = any(isinstance(item, jobs.JobListener) for item in application.consumers())
    has_deadlines = any(isinstance(item, sagas.Saga) and item.deadlines
                        for item in application.consumers())
    prediction = Prediction([["live"], ["run"]] if application.live else [["run"]], [])
    steps, version = prediction.steps, 0
    for tick in (*application.ticks, LAST_RUN):
        for case in list(cases):
            steps += case.prepare(tick)
            try:
                case.tick(tick)
            except Undefined:
                cases.remove(case)
        if tick.name == "advance":
            steps.append(["advance", HOUR, has_jobs and jobs.backdate(dialect, HOUR)])
        elif tick.name == "deploy":
            version += 1
            accept = any(isinstance(item, Projection) and item.next_rule
                         for item in application.consumers())
            steps.append(["deploy", scripts(application, version), tick.restarts, accept])
        elif tick.name.startswith("refused"):
            steps.append(["refuse", scripts(application, version + 1) | deployments.REFUSED,
                          tick.name == "refused start"])
        elif tick.name == "restart":
            steps.append(["copy" if application.number % 4 < 2 else "restart"])
        else:
            steps += [["advance", 0, jobs.backdate(dialect, jobs.LEAD)]] if has_jobs else []
            steps.append([tick.name])
            rest = [step for case in cases for model in case.models.values()
                    for step in model.after_run()]
            steps += rest + [["run"]] * any(step[0] == "call" for step in rest)
            steps += [["settle"]] if has_deadlines else []
            steps.append(["observe", observation.queries(application, version)])
            prediction.runs.append({case.name: case.facts() for case in cases})
    calls: list[Step] = []
    for case in cases:
        calls += tools.predict(case.models.values(), version, prediction.runs[-1][case.name])
    steps[-1].append(calls)
    return prediction
