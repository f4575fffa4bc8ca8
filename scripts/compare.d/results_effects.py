"""Generates handlers that mix effects in ways that the model does not predict: with chosen ids,
and beside triggers. An outage leaves calls, jobs and messages for the next day's program."""

import functools
import json
import random
from collections.abc import Iterator
from typing import Any

import fixed_clock
import rows
from case import HERE, CannotRun, Case, Observation, Trial, Workload, numbered

TYPES = ["Placed", "Paid", "Returned"]
OUTGOING = ["dispatch", "job", "publish", "emit"]
OTHERS = ["execute", "delete", "query", "read", "read", "identify", "try", "decide"]
RULES = ["none", "event", "delivery"]  # for the id that a handler chooses
CONSUMERS = 3 * len(OUTGOING)
STREAMS = 3
EVENTS = 6  # on each day
# The program of each day. The services are down on the second.
ORDERS = {"new": "nnn", "upgrade": "ffn", "early-upgrade": "fnn"}
KEY_COLUMNS = {"EVENT_STORE": "aggregate_id", "EVENT_CAPTURE_RECORDS": "message_key",
               "OUTBOX": "ordering_key"}
TABLES = ["CREATE TABLE tallies (id VARCHAR(100) PRIMARY KEY, n BIGINT)",
          "CREATE TABLE notes (place VARCHAR(100), noted VARCHAR(100))"]
QUERIES = ["SELECT n FROM tallies WHERE id = ?",
           *(f"SELECT count(*) AS n FROM {table} WHERE {column} = ?"
             for table, column in KEY_COLUMNS.items())]
SETTINGS = """return { batch = %d, strict = %s, app = { consumers = [=[%s]=] },
  limits = { time = "1m" }, lease = { duration = "1h" }, http = { allow = { "service.test" } },
  retry = { attempts = 2, delay = "1h", max_delay = "1h" }, on_error = "dead_letter" }
"""


def effect(chooser: random.Random, name: str, rule: str) -> list[Any]:
    """Returns the name and arguments of an effect of results_effects_app.lua."""
    pick = chooser.choice
    if name == "try":
        inner = effect(chooser, pick([*OUTGOING, "add"]), rule)
        return [name, pick([True, False]), *inner]
    return {"emit": [name, "Noted", rule], "job": ["emit", pick(["Charge", "Refund"]), rule],
            "publish": [name, pick(["mail", "partner"]), rule], "dispatch": [name, rule],
            "decide": [name, pick(["by-state", "by-arguments"])],
            "read": [name, pick(["prices", "weights"])],
            "query": [name, pick(QUERIES)]}.get(name, [name])


def consumer(chooser: random.Random, number: int) -> dict[str, Any]:
    """An id or a further effect can disable a bulk path. Each outgoing effect therefore gets a
    consumer with only an upsert, one that also chooses ids, and one with a random mix."""
    level, index = divmod(number, len(OUTGOING))
    kind = chooser.choice(["listener", "listener", "saga"])
    rule = chooser.choice([RULES[:1], RULES[1:], RULES][level])
    names = [OUTGOING[index], chooser.choice(["set", "add"]) if level else "add"]
    if level == 1:
        names.append(OUTGOING[index])
    if level == 2:
        names += chooser.sample(OTHERS + ["http"] * 3 * (kind == "listener"), 3)
    return {"name": f"{OUTGOING[index]}-{level}", "kind": kind,
            "on": {event_type: [effect(chooser, name, rule)
                                for name in chooser.sample(names, len(names))]
                   for event_type in TYPES}}


def event(chooser: random.Random, day: int, index: int) -> dict[str, Any]:
    """A stream's first event starts the sagas."""
    return {"key": f"O{index % STREAMS}", "payload": {"number": day * EVENTS + index},
            "type": TYPES[0] if day == 1 and index < STREAMS else chooser.choice(TYPES)}


def trigger(dialect: str, table: str) -> str:
    """The update does not commute with the handlers' writes, so the row records their order."""
    body = f"UPDATE tallies SET n = (n * 3 + 1) % 1009 WHERE id = NEW.{KEY_COLUMNS[table]};"
    head = f"CREATE TRIGGER tally_{table} AFTER INSERT ON {table} FOR EACH ROW"
    if dialect != "postgres":
        return f"{head} BEGIN {body} END"
    return (f"CREATE FUNCTION tally_{table}() RETURNS trigger LANGUAGE plpgsql"
            f" AS $$BEGIN {body} RETURN NULL; END$$; {head} EXECUTE FUNCTION tally_{table}()")


def observe(seed: int, number: int, order: str, triggers: list[str], trial: Trial) -> Observation:
    chooser = random.Random(f"{seed}/effects/{number}")
    consumers = json.dumps([consumer(chooser, index) for index in range(CONSUMERS)])
    settings = chooser.choice([4, 5000, 5000]), chooser.choice(["true", "false"]), consumers
    trial.write({"handlers/effects.lua": (HERE / "results_effects_app.lua").read_text(),
                 "moontide.conf.lua": SETTINGS % settings})
    fixed_clock.install(trial)
    database = trial.database()
    programs = [trial.program if side == "n" else trial.former for side in ORDERS[order]]
    trial.run(programs[0], "schema", "upgrade", "--database", database.url)
    for statement in TABLES + [trigger(trial.dialect, table) for table in triggers]:
        database.query(statement)
    collected: dict[str, list[Any]] = {"sent": [], "requests": [],
                                       **{f"tallies beside {name}": [] for name in OUTGOING}}
    for day, program in enumerate(programs, 1):
        if day > 1:
            trial.run(program, "schema", "upgrade", "--database", database.url)
        events = [event(chooser, day, index) for index in range(EVENTS)]
        plan = {"database": database.url, "now": f"2025-03-0{day}T08:00:00Z", "events": events,
                "first": day == 1, "outage": day == 2}
        tables = json.loads(trial.run(program, "lua", str(HERE / "results_effects_day.lua"),
                                      str(HERE / "snapshot.lua"), json.dumps(plan)).stdout)
        collected["sent"] += tables["sent"]
        for row in tables.pop("tallies"):
            collected["tallies beside " + row["id"].partition("-")[0]].append(dict(row, day=day))
        # A call may be repeated with its key.
        calls = {(item["url"], item["json"]["delivery"], item["headers"]["idempotency-key"])
                 for item in tables["requests"]}
        collected["requests"] += [dict(zip(["url", "delivery_id", "key"], call), day=day)
                                  for call in calls]
    if not all(collected.values()):
        raise CannotRun("the handlers had no effects")
    if not trial.baseline and tables["consumer_undelivered_messages"]:
        reasons = "SELECT DISTINCT failure_reason FROM CONSUMER_UNDELIVERED_MESSAGES"
        raise CannotRun(f"generated handlers failed: {database.query(reasons)}")
    return rows.observe(tables | collected)


def cases(workload: Workload) -> Iterator[Case]:
    for number, dialect in numbered(workload, sqlite=6, postgres=6, mysql=2):
        order = list(ORDERS)[(number - 1) % len(ORDERS)]
        triggers = list(KEY_COLUMNS)[:[1, 0, 3, 0][number % 4]]
        name = f"results/effects/{number}-{order}{'-triggers' * bool(triggers)}/{dialect}"
        yield Case(name, dialect,
                   functools.partial(observe, workload.seed, number, order, triggers),
                   rows.differences, real_time=dialect != "sqlite", seeded=True)
