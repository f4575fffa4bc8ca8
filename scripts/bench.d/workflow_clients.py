"""The database clients of the workflow cases. They need Debian's Python and its drivers.

    workflow_clients.py await URL ORDERS         prints the monotonic time at which all are shipped
    workflow_clients.py order URL RATE SECONDS   places orders; prints their delays in ms, except
                                                 on PostgreSQL, which records the times of commits
    workflow_clients.py steps URL RATE SECONDS   places orders; prints the ms from each one's
                                                 reservation to its shipment
    workflow_clients.py burst URL ORDERS         after a warm-up, places the orders in one commit on
                                                 PostgreSQL, and waits until all are shipped
    workflow_clients.py bare URL                 runs the saga on PostgreSQL without a host
"""

import json
import random
import select
import sys
import time
import uuid
from typing import Any

from steady_clients import PROBE_PAUSE, connect

PATIENCE = 600  # seconds
PAGE = 2000
WARM_UP = 50  # orders
COMMANDS = {"Placed": ("stock", "Reserved"), "Reserved": ("payment", "Charged"),
            "Charged": ("shipment", "Shipped")}


def await_shipments(cursor: Any, condition: str, count: int, pause: float) -> float:
    end = time.monotonic() + PATIENCE
    while time.monotonic() < end:
        cursor.execute("SELECT count(*) FROM EVENT_STORE WHERE aggregate_type = 'shipment'"
                       f" AND aggregate_id {condition}")
        shipped = cursor.fetchall()[0][0]
        if shipped > count:
            sys.exit("an order was shipped twice")
        if shipped == count:
            return time.monotonic()
        time.sleep(pause)
    sys.exit("an order was not shipped")


def partition_of(key: str) -> int:
    """FNV-1a, for the default number of partitions."""
    value = 0x811C9DC5
    for byte in key.encode():
        value = (value ^ byte) * 0x01000193 % 2**32
    return value % 16


def place(cursor: Any, url: str, key: str) -> None:
    payload = json.dumps({"order": key})
    if url.startswith("postgres"):
        cursor.execute("SELECT count(*) FROM moontide_append(NULL::event_store, 'order', %s,"
                       " 'none', '{Placed}', ARRAY[%s::json])", (key, payload))
    elif url.startswith("sqlite:"):
        cursor.execute("BEGIN IMMEDIATE")
        cursor.execute("UPDATE EVENT_STORE_GLOBAL_POSITION SET val = val + 1")
        cursor.execute(
            "INSERT INTO EVENT_STORE (id, aggregate_type, aggregate_id, sequence_no, event_type,"
            " payload, partition_key, global_position) SELECT ?, 'order', ?, 0, 'Placed', ?, ?, val"
            " FROM EVENT_STORE_GLOBAL_POSITION",
            (str(uuid.uuid4()), key, payload, partition_of(key)))
        cursor.execute("COMMIT")
    else:
        cursor.execute("CALL moontide_append('order', %s, 'none', %s)",
                       (key, f'[{{"type":"Placed","payload":{payload}}}]'))
        while cursor.nextset():
            pass


def order(url: str, rate: int, seconds: int) -> None:
    cursor, count = connect(url).cursor(), 0
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        count += 1
        place(cursor, url, f"live{count}")
        if not url.startswith("postgres"):
            start = time.monotonic()
            print(1000 * (await_shipments(cursor, f"= 'live{count}'", 1, PROBE_PAUSE) - start))
        time.sleep(random.expovariate(rate))
    await_shipments(cursor, "LIKE 'live%'", count, 0.05)


def steps(url: str, rate: int, seconds: int) -> None:
    cursor = connect(url).cursor()
    for n in range(rate * seconds):
        place(cursor, url, f"live{n}")
        time.sleep(random.expovariate(rate))
    await_shipments(cursor, "LIKE 'live%'", rate * seconds, 0.05)
    cursor.execute("SELECT min(occurred_at), max(occurred_at) FROM EVENT_STORE"
                   " WHERE aggregate_type IN ('stock', 'shipment') AND aggregate_id LIKE 'live%'"
                   " GROUP BY aggregate_id")
    for first, last in cursor.fetchall():
        print(1000 * (last - first).total_seconds())


def burst(url: str, orders: int) -> None:
    cursor = connect(url).cursor()
    for prefix, count in ("warm", WARM_UP), ("b", orders):
        cursor.execute("BEGIN")
        for n in range(count):
            place(cursor, url, f"{prefix}{n}")
        cursor.execute("ANALYZE event_store; COMMIT")
        await_shipments(cursor, f"LIKE '{prefix}%'", count, 0.05)


def bare(url: str) -> None:
    """Handles a page in three round trips. It has no mark, lease or fence, so it is a limit."""
    link = connect(url)
    cursor, position = link.cursor(), 0
    cursor.execute("SELECT 'high_water_mark_store'::regclass::oid")
    cursor.execute(f"""
        LISTEN moontide_{cursor.fetchone()[0]};
        CREATE TABLE bare_checkpoint AS SELECT 0::bigint AS position;
        PREPARE tail AS SELECT global_position, event_type, payload ->> 'order', id
          FROM event_store WHERE global_position > $1 ORDER BY 1 LIMIT {PAGE};
        PREPARE load (text[], text[]) AS SELECT e.* FROM unnest($1, $2) AS u (kind, key), LATERAL (
          SELECT sequence_no, event_type, payload FROM event_store
           WHERE aggregate_type = u.kind AND aggregate_id = u.key ORDER BY 1) AS e;
        PREPARE add (text[], text[], text[], text[]) AS INSERT INTO event_store (id, aggregate_type,
            aggregate_id, sequence_no, event_type, payload, metadata, partition_key,
            global_position)
          SELECT gen_random_uuid(), kind, key, 0, name, json_build_object('order', key),
                 json_build_object('causation_id', cause), 0, nextval('event_store_global_position')
            FROM unnest($1, $2, $3, $4) AS u (kind, key, name, cause);
        PREPARE save (text[], bool[]) AS INSERT INTO saga_instances AS s
          SELECT gen_random_uuid(), 'order', key, '{{}}', 0, CASE WHEN ends THEN now() END
            FROM unnest($1, $2) AS u (key, ends) ON CONFLICT (saga_type, saga_id)
          DO UPDATE SET (version, completed_at) = (s.version + 1, excluded.completed_at)""")
    while True:
        del link.notifies[:]
        cursor.execute(f"EXECUTE tail({position})")
        # Nothing rolls back here, so a gap is an order that is about to commit.
        page = [row for n, row in enumerate(cursor.fetchall(), position + 1) if row[0] == n]
        if not page:
            if not link.notifies and select.select([link], [], [], 0.5)[0]:
                link.poll()
            continue
        position = page[-1][0]
        ends = {key: name not in COMMANDS for _, name, key, _ in page}
        text = cursor.mogrify("EXECUTE save(%s, %s); UPDATE bare_checkpoint SET position = %s",
                              (list(ends), list(ends.values()), position))
        events = [(COMMANDS[name][0], key, COMMANDS[name][1], cause)
                  for _, name, key, cause in page if name in COMMANDS]
        if events:
            arrays = list(map(list, zip(*events)))
            cursor.execute("EXECUTE load(%s, %s)", arrays[:2])
            text += cursor.mogrify("; EXECUTE add(%s, %s, %s, %s)", arrays)
        cursor.execute(text)


def main() -> None:
    mode, url, *numbers = sys.argv[1:]
    if mode == "bare":
        bare(url)
    elif mode == "burst":
        burst(url, int(numbers[0]))
    elif mode == "steps":
        steps(url, *map(int, numbers))
    elif mode == "order":
        order(url, *map(int, numbers))
    else:
        print(await_shipments(connect(url).cursor(), "LIKE 'b%'", int(numbers[0]), 0.05))


if __name__ == "__main__":
    main()
