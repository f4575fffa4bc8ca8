"""Queries that wait for a position while a listener of their tables is in trouble."""

import json

from case import Case, Difference, Observation, Trial, Workload, unequal

SCRIPT = """
local moontide = require "moontide"
local all = { moontide.projection "items" { on = { Set = function() end } } }
for _, name in ipairs { "healthy", "paused", "retrying" } do
  all[#all + 1] = moontide.listener(name) { start = "beginning", tables = name .. ".sql",
    retry = { attempts = 2, delay = "1h", max_delay = "1h" },
    on = { Set = function(_, ctx)
      assert(name ~= "retrying")
      ctx:execute("INSERT INTO " .. name .. " VALUES (1)")
    end } }
  all[#all + 1] = moontide.query("with_" .. name) {
    sql = "SELECT count(n) AS n FROM items LEFT JOIN " .. name .. " ON n = 1",
    fields = { n = moontide.types.integer() } }
end
return all
"""
LISTENERS = ("healthy", "paused", "retrying")
EVENT = {"aggregate_type": "item", "aggregate_id": "a", "type": "Set", "payload": {}}
FAILS = "fails"


def observe(trial: Trial) -> Observation:
    trial.variables["DATABASE_URL"] = trial.database().url
    trial.write({"handlers/a.lua": SCRIPT, "event.ndjson": json.dumps(EVENT) + "\n"}
                | {f"{name}.sql": f"CREATE TABLE IF NOT EXISTS {name} (n INTEGER);"
                   for name in LISTENERS})
    trial.run(trial.program, "run", "--until-idle")
    trial.run(trial.program, "pause", "paused")
    trial.run(trial.program, "append", "event.ndjson")
    trial.run(trial.program, "run", "--until-idle", check=False)  # a retry is left
    answers = {}
    for name in LISTENERS:
        done = trial.run(trial.program, "query", f"with_{name}", "--json", "--wait", "1",
                         "--timeout", "1ms", check=False)
        rows = FAILS if done.returncode else json.loads(done.stdout)["rows"]
        answers[f"a {name} listener"] = rows
    return answers


def worse(former: Observation, new: Observation) -> list[Difference]:
    return [difference for difference in unequal(former, new) if difference.former != FAILS]


def cases(_: Workload) -> list[Case]:
    return [Case("results/waits/sqlite", "sqlite", observe, worse)]
