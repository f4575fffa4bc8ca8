"""Gives each running case a PostgreSQL server of its own.

A host needs more statements to move its mark while any other transaction is open, even in another
database or in autovacuum."""

import atexit
import functools
import os
import shlex
import shutil
import threading

import prepare
import scratch
from case import Trial


@functools.cache
def postgres_url(thread: int) -> str:
    name = f"servers-costs-{os.getpid()}-{thread}"
    servers = functools.partial(prepare.output, "scripts/servers", SERVER_SET="postgres",
                                MOONTIDE_SERVERS=name)
    atexit.register(shutil.rmtree, prepare.ROOT / "build" / name, ignore_errors=True)
    atexit.register(servers, "stop")
    servers("start", "--no-sync")
    server = scratch.Database("postgres", shlex.split(servers("env"))[1].partition("=")[2])
    server.query("ALTER SYSTEM SET autovacuum = off")
    server.query("SELECT pg_reload_conf()")
    return server.url


def undisturbed_database(trial: Trial) -> scratch.Database:
    if trial.dialect != "postgres":
        return trial.database()
    return trial.cleanup.enter_context(
        scratch.create("postgres", trial.folder, postgres_url(threading.get_native_id())))
