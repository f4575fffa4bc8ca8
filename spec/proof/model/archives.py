"""The model of archives (docs/reference/rules/data.md). `events` remains the history of a store
that never archived, so each prediction is that store's result or a refusal."""

import copy
import dataclasses
from collections.abc import Callable
from typing import Any

from streams import CLOSABLE, Check, Event, Reader, Stream, Streams

KEEPS_ROWS = "balances"


@dataclasses.dataclass
class Progress:
    """What archives add to the state of a reader."""

    replays: bool = False
    end: int = 0  # of the replay
    incomplete: bool = False
    halted: bool = False
    old: dict[str, list[int]] = dataclasses.field(default_factory=dict)  # rows before a replay


class Archives(Streams):
    def __init__(self, seed: str) -> None:
        super().__init__(seed)
        self.files: dict[str, set[Stream]] = {}  # the streams that each file archives now
        self.contents: dict[str, set[Stream]] = {}
        self.progress = {name: Progress() for name in self.readers}

    def archived(self) -> set[Stream]:
        return set().union(*self.files.values())

    def is_deleted(self, event: Event, streams: set[Stream]) -> bool:
        """Claimed has a tag."""
        return event.stream in streams and event.type == "Added" and event.sequence > 0

    def deleted(self) -> list[Event]:
        archived = self.archived()
        return [event for event in self.events if self.is_deleted(event, archived)]

    def needs(self, reader: Reader) -> bool:
        return any(reader.reads(event) for event in self.deleted())

    def through(self) -> int:
        return max((self.of(stream)[-1].position for stream in self.archived()), default=0)

    def lacks(self, stream: Stream) -> bool:
        return stream in self.archived() and any(
            event.stream[0] == stream[0] for event in self.deleted())

    def qualified(self, only: object) -> set[Stream]:
        passed = min(0 if self.progress[key].replays else reader.position
                     for key, reader in self.readers.items())
        held = {event.stream for _, events in self.results.values() for event in events}
        return {stream for stream in self.closed() - self.archived() - held
                if only in (False, stream[0]) and self.of(stream)[-1].position <= passed}

    def archive(self) -> Check:
        """Predicts the streams, the deleted events, and the streams that need another name."""
        name = f"{len(self.files)}.archive"
        if self.files and self.random.random() < 0.1:
            name = self.random.choice(list(self.files))
            repeated = [len(self.contents[name]), 0, len(self.qualified(False))]
            return ["archive", name, False, False], repeated if self.files[name] else "exists"
        only, dry = self.random.choice([False, False, *CLOSABLE]), self.random.random() < 0.1
        streams = self.qualified(only)
        if streams and not dry:
            self.files[name] = self.contents[name] = streams
        return ["archive", name, only, dry], [
            len(streams), sum(self.is_deleted(event, streams) for event in self.events), 0]

    def restore(self, name: str = "") -> Check:
        """A file restores its streams, also if a later file has archived them again."""
        if not self.files:
            return self.archive()
        name = name or self.random.choice(list(self.files))
        streams = self.contents[name] & self.archived()
        if not streams:
            return ["restore", name], 0
        if any(self.progress[key].replays
               or (reader.position < self.through() and not self.progress[key].halted)
               for key, reader in self.readers.items()):
            return ["restore", name], "replaying"
        self.files = {key: held - streams for key, held in self.files.items()}
        return ["restore", name], len(streams)

    def page(self) -> Check:
        stream = self.any_stream(*CLOSABLE)
        return ["page", *stream], self.lacks(stream)

    def expire(self) -> Check:
        """An archive deletes expired results, so no expired command is repeated."""
        self.results.clear()
        return ["expire"], True

    def state(self) -> Check:
        step, result = super().state()
        return step, "archived" if self.lacks((step[1], step[2])) else result

    def past(self) -> Check:
        stream = self.any_stream("account")
        return ["history", stream[1]], "archived" if self.lacks(stream) else len(self.of(stream))

    def claims(self) -> Check:
        return ["claims"], sum(event.type == "Claimed" for event in self.events)

    def rebuild(self, name: str = "") -> Check:
        force = not name and self.random.random() < 0.3
        name = name or self.random.choice([*self.readers, KEEPS_ROWS])
        reader, progress = self.readers[name], self.progress[name]
        keeps = (name in (KEEPS_ROWS, "late") and not progress.incomplete
                 and (progress.replays or reader.position >= self.through()))
        if self.needs(reader) and not keeps and not force:
            return ["rebuild", name, force], "archived"
        progress.incomplete = self.needs(reader) and not keeps
        kept = {key for kind, key in self.archived() if kind == "account"
                and self.needs(reader) and keeps}
        progress.old |= reader.rows
        reader.rows = {key: row for key, row in progress.old.items() if key in kept}
        progress.end = max(reader.position, progress.end * progress.replays) or len(self.events)
        progress.replays, progress.halted = bool(self.events), False
        reader.position, reader.paused = 0, False
        return ["rebuild", name, force], True

    def side_by_side(self) -> Check:
        """Ends with the same rows, so it needs a reader that has caught up."""
        name = self.random.choice([KEEPS_ROWS, KEEPS_ROWS, "totals"])
        reader, progress = self.readers[name], self.progress[name]
        if progress.incomplete or any(other.paused or other.position < len(self.events)
                                      or self.progress[key].replays
                                      for key, other in self.readers.items()):
            return self.run()
        return ["side_by_side", name], "archived" if self.needs(
            reader) and name != KEEPS_ROWS else True

    def deploy(self) -> Check:
        """Adds a projection that starts at the beginning."""
        if "late" in self.readers:
            return self.accept()
        self.readers["late"] = Reader(("account",), ("Added",))
        self.progress["late"] = Progress()
        return self.run("deploy")

    def accept(self) -> Check:
        progress = self.progress["late"]
        if not progress.halted:
            return self.add_type()
        progress.halted, progress.incomplete = False, self.needs(self.readers["late"])
        return self.run("accept")

    def add_type(self) -> Check:
        """No archive stops this release: `late` is rebuilt, or continues if that is refused."""
        reader, progress = self.readers["late"], self.progress["late"]
        if reader.paused or progress.replays or reader.position < self.through():
            return self.run()
        self.rebuild("late")
        return self.run("add_type")

    def pause(self) -> Check:
        halted = any(item.halted for item in self.progress.values())
        return self.run() if halted else super().pause()

    def catch_up(self, reader: Reader) -> None:
        progress = next(self.progress[key] for key, item in self.readers.items() if item is reader)
        needs = self.needs(reader)
        progress.halted |= needs and reader.position < self.through() and not (
            progress.replays or progress.incomplete)
        if not progress.halted:
            self.deliver(reader, progress, self.archived() if needs else set())

    def deliver(self, reader: Reader, progress: Progress, skipped: set[Stream]) -> None:
        end = progress.end if progress.replays else reader.position
        for events in self.events[reader.position:end], self.events[end:]:
            for event in events:
                if event.stream not in skipped:
                    reader.apply(event)
            # An incomplete projection keeps the rows that its replay did not recreate.
            reader.rows = (progress.old if progress.incomplete else {}) | reader.rows
            progress.old = {}
        reader.position, progress.replays = len(self.events), False

    def observe(self) -> dict[str, Any]:
        seen, archived = super().observe(), self.archived()
        seen["events"] = [row for row, event in zip(seen["events"], self.events)
                          if not self.is_deleted(event, archived)]
        for name, progress in self.progress.items():
            seen["rows"][name] = copy.deepcopy(progress.old) | seen["rows"][name]
        return seen | {
            "closed": self.counts(self.closed() - archived), "archived": self.counts(archived),
            "incomplete": sorted(key for key, item in self.progress.items() if item.incomplete),
            "halted": sorted(key for key, item in self.progress.items() if item.halted)}

    def actions(self) -> list[Callable[[], Check]]:
        return [*super().actions(), *[self.archive] * 4, self.restore, self.expire, self.expire,
                self.past, self.claims, self.rebuild, self.rebuild, self.side_by_side, self.run,
                self.run, self.deploy, self.page]

    def rebuild_all(self) -> list[Check]:
        return [*map(self.rebuild, self.readers)]

    def history(self, length: int) -> list[Check]:
        """Restoring every file and rebuilding must leave no trace of the archives."""
        checks = super().history(length)
        for name, reader in self.readers.items():
            checks += [(["resume", name], True)] * reader.paused
            reader.paused = False
        checks += [self.run(), *map(self.restore, self.files), *self.rebuild_all(), self.run()]
        assert not self.archived() and not checks[-1][1]["incomplete"]
        return checks
