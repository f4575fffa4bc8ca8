"""The model of closed streams (docs/reference/rules/data.md). Each action returns its step for
streams_driver.lua and the result that the manual requires."""

import dataclasses
import random
from collections.abc import Callable
from typing import Any

CLOSED = "stream.Closed"
CLOSABLE = ("account", "cart")
Stream = tuple[str, str]
Check = tuple[list[Any], Any]


@dataclasses.dataclass
class Event:
    position: int  # servers may leave gaps, so only the order is compared
    stream: Stream
    sequence: int
    type: str
    amount: int
    id: str | None


@dataclasses.dataclass
class Reader:
    """A keyed projection of streams_app.lua. It appends each event's amount to its row."""

    aggregates: tuple[str, ...]
    types: tuple[str, ...]
    by_stream: bool = True
    position: int = 0
    paused: bool = False
    rows: dict[str, list[int]] = dataclasses.field(default_factory=dict)

    def reads(self, event: Event) -> bool:
        return event.stream[0] in self.aggregates and event.type in self.types

    def apply(self, event: Event) -> None:
        if self.reads(event):
            key = event.stream[1] if self.by_stream else event.type
            self.rows.setdefault(key, []).append(event.amount)


class Streams:
    def __init__(self, seed: str) -> None:
        self.random = random.Random(seed)
        self.events: list[Event] = []
        self.results: dict[str, tuple[list[Any], list[Event]]] = {}  # by command id
        self.serial = 0
        everything = (*CLOSABLE, "note")
        self.readers = {
            "balances": Reader(("account",), ("Added", "Claimed", CLOSED)),
            "totals": Reader(CLOSABLE, ("Added",), by_stream=False),
            "notes": Reader(("note",), ("Added",)),
            "anything": Reader(everything, ("Added", "Claimed"), by_stream=False),
        }

    def new_id(self) -> str:
        self.serial += 1
        return f"00000000-0000-7000-8000-{self.serial:012}"

    def any_stream(self, *types: str) -> Stream:
        """Ids move on slowly, so that open and closed streams are both common."""
        number = max(0, len(self.events) // 12 - self.random.choice([0, 0, 0, 1, 1, 3]))
        return self.random.choice(types or ("account", "account", "cart", "note")), f"s{number}"

    def of(self, stream: Stream) -> list[Event]:
        return [event for event in self.events if event.stream == stream]

    def is_closed(self, stream: Stream) -> bool:
        return stream[0] in CLOSABLE and any(event.type == CLOSED for event in self.of(stream))

    def add(self, stream: Stream, kind: str, event_id: str | None = None) -> Event:
        position = len(self.events) + 1
        self.events.append(Event(position, stream, len(self.of(stream)), kind,
                                 0 if kind == CLOSED else position, event_id))
        return self.events[-1]

    def append(self) -> Check:
        stream, before = self.any_stream(), len(self.events)
        kinds = self.random.choices(["Added", "Claimed", CLOSED], [12, 2, 1],
                                    k=self.random.randint(1, 4))
        refused = False
        for kind in kinds:
            refused |= self.is_closed(stream)
            self.add(stream, kind, self.new_id())
        added = self.events[before:]
        if refused:
            del self.events[before:]
        return (["append", *stream, [[event.type, event.amount, event.id] for event in added]],
                "closed" if refused else [event.sequence for event in added])

    def repeat(self) -> Check:
        """A stored id is a repeat in any stream's state, unless its content differs."""
        stored = [event for event in self.events if event.id]
        if not stored:
            return self.append()
        event = self.random.choice(stored)
        stream = self.random.choice([event.stream] * 4 + [self.any_stream()])
        amount = event.amount + (self.random.random() < 0.2)
        same = stream == event.stream and amount == event.amount
        return (["append", *stream, [[event.type, amount, event.id]]],
                [event.sequence] if same else "reused")

    def command(self) -> Check:
        stream, command_id = self.any_stream(*CLOSABLE), self.new_id()
        name = self.random.choice(["add", "add", "add_and_close", "give"])
        target = self.any_stream(*CLOSABLE) if name == "give" else stream
        step = ["command", *stream, name, len(self.events) + 1, target, command_id]
        if self.is_closed(stream) or self.is_closed(target):
            return step, "closed"
        events = [self.add(target, "Added")]
        events += [self.add(stream, CLOSED)] if name == "add_and_close" else []
        self.results[command_id] = step, events
        return step, [event.sequence for event in events]

    def repeat_command(self) -> Check:
        if not self.results:
            return self.command()
        step, events = self.random.choice(list(self.results.values()))
        return step, [event.sequence for event in events]

    def close(self) -> Check:
        stream = self.any_stream()
        dry = self.random.random() < 0.15
        result: Any = not self.is_closed(stream)
        if stream[0] not in CLOSABLE:
            result = "not closable"
        elif not self.of(stream):
            result = "missing"
        elif result and not dry:
            self.add(stream, CLOSED)
        return ["close", *stream, dry], result

    def state(self) -> Check:
        stream = self.any_stream(*CLOSABLE)
        amounts = [event.amount for event in self.of(stream) if event.type != CLOSED]
        return ["state", *stream], sum(amounts) if self.of(stream) else "missing"

    def pause(self) -> Check:
        name, reader = self.random.choice(list(self.readers.items()))
        reader.paused = self.random.random() < 0.3
        return ["pause" if reader.paused else "resume", name], True

    def catch_up(self, reader: Reader) -> None:
        for event in self.events[reader.position:]:
            reader.apply(event)
        reader.position = len(self.events)

    def counts(self, streams: set[Stream]) -> dict[str, int]:
        return {kind: count for kind in CLOSABLE
                if (count := sum(stream[0] == kind for stream in streams))}

    def closed(self) -> set[Stream]:
        return {event.stream for event in self.events if self.is_closed(event.stream)}

    def observe(self) -> dict[str, Any]:
        return {"rows": {name: {key: list(row) for key, row in reader.rows.items()}
                         for name, reader in self.readers.items()},
                "events": [[*event.stream, event.sequence, event.amount] for event in self.events],
                "closed": self.counts(self.closed())}

    def run(self, step: str = "run") -> Check:
        for reader in self.readers.values():
            if not reader.paused:
                self.catch_up(reader)
        return [step, list(self.readers)], self.observe()

    def actions(self) -> list[Callable[[], Check]]:
        return [*[self.append] * 4, self.repeat, self.repeat, self.command, self.command,
                self.repeat_command, self.close, self.close, self.state, self.pause,
                self.run, self.run]

    def history(self, length: int) -> list[Check]:
        actions = self.actions()
        return [self.run(), *(self.random.choice(actions)() for _ in range(length)), self.run()]
