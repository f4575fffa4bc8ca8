"""The operations of handlers that control the flow or fail.

Each operation has two forms: `run` is its meaning according to the manual, and `lua` is its code.
The code can use the variables of `handler`, and NAME, TABLE, VERSION and WORDS from its script.
"""

import dataclasses
import re
import textwrap
from collections.abc import Iterator
from typing import Any

from state import Call, Failure


class Operation:
    def run(self, call: Call) -> None:
        raise NotImplementedError

    def lua(self) -> str:
        raise NotImplementedError

    def failure_classes(self) -> tuple[str, ...]:
        """The classes with which it can fail while an earlier statement is still queued."""
        return ()


Body = tuple[Operation, ...]


def run_all(body: Body, call: Call) -> None:
    for operation in body:
        operation.run(call)


def flatten(body: Body) -> Iterator[Operation]:
    for operation in body:
        yield operation
        yield from flatten(getattr(operation, "body", ()))


def literal(value: Any) -> str:
    """Writes a value in Lua. A table leaves out its members that are None."""
    if isinstance(value, dict):
        members = [f"[{literal(name)}] = {literal(item)}" for name, item in value.items()
                   if item is not None]
        return "{ " + ", ".join(members) + " }"
    if isinstance(value, list):
        return "{ " + ", ".join(map(literal, value)) + " }"
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, str):
        return '"' + re.sub(r'[\0-\x1f"\\]', lambda found: f"\\{ord(found[0]):03}", value) + '"'
    return "nil" if value is None else str(value)


def block(head: str, lines: list[str], tail: str) -> str:
    return "\n".join([head, *(textwrap.indent(line, "  ") for line in lines if line), tail])


def handler(parameters: str, key: str, body: Body, last: str) -> str:
    """A handler's notes begin with the message's number, the attempt, the version and the texts."""
    first = (f"local key, number, value = {key}, event.payload.number, event.payload.value\n"
             "local text, data = support.content(event, WORDS)\n"
             "local notes = { number, ctx.attempt, VERSION, text, data }")
    return block(f"function({parameters})", [first, *(item.lua() for item in body), last], "end")


@dataclasses.dataclass(frozen=True)
class When(Operation):
    value: int
    body: Body

    def run(self, call: Call) -> None:
        if call.message.value == self.value:
            run_all(self.body, call)

    def lua(self) -> str:
        return block(f"if value == {self.value} then", [item.lua() for item in self.body], "end")


@dataclasses.dataclass(frozen=True)
class Try(Operation):
    body: Body

    def run(self, call: Call) -> None:
        data, count = call.data.copy(), len(call.notes)
        try:
            run_all(self.body, call)
            call.notes.append(True)
        except Failure:
            call.data = data
            call.notes[count:] = [False]

    def lua(self) -> str:
        return block("support.try(ctx, notes, function()", [item.lua() for item in self.body],
                     "end)")


@dataclasses.dataclass(frozen=True)
class Pcall(Operation):
    body: Body

    def run(self, call: Call) -> None:
        try:
            run_all(self.body, call)
            call.notes.append(True)
        except Failure as failure:
            if not failure.catchable:
                raise
            call.notes.append(False)

    def lua(self) -> str:
        return block("support.pcall(notes, function()", [item.lua() for item in self.body], "end)")


@dataclasses.dataclass(frozen=True)
class Fail(Operation):
    """Raises an error on the first attempts, unless a deployment has repaired the handler."""

    attempts: int
    last_version: int
    permanent: bool = False

    def run(self, call: Call) -> None:
        if call.attempt <= self.attempts and call.world.version <= self.last_version:
            raise Failure("error", permanent=self.permanent, catchable=True,
                          reason=call.world.words.error(call.message.value))

    def lua(self) -> str:
        return (f"if ctx.attempt <= {self.attempts} and VERSION <= {self.last_version} "
                f"then support.fail(WORDS.errors[value + 1], {literal(self.permanent)}) end")

    def failure_classes(self) -> tuple[str, ...]:
        return ("error",)
