"""An application as data, and its scripts. verdicts_edits.py changes it."""

import dataclasses
import json

# The last type is never stored.
TYPES = ["Placed", "Paid", "Shipped", "Returned", "Disputed"]
AGGREGATES = ["order", "quote"]
STEPS = ["greet", "charge", "pack"]
# Most of these give the same key, in the ways that people write it.
KEYS = [
    "function(event) return event.key end",
    "function(message) return message.key end",
    'moontide.by "customer"',
    "function(event) return event.payload.customer end",
    "function(event) return event.payload.customer or event.key end",
    "function(event) return shared.customer(event) end",
    "shared.customer",
    "function(event) return shared.encoded(moontide, event) end",
    "function(event) return moontide.json.encode(event.payload.customer) end",
    "function(event) return moontide.config.region .. event.payload.customer end",
]
HEAD = 'local moontide = require "moontide"\n'
SHARED = """local shared = {}
function shared.customer(event) return event.payload.customer end
function shared.encoded(library, event) return library.json.encode(event.payload.customer) end
function shared.greeting() return "hello %d" end
return shared
"""
SETTINGS = """return { strict = %s, app = { region = "eu", footer = "%d" }, partitions = 4,
  reload = { watch = false }, limits = { time = "1m" }, lease = { duration = "1h" },
  retry = { attempts = 1 }, on_error = "dead_letter_key", log = { format = "json" } }
"""
COUNT = "state.n = (state.n or 0) + 1"
EMIT = 'ctx:emit("Handled", { by = "%s", number = event.payload.number })'


@dataclasses.dataclass
class Consumer:
    name: str
    kind: str  # listener, job, saga, steps, route, projection, sql_projection or total
    types: list[str]
    file: str
    key: str = ""
    options: dict[str, str | int | list[str]] = dataclasses.field(default_factory=dict)
    steps: list[str] = dataclasses.field(default_factory=lambda: ["charge"])
    fields: int = 0  # optional ones
    edition: int = 0  # of its handlers' code
    fails: bool = False  # for one order


@dataclasses.dataclass
class App:
    strict: bool
    consumers: list[Consumer] = dataclasses.field(default_factory=list)
    revisions: dict[str, int] = dataclasses.field(default_factory=dict)  # by event type
    tagged: set[str] = dataclasses.field(default_factory=set)
    applied: set[str] = dataclasses.field(default_factory=lambda: set(TYPES))
    comments: int = 0
    greeting: int = 0  # a function and a setting that no consumer uses
    footer: int = 0


def table(items: list[str]) -> str:
    return "{ " + ", ".join(items) + " }"


def literal(value: str | int | list[str]) -> str:
    return table(list(map(literal, value))) if isinstance(value, list) else json.dumps(value)


def handlers(item: Consumer, parameters: str, body: str, suffix: str = "") -> str:
    guard = f'assert(event.key ~= "{"order-1" if item.fails else item.edition}")'
    return "on = " + table([f"\n    {name}{suffix} = function({parameters}) {guard}; {body} end"
                            for name in item.types])


def members(item: Consumer) -> list[str]:
    key = [f"key = {item.key}"] if item.key else []
    saga = [f"id = {item.key or KEYS[0]}", f"starts = {literal(item.types)}"]
    emit = EMIT % item.name
    fields = ["n = moontide.types.integer()", "customer = moontide.types.text()",
              *(f"note{n} = moontide.types.text {{ optional = true }}" for n in range(item.fields))]
    steps = [f'\n    {{ name = "{name}", to = "out", command = "{item.name}.{name}", '
             f'succeeds = "{name}.Done", timeout = "1d", compensate = false }}'
             for name in item.steps]
    rows = f"{item.file}_rows"
    return {
        "listener": [*key, handlers(item, "event, ctx", emit)],
        "job": ['delivery = "deferred"', handlers(item, "event, ctx", emit, "Job")],
        "saga": [*saga, handlers(item, "saga, event, ctx",
                                 f'saga:deadline("due{item.fields}", "30d"); {emit}'),
                 f"deadlines = {{ due{item.fields} = function(saga) saga:complete() end }}"],
        "steps": [*saga, f"steps = {table(steps)}"],
        "route": ['to = "out"', f"types = {literal(item.types)}"],
        "projection": [*key, f"fields = {table(fields)}", handlers(
            item, "state, event", COUNT + "; state.customer = event.payload.customer")],
        "sql_projection": [
            *key, f'tables = "sql/{item.file}.sql"',
            f'reset = function(ctx) ctx:execute "DELETE FROM {rows}" end',
            handlers(item, "event, ctx",
                     f'ctx:upsert("{rows}", {{ id = ctx.key }}, {{ n = moontide.add(1) }})')],
        "total": [*key, f'on = {{ ["read-model.Changed"] = function(state) {COUNT} end,\n'
                  '    ["read-model.Retracted"] = function(state) state.n = state.n - 1 end }'],
    }[item.kind]


def script(item: Consumer) -> str:
    kind = {"job": "listener", "steps": "saga", "total": "projection"}.get(item.kind, item.kind)
    lines = [f"{name} = {literal(value)}" for name, value in item.options.items()] + members(item)
    return (HEAD + 'local shared = require "lib.shared"\n' * ("shared" in item.key)
            + f'return moontide.{kind} "{item.name}" {{\n  ' + ",\n  ".join(lines) + ",\n}\n")


def domain(app: App) -> str:
    applies = table([f"{name} = function() end" for name in sorted(app.applied)])
    lines = ['moontide.publisher "out" { to = function() end }',
             f'moontide.aggregate "order" {{ apply = {applies},\n'
             '    commands = { hold = function() return moontide.reject "closed" end } }']
    for name in sorted(app.revisions.keys() | app.tagged):
        steps = [f"[{n}] = {{ default = {{ added{n} = 0 }} }}"
                 for n in range(app.revisions.get(name, 0))]
        options = [f"revision = {len(steps)}, upcast = {table(steps)}"] if steps else []
        options += ['tags = { "customer" }'] * (name in app.tagged)
        lines.append(f'moontide.event_type "{name}" {table(options)}')
    lines += [f'moontide.event_type "{name}Job" {{ store = "typed",\n'
              "    fields = { number = moontide.types.integer() } }" for name in job_types(app)]
    return HEAD + "return {\n  " + ",\n  ".join(lines) + ",\n}\n"


def job_types(app: App) -> list[str]:
    return sorted({name for item in app.consumers if item.kind == "job" for name in item.types})


def files(app: App) -> dict[str, str]:
    found = {"moontide.conf.lua": SETTINGS % (json.dumps(app.strict), app.footer),
             "handlers/lib/shared.lua": SHARED % app.greeting, "handlers/domain.lua": domain(app)}
    for item in app.consumers:
        found[f"handlers/{item.file}.lua"] = "-- A remark.\n" * app.comments + script(item)
        if item.kind == "sql_projection":
            notes = "".join(f", note{n} TEXT" for n in range(item.fields))
            found[f"sql/{item.file}.sql"] = (f"CREATE TABLE IF NOT EXISTS {item.file}_rows"
                                             f" (id VARCHAR(50) PRIMARY KEY, n BIGINT{notes});\n")
    return found
