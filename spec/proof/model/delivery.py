"""How the consumers of topics get their messages: keys, retries, policies and dead letters."""

import dataclasses
from typing import Literal

from consumers import Consumer, Event, Model, Step, reasons
from facts import Facts, OneOf, add, case_of
from operations import block, handler
from state import Data, Failure, Message, World

KeyRule = Literal["stream", "first", "both", "some", "by_first", "one"]
Policy = Literal["halt", "dead_letter_key", "dead_letter", "skip"]

KEY_FUNCTIONS: dict[KeyRule, str] = {
    "stream": "function(event) return event.key end",
    "first": "moontide.by(WORDS.first)",
    "both": "function(e) return e.payload[WORDS.first], e.payload[WORDS.second] end",
    "some": "function(e) return e.payload.value > 0 and e.payload[WORDS.first] or nil end",
    "by_first": "moontide.by_first(WORDS.first)",
    "one": "function() return WORDS.k0 end",
}
FAILED = ("FAILED", "HALTED", "DEAD_LETTER", "DEAD_LETTER_KEY")


@dataclasses.dataclass(frozen=True)
class Reader(Consumer):
    """Reads the events of its case from the event store, or those that `source` emits."""

    source: str
    key_rule: KeyRule
    on_error: Policy
    filters: bool
    decides: bool  # on_error is a function
    next_rule: KeyRule | None = dataclasses.field(default=None, kw_only=True)

    def rule_in(self, version: int) -> KeyRule:
        return self.next_rule if self.next_rule and version > 0 else self.key_rule

    def reader_options(self, key_option: str = "key", version: int = 0) -> list[str]:
        policy = f'support.policy "{self.on_error}"' if self.decides else f'"{self.on_error}"'
        options = [*self.common_options(), f"on_error = {policy},"]
        if self.source != case_of(self.name):
            options.append('source = "event-capture",')
        elif self.filters:
            options.append(f'aggregates = {{ "{self.source}" }},')
        if self.rule_in(version) != "stream" or key_option != "key":
            options.append(f"{key_option} = {KEY_FUNCTIONS[self.rule_in(version)]},")
        return options

    def on(self, parameters: str, last: str, key: str = "ctx.key") -> str:
        return block("on = {", [
            f'["{self.source}.{item.kind}"] = {handler(parameters, key, item.body, last)},'
            for item in self.handlers], "},")


@dataclasses.dataclass(eq=False)
class Entry:
    """One message for one key that is not applied yet."""

    position: int
    key: str
    event: Event
    status: str = "WAITING"
    failures: int = 0
    due: int = 0
    failure: OneOf | None = None


class ReaderModel(Model):
    def __init__(self, reader: Reader, world: World) -> None:
        super().__init__(reader, world)
        self.reader = reader
        self.topic: list[Event] = []
        self.position = 0
        self.entries: list[Entry] = []
        self.skipped: set[tuple[int, str]] = set()
        self.left_out: set[tuple[int, str]] = set()  # skipped by an operator before they are read
        self.paused = False
        self.emitted: list[Event] = []

    def receive(self, event: Event) -> None:
        if event.source == self.reader.source:
            self.topic.append(event)

    def keys(self, event: Event) -> list[str]:
        if event.message.kind not in self.bodies:
            return []
        opening = next(other for other in self.topic if other.stream == event.stream)
        keys: dict[KeyRule, list[str]] = {
            "stream": [event.stream], "first": [event.first],
            "both": [key for key in self.world.words.keys if key in (event.first, event.second)],
            "some": [event.first] if event.message.value > 0 else [],
            "by_first": [opening.first], "one": self.world.words.keys[:1]}
        return keys[self.reader.rule_in(self.world.version)]

    def is_halted(self) -> bool:
        return any(entry.status == "HALTED" for entry in self.entries)

    def is_running(self) -> bool:
        return not self.paused and not self.is_halted()

    def run(self) -> list[Event]:
        self.emitted = []
        self.deliver_due()
        while self.is_running() and self.position < len(self.topic):
            event = self.topic[self.position]
            self.entries += [Entry(self.position, key, event) for key in self.keys(event)
                             if (self.position, key) not in self.left_out]
            self.position += 1
            self.deliver_due()
        return self.emitted

    def deliver_due(self) -> None:
        while self.is_running() and (entry := self.next_entry()):
            self.attempt(entry)

    def next_entry(self) -> Entry | None:
        blocked = set()
        for entry in self.entries:
            if entry.status == "DEAD_LETTER" or entry.key in blocked:
                continue
            if entry.status in ("WAITING", "FAILED") and entry.due <= self.world.now:
                return entry
            blocked.add(entry.key)
        return None

    def attempt(self, entry: Entry) -> None:
        try:
            self.apply(entry.key, entry.event.message, entry.failures + 1)
            self.entries.remove(entry)
        except Failure as failure:
            self.fail(entry, failure, self.reader.on_error)

    def policy_for(self, failure: Failure, usual: Policy) -> Policy:
        keeps = self.reader.decides and failure.kind == "error" and failure.permanent
        return "dead_letter" if keeps else usual

    def fail(self, entry: Entry, failure: Failure, policy: Policy) -> None:
        entry.failures += 1
        policy = self.policy_for(failure, policy)
        entry.failure = reasons(failure, self.bodies.get(entry.event.message.kind, ()),
                                self.world.words)
        if entry.failures < self.reader.retry.attempts and not failure.permanent:
            entry.status = "FAILED"
            entry.due = self.world.now + self.reader.retry.delay(entry.failures)
        elif policy == "skip":
            self.skip(entry)
        else:
            entry.status = "HALTED" if policy == "halt" else policy.upper()

    def apply(self, key: str, message: Message, attempt: int) -> None:
        data = self.data.get(key, Data())
        self.keep(key, self.call(self.bodies[message.kind], key, message, attempt, data))

    def keep(self, key: str, data: Data) -> None:
        known = len(self.data[key].emitted) if key in self.data else 0
        self.emitted += [Event(self.name, key, message, self.world.words.payload(*message[1:]))
                         for message in data.emitted[known:]]
        self.data[key] = data

    def skip(self, entry: Entry) -> None:
        self.entries.remove(entry)
        self.skipped.add((entry.position, entry.key))

    def skip_on_request(self, entry: Entry) -> None:
        self.skip(entry)

    def release(self, entries: list[Entry]) -> None:
        for entry in entries:
            entry.status, entry.failures, entry.due = "FAILED", 0, 0

    def halted(self) -> list[Entry]:
        return [entry for entry in self.entries if entry.status == "HALTED"]

    def restart(self) -> None:
        self.release(self.halted())

    def deploy(self) -> None:
        self.release(self.halted())
        if self.reader.next_rule and self.world.version == 1:
            self.rekey()

    def rekey(self) -> None:
        """A message moves only if it has one entry and one new key."""
        positions = [entry.position for entry in self.entries]
        for entry in self.entries:
            keys = self.keys(entry.event)
            if len(keys) == 1 and positions.count(entry.position) == 1:
                entry.key = keys[0]

    def act(self, action: str, key: str) -> list[Step]:
        return self.operate(self.reader.name_in(self.world.version), action, key)

    def operate(self, name: str, action: str, key: str) -> list[Step]:
        failed = [entry for entry in self.entries if entry.status in FAILED]
        if action == "pause" and self.is_running():
            self.paused = True
            return self.request("pause", name)
        if action == "resume" and not self.is_running():
            self.paused = False
            self.release(self.halted())
            return self.request("resume", name)
        if action == "resume past" and self.is_halted():
            for entry in self.halted():
                self.skip_on_request(entry)
            return self.request("resume", name, {"past": True})
        if action == "retry" and failed and not self.is_halted():
            self.release(failed)
            return self.request("retry", {"consumer": name})
        failed = [entry for entry in failed if entry.key == key]
        if action == "retry key" and failed and not self.is_halted():
            self.release(failed)
            return self.request("retry", {"consumer": name, "key": key})
        if action == "delete" and failed and not self.is_halted():
            for entry in failed:
                self.skip_on_request(entry)
            return self.request("delete", {"consumer": name, "key": key})
        return []

    def predict(self, facts: Facts) -> None:
        super().predict(facts)
        self.predict_failures(self.name, facts)

    def predict_failures(self, name: str, facts: Facts) -> None:
        if not self.is_running():
            facts[name, "stopped", ""] = "PAUSED" if self.paused else "HALTED"
        for entry in self.entries:
            number = entry.event.message.number
            if entry.status != "WAITING":
                add(facts, (name, "failed", entry.key),
                    [number, entry.status, entry.failures, entry.failure])
            elif self.reader.on_error != "halt":  # a halt leaves open how much has been read
                add(facts, (name, "waiting", entry.key), number)
