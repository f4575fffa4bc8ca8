"""The results of `read --history`, `testing.project` and `sagas show`. tools.lua runs the tools."""

from collections.abc import Iterable

from consumers import Event, Model, Step
from facts import Facts
from projections import KeyedModel
from side_by_side import Versions
from state import Data, Failure, World
from steps import StepModel


class Replay:
    """Applies events in memory with the current scripts, each as a first attempt."""

    def __init__(self, model: KeyedModel, version: int) -> None:
        self.model = model.projection.version_model(
            World(model.world.dialect, model.world.words, version=version))
        self.states: dict[str, Data] = {}

    def apply(self, key: str, event: Event) -> str:
        existed = key in self.states
        try:
            data = self.model.call(self.model.bodies[event.message.kind], key, event.message, 1,
                                   self.states.get(key, Data()))
        except Failure:
            return "failed"
        self.states[key] = data
        if data.ended:
            del self.states[key]
            return "deleted" if existed else "unchanged"
        return "changed" if existed else "created"

    def state(self, key: str) -> dict[str, object] | None:
        data = self.states.get(key)
        return {"total": data.total, "notes": list(data.notes)} if data else None


def history(model: KeyedModel, key: str, version: int) -> list[object]:
    replay = Replay(model, version)
    held = {entry.position: entry.status for entry in model.entries if entry.key == key}
    is_blocked = any(status != "DEAD_LETTER" for status in held.values())
    outcomes = ["skipped" if (position, key) in model.replay_skips
                else "undelivered" if position in held or position >= model.position and is_blocked
                else replay.apply(key, event)
                for position, event in enumerate(model.topic) if key in model.keys(event)]
    return [outcomes, replay.state(key)]


def projected(model: KeyedModel, version: int) -> tuple[list[object], dict[str, object]]:
    """Returns the events before the first failure, and the states that they give."""
    replay, states = Replay(model, version), {}
    events: list[object] = []
    for event in model.topic:
        if "failed" in [replay.apply(key, event) for key in model.keys(event)]:
            break
        states = {key: replay.state(key) for key in replay.states}
        events.append({"aggregate_type": event.source, "aggregate_id": event.stream,
                       "type": f"{event.source}.{event.message.kind}",
                       "payload": event.payload | model.world.words.payload(*event.message[1:])})
    return events, dict(states)


def predict(models: Iterable[Model], version: int, facts: Facts) -> list[Step]:
    """Adds the facts of keyed projections and steps, and returns the calls that observe them."""
    calls: list[Step] = []
    for versions in models:
        if isinstance(versions, StepModel):
            for key in versions.data:
                facts[versions.name, "shown", key] = versions.shown(key)
                calls.append(["shown", versions.name, key])
        if not isinstance(versions, Versions) or not isinstance(versions.live, KeyedModel):
            continue
        model, name = versions.live, versions.current_name()
        for key in sorted({key for event in model.topic for key in model.keys(event)}):
            facts[model.name, "history", key] = history(model, key, version)
            calls.append(["history", model.name, key, name])
        events, facts[model.name, "project", ""] = projected(model, version)
        calls.append(["project", model.name, "", name, events])
    return calls
