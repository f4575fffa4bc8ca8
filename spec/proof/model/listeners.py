"""Listeners of topics (docs/reference/rules/jobs.md)."""

import dataclasses

from consumers import Step
from delivery import Reader, ReaderModel
from facts import case_of
from operations import block
from state import World


@dataclasses.dataclass(frozen=True)
class Listener(Reader):
    def start(self, world: World) -> ReaderModel:
        return ListenerModel(self, world)

    def declarations(self, version: int) -> list[str]:
        options = ['start = "beginning",', *self.reader_options(version=version),
                   self.on("event, ctx", self.store_notes())]
        return [block("moontide.listener(NAME) {", options, "}")]


class ListenerModel(ReaderModel):
    def act(self, action: str, key: str) -> list[Step]:
        if not action.startswith("seek") or self.reader.source != case_of(self.name):
            return super().act(action, key)
        goes_back = action == "seek back"
        # A halt leaves open how much has been read.
        if not self.topic or (goes_back and (self.position == 0 or self.is_halted())):
            return []
        steps = super().act("pause", key)
        self.position = max(self.position - 3, 0) if goes_back else len(self.topic)
        self.paused = True
        self.entries = [entry for entry in self.entries if entry.position < self.position
                        and (goes_back or entry.status.startswith("DEAD_LETTER"))]
        self.skipped = {skip for skip in self.skipped if skip[0] < self.position}
        steps.append(["seek", self.name, self.reader.source, goes_back and self.position])
        if goes_back:  # the repetition must change nothing
            steps.append(steps[-1])
        return steps + super().act("resume", key)
