"""What all kinds of consumers have in common: a declaration, and a model of its behaviour."""

import dataclasses
import json
import re
from collections.abc import Iterator
from typing import Any, NamedTuple

import effects
import statements
from facts import Facts, OneOf, Tables, add, case_of
from operations import Body, block, flatten, literal, run_all
from state import Call, Data, Failure, Message, Table, World
from wording import ERROR_COMPARED, VALUES, Words

# One step of driver.lua: its name and its arguments.
Step = list[Any]
PLANNED = re.compile(r"error: handlers/lib/support\.lua:\d+: ")


class Event(NamedTuple):
    """An event of a topic. `source` is the name of its case, or of the consumer that emitted it."""

    source: str
    stream: str
    message: Message
    payload: dict[str, Any]
    first: str = ""  # two members of the payload that can serve as keys
    second: str = ""


@dataclasses.dataclass(frozen=True)
class Retry:
    attempts: int
    factor: int

    def delay(self, failures: int) -> int:
        return int(min(25 * self.factor ** (failures - 1), 85))

    def lua(self) -> str:
        return literal({"attempts": self.attempts, "delay": "25m", "factor": self.factor,
                        "max_delay": "85m", "jitter": 0})


@dataclasses.dataclass(frozen=True)
class Handler:
    kind: int
    body: Body


@dataclasses.dataclass(frozen=True)
class Consumer:
    """A declaration. `name` identifies it in the model, even after a deployment has renamed it."""

    name: str
    handlers: tuple[Handler, ...]
    retry: Retry
    table: Table | None
    keeps_notes: bool  # in a table

    def start(self, world: World) -> "Model":
        raise NotImplementedError

    def declarations(self, version: int) -> list[str]:
        """The Lua code of each declaration in this version of the scripts."""
        raise NotImplementedError

    def operations(self) -> Body:
        return tuple(operation for handler in self.handlers for operation in handler.body)

    def is_valid(self) -> bool:
        """Whether the product accepts the declaration. Shrinking can remove required parts."""
        return bool(self.handlers)

    def needs(self) -> set[str]:
        """The names of the consumers without which its script does not work."""
        return {item.needs for item in flatten(self.operations()) if isinstance(item, effects.Read)}

    def name_in(self, version: int) -> str:
        return self.name

    def script(self, version: int) -> str:
        head = ('local moontide = require "moontide"\nlocal support = require "lib.support"\n'
                f'local WORDS = require "lib.{case_of(self.name)}"\n'
                f'local NAME, TABLE, VERSION = "{self.name}", "{self.name}_rows", {version}\n')
        parts = self.declarations(version) + effects.declarations(self.operations())
        return head + block("return {", [part + "," for part in parts], "}\n")

    def ddl(self, dialect: str) -> str:
        return ((statements.rows_ddl(self.name, self.table) if self.table else "")
                + (statements.notes_ddl(self.name, dialect) if self.keeps_notes else ""))

    def common_options(self) -> list[str]:
        tables = [f'tables = "sql/{self.name}.sql",'] if self.table or self.keeps_notes else []
        return [f"retry = {self.retry.lua()},", *tables]

    def store_notes(self) -> str:
        return "support.store(ctx, NAME, key, notes)" if self.keeps_notes else ""

    def queries(self, version: int) -> Iterator[tuple[str, str]]:
        """The queries of its own tables, each with a name for `observed`."""
        if self.table:
            yield f"{self.name} rows", f"SELECT * FROM {self.name}_rows ORDER BY slot"
        if self.keeps_notes:
            yield f"{self.name} notes", f"SELECT k, note FROM {self.name}_notes ORDER BY id"

    def observed(self, tables: Tables, facts: Facts) -> None:
        for row in tables.get(f"{self.name} rows", []):
            add(facts, (self.name, "rows", row["k"]),
                [row["slot"], row["amount"], row.get("tag"), row.get("label")])
        for row in tables.get(f"{self.name} notes", []):
            add(facts, (self.name, "notes", row["k"]), json.loads(row["note"]))


class Model:
    """The state of one consumer."""

    def __init__(self, consumer: Consumer, world: World) -> None:
        self.consumer = consumer
        self.world = world
        self.name = consumer.name
        self.bodies = {handler.kind: handler.body for handler in consumer.handlers}
        self.data: dict[str, Data] = {}

    def receive(self, event: Event) -> None:
        """Takes an event of any topic of the case."""

    def run(self) -> list[Event]:
        """Does all due work, and returns the events that it has emitted."""
        raise NotImplementedError

    def act(self, action: str, key: str) -> list[Step]:
        """Performs an operator's action if it applies, and returns its steps for the product."""
        return []

    def before(self, tick: str) -> list[Step]:
        """The steps that must precede a tick."""
        return []

    def after_run(self) -> list[Step]:
        """The steps that complete a run. After a `request`, the host runs again."""
        return []

    def restart(self) -> None:
        pass

    def deploy(self) -> None:
        """Takes the next version of the scripts."""

    def request(self, method: str, *arguments: object, may_fail: bool = False) -> list[Step]:
        return [["call", self.name, may_fail, method, *arguments]]

    def call(self, body: Body, key: str, message: Message, attempt: int, data: Data) -> Data:
        """Runs a handler on a copy of the data, and returns the copy with the new notes."""
        call = Call(self.world, self.consumer.table, key, message, attempt, data.copy(),
                    [message.number, attempt, self.world.version])
        call.notes += call.content()
        run_all(body, call)
        call.data.notes.append(call.notes)
        return call.data

    def predict(self, facts: Facts) -> None:
        words = self.world.words
        for key, data in self.data.items():
            rows = [[slot, *row] for slot, row in sorted(data.rows.items())]
            facts[self.name, "rows", key] = rows
            facts[self.name, "emitted", key] = [
                [*message, *words.content(message.value), words.data[message.value]]
                for message in data.emitted]
            facts[self.name, "published", key] = list(data.published)
            facts[self.name, "total", key] = [[total, words.rejections[key]]
                                              for total in data.totals]
            facts[self.name, "decided", key] = [[total, words.rejections[key]]
                                                for total in data.decided]
            if self.consumer.keeps_notes:
                facts[self.name, "notes", key] = list(data.notes)
        if tally := sum(data.tally for data in self.data.values()):
            facts[self.name, "rows", statements.TALLY_KEY] = [[0, tally, None, None]]


def reasons(failure: Failure, body: Body, words: Words) -> OneOf:
    """A handler can fail in another way before its refused statement is sent."""
    if failure.kind not in ("sql", "unique"):
        return OneOf((failure.reason,))
    later = [kind for operation in flatten(body) for kind in operation.failure_classes()]
    return OneOf((failure.kind, *later, *map(words.error, VALUES if "error" in later else ())))


def reason_of(stored: str) -> str:
    """Returns the class of a failure, and the text if the error was planned."""
    planned = PLANNED.match(stored)
    return "error: " + stored[planned.end():][:ERROR_COMPARED] if planned else stored.split(":")[0]
