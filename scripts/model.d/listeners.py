"""Listeners of topics (docs/listeners.md)."""

import dataclasses

from delivery import Reader, ReaderModel
from operations import block
from state import World


@dataclasses.dataclass(frozen=True)
class Listener(Reader):
    def start(self, world: World) -> ReaderModel:
        return ReaderModel(self, world)

    def declarations(self, version: int) -> list[str]:
        options = ['start = "beginning",', *self.reader_options(),
                   self.on("event, ctx", self.store_notes())]
        return [block("moontide.listener(NAME) {", options, "}")]
