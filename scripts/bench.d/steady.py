"""The steady case of scripts/bench: a live host with many projections and a trickle of events."""

import argparse
import contextlib
import json
import os
import pathlib
import shutil
import statistics
import subprocess
import tempfile
from collections.abc import Iterator
from typing import Any

from live import Running
from steady_clients import STREAMS, TYPES

CLIENTS = ["/usr/bin/python3", pathlib.Path(__file__).with_name("steady_clients.py")]
FREE_PORT = ["python3", str(pathlib.Path(__file__).parents[1] / "lib/ports.py")]
PROJECTIONS, FAST, SLOW = 50, 200, 20  # the rates are events per second
WARM_UP, WINDOW = 4, 8  # seconds
HISTORY = 100_000  # older events that only p0 reads, to make its rebuild long
MEMORY_GOAL = 96
WORKERS = "SELECT count(DISTINCT instance_id) FROM PARTITION_OWNERSHIP"

HANDLER = """local moontide = require "moontide"
return moontide.projection "p%d" {
  aggregates = { %s },
  fields = { seen = moontide.types.integer { index = false } },
  initial = function() return { total = 0 } end,
  on = {
    Added = function(state, event)
      state.total, state.seen = state.total + event.payload.amount, event.position
    end,
  },
}
"""

# The kinds of consumer: declaration, and the goals for the delay and the server's CPU.
WRITE = """ctx:upsert("p%(n)d", { id = event.key },
    { total = moontide.add(event.payload.amount), seen = event.position })"""
READ = """if event.payload.amount > 0 then
    ctx:query("SELECT total FROM p%(n)d WHERE id = ?", event.key)
  end """
KINDS = {
    "key": (HANDLER, 3, 2),
    "by": ("""projection "p%(n)d" { key = function(event) return "x" .. event.key end,
  fields = { seen = moontide.types.integer { index = false } },
  on = { Added = function(state, event)
    state.total, state.seen = (state.total or 0) + event.payload.amount, event.position""", 4, 2.5),
    "sql": ("""sql_projection "p%(n)d" { on = { Added = function(event, ctx) """ + WRITE, 3, 2),
    "query": ("""sql_projection "p%(n)d" { on = { Added = function(event, ctx) """ + READ + WRITE,
              5, 4),
    "listener": ("""listener "p%(n)d" { start = "beginning",
  on = { Added = function(event, ctx) """ + WRITE, 6, 3),
    "saga": ("""saga "p%(n)d" { id = function(event) return event.key end, starts = { "Added" },
  on = { Added = function(saga, event, ctx)
    saga.state.count = (saga.state.count or 0) + 1
    """ + WRITE, 6, 3.5),
}

Figures = dict[str, float]


def script_of(kind: str, n: int) -> str:
    if kind == "key":
        return HANDLER % (n, f'"a{n % TYPES}"' + (', "old"' if n == 0 else ""))
    return ('local moontide = require "moontide"\nreturn moontide.' + KINDS[kind][0] % {"n": n}
            + f'\n  end }},\n  aggregates = {{ "a{n % TYPES}" }},\n}}\n')


def prepare(bench: Any, db: Any, projections: int, history: int = 0, kind: str = "key") -> None:
    """Creates the application and the database "steady", with every stream projected."""
    folder = bench.WORK / "app-steady"
    shutil.rmtree(folder, ignore_errors=True)
    (folder / "handlers").mkdir(parents=True)
    (folder / "moontide.conf.lua").write_text(
        f"return {{ workers = {1 if db.name == 'sqlite' else 2} }}")
    for n in range(projections):
        (folder / f"handlers/p{n}.lua").write_text(script_of(kind, n))
    streams = [("old", f"o{n % 10_000}") for n in range(history)]
    streams += [(f"a{t}", f"k{k}") for k in range(STREAMS) for t in range(TYPES)]
    db.create("steady")
    if kind not in ("key", "by"):
        db.rows("steady", ";".join(f"CREATE TABLE p{n} (id text PRIMARY KEY, total bigint,"
                                   " seen bigint)" for n in range(projections)))
    bench.must(bench.host(db, "steady", "steady", "append"), input="".join(
        json.dumps({"aggregate_type": name, "aggregate_id": key, "type": "Added",
                    "payload": {"amount": 0}}) + "\n" for name, key in streams))
    bench.must(bench.host(db, "steady", "steady", "run", "--until-idle"))
    db.analyze("steady")


@contextlib.contextmanager
def warmed_up(bench: Any, db: Any, name: str, command: list[Any] | None = None) -> Iterator[Any]:
    """Runs the host, or another command, until it has filled its caches."""
    has_workers = command is None and db.name != "sqlite"
    if command is None:
        command = bench.host(db, "steady", name, "run")
        command.remove("--quiet")
    bench.wait_until_quiet(bench.QUIET_LIMIT)
    with Running(bench, command) as program:
        program.until_it_says("running")
        if has_workers:
            program.until(lambda: db.rows(name, WORKERS).strip() == "2", "second worker", 0.2)
        bench.must([*CLIENTS, "write", db.url(name), FAST, WARM_UP])
        yield program


# --- PostgreSQL ---------------------------------------------------------------


@contextlib.contextmanager
def recording_server(bench: Any, statements: bool = True) -> Iterator[tuple[Any, int]]:
    """Yields a durable server that records commit times and statements, and its pid."""
    programs = pathlib.Path(bench.must(["pg_config", "--bindir"]).strip())
    port = int(subprocess.check_output(FREE_PORT))
    with tempfile.TemporaryDirectory(prefix="moontide-steady.") as folder:
        how: dict[str, Any] = {"cwd": folder, "env": {**os.environ, "PGDATA": f"{folder}/data"}}
        if os.geteuid() == 0:
            shutil.chown(folder, "postgres")
            how["user"] = "postgres"
        bench.must([programs / "initdb", "-NA", "trust", "-U", "moontide", "-E", "UTF8"], **how)
        bench.must([programs / "pg_ctl", "start", "-l", "log", "-o",
                    f"-h 127.0.0.1 -p {port} -k '' -c track_commit_timestamp=on"
                    + " -c shared_preload_libraries=pg_stat_statements" * statements], **how)
        try:
            db = bench.Postgres(f"postgresql://moontide@127.0.0.1:{port}/postgres")
            if statements:
                db.psql(db.server, "CREATE EXTENSION pg_stat_statements")
            yield db, int(pathlib.Path(folder, "data/postmaster.pid").read_text().split()[0])
        finally:
            bench.must([programs / "pg_ctl", "stop", "-m", "immediate"], **how)


def server_seconds(server: int) -> float:
    """Returns the CPU time of the server and its children, including those that have ended."""
    ticks = 0
    for path in pathlib.Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            fields = path.read_text().rpartition(")")[2].split()
            if server in (int(path.parent.name), int(fields[1])):
                ticks += sum(map(int, fields[11:15]))
    return ticks / os.sysconf("SC_CLK_TCK")


def last_position(db: Any, name: str) -> int:
    return int(db.rows(name, "SELECT max(global_position) FROM event_store"))


def costs(bench: Any, db: Any, server: int, name: str, rate: int, seconds: int) -> Figures:
    """Appends for a while, and returns the server's work per event."""
    def counters() -> list[float]:
        row = db.psql(db.server, "SELECT sum(calls), pg_current_wal_lsn() - '0/0'"
                                 " FROM pg_stat_statements")
        return [*map(float, row.split("|")), server_seconds(server)]

    first, before = last_position(db, name), counters()
    bench.must([*CLIENTS, "write", db.url(name), rate, seconds])
    after, events = counters(), last_position(db, name) - first
    return {key: (new - old) / events
            for key, old, new in zip(("statements", "wal", "cpu"), before, after)}


def delays(program: Any, db: Any, name: str, after: int) -> Figures:
    """Returns the ms between the commits of events and of their rows, in all tables but p0."""
    rows = " UNION ALL ".join(f"SELECT {n} AS n, seen, xmin FROM p{n} WHERE seen > {after}"
                              for n in range(1, PROJECTIONS))
    # A row that is still missing would hide the longest delay.
    program.until(lambda: db.rows(name, f"""
        SELECT max(global_position), n FROM event_store, generate_series(1, {PROJECTIONS - 1}) n
         WHERE global_position > {after} AND aggregate_type = 'a' || n % {TYPES} GROUP BY n
        EXCEPT SELECT seen, n FROM ({rows}) r""") == "", "rows of the last events")
    found = db.rows(name, f"""
        SELECT 1000 * extract(epoch FROM pg_xact_commit_timestamp(r.xmin)
                                       - pg_xact_commit_timestamp(e.xmin))
          FROM ({rows}) r JOIN event_store e ON global_position = seen""")
    cuts = statistics.quantiles(map(float, found.split()), n=100, method="inclusive")
    return {"p50": cuts[49], "p99": cuts[98]}


def p99_beside_rebuilds(bench: Any, host: Any, db: Any) -> float:
    """Rebuilds p0 again and again while events arrive."""
    first = last_position(db, "host")
    command = [*CLIENTS, "write", db.url("host"), FAST, WINDOW]
    with subprocess.Popen(list(map(str, command))) as writer:
        while writer.poll() is None:
            bench.must(bench.host(db, "steady", "host", "rebuild", "p0", "--in-place", "--wait"))
    if writer.returncode != 0:
        raise SystemExit("bench: the writer failed")
    return delays(host, db, "host", first)["p99"]


def peak_mib(pid: int) -> float:
    return int(pathlib.Path(f"/proc/{pid}/status").read_text().split("VmHWM:")[1].split()[0]) / 1024


def postgres_round(bench: Any, db: Any, server: int, kinds: bool = False) -> dict[str, Figures]:
    """Measures the default projection, or each kind of consumer, beside the bare loop."""
    def window(program: Any, name: str, rate: int) -> Figures:
        first = last_position(db, name)
        total = costs(bench, db, server, name, rate, WINDOW)
        return {**{key: total[key] - writers[key] for key in total},
                **delays(program, db, name, first)}

    # The first appends after a checkpoint write whole pages to the WAL.
    bench.must([*CLIENTS, "write", db.url(bench.fresh(db, "steady", "bare")), FAST, WARM_UP])
    writers = costs(bench, db, server, "bare", FAST, WINDOW)
    loop = [*CLIENTS, "bare", db.url(bench.fresh(db, "steady", "bare")), PROJECTIONS]
    with warmed_up(bench, db, "bare", loop) as program:
        bare = window(program, "bare", FAST)
    if kinds:
        found = {"bare": bare}
        for kind in KINDS:
            prepare(bench, db, PROJECTIONS, kind=kind)
            with warmed_up(bench, db, bench.fresh(db, "steady", "host")) as host:
                found[kind] = window(host, "host", FAST)
                found[kind]["peak"] = max(map(peak_mib, host.pids()))
        return found
    with warmed_up(bench, db, bench.fresh(db, "steady", "host")) as host:
        fast, slow = window(host, "host", FAST), window(host, "host", SLOW)
        return {"bare": bare, "fast": fast, "slow": slow,
                "rebuild": {"p99": p99_beside_rebuilds(bench, host, db)},
                "memory": {"peak": max(map(peak_mib, host.pids()))}}


# --- reports ------------------------------------------------------------------


def limit(name: str, what: str, values: list[float], goal: float) -> dict[str, Any]:
    middle = statistics.median(values)
    return {"name": name, "what": what, "value": middle, "goal": goal,
            "reached": middle <= goal,
            "text": f"{what}: {middle:.1f} [{min(values):.1f}..{max(values):.1f}]; goal {goal}"}


def ratio(name: str, what: str, pairs: list[tuple[float, float]], goal: float) -> dict[str, Any]:
    """`what` has a place for the median of each side."""
    sides = (statistics.median(side) for side in zip(*pairs))
    return limit(name, what.format(*sides), [one / other for one, other in pairs], goal)


def on_postgres(bench: Any, options: argparse.Namespace) -> list[dict[str, Any]]:
    with recording_server(bench) as (db, server):
        prepare(bench, db, PROJECTIONS, HISTORY)
        rounds = [postgres_round(bench, db, server) for _ in range(options.rounds)]

    def pairs(one: str, other: str, key: str, scale: int = 1) -> list[tuple[float, float]]:
        return [(scale * found[one][key], scale * found[other][key]) for found in rounds]

    return [
        ratio("steady-p50", "{:.1f} ms, bare {:.1f}", pairs("fast", "bare", "p50"), 3),
        ratio("steady-p99", "{:.1f} ms, bare {:.1f}", pairs("fast", "bare", "p99"), 4),
        ratio("steady-cpu", "{:.2f} server cores, bare {:.2f}",
              pairs("fast", "bare", "cpu", FAST), 2),
        ratio("steady-wal", "{:.0f} bytes per event, bare {:.0f}",
              pairs("fast", "bare", "wal"), 2),
        limit("steady-slow", f"statements per event at {SLOW}/s",
              [found["slow"]["statements"] for found in rounds], 25),
        ratio("steady-rebuild", "p99 {:.1f} ms beside a rebuild, {:.1f} without",
              pairs("rebuild", "fast", "p99"), 3),
        limit("steady-memory", "peak MiB of the largest process",
              [found["memory"]["peak"] for found in rounds], MEMORY_GOAL),
    ]


def probed_p50(bench: Any, db: Any, projections: int) -> float:
    prepare(bench, db, projections)
    with warmed_up(bench, db, "steady"):
        found = bench.must([*CLIENTS, "probe", db.url("steady"), FAST, WINDOW])
    return statistics.median(map(float, found.split()))


def steady(bench: Any, options: argparse.Namespace, db: Any) -> list[dict[str, Any]]:
    if db.name == "postgres":
        return on_postgres(bench, options)
    pairs = list(bench.interleave(options.rounds, lambda: probed_p50(bench, db, PROJECTIONS),
                                  lambda: probed_p50(bench, db, 1)))
    return [ratio("steady-p50", "{:.1f} ms, one projection {:.1f}", pairs, 4)]


def other_kinds(bench: Any, options: argparse.Namespace, db: Any) -> list[dict[str, Any]]:
    if db.name != "postgres":
        return []
    rounds, reports = [], []
    with recording_server(bench) as (own, server):
        for _ in range(options.rounds):
            prepare(bench, own, PROJECTIONS)
            rounds.append(postgres_round(bench, own, server, kinds=True))
    for kind, (_, delay_goal, cpu_goal) in KINDS.items():
        wal = statistics.median(found[kind]["wal"] for found in rounds)
        reports += [
            ratio(f"{kind}-p50", "{:.1f} ms, bare {:.1f}",
                  [(found[kind]["p50"], found["bare"]["p50"]) for found in rounds], delay_goal),
            ratio(f"{kind}-cpu", f"{wal:.0f} WAL bytes per event; {{:.2f}} cores, bare {{:.2f}}",
                  [(FAST * found[kind]["cpu"], FAST * found["bare"]["cpu"]) for found in rounds],
                  cpu_goal)]
    peak = max(found[kind]["peak"] for found in rounds for kind in KINDS)
    return [*reports, limit("kinds-memory", "peak MiB of a process", [peak], MEMORY_GOAL)]
