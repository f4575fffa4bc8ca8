"""Temporary databases, read and written without the program."""

import contextlib
import dataclasses
import importlib
import os
import pathlib
import sqlite3
import urllib.parse
import uuid
from collections.abc import Iterator
from typing import Any

SERVERS = {"postgres": "POSTGRES_URL", "mysql": "MARIADB_URL"}
Row = dict[str, Any]


@dataclasses.dataclass(frozen=True)
class Database:
    dialect: str
    url: str

    def connect(self) -> Any:
        """Returns a DB-API connection that commits each statement."""
        if self.dialect == "sqlite":
            return sqlite3.connect(self.url.removeprefix("sqlite:"), 120, isolation_level=None)
        # The clients are imported late, because the driver installs them.
        if self.dialect == "postgres":
            connection = importlib.import_module("psycopg2").connect(self.url)
            connection.autocommit = True
            return connection
        url = urllib.parse.urlsplit(self.url)
        return importlib.import_module("pymysql").connect(
            host=url.hostname, port=url.port, user=url.username, database=url.path[1:],
            password=urllib.parse.unquote(url.password or ""), autocommit=True)

    def query(self, sql: str) -> list[Row]:
        with contextlib.closing(self.connect()) as connection:
            cursor = connection.cursor()
            cursor.execute(sql)
            names = [column[0] for column in cursor.description or []]
            return [dict(zip(names, row)) for row in cursor.fetchall()] if names else []


@contextlib.contextmanager
def create(dialect: str, folder: pathlib.Path, server_url: str = "") -> Iterator[Database]:
    name = "moontide_compare_" + uuid.uuid4().hex[:12]
    if dialect == "sqlite":
        yield Database(dialect, f"sqlite:{folder / name}.db")
        return
    server = Database(dialect, server_url or os.environ[SERVERS[dialect]])
    server.query(f"CREATE DATABASE {name}")
    try:
        yield Database(dialect, urllib.parse.urlsplit(server.url)._replace(path=name).geturl())
    finally:
        server.query(f"DROP DATABASE {name}" + " WITH (FORCE)" * (dialect == "postgres"))
