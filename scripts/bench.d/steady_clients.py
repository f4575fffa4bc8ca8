"""The database clients of the steady case. They need Debian's Python and its drivers.

    steady_clients.py write URL RATE SECONDS   appends single events at random intervals
    steady_clients.py probe URL RATE SECONDS   the same, and prints the delays of p0 in ms
    steady_clients.py bare URL PROJECTIONS     maintains the projections without a host

Projection pN reads the aggregate type a(N mod 10).
"""

import collections
import concurrent.futures
import itertools
import json
import operator
import random
import select
import sqlite3
import sys
import time
import urllib.parse
import uuid
from typing import Any

TYPES, STREAMS = 10, 1000
WRITERS = 4
PROBE_PAUSE = 0.0005
PATIENCE = 60  # seconds


def connect(url: str) -> Any:
    """Returns a connection that commits each statement."""
    if url.startswith("sqlite:"):
        return sqlite3.connect(url.removeprefix("sqlite:"), isolation_level=None, timeout=PATIENCE)
    if url.startswith("postgres"):
        import psycopg2
        link = psycopg2.connect(url, options="-c moontide.notify=on")
        link.autocommit = True
        return link
    import pymysql  # type: ignore[import]
    parts = urllib.parse.urlsplit(url)
    return pymysql.connect(host=parts.hostname, port=parts.port, user=parts.username,
                           database=parts.path[1:], autocommit=True)


def append(cursor: Any, url: str, kind: str, key: str) -> None:
    if url.startswith("postgres"):
        cursor.execute("SELECT count(*) FROM moontide_append(NULL::event_store, %s, %s, 'any',"
                       " '{Added}', ARRAY[%s::json])", (kind, key, '{"amount":1}'))
    elif url.startswith("sqlite:"):
        cursor.execute("BEGIN IMMEDIATE")
        cursor.execute("UPDATE EVENT_STORE_GLOBAL_POSITION SET val = val + 1")
        cursor.execute(
            "INSERT INTO EVENT_STORE (id, aggregate_type, aggregate_id, sequence_no, event_type,"
            " payload, partition_key, global_position) SELECT ?, aggregate_type, aggregate_id,"
            " max(sequence_no) + 1, 'Added', '{\"amount\":1}', partition_key,"
            " (SELECT val FROM EVENT_STORE_GLOBAL_POSITION) FROM EVENT_STORE"
            " WHERE aggregate_type = ? AND aggregate_id = ?", (str(uuid.uuid4()), kind, key))
        cursor.execute("COMMIT")
    else:
        cursor.execute("CALL moontide_append(%s, %s, 'any', %s)",
                       (kind, key, '[{"type":"Added","payload":{"amount":1}}]'))
        while cursor.nextset():
            pass


def write(url: str, rate: float, seconds: float, writer: int) -> None:
    """Appends at the times of a Poisson process. Each writer has its own streams, and k0 is the
    probe's."""
    cursor, chance = connect(url).cursor(), random.Random()
    due = time.monotonic()
    end = due + seconds
    while (due := due + chance.expovariate(rate)) < end:
        time.sleep(max(0, due - time.monotonic()))
        stream = chance.randrange(1 + writer, STREAMS, WRITERS)
        append(cursor, url, f"a{chance.randrange(TYPES)}", f"k{stream}")


def probe(url: str, seconds: float) -> list[float]:
    """Polls for its own events, because only PostgreSQL records the times of commits."""
    cursor, delays = connect(url).cursor(), []

    def seen() -> Any:
        cursor.execute("SELECT seen FROM p0 WHERE read_model_id = 'k0'")
        return cursor.fetchall()

    end = time.monotonic() + seconds
    while time.monotonic() < end:
        before = seen()
        append(cursor, url, "a0", "k0")
        start = time.monotonic()
        while seen() == before:
            if time.monotonic() - start > PATIENCE:
                sys.exit("the host did not apply an event")
            time.sleep(PROBE_PAUSE)
        delays.append(1000 * (time.monotonic() - start))
        time.sleep(random.uniform(0.02, 0.08))
    return delays


def bare(url: str, projections: int) -> None:
    """Writes all rows and one checkpoint in one round trip, without a mark, lease or fence."""
    link = connect(url)
    cursor = link.cursor()
    cursor.execute("CREATE TABLE bare_checkpoint AS SELECT max(global_position) AS position"
                   " FROM event_store; SELECT position, 'high_water_mark_store'::regclass::oid"
                   " FROM bare_checkpoint")
    position, channel = cursor.fetchone()
    cursor.execute(
        f"LISTEN moontide_{channel}; PREPARE tail AS SELECT aggregate_type, aggregate_id, payload,"
        " global_position FROM event_store WHERE global_position > $1 ORDER BY 4 LIMIT 5000;"
        + "".join(f"PREPARE put{n} (text[], text[], bigint[]) AS INSERT INTO p{n}"
                  " (read_model_id, state, seen, message_id) SELECT *, gen_random_uuid()"
                  " FROM unnest($1, $2, $3) ON CONFLICT (read_model_id)"
                  " DO UPDATE SET (state, seen) = (excluded.state, excluded.seen);"
                  for n in range(projections)))
    totals: collections.Counter[tuple[str, str]] = collections.Counter()
    print("running", flush=True)
    while True:
        while not link.notifies and select.select([link], [], [], 0.5)[0]:
            link.poll()
        del link.notifies[:]
        cursor.execute(f"EXECUTE tail({position})")
        latest = {}
        for kind, key, payload, position in cursor.fetchall():
            totals[kind, key] += payload["amount"]
            latest[kind, key] = position
        text = b""
        for kind, group in itertools.groupby(sorted(latest), operator.itemgetter(0)):
            streams = list(group)
            values = cursor.mogrify("(%s, %s, %s);", (
                [key for _, key in streams],
                [json.dumps({"total": totals[stream]}) for stream in streams],
                [latest[stream] for stream in streams]))
            text += b"".join(b"EXECUTE put%d%s" % (n, values)
                             for n in range(int(kind[1:]), projections, TYPES))
        if latest:
            cursor.execute(text + b"UPDATE bare_checkpoint SET position = %d" % position)


def main() -> None:
    mode, url = sys.argv[1:3]
    if mode == "bare":
        bare(url, int(sys.argv[3]))
        return
    rate, seconds = map(float, sys.argv[3:5])
    with concurrent.futures.ThreadPoolExecutor(WRITERS) as pool:
        writers = [pool.submit(write, url, rate / WRITERS, seconds, n) for n in range(WRITERS)]
        if mode == "probe":
            print(*probe(url, seconds))
        for writer in writers:
            writer.result()


if __name__ == "__main__":
    main()
