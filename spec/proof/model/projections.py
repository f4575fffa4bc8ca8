"""Keyed and SQL projections, with their rebuilds and renames."""

import dataclasses
import json
from collections.abc import Iterator
from typing import Literal

from consumers import Event, Step
from delivery import Entry, Reader, ReaderModel
from facts import Facts, Tables, Undefined
from operations import Operation, block
from side_by_side import Versions
from state import Call, Data, Failure, Message, World


@dataclasses.dataclass(frozen=True)
class Add(Operation):
    amount: int

    def run(self, call: Call) -> None:
        call.data.total += self.amount + call.message.value

    def lua(self) -> str:
        return f"state.total = state.total + {self.amount} + value"


@dataclasses.dataclass(frozen=True)
class Remove(Operation):
    def run(self, call: Call) -> None:
        call.data.ended = True

    def lua(self) -> str:
        return "notes.removed = true"


@dataclasses.dataclass(frozen=True)
class Projection(Reader):
    """`change` is what the first deployment does to it, beside changing its code."""

    change: Literal["code", "rename", "rebuild", "side-by-side"]

    def start(self, world: World) -> Versions:
        return Versions(self, world)

    def version_model(self, world: World) -> "ProjectionModel":
        return ProjectionModel(self, world)

    def name_in(self, version: int) -> str:
        return self.name + "_new" if self.change == "rename" and version > 0 else self.name

    def declare(self, function: str, version: int, options: list[str]) -> list[str]:
        if self.name_in(version) != self.name:
            options.append("renamed_from = NAME,")
        if self.change in ("rebuild", "side-by-side"):
            options.append(f'on_change = "{self.change}", revision = {min(version, 1) + 1},')
        else:  # features/rows.lua has the default
            options.append('on_change = "continue",')
        return [block(f'moontide.{function} "{self.name_in(version)}" {{',
                      self.reader_options(version=version) + options, "}")]


class ProjectionModel(ReaderModel):
    def __init__(self, projection: Projection, world: World) -> None:
        super().__init__(projection, world)
        self.projection = projection
        self.replay_skips: set[tuple[int, str]] = set()  # shared by both versions

    def skip_on_request(self, entry: Entry) -> None:
        super().skip_on_request(entry)
        self.replay_skips.add((entry.position, entry.key))

    def applied(self) -> set[int]:
        """The positions that are applied or skipped for all their keys."""
        return set(range(self.position)) - {entry.position for entry in self.entries}

    def rebuild(self) -> None:
        self.position, self.paused = 0, False
        self.entries, self.skipped, self.data = [], set(), {}
        self.left_out = set(self.replay_skips)

    def deploy(self) -> None:
        super().deploy()
        if self.projection.next_rule and self.paused:
            raise Undefined  # it is halted once it is resumed
        if self.projection.change == "rebuild" and self.world.version == 1:
            if self.paused:
                raise Undefined
            self.rebuild()

    def act(self, action: str, key: str) -> list[Step]:
        if action not in ("rebuild", "rebuild skipped"):
            return super().act(action, key)
        forgets = action == "rebuild skipped"
        if forgets:
            self.replay_skips.clear()
        self.rebuild()
        return [["rebuild", self.name, self.projection.name_in(self.world.version), forgets]]


@dataclasses.dataclass(frozen=True)
class SqlProjection(Projection):
    def declarations(self, version: int) -> list[str]:
        tables = ["_rows"] + ["_notes"] * self.keeps_notes
        reset = [f'ctx:execute("DELETE FROM " .. NAME .. "{table}")' for table in tables]
        return self.declare("sql_projection", version, [
            block("reset = function(ctx)", reset, "end,"),
            self.on("event, ctx", self.store_notes())])


@dataclasses.dataclass(frozen=True)
class KeyedProjection(Projection):
    returns_state: bool
    every_change: bool

    def version_model(self, world: World) -> "KeyedModel":
        return KeyedModel(self, world)

    def declarations(self, version: int) -> list[str]:
        last = ("if notes.removed then return moontide.delete end\n"
                "support.note(state.notes, notes)")
        if self.returns_state:
            last += "\nreturn { total = state.total, notes = state.notes }"
        return self.declare("projection", version, [
            "fields = { total = moontide.types.integer() },",
            "initial = function() return { total = 0, notes = {} } end,",
            'changes = "every",' if self.every_change else "",
            self.on("state, event, ctx", last)])

    def queries(self, version: int) -> Iterator[tuple[str, str]]:
        yield self.name, f"SELECT read_model_id, state, total FROM {self.name_in(version)}"

    def observed(self, tables: Tables, facts: Facts) -> None:
        for row in tables[self.name]:
            state = json.loads(row["state"])
            facts[self.name, "state", row["read_model_id"]] = [row["total"], state]


class KeyedModel(ProjectionModel):
    def __init__(self, projection: KeyedProjection, world: World) -> None:
        super().__init__(projection, world)
        self.old: dict[str, Data] = {}  # read models that the replay has not reached
        self.replay_end: int | None = None

    def states(self) -> dict[str, Data]:
        return self.old | self.data

    def run(self) -> list[Event]:
        self.world.readable = {}
        for key, data in self.states().items():
            self.world.readable[self.name, key] = [data.total] + [None] * (key in self.old)
        emitted = super().run()
        if self.is_running():
            self.old, self.replay_end = {}, None
        elif self.old and self.is_halted():
            raise Undefined  # the replay has ended or not, depending on the batch
        return emitted

    def apply(self, key: str, message: Message, attempt: int) -> None:
        super().apply(key, message, attempt)
        self.old.pop(key, None)
        if self.data[key].ended:
            del self.data[key]
        total = self.data[key].total if key in self.data else None
        self.world.readable.setdefault((self.name, key), [None]).append(total)

    def rebuild(self) -> None:
        self.old, self.replay_end = self.states(), self.position
        super().rebuild()

    def rebuild_key(self, key: str) -> bool:
        """Returns false, and changes nothing, if a handler fails."""
        data = Data()
        for position, event in enumerate(self.topic[:self.position]):
            if key not in self.keys(event) or (position, key) in self.replay_skips:
                continue
            try:
                data = self.call(self.bodies[event.message.kind], key, event.message, 1, data)
            except Failure as failure:
                if self.policy_for(failure, self.projection.on_error) == "skip":
                    continue
                return False
            data = Data() if data.ended else data
        self.entries = [entry for entry in self.entries if entry.key != key]
        self.data.pop(key, None)
        if data.notes:
            self.data[key] = data
        return True

    def act(self, action: str, key: str) -> list[Step]:
        if action not in ("rebuild key", "rebuild keys"):
            return super().act(action, key)
        # After a halt, the checkpoint up to which the key is rebuilt depends on the batch.
        if self.replay_end is not None or self.projection.on_error == "halt":
            return []
        options: dict[str, object] = {"key": key}
        if action == "rebuild keys":
            options = {"keys": [key, "unused"]}
        return self.request("rebuild", self.projection.name_in(self.world.version), options,
                            may_fail=not self.rebuild_key(key))

    def predict(self, facts: Facts) -> None:
        super().predict(facts)
        for key, data in self.states().items():
            state = {"total": data.total, "notes": list(data.notes)}
            facts[self.name, "state", key] = [data.total, state]
