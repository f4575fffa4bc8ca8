"""The stores case of scripts/bench: commands whose cost must not follow the size of the store."""

import argparse
import json
import shutil
import sqlite3
import statistics
from typing import Any

RARE = 100  # events of the aggregate type "rare", all with the key K
GOAL = 1.5

HANDLER = """return require("moontide").projection "%s" { aggregates = %s,
  on = { Added = function(state) state.n = (state.n or 0) + 1 end } }
"""
# The application "lagging" never runs after the events are stored.
APPLICATIONS = {"lagging": {"every": "nil", "tenth": '{ "a1" }'}, "rare": {"rare": '{ "rare" }'}}
COMMANDS = {
    "key": ("rare", "events", "--key", "K"),
    "status": ("lagging", "status"),
    "rare": ("rare", "run", "--until-idle"),
    "one-key": ("rare", "rebuild", "rare", "--key", "K"),
}


def fill(db: Any, name: str, size: int) -> None:
    """Generates events 2 to `size`. No consumer applies those with a made-up partition."""
    digits = " UNION ALL ".join(f"SELECT {n} AS d" for n in range(10))
    places = range(len(str(size - 1)))
    numbers = ("SELECT 1 + " + " + ".join(f"{10**p} * t{p}.d" for p in places) + " AS n FROM "
               + ", ".join(f"({digits}) AS t{p}" for p in places))
    rare = f"n % {size // RARE} = 1"
    identifier = {"postgres": "lpad(n::text, 32, '0')::uuid",
                  "mysql": "CONCAT('00000000-0000-7000-8000-', lpad(n, 12, '0'))",
                  "sqlite": "printf('00000000-0000-7000-8000-%012d', n)"}[db.name]
    kind = "CONCAT('a', n % 10)" if db.name == "mysql" else "'a' || (n % 10)"
    counter = (f"SELECT setval('event_store_global_position', {size})" if db.name == "postgres"
               else f"UPDATE EVENT_STORE_GLOBAL_POSITION SET val = {size}")
    sql = f"""INSERT INTO EVENT_STORE (id, aggregate_type, aggregate_id, sequence_no, event_type,
                                       payload, partition_key, global_position)
        SELECT {identifier}, CASE WHEN {rare} THEN 'rare' ELSE {kind} END,
               CASE WHEN {rare} THEN 'K' ELSE CAST(n % 9973 AS CHAR(4)) END, n, 'Added',
               '{{"amount":1}}', CASE WHEN {rare} THEN first.partition_key ELSE n % 9973 % 12 END, n
          FROM ({numbers}) AS numbers, (SELECT partition_key FROM EVENT_STORE) AS first
         WHERE n BETWEEN 2 AND {size} ORDER BY n; {counter}"""
    if db.name == "sqlite":
        connection = sqlite3.connect(db.path(name))
        connection.executescript(sql)
        connection.close()
    else:
        db.rows(name, sql)
    db.analyze(name)


def seconds_at(bench: Any, options: argparse.Namespace, db: Any, size: int) -> dict[str, float]:
    def command(application: str, *words: str) -> Any:
        return bench.host(db, application, "stores", *words)

    bench.new_database(db, "lagging", "stores")
    bench.must(command("rare", "append"), input=json.dumps(
        {"aggregate_type": "rare", "aggregate_id": "K", "type": "Added", "payload": {}}))
    fill(db, "stores", size)
    found: dict[str, list[float]] = {name: [] for name in COMMANDS}
    for _ in range(options.rounds):
        for name, words in COMMANDS.items():
            found[name].append(bench.measured(command(*words)).seconds)
        if f'"n":{RARE}}}' not in str(db.rows("stores", "SELECT state FROM rare")):
            raise SystemExit("bench: the rare projection has missed events")
        bench.must(command("rare", "rebuild", "rare", "--in-place"))
    db.drop("stores")
    return {name: statistics.median(times) for name, times in found.items()}


def stores(bench: Any, options: argparse.Namespace, db: Any) -> list[dict[str, Any]]:
    for application, projections in APPLICATIONS.items():
        folder = bench.WORK / f"app-{application}"
        shutil.rmtree(folder, ignore_errors=True)
        (folder / "handlers").mkdir(parents=True)
        (folder / "moontide.conf.lua").write_text(
            f'return {{ application = "{application}", partitions = 12 }}')
        for name, aggregates in projections.items():
            (folder / f"handlers/{name}.lua").write_text(HANDLER % (name, aggregates))
    size = 4 * options.stored
    small, large = (seconds_at(bench, options, db, events) for events in (size // 10, size))
    return [{"name": f"stores-{name}", "what": " ".join(words[1:]), "goal": GOAL,
             "ratio": large[name] / small[name], "reached": large[name] / small[name] <= GOAL,
             "text": f"{small[name]:.3f} s with {size // 10:,} events, {large[name]:.3f} s with"
                     f" {size:,}: {large[name] / small[name]:.2f}; goal {GOAL}"}
            for name, words in COMMANDS.items()]
