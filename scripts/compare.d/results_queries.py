"""Runs generated declared queries on SQLite. PostgreSQL tells a correction from a regression."""

import functools
import json
from collections.abc import Iterator

import scratch
from case import HERE, CannotRun, Case, Difference, Observation, Trial, Workload, numbered

GENERATOR = HERE.parent.parent / "spec/support/generated_queries.lua"
QUERIES = 400
DAYS = """local m = require "moontide"
return m.sql_projection "days" { tables = "days.sql", on = { Placed = function(event, ctx)
  ctx:upsert("days", { day = event.occurred_at }, { n = 1 })
  ctx:execute("UPDATE days SET n = 2 WHERE day = ?", event.occurred_at)
end } }"""


def answers(trial: Trial, database: scratch.Database, seed: int) -> list[list[str]]:
    plan = {"seed": seed, "count": QUERIES, "dialect": database.dialect, "database": database.url}
    found: list[list[str]] = json.loads(
        trial.run(trial.program, "lua", str(HERE / "results_queries.lua"), str(GENERATOR),
                  json.dumps(plan)).stdout)
    return found


def observe(seed: int, trial: Trial) -> Observation:
    trial.write({"moontide.conf.lua": "return {}", "handlers/generated.lua": ""})
    with scratch.create("sqlite", trial.folder) as database:
        on_sqlite = answers(trial, database, seed)
    on_server = answers(trial, trial.database(), seed)
    if sum(not answer.startswith("error") for _, answer in on_server) < QUERIES // 2:
        raise CannotRun(f"PostgreSQL refused most queries, such as {on_server[0]}")
    return {sql: {"sqlite": answer, "postgres": other}
            for (sql, answer), (_, other) in zip(on_sqlite, on_server)}


def worse(former: Observation, new: Observation) -> list[Difference]:
    """An answer may change only to that of PostgreSQL. An error may change to anything."""
    return [Difference(f"{sql} on {dialect}", before[dialect], new[sql][dialect])
            for sql, before in former.items() for dialect in before
            if not before[dialect].startswith("error")
            and new[sql][dialect] != before[dialect]
            and (dialect == "postgres" or new[sql][dialect].startswith("error")
                 or new[sql][dialect] != new[sql]["postgres"])]


def observe_days(trial: Trial) -> Observation:
    """A statement with an upsert's key finds its row, or a warning explains why it does not."""
    event = {"aggregate_type": "order", "aggregate_id": "O1", "type": "Placed", "payload": {}}
    trial.write({"moontide.conf.lua": "return {}", "handlers/days.lua": DAYS,
                 "days.sql": "CREATE TABLE IF NOT EXISTS days (day DATE PRIMARY KEY, n BIGINT);",
                 "events.ndjson": json.dumps(event)})
    database = trial.database()
    trial.run(trial.program, "append", "events.ndjson", "--database", database.url)
    log = trial.run(trial.program, "run", "--until-idle", "--database", database.url).stderr
    is_found = database.query("SELECT n FROM days") == [{"n": 2}]
    return {"an update misses its row silently": not is_found and "handlers/days.lua:3" not in log}


def cases(workload: Workload) -> Iterator[Case]:
    for number, dialect in numbered(workload, postgres=1):
        yield Case(f"results/queries/{number}/{dialect}", dialect,
                   functools.partial(observe, workload.seed * 1000 + number), worse, seeded=True)
    yield Case("results/queries/days/sqlite", "sqlite", observe_days,
               lambda former, new: [Difference(subject, False, True) for subject in new
                                    if new[subject] and not former[subject]])
