"""The readers of an archived store that are not its subscribers: a projection of a source, one of
a read model topic, and the commands that replay."""

import copy
from collections.abc import Callable
from typing import Any

from archives import KEEPS_ROWS, Archives, Progress
from streams import Check, Reader


class ArchiveReaders(Archives):
    def __init__(self, seed: str, swaps: bool) -> None:
        super().__init__(seed)
        self.swaps = swaps  # whether the database has side-by-side rebuilds
        self.remote = Reader(("account", "cart"), ("Added",))
        self.remote_progress = Progress()
        self.accepted = 0  # the remote reader is incomplete up to here

    def follow_source(self) -> None:
        """Archives do not wait for this reader. It never skips an event of another stream."""
        reader, progress, archived = self.remote, self.remote_progress, self.archived()
        if reader.paused:
            return
        progress.halted |= max(reader.position, self.accepted) < self.through()
        if not progress.halted:
            progress.incomplete = self.accepted > 0
            self.deliver(reader, progress, archived)

    def run(self, step: str = "run") -> Check:
        self.follow_source()
        return super().run(step)

    def pause_remote(self) -> Check:
        if self.remote_progress.halted:
            self.remote_progress.halted = False
            if self.remote.position < self.through():
                self.accepted = self.through()
            return self.run("accept_remote")
        self.remote.paused = not self.remote.paused
        return ["pause" if self.remote.paused else "resume", "remote"], True

    def rebuild_remote(self) -> Check:
        reader, progress = self.remote, self.remote_progress
        if self.through() and self.random.random() < 0.5:
            return self.run("refuse_remote")
        self.follow_source()
        self.accepted = self.through()
        progress.old, progress.end = reader.rows, reader.position or len(self.events)
        progress.replays, progress.halted = True, False
        reader.rows, reader.position, reader.paused = {}, 0, False
        return self.run("rebuild_remote")

    def side_by_side(self) -> Check:
        if not self.swaps:
            return self.run()
        step, result = super().side_by_side()
        if result is True:
            self.follow_source()
        return step, result

    def is_complete(self) -> bool:
        progress = self.progress[KEEPS_ROWS]
        return not (progress.replays or progress.incomplete)

    def rebuild_key(self) -> Check:
        stream = self.any_stream("account")
        if not self.is_complete() or stream[1] not in self.readers[KEEPS_ROWS].rows:
            return self.run()
        return ["rebuild_key", stream[1]], "archived" if self.lacks(stream) else True

    def diff(self) -> Check:
        if not self.is_complete():
            return self.run()
        return ["diff"], "archived" if self.needs(self.readers[KEEPS_ROWS]) else True

    def observe(self) -> dict[str, Any]:
        seen = super().observe()
        seen["rows"] |= {"remote": copy.deepcopy(self.remote.rows),
                         "mirror": seen["rows"][KEEPS_ROWS]}
        seen["incomplete"] = sorted(seen["incomplete"] + ["remote"] * (self.accepted > 0))
        seen["halted"] += ["remote"] * self.remote_progress.halted
        return seen

    def actions(self) -> list[Callable[[], Check]]:
        return [*super().actions(), self.pause_remote, self.pause_remote, self.rebuild_remote,
                self.rebuild_key, self.diff]

    def rebuild_all(self) -> list[Check]:
        return [*super().rebuild_all(), self.rebuild_remote()]
