"""Properties of batched commands that stored rows do not show. Only a lost one is a difference."""

import functools
import io
import json
import re
import urllib.parse
from collections.abc import Iterator

import proxy
from case import CannotRun, Case, Difference, Observation, Trial, Workload
from costs_host import PLAIN_TEXT
from scratch import Database

SCRIPT = """local m = require "moontide"
local function take(event, ctx) return assert(ctx:dispatch("stock", event.key, "take", {})) end
return { m.aggregate "stock" { apply = { Taken = function() end },
    commands = { take = function() return m.event("Taken", {}) end } },
  m.listener "work" { start = "beginning", retry = { attempts = 1 }, on_error = "dead_letter",
    on = { Asked = function(event, ctx)
      %s
    end } } }"""
UPSERT = 'ctx:upsert("notes", { id = event.key }, { note = %s })'
EVENTS = 5


def prepare(trial: Trial, body: str) -> Database:
    database = trial.database()
    database.query("CREATE TABLE notes (id VARCHAR(40) PRIMARY KEY, note TEXT)")
    trial.write({"handlers/work.lua": SCRIPT % body, "events.ndjson": "".join(
        json.dumps({"aggregate_type": "order", "aggregate_id": f"o{n}", "type": "Asked",
                    "payload": {}}) + "\n" for n in range(EVENTS))})
    trial.variables["DATABASE_URL"] = database.url
    trial.run(trial.program, "run", "--until-idle")
    trial.run(trial.program, "append", "events.ndjson")
    return database


def first_write(trial: Trial, body: str) -> str:
    url = urllib.parse.urlsplit(prepare(trial, body).url)
    trace = io.StringIO()
    between = proxy.Proxy(trial.dialect, (url.hostname, url.port), trace=trace)
    trial.cleanup.callback(between.close)
    trial.run(trial.program, "run", "--until-idle", DATABASE_URL=url._replace(
        netloc=f"{url.netloc.rpartition('@')[0]}@127.0.0.1:{between.port}",
        query=PLAIN_TEXT[trial.dialect]).geturl())
    found = re.search(r"INSERT INTO \W*(event_store|notes)\b", trace.getvalue(), re.IGNORECASE)
    if not found:
        raise CannotRun("the handler wrote nothing")
    return found[1].lower()


def observe_locks(trial: Trial) -> Observation:
    append, row = "local id = take(event, ctx)[1].id ", UPSERT % '""'
    return {"an append precedes a later upsert": first_write(trial, append + row) == "event_store",
            "an upsert precedes a later append": first_write(trial, row + append) == "notes"}


def observe_cjson(trial: Trial) -> Observation:
    database = prepare(trial, UPSERT % 'require("cjson").encode { take(event, ctx)[1], event }')
    trial.run(trial.program, "run", "--until-idle")
    pairs = [json.loads(row["note"]) for row in database.query("SELECT note FROM notes")]
    if len(pairs) != EVENTS:
        raise CannotRun(f"the handler wrote {len(pairs)} rows")
    return {f"cjson sees the position of {name}": all("position" in pair[index] for pair in pairs)
            for index, name in enumerate(["a returned event", "a handler's event"])}


def lost(former: Observation, new: Observation) -> list[Difference]:
    return [Difference(subject, True, False) for subject in new
            if former[subject] and not new[subject]]


def cases(_: Workload) -> Iterator[Case]:
    case = functools.partial(Case, worse=lost, real_time=True)
    for dialect in "postgres", "mysql":
        yield case(f"results/batches/locks/{dialect}", dialect, observe_locks)
    yield case("results/batches/cjson/sqlite", "sqlite", observe_cjson)
