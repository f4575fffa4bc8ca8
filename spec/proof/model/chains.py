"""Projections that read the topic of a keyed projection (docs/reference/rules/projections.md).

They may skip intermediate states, so the model derives their states from the source's last ones.
"""

import dataclasses
import json
from collections.abc import Iterator

from consumers import Consumer, Event, Model, Step
from facts import Facts, Tables
from side_by_side import START
from state import World

COPY = """\
  on = {
    ["read-model.Changed"] = function(_, event)
      return { count = 1, total = event.payload.total }
    end,
    ["read-model.Deleted"] = function() return moontide.delete end,
  },"""
GROUPS = """\
  key = function(event) return event.payload.total % 2, event.payload.total % 3 end,
  initial = function() return { count = 0, total = 0 } end,
  on = {
    ["read-model.Changed"] = support.count(1),
    ["read-model.Retracted"] = support.count(-1),
  },"""


@dataclasses.dataclass(frozen=True)
class Chain(Consumer):
    """Copies its source's totals, or sums them by groups with retractions."""

    source: str
    source_is_renamed: bool
    retracts: bool

    def start(self, world: World) -> Model:
        return ChainModel(self, world)

    def is_valid(self) -> bool:
        return True

    def needs(self) -> set[str]:
        return {self.source}

    def declarations(self, version: int) -> list[str]:
        source = self.source + ("_new" if self.source_is_renamed and version > 0 else "")
        return [f'moontide.projection(NAME) {{\n  source = "read-model:{source}",\n'
                f"{GROUPS if self.retracts else COPY}\n}}"]

    def queries(self, version: int) -> Iterator[tuple[str, str]]:
        yield self.name, f"SELECT read_model_id, state FROM {self.name}"

    def observed(self, tables: Tables, facts: Facts) -> None:
        for row in tables[self.name]:
            state = json.loads(row["state"])
            facts[self.name, "state", row["read_model_id"]] = [state["total"], state["count"]]


class ChainModel(Model):
    def __init__(self, chain: Chain, world: World) -> None:
        super().__init__(chain, world)
        self.chain = chain
        self.phase = ""

    def run(self) -> list[Event]:
        self.phase = self.phase and "KEPT"
        return []

    def before(self, tick: str) -> list[Step]:
        if tick != "deploy" or self.phase != "BUILDING":
            return []
        self.phase = ""
        return self.request("rebuild", self.name, {"cancel": True})

    def after_run(self) -> list[Step]:
        return [["await_switch", self.name]] if self.phase else []

    def act(self, action: str, key: str) -> list[Step]:
        if action == "side by side":
            self.phase = "BUILDING"
            return self.request("rebuild", self.name, START)
        return [] if self.phase == "BUILDING" else [["rebuild", self.name, self.name]]

    def predict(self, facts: Facts) -> None:
        facts[self.name, "phase", ""] = self.phase
        for (name, subject, key), state in list(facts.items()):
            if (name, subject) != (self.chain.source, "state"):
                continue
            total = state[0]
            for group in {str(total % 2), str(total % 3)} if self.chain.retracts else {key}:
                sums = facts.setdefault((self.name, "state", group), [0, 0])
                sums[0] += total
                sums[1] += 1
