"""The real third-party writers of the sources campaign.

A writer process prints `ready` once its tables exist. For each line `STREAM VERSION N...`, it
inserts one event per number, prints `open`, and waits for the line `commit` or `rollback`. Then it
prints `done`. It exits on any error. VERSION is the number of events that the stream already has.
"""

import atexit
import contextlib
import dataclasses
import json
import os
import pathlib
import subprocess
import sys
import uuid
from collections.abc import Callable
from typing import Any, Protocol

from databases import ROOT, Session

PARTS = ROOT / "scripts/faults.d/sources"


class Writer(Protocol):
    """The methods return False if the connection is lost."""

    def ready(self) -> bool: ...
    def insert(self, stream: str, version: int, numbers: list[int]) -> bool: ...
    def end(self, word: str) -> bool: ...
    def close(self) -> None: ...


class Program:
    def __init__(self, command: list[Any], log: pathlib.Path, **environment: str) -> None:
        with open(log, "ab") as errors:
            self.process = subprocess.Popen(
                command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, text=True,
                env=os.environ | environment)
        atexit.register(self.process.kill)

    def answers(self, line: str, expected: str) -> bool:
        assert self.process.stdin and self.process.stdout
        try:
            self.process.stdin.write(line)
            self.process.stdin.flush()
        except OSError:
            return False
        return bool(self.process.stdout.readline() == expected + "\n")

    def ready(self) -> bool:
        return self.answers("", "ready")

    def insert(self, stream: str, version: int, numbers: list[int]) -> bool:
        return self.answers(f"{stream} {version} {' '.join(map(str, numbers))}\n", "open")

    def end(self, word: str) -> bool:
        return self.answers(word + "\n", "done")

    def close(self) -> None:
        self.process.kill()
        with contextlib.suppress(OSError):
            self.process.communicate()


class MessageDb:
    """Message DB's writer is its SQL function."""

    def __init__(self, session: Session) -> None:
        self.session = session

    def ready(self) -> bool:
        return self.session.rows("SET search_path = message_store, public") is not None

    def insert(self, stream: str, version: int, numbers: list[int]) -> bool:
        calls = [f"SELECT write_message('{uuid.uuid4()}', '{stream}', 'Added',"
                 f" '{json.dumps({'n': n})}', NULL, {version + i - 1})"
                 for i, n in enumerate(numbers)]
        return self.session.rows("; ".join(["BEGIN", *calls])) is not None

    def end(self, word: str) -> bool:
        return self.session.rows(word) is not None

    def close(self) -> None:
        with contextlib.suppress(OSError):
            self.session.close()


class Marten(MessageDb):
    """Marten needs .NET, which Debian lacks, so plain SQL fills a table with its columns."""

    def ready(self) -> bool:
        return self.session.rows("SELECT 1") is not None

    def insert(self, stream: str, version: int, numbers: list[int]) -> bool:
        rows = [f"(nextval('mt_events_sequence'), '{stream}', {version + i + 1},"
                f" '{json.dumps({'n': n})}')" for i, n in enumerate(numbers)]
        return self.session.rows("BEGIN; INSERT INTO mt_events VALUES "
                                 + ", ".join(rows)) is not None


def marten(database: Any, _folder: pathlib.Path) -> Callable[[], Writer]:
    database.query(
        "CREATE SEQUENCE mt_events_sequence; CREATE TABLE mt_events (seq_id bigint,"
        " stream_id varchar, version bigint, data jsonb, id uuid DEFAULT gen_random_uuid(),"
        " type varchar DEFAULT 'Added', timestamp timestamptz DEFAULT now(),"
        " tenant_id varchar DEFAULT '*DEFAULT*', is_skipped boolean DEFAULT false,"
        " PRIMARY KEY (seq_id, tenant_id), UNIQUE (tenant_id, stream_id, version))")
    return lambda: Marten(database.open())


def download(name: str) -> str:
    return subprocess.run([sys.executable, ROOT / "scripts/servers.d/downloads.py", name],
                          check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def message_db(database: Any, folder: pathlib.Path) -> Callable[[], Writer]:
    installer = f"{download('message-db')}/node_modules/@eventide/message-db/database/install.sh"
    with open(folder / "writer.log", "ab") as log:
        subprocess.run(["bash", installer], check=True, stdout=log, env=os.environ | {
            "PGHOST": database.at.hostname, "PGPORT": str(database.at.port),
            "PGUSER": database.at.username, "DATABASE_NAME": database.name_there,
            "CREATE_DATABASE": "off"})
    return lambda: MessageDb(database.open())


def emmett(database: Any, folder: pathlib.Path) -> Callable[[], Writer]:
    command = ["node", PARTS / "emmett.mjs", download("emmett"), database.url]
    return lambda: Program(command, folder / "writer.log")


def eventsourcing(database: Any, folder: pathlib.Path) -> Callable[[], Writer]:
    environment = {"PYTHONPATH": download("eventsourcing"),
                   "PERSISTENCE_MODULE": f"eventsourcing.{database.name}"}
    if database.name == "sqlite":
        environment["SQLITE_DBNAME"] = str(database.path)
    else:
        environment |= {"POSTGRES_HOST": database.at.hostname, "POSTGRES_PASSWORD": "unused",
                        "POSTGRES_PORT": str(database.at.port), "POSTGRES_POOL_SIZE": "1",
                        "POSTGRES_USER": database.at.username,
                        "POSTGRES_DBNAME": database.name_there}
    return lambda: Program(["/usr/bin/python3", PARTS / "python_writer.py"], folder / "writer.log",
                           **environment)


def axon(database: Any, folder: pathlib.Path) -> Callable[[], Writer]:
    path = ":".join(map(str, [folder / "classes", *pathlib.Path(download("axon")).glob("*.jar")]))
    # Debian's JRE has the compiler's module, but no javac.
    subprocess.run(["java", "-m", "jdk.compiler/com.sun.tools.javac.Main", "-proc:none",
                    "-cp", path, "-d", folder / "classes", PARTS / "AxonWriter.java"], check=True)
    scheme = "postgresql" if database.name == "postgres" else "mariadb"
    url = (f"jdbc:{scheme}://{database.at.hostname}:{database.at.port}/{database.name_there}"
           f"?user={database.at.username}")
    return lambda: Program(["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", path,
                            "AxonWriter", url], folder / "writer.log")


@dataclasses.dataclass(frozen=True)
class Store:
    layout: str
    databases: tuple[str, ...]
    prepare: Callable[[Any, pathlib.Path], Callable[[], Writer]]
    rows: str  # selects the key and the position of each row
    types: tuple[str, ...] = ("Added",)
    overtakes: bool = True  # its transactions can commit out of position order
    timed: bool = True


PYTHON_TYPES = ("__main__:Counter.Created", "__main__:Counter.Added")
STORES = (
    Store("message-db", ("postgres",), message_db,
          "SELECT stream_name, global_position FROM message_store.messages"),
    Store("emmett", ("postgres",), emmett, "SELECT stream_id, global_position FROM emt_messages"),
    Store("eventsourcing", ("postgres",), eventsourcing,
          "SELECT originator_id, notification_id FROM shop_events", PYTHON_TYPES, False, False),
    Store("eventsourcing", ("sqlite",), eventsourcing,
          "SELECT originator_id, rowid FROM stored_events", PYTHON_TYPES, False, False),
    Store("axon", ("postgres", "mysql"), axon,
          "SELECT aggregateIdentifier, globalIndex FROM DomainEventEntry", ("AxonWriter$Added",)),
    Store("marten", ("postgres",), marten, "SELECT stream_id, seq_id FROM mt_events"),
)
