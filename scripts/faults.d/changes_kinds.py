"""The kinds of consumer in the changes campaign. To add one, derive a class from Kind and list
an instance in `every_kind`. The campaign draws its steps from the class's attributes."""

import collections
import json
from collections.abc import Callable
from typing import Any

from changes_judge import ORDERS, TYPES, Entry, Version, key_of, payment_of

Query = Callable[[str], list[tuple[Any, ...]]]
Rows = dict[str, list[Entry]]

SERIAL = {"sqlite": "INTEGER", "postgres": "BIGSERIAL", "mysql": "BIGINT NOT NULL AUTO_INCREMENT"}
INDEXED = {
    "sqlite": "SELECT tbl_name FROM sqlite_master WHERE name = '{}'",
    "postgres": "SELECT tablename FROM pg_indexes WHERE indexname = '{}'",
    "mysql": "SELECT table_name FROM information_schema.statistics"
             " WHERE table_schema = DATABASE() AND index_name = '{}'",
}
PRELUDE = """local moontide = require "moontide"
local t = moontide.types
local VERSION = {number}
{key}
local function number(event)
  local n = event.payload.n
  assert(n < {fails.start} or n >= {fails.stop}, "this version fails")
  return n
end
local function record(state, event)
  state.seen = (state.seen or "") .. number(event) .. ":" .. VERSION .. " "
end
"""
# A reader whose key changes with each event. It notes a retraction of any state but the one that it
# holds, and a state that arrives without the retraction of its predecessor.
BUCKETS = """moontide.projection "buckets" {{ source = "read-model:{name}",
  key = function(event) return #event.payload.seen % 7 end,
  initial = function() return {{ held = moontide.object() }} end,
  on = {{
    ["read-model.Changed"] = function(state, event)
      if state.held[event.key] then state.wrong = "no retraction at " .. event.position end
      state.held[event.key] = event.payload.seen
    end,
    ["read-model.Retracted"] = function(state, event)
      if state.held[event.key] ~= event.payload.seen then
        state.wrong = "a retraction of another state at " .. event.position
      end
      state.held[event.key] = nil
    end }} }}"""


class Wrong(Exception):
    """The database does not hold what it should, or not yet."""


def lua(value: object) -> str:
    return json.dumps(value).replace("[", "{").replace("]", "}")


def parse_entries(seen: str) -> list[Entry]:
    return [Entry(*map(int, word.split(":"))) for word in seen.split()]


def entries(state: str) -> list[Entry]:
    return parse_entries(json.loads(state)["seen"])


class Kind:
    """A consumer: its script for any version, and how to read what it has applied."""

    edits: tuple[str, ...] = ("code", "types")  # see Campaign.edited
    rebuilds = False  # a projection: it has a fingerprint and can be rebuilt, also side by side
    keyed = False  # it can be rebuilt by key
    fenced = True  # the former release commits nothing after the switch
    lag = 0  # the most later events that an event may wait for
    source = "event-store"
    types: tuple[str, ...] = TYPES[:2]  # of the first version
    key = "thing"  # of the first version

    def __init__(self, name: str, dialect: str) -> None:
        self.name, self.dialect = name, dialect

    def declaration(self, version: Version) -> str:
        """Lua source that follows PRELUDE."""
        raise NotImplementedError

    def read(self, query: Query, version: Version) -> dict[str, Rows]:
        """Returns the entries of each table that must hold the fold. May raise Wrong."""
        raise NotImplementedError

    def files(self, version: Version) -> dict[str, str]:
        key = ('local key = moontide.by_first "team"' if version.key == "opener"
               else f"local function key(event) return event.payload.{version.key} end")
        prelude = PRELUDE.format(number=version.number, key=key, fails=version.fails_on)
        return {f"handlers/{self.name}.lua": prelude + self.declaration(version)}

    def table(self, _version: Version) -> str:
        return self.name

    def user_objects(self, _version: Version) -> list[str]:
        """Statements that add the user's own objects after the first start."""
        return []

    def migration(self, _old: Version, _new: Version) -> list[str]:
        """Statements that the user must run before the new version can be rebuilt in place."""
        return []

    def check_index(self, query: Query, table: str) -> None:
        if (table,) not in query(INDEXED[self.dialect].format(f"own_{self.name}")):
            raise Wrong(f"{table} has lost the user's index")

    def options(self, version: Version) -> str:
        options: dict[str, object] = {"source": self.source}
        if self.rebuilds:
            options.update(revision=version.revision, on_change=version.on_change or "continue",
                           renamed_from=version.renamed_from)
        return ", ".join([*(f"{name} = {lua(value)}" for name, value in options.items() if value),
                          "on = { %s }" % ", ".join(f"{name} = apply" for name in version.types)])


class Keyed(Kind):
    """A keyed projection with an index of the user's."""

    edits: tuple[str, ...] = ("code", "types", "fields", "key", "revision", "name")
    rebuilds = keyed = True

    def projection(self, version: Version, more: str) -> str:
        fields = "".join(f", {name} = t.{kind}()" for name, kind in version.fields)
        values = "".join(f"  state.{name} = {'tostring' * (kind == 'text')}(event.payload.n)\n"
                         for name, kind in version.fields)
        return f"""local function apply(state, event)
  record(state, event)
  state.total = (state.total or 0) + event.payload.n * (VERSION + 1)
{values}end
local projection = moontide.projection "{version.name}" {{ key = key, {more}
  fields = {{ total = t.integer {{ index = false }}{fields} }}, {self.options(version)} }}
"""

    def declaration(self, version: Version) -> str:
        return self.projection(version, f'table = "{self.name}",') + "return projection\n"

    def user_objects(self, version: Version) -> list[str]:
        return [f"CREATE INDEX own_{self.name} ON {self.table(version)} (total)"]

    def read(self, query: Query, version: Version) -> dict[str, Rows]:
        table = self.table(version)
        columns = "".join(f", {name}" for name, _ in version.fields)
        rows = {}
        for key, state, *values in query(
                f"SELECT read_model_id, state, total{columns} FROM {table}"):
            rows[key] = seen = entries(state)
            wanted = [sum(n * (number + 1) for n, number in seen),
                      *[seen[-1].n] * len(version.fields)]
            if list(map(str, values)) != list(map(str, wanted)):
                raise Wrong(f"{key} of {table} has the columns {values}, not {wanted}")
        self.check_index(query, table)
        return {table: rows}


class Mirrored(Keyed):
    """The table follows the projection's name, and two readers of its topic are in its file."""

    def table(self, version: Version) -> str:
        return version.name

    def declaration(self, version: Version) -> str:
        return self.projection(version, "") + f"""return {{ projection,
  {BUCKETS.format(name=version.name)},
  moontide.projection "mirror" {{ source = "read-model:{version.name}", on = {{
    ["read-model.Changed"] = function(_, event) return event.payload end,
    ["read-model.Deleted"] = function() return moontide.delete end }} }} }}
"""

    def read(self, query: Query, version: Version) -> dict[str, Rows]:
        mirror = query("SELECT read_model_id, state FROM mirror")
        held: Rows = {}
        for bucket, text in query("SELECT read_model_id, state FROM buckets"):
            state = json.loads(text)
            if "wrong" in state:
                raise Wrong(f"bucket {bucket} met {state['wrong']}")
            for key, seen in state["held"].items():
                if key in held:
                    raise Wrong(f"{key} is in two buckets")
                held[key] = parse_entries(seen)
        return {**super().read(query, version), "buckets": held,
                "mirror": {key: entries(state) for key, state in mirror}}


class Captured(Keyed):
    """Reads the events that Relay captures, which retention deletes."""

    edits = ("code", "types", "fields", "revision", "name")
    source = "event-capture"


class Listener(Kind):
    """Inserts a row for each event."""

    head = 'listener "{}" {{ start = "beginning",'
    effect = ""

    def files(self, version: Version) -> dict[str, str]:
        columns = "".join(f", {name} BIGINT" for name, _ in version.fields)
        return {**super().files(version), f"{self.name}.sql": (
            f"CREATE TABLE IF NOT EXISTS {self.name} (id {SERIAL[self.dialect]} PRIMARY KEY,"
            f" k VARCHAR(20) NOT NULL, n BIGINT NOT NULL, version BIGINT NOT NULL{columns});\n")}

    def declaration(self, version: Version) -> str:
        columns = ["n", *(name for name, _ in version.fields)]
        key = "ctx.key" if version.key == "opener" else "key(event)"
        return f"""local function apply(event, ctx)
  ctx:execute("INSERT INTO {self.name} (k, version, {', '.join(columns)}) "
    .. "VALUES (?, ?{', ?' * len(columns)})", {key}, VERSION
    {', number(event)' * len(columns)})
  {self.effect}
end
return moontide.{self.head.format(version.name, self.name)}
  tables = "{self.name}.sql", {self.options(version)} }}
"""

    def options(self, version: Version) -> str:
        return "key = key, " + super().options(version)

    def read(self, query: Query, version: Version) -> dict[str, Rows]:
        columns = "".join(f", {name}" for name, _ in version.fields)
        rows = collections.defaultdict(list)
        for key, n, number, *values in query(
                f"SELECT k, n, version{columns} FROM {self.name} ORDER BY id"):
            if any(value != n for value in values):
                raise Wrong(f"event {n} of {self.name} has the columns {values}")
            rows[key].append(Entry(n, number))
        return {self.name: rows}


class Rekeyed(Listener):
    """Changes its key function. Only events with equal keys are ordered, so order is ignored."""

    edits = ("code", "key")

    def read(self, query: Query, version: Version) -> dict[str, Rows]:
        rows = collections.defaultdict(list)
        for n, number in query(f"SELECT n, version FROM {self.name} ORDER BY n"):
            rows[key_of(n, version.key)].append(Entry(n, number))
        return {self.name: rows}


class Relay(Listener):
    """Also captures every event, and emits it as a typed event."""

    edits = ("code",)
    types = TYPES
    effect = """ctx:emit(event.type, event.payload, { key = event.key })
  ctx:emit("Typed", event.payload, { key = event.key })"""

    def files(self, version: Version) -> dict[str, str]:
        return {**super().files(version), "handlers/typed.lua": """local m = require "moontide"
return m.event_type "Typed" { store = "typed",
  fields = { n = m.types.integer(), thing = m.types.text(), team = m.types.text() } }
"""}


class Deferred(Listener):
    """Runs a job for each typed event of Relay."""

    edits = ("code", "name")
    fenced = False
    types = TYPES
    head = 'listener "{}" {{ delivery = "deferred", ordered = true,'

    def options(self, version: Version) -> str:
        former = f"renamed_from = {lua(version.renamed_from)}, " * bool(version.renamed_from)
        return former + "on = { Typed = apply }"


class Sql(Listener):
    """A SQL projection with an index of the user's."""

    edits = ("code", "types", "column", "key", "revision", "name")
    rebuilds = True
    head = 'sql_projection "{}" {{ reset = function(ctx) ctx:execute("DELETE FROM {}") end,'

    def migration(self, old: Version, new: Version) -> list[str]:
        return [f"ALTER TABLE {self.name} ADD COLUMN {name} BIGINT"
                for name, _ in new.fields[len(old.fields):]]

    def user_objects(self, _version: Version) -> list[str]:
        return [f"CREATE INDEX own_{self.name} ON {self.name} (n)"]

    def read(self, query: Query, version: Version) -> dict[str, Rows]:
        self.check_index(query, self.name)
        return super().read(query, version)


class Saga(Kind):
    key = "opener"

    def declaration(self, version: Version) -> str:
        return f"""local function apply(saga, event) record(saga.state, event) end
return moontide.saga "{version.name}" {{ id = key, starts = {lua(version.types)},
  {self.options(version)} }}
"""

    def read(self, query: Query, version: Version) -> dict[str, Rows]:
        rows = query("SELECT saga_id, state_json FROM SAGA_INSTANCES"
                     f" WHERE saga_type = '{version.name}'")
        return {self.name: {key: entries(state) for key, state in rows}}


class Associated(Saga):
    """Refunds and shipments find their saga by the number of a payment; see payment_of."""

    edits = ("code",)
    lag = 2
    types = TYPES
    key = "order"

    def declaration(self, version: Version) -> str:
        return f"""local function payment(event)
  local n = event.payload.n
  return math.max(event.type == "Refunded" and n + 2 or n - 2, 3)
end
local function apply(saga, event)
  record(saga.state, event)
  if event.type ~= "Paid" then return end
  if saga.state.payment then saga:dissociate("payment", saga.state.payment) end
  saga.state.payment = event.payload.n
  saga:associate("payment", event.payload.n)
end
return moontide.saga "{version.name}" {{ starts = {{ "Paid" }},
  id = function(event) return "order-" .. event.payload.n % {ORDERS} end,
  associations = {{ payment = {{ value = payment, events = {{ "Refunded", "Shipped" }} }} }},
  {self.options(version)} }}
"""

    def read(self, query: Query, version: Version) -> dict[str, Rows]:
        """An early event must directly follow its payment, and is moved back before it."""
        tables = super().read(query, version)
        for seen in tables[self.name].values():
            for i in range(1, len(seen)):
                if seen[i].n < seen[i - 1].n == payment_of(seen[i].n):
                    seen[i - 1], seen[i] = seen[i], seen[i - 1]
        return tables


def every_kind(dialect: str) -> list[Kind]:
    return [Mirrored("sums", dialect), Captured("copies", dialect), Sql("journal", dialect),
            Listener("notes", dialect), Rekeyed("alerts", dialect), Relay("relayed", dialect),
            Deferred("mails", dialect), Saga("cases", dialect), Associated("orders", dialect)]
