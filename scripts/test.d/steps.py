"""The steps of scripts/test that use the program from outside: examples, demo,
tutorial, pooler, TLS and installation. Each takes the Log of its job."""

import contextlib
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import time
import urllib.parse

from lane import ROOT
from outcome import SHOWN, Outcome, count_summary, count_tap

BANK_EVENTS = 20000  # per server
SERVER_DIALECTS = ("postgres", "mysql")
POOLED_SPECS = ("spec/engine/batch_spec.lua", "spec/run/wake_spec.lua")


def fresh_database(log, dialect, name):
    """(outcome, URL) of a new database on the dialect's server."""
    urls = log.servers()
    if dialect == "postgres":
        server = urls.get("POSTGRES_URL", "")
        made = log.succeeds("psql", server, "-Xqc", f"CREATE DATABASE {name}")
    else:
        server = urls.get("MARIADB_URL", "")
        parts = urllib.parse.urlsplit(server)
        made = log.succeeds(
            "mariadb", "--no-defaults", f"--host={parts.hostname}",
            f"--port={parts.port}", f"--user={parts.username}",
            f"--execute=CREATE DATABASE {name}")
    return made, server.rsplit("/", 1)[0] + "/" + name


def bank_dialects(log, dialects=SERVER_DIALECTS, preset="release"):
    """The bank's example on each server: generated events, verified by a
    computation of its own, and then its specs."""
    bank, moontide = ROOT / "examples/bank", ROOT / "build" / preset / "moontide"
    config = ["--config", bank / "moontide.conf.lua"]
    outcome = Outcome()
    with tempfile.TemporaryDirectory(prefix="moontide-bank-") as folder:
        events = pathlib.Path(folder) / "events.ndjson"
        with open(events, "wb") as out:
            subprocess.run(["luajit", bank / "generate.lua", str(BANK_EVENTS)],
                           stdout=out, check=True)
        for dialect in dialects:
            made, url = fresh_database(log, dialect,
                                       f"bank_{os.getpid()}_{time.time_ns()}")
            outcome += made
            if made.failed:
                continue
            on = ["--database", url]
            for words in (["append", "--quiet", *config, *on, events],
                          ["run", "--until-idle", "--quiet", *config, *on],
                          ["check", *config, *on]):
                outcome += log.succeeds(moontide, *words)
            outcome += log.succeeds("python3", bank / "verify.py", events, *on,
                                    "--moontide", moontide, *config)
            outcome += count_tap(*log.run([moontide, "test", "-o", "TAP", "spec"],
                                          cwd=bank, env={"DATABASE_URL": url}))
    return outcome


def orders_dialects(log, dialects=SERVER_DIALECTS, preset="release"):
    """The specs of the orders example on each server."""
    moontide = ROOT / "build" / preset / "moontide"
    outcome = Outcome()
    for dialect in dialects:
        made, url = fresh_database(log, dialect,
                                   f"orders_{os.getpid()}_{time.time_ns()}")
        outcome += made
        if not made.failed:
            outcome += count_tap(*log.run([moontide, "test", "-o", "TAP", "spec"],
                                          cwd=ROOT / "examples/orders",
                                          env={"DATABASE_URL": url}))
    return outcome


class Pooler:
    """pgbouncer before the PostgreSQL of the tests."""

    def __init__(self, folder, server_url, mode="transaction"):
        server = urllib.parse.urlsplit(server_url)
        port = int(subprocess.check_output(["python3", ROOT / "scripts/lib/ports.py"]))
        self.url = f"postgresql://moontide@127.0.0.1:{port}/postgres"
        self.folder, self.process = pathlib.Path(folder), None
        (self.folder / "pgbouncer.ini").write_text(f"""[databases]
* = host=127.0.0.1 port={server.port} user=moontide
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {port}
unix_socket_dir =
auth_type = any
pool_mode = {mode}
logfile = {self.folder}/log
pidfile = {self.folder}/pid
""")

    def __enter__(self):
        words = ["/usr/sbin/pgbouncer", "--quiet", self.folder / "pgbouncer.ini"]
        if os.geteuid() == 0:  # which it refuses to run as
            words = ["setpriv", "--reuid", "nobody", "--clear-groups", "--", *words]
            shutil.chown(self.folder, "nobody")
        self.process = subprocess.Popen(
            words, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL)
        limit = time.monotonic() + 20
        while time.monotonic() < limit and self.process.poll() is None:
            done = subprocess.run(["psql", self.url, "-Xqc", "SELECT 1"], check=False,
                                  stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            if done.returncode == 0:
                break
        return self

    def __exit__(self, *_):
        self.process.terminate()
        self.process.wait()


def pooler(log, preset="release", front=contextlib.nullcontext, mode="transaction"):
    """The bank behind pgbouncer, and in transaction mode also specs. `front`
    can put a proxy in front of its URL."""
    bank, moontide = ROOT / "examples/bank", ROOT / "build" / preset / "moontide"
    config = ["--config", bank / "moontide.conf.lua"]
    with tempfile.TemporaryDirectory(prefix="moontide-pooler-") as folder, \
            tempfile.NamedTemporaryFile(suffix=".ndjson") as events, \
            Pooler(folder, log.servers()["POSTGRES_URL"], mode) as pool, \
            front(pool.url) as pooled:
        subprocess.run(["luajit", bank / "generate.lua", str(BANK_EVENTS)],
                       stdout=events, check=True)
        outcome, url = fresh_database(log, "postgres",
                                      f"pooled_{os.getpid()}_{time.time_ns()}")
        on = ["--database", pooled.rsplit("/", 1)[0] + "/" + url.rsplit("/", 1)[1]]
        for words in (["append", "--quiet", *config, *on, events.name],
                      ["run", "--until-idle", "--quiet", *config, *on]):
            outcome += log.succeeds(moontide, *words,
                                    env={"MOONTIDE_PREPARE": str(mode == "session").lower()})
        outcome += log.succeeds("python3", bank / "verify.py", events.name, *on,
                                "--moontide", moontide, *config)
        if mode == "session":
            return outcome
        return outcome + count_tap(*log.run(
            [moontide, "test", "-o", "TAP", *POOLED_SPECS],
            env={**log.servers(), "POOLED_URL": pooled, "MOONTIDE": str(moontide),
                 "MOONTIDE_DIALECTS": "pooled"}))


def other_servers(log, who):
    """Servers of another copy of the tree, run by `who` (None: as we are), with
    TLS: every way to reach them is tried."""
    with tempfile.TemporaryDirectory(prefix="moontide-copy-") as folder:
        copy = pathlib.Path(folder)
        shutil.copytree(ROOT / "scripts", copy / "scripts")
        run_by = []
        if who:
            run_by = ["setpriv", "--reuid", who, "--clear-groups", "--"]
            shutil.chown(copy, who)
        servers = [*run_by, copy / "scripts/servers"]
        outcome = log.succeeds(*servers, "start", "--tls")
        if outcome.failed:
            return outcome
        _, printed = log.run([*servers, "env"])
        urls = dict(re.findall(r"^export (\w+)='(\w+://[^']*)'$", printed,
                               re.MULTILINE))
        paths = dict(re.findall(r"^export (TLS_CA)='(/.*)'$", printed, re.MULTILINE))
        good = (set(urls) == {"POSTGRES_URL", "MARIADB_URL"} and paths
                and not set(urls.values()) & set(log.servers().values()))
        outcome += Outcome(good, not good, [] if good else [printed])
        for dialect, url in zip(("postgres", "mysql"), sorted(urls.values(),
                                                              reverse=True)):
            outcome += log.succeeds(*client_of(dialect, url), stdin=os.devnull)
        if not who:
            outcome += count_summary(*log.run(
                ["python3", ROOT / "scripts/lib/connections.py",
                 ROOT / "build/release/moontide"], env={**urls, **paths}))
        outcome += log.succeeds(*servers, "stop")
        code, _ = log.run([*servers, "env"])
        return outcome + Outcome(code == 1, code != 1,
                                 [] if code == 1 else ["they did not stop"])


def servers(log):
    """Two copies of the servers run at once, as root and as a normal user."""
    outcome = other_servers(log, None)
    if os.geteuid() == 0:
        outcome += other_servers(log, "nobody")
    return outcome + log.succeeds("scripts/servers", "env")  # ours still run


def client_of(dialect, url):
    """The words that start the dialect's own client on that database."""
    if dialect == "postgres":
        return ["psql", url, "-Xq", "-v", "ON_ERROR_STOP=1"]
    parts = urllib.parse.urlsplit(url)
    return ["mariadb", "--no-defaults", f"--host={parts.hostname}",
            f"--port={parts.port}", f"--user={parts.username}", parts.path[1:]]


def writers(log):
    """The example's writers in other languages append as it says."""
    folder, moontide = ROOT / "examples/writers", ROOT / "build/release/moontide"
    outcome = Outcome()
    for dialect, script in (("postgres", "postgresql.sql"),
                            ("mysql", "mariadb.sql")):
        made, url = fresh_database(log, dialect,
                                   f"shop_{os.getpid()}_{time.time_ns()}")
        outcome += made
        if made.failed:
            continue
        client = client_of(dialect, url)
        order = ["/usr/bin/python3", folder / "place_order.py", url, "X-2",
                 "Grace", "1200"]
        outcome += log.succeeds(moontide, "schema", "upgrade", "--database", url)
        for name in ("orders.sql", script):
            outcome += log.succeeds(*client, stdin=folder / name)
        outcome += log.succeeds(*order)
        code, _ = log.run(order)  # the order is there
        outcome += Outcome(code != 0, code == 0, [] if code else ["placed twice"])
        code, output = log.run([moontide, "events", "--export", "--database", url])
        types = re.findall(r'"type":"([^"]*)"', output)
        good = types == ["order.Placed", "order.Confirmed", "order.Placed"]
        outcome += Outcome(good, not good, [] if good else [output])
    return outcome


def bench(log):
    """Host and bare loops give the same rows; the figures are not judged."""
    return log.succeeds("scripts/bench", "--rounds", "1", "--events", "20000",
                        "--only", "append", "--only", "keyed", "--only", "sql",
                        env={"QUIET_LIMIT": "0", **log.servers()})


def demo(log, dialects=SERVER_DIALECTS):
    """The demo runs, verifies, and shows the same on every database; what is
    built already is not built again."""
    outcome, shown = Outcome(), {}
    for dialect in ("sqlite", *dialects):
        env = {}
        if dialect != "sqlite":
            made, env["DATABASE_URL"] = fresh_database(
                log, dialect, f"demo_{os.getpid()}_{time.time_ns()}")
            outcome += made
        if dialect == "postgres":
            env["DATABASE_URL"] = env["DATABASE_URL"].replace("@", ":unprinted@")
        code, output = log.run(["scripts/demo", "3000"], env=env)
        shown[dialect] = re.findall(
            r"^The ten largest.*^Verified.*?(?=^The database is)", output,
            re.MULTILINE | re.DOTALL)
        good = (code == 0 and len(shown[dialect]) == 1
                and shown[dialect] == shown["sqlite"] and "unprinted" not in output)
        outcome += Outcome(good, not good,
                           [] if good else output.splitlines()[-SHOWN:])
    code, output = log.run(["cmake", "--build", "--preset", "release", "--target", "product"])
    if code == 0 and "no work to do" in output:
        return outcome + Outcome(1, 0)
    return outcome + Outcome(0, 1, ["a second build still had work to do"])


def tour(log):
    """The tutorial, word for word, on every database."""
    outcome = Outcome()
    for dialect in ("sqlite", "postgres", "mysql"):
        words = [""]
        if dialect != "sqlite":
            made, url = fresh_database(log, dialect,
                                       f"tour_{os.getpid()}_{time.time_ns()}")
            outcome += made
            words = [url, *client_of(dialect, url)]
        outcome += count_summary(*log.run(
            ["python3", ROOT / "scripts/lib/tour.py",
             ROOT / "build/release/moontide", *words]))
    return outcome


def guides(log):
    """The first example of each guide, as printed."""
    return count_summary(*log.run(["python3", ROOT / "scripts/lib/guides.py",
                                   ROOT / "build/release/moontide"]))


def install(log):
    """An installed tree works under any prefix, far from the sources."""
    with tempfile.TemporaryDirectory(prefix="moontide-install-") as folder:
        prefix, app = pathlib.Path(folder) / "a prefix", pathlib.Path(folder) / "app"
        moontide = prefix / "bin/moontide"
        outcome = log.succeeds("cmake", "--install", "build/release", "--prefix",
                               prefix)
        if outcome.failed:
            return outcome
        outcome += log.succeeds(moontide, "new", app, cwd=folder)
        for words in (["check"], ["test"], ["run", "--until-idle"], ["status"]):
            outcome += log.succeeds(moontide, *words,
                                    cwd=app if app.is_dir() else folder)
        relay = pathlib.Path(folder) / "relay"
        (relay / "handlers").mkdir(parents=True)
        (relay / "moontide.conf.lua").write_text(
            'return { brokers = { kafka = { url = "kafka://broker.invalid" } } }')
        (relay / "handlers/out.lua").write_text(
            'return require("moontide").publisher "out" { to = "kafka:out" }')
        outcome += log.succeeds(moontide, "check", cwd=relay)
        for name in ("bank", "orders"):
            example = prefix / "share/moontide/examples" / name
            outcome += log.succeeds(moontide, "test",
                                    cwd=example if example.is_dir() else folder)
        if not list((prefix / "share/moontide/sql").glob("*/schema/*.sql")):
            outcome += Outcome(0, 1, ["no SQL scripts were installed"])
        return outcome
