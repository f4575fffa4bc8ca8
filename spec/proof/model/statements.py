"""SQL operations on a consumer's table. The model runs each statement at once.

All but `Tally` touch only the rows of the handler's key, so the order of keys does not matter.
"""

import dataclasses
from typing import Literal

from operations import Operation, literal
from state import Call, Failure, Row, Table

NOTE_IDS = {"sqlite": "INTEGER PRIMARY KEY", "postgres": "BIGSERIAL PRIMARY KEY",
            "mysql": "BIGINT AUTO_INCREMENT PRIMARY KEY",
            "h2": "BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY",
            "hsqldb": "BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY"}
TALLY_KEY = "all keys"
TEXT = "VARCHAR(510)"  # H2 and HSQLDB count UTF-16 units


def rows_ddl(name: str, table: Table) -> str:
    unique = ", UNIQUE (k, tag)" if table.unique else ""
    check = ", CHECK (amount >= 0)" if table.check else ""
    return (f"CREATE TABLE IF NOT EXISTS {name}_rows (k {TEXT} NOT NULL, slot INT NOT NULL, "
            f"amount BIGINT NOT NULL, tag INT, label {TEXT}, "
            f"PRIMARY KEY (k, slot){unique}{check});\n")


def notes_ddl(name: str, dialect: str) -> str:
    return (f"CREATE TABLE IF NOT EXISTS {name}_notes (id {NOTE_IDS[dialect]}, "
            f"k {TEXT} NOT NULL, note TEXT NOT NULL);\n")


def write(call: Call, slot: int, amount: int | None, tag: int | None, *, new: bool = False) -> None:
    """Each statement that writes a row stores the message's text as its label."""
    assert call.table is not None
    rows = call.data.rows
    repeats = new and slot in rows or call.table.unique and tag is not None and any(
        other != slot and row.tag == tag for other, row in rows.items())
    if amount is None:
        raise Failure("sql")
    if call.table.check and amount < 0:
        # Only HSQLDB checks unique keys before CHECK constraints.
        raise Failure("unique" if repeats and call.world.dialect == "hsqldb" else "sql")
    if repeats:
        raise Failure("unique")
    rows[slot] = Row(amount, tag, call.content()[0])


@dataclasses.dataclass(frozen=True)
class Statement(Operation):
    """Runs with ctx:update if `counted`, and otherwise with ctx:execute."""

    counted: bool

    def change(self, call: Call) -> int:
        raise NotImplementedError

    def arguments(self) -> str:
        raise NotImplementedError

    def run(self, call: Call) -> None:
        count = self.change(call)
        if self.counted:
            call.notes.append(count)

    def lua(self) -> str:
        if self.counted:
            return f"support.note(notes, ctx:update({self.arguments()}))"
        return f"ctx:execute({self.arguments()})"


@dataclasses.dataclass(frozen=True)
class Insert(Statement):
    slot: int
    amount: int | None
    tag: int | None

    def change(self, call: Call) -> int:
        write(call, self.slot + call.message.value, self.amount, self.tag, new=True)
        return 1

    def arguments(self) -> str:
        return ('"INSERT INTO " .. TABLE .. " (k, slot, amount, tag, label) '
                'VALUES (?, ?, ?, ?, ?)", '
                f"key, {self.slot} + value, {literal(self.amount)}, {literal(self.tag)}, text")


@dataclasses.dataclass(frozen=True)
class Increase(Statement):
    first_slot: int
    amount: int

    def change(self, call: Call) -> int:
        rows = [item for item in call.data.rows.items() if item[0] >= self.first_slot]
        for slot, (amount, tag, _) in rows:
            write(call, slot, amount + self.amount, tag)
        return len(rows)

    def arguments(self) -> str:
        return ('"UPDATE " .. TABLE .. " SET amount = amount + ?, label = ? '
                f'WHERE k = ? AND slot >= ?", {self.amount}, text, key, {self.first_slot}')


@dataclasses.dataclass(frozen=True)
class Delete(Statement):
    slot: int

    def change(self, call: Call) -> int:
        return 0 if call.data.rows.pop(self.slot, None) is None else 1

    def arguments(self) -> str:
        return f'"DELETE FROM " .. TABLE .. " WHERE k = ? AND slot = ?", key, {self.slot}'


@dataclasses.dataclass(frozen=True)
class Upsert(Operation):
    slot: int
    mode: Literal["add", "set", "null", "omit"]
    amount: int
    tag: int | None

    def run(self, call: Call) -> None:
        stored, tag, _ = call.data.rows.get(self.slot, (None, None, None))
        amount = self.amount + call.message.value
        results = {"add": (stored or 0) + amount, "set": amount, "null": None, "omit": stored}
        write(call, self.slot, results[self.mode], tag if self.tag is None else self.tag)

    def lua(self) -> str:
        amount = f"{self.amount} + value"
        amounts = {"add": f"moontide.add({amount})", "set": amount, "null": "moontide.null",
                   "omit": "nil"}
        return (f"ctx:upsert(TABLE, {{ k = key, slot = {self.slot} }}, "
                f"{{ amount = {amounts[self.mode]}, tag = {literal(self.tag)}, label = text }})")


@dataclasses.dataclass(frozen=True)
class Tally(Operation):
    """Adds to a row that all keys share."""

    def run(self, call: Call) -> None:
        call.data.tally += 1

    def lua(self) -> str:
        return (f'ctx:upsert(TABLE, {{ k = "{TALLY_KEY}", slot = 0 }}, '
                "{ amount = moontide.add(1) })")


@dataclasses.dataclass(frozen=True)
class Query(Operation):
    def run(self, call: Call) -> None:
        rows = sorted(call.data.rows.items())
        call.notes.append(" ".join(f"{slot}:{amount}:{literal(tag)}:{label}"
                                   for slot, (amount, tag, label) in rows))

    def lua(self) -> str:
        return "support.note(notes, support.rows(ctx, TABLE, key))"
