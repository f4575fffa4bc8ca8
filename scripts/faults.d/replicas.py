"""A primary server and its replica, in a temporary folder of their own."""

import abc
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
from typing import Any

import proxy
from databases import Mysql, Postgres, Session, fail, wait_until
from ports import free_port
from processes import Tracked


class Node:
    """One server process."""

    def __init__(self, folder: pathlib.Path, kind: Any, url: str) -> None:
        self.port = free_port()
        self.folder = folder
        self.client: list[str] = kind.client(url.format(self.port))
        self.process: subprocess.Popen[bytes] | None = None

    def start(self, command: list[str]) -> None:
        with open(self.folder.with_suffix(".log"), "wb") as log:
            self.process = subprocess.Popen(command, stdout=log, stderr=log, cwd=self.folder)
        wait_until(lambda: self.attempt("SELECT 1")[0] is not None, "a server starts")

    def attempt(self, sql: str) -> tuple[Any, str]:
        session = Session(self.client)
        return session.rows(sql), session.why()

    def query(self, sql: str) -> list[tuple[Any, ...]]:
        rows, error = self.attempt(sql)
        if rows is None:
            fail(f"{sql}: {error}")
        return list(rows)

    def value(self, sql: str) -> Any:
        return self.query(sql)[0][0]

    def freeze(self) -> list[Tracked]:
        """Suspends all its processes. The kernel still accepts connections for it."""
        if self.process is None or self.process.poll() is not None:
            return []
        main = Tracked(self.process.pid)
        main.signal(signal.SIGSTOP)
        children = [Tracked(pid) for pid in main.children()]
        for child in children:
            child.signal(signal.SIGSTOP)
        return [*children, main]

    def crash(self) -> None:
        for process in self.freeze():
            process.signal(signal.SIGKILL)
        if self.process is not None:
            self.process.wait()


class Pair(abc.ABC):
    """`url` reaches the primary before and after `promote`."""

    user: str
    url: str
    primary: Node
    replica: Node

    def __init__(self) -> None:
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="moontide-failover."))
        self.as_user: list[str] = []
        if os.geteuid() == 0:
            shutil.chown(self.folder, self.user)
            self.as_user = ["setpriv", "--reuid", self.user, "--regid", self.user, "--init-groups"]

    def run(self, *command: object) -> None:
        done = subprocess.run([*self.as_user, *map(str, command)], cwd=self.folder, check=False,
                              capture_output=True, text=True)
        if done.returncode != 0:
            fail(f"{command[0]}: {done.stdout}{done.stderr}")

    def close(self) -> None:
        self.primary.crash()
        self.replica.crash()
        shutil.rmtree(self.folder)

    @abc.abstractmethod
    def start(self, synchronous: bool) -> None: ...

    def fence(self) -> None:
        """Makes the primary read-only."""
        raise NotImplementedError

    def hand_over(self) -> None:
        """Asks the cluster's manager for a switchover."""
        raise NotImplementedError

    @abc.abstractmethod
    def catch_up(self) -> None:
        """Waits until the replica has all the primary's commits."""

    def disconnect(self) -> None:
        """The replica receives nothing more."""
        raise NotImplementedError

    @abc.abstractmethod
    def promote(self) -> None: ...


class PostgresPair(Pair):
    user = "postgres"

    def __init__(self, node: type[Node] = Node) -> None:
        super().__init__()
        self.primary, self.replica = (
            node(self.folder / name, Postgres, "postgresql://moontide@127.0.0.1:{}/postgres")
            for name in ("primary", "replica"))
        self.url = (f"postgresql://moontide@127.0.0.1:{self.primary.port},"
                    f"127.0.0.1:{self.replica.port}/postgres?connect_timeout=2")
        self.bin = pathlib.Path(subprocess.check_output(["pg_config", "--bindir"], text=True)[:-1])

    def serve(self, node: Node) -> None:
        node.start([*self.as_user, str(self.bin / "postgres"), "-D", str(node.folder), "-F",
                    "-p", str(node.port), "-h", "127.0.0.1", "-k", "", "-B", "16MB"])

    @staticmethod
    def configure(node: Node, name: str, value: str) -> None:
        node.query(f"ALTER SYSTEM SET {name} = '{value}'; SELECT pg_reload_conf()")
        wait_until(lambda: node.value(f"SHOW {name}") == value, f"{name} is set")

    def start(self, synchronous: bool) -> None:
        self.run(self.bin / "initdb", "-N", "-A", "trust", "-U", "moontide", "-E", "UTF8",
                 "--locale=C", self.primary.folder)
        self.serve(self.primary)
        self.run(self.bin / "pg_basebackup", "-N", "-R", "-c", "fast", "-h", "127.0.0.1",
                 "-p", self.primary.port, "-U", "moontide", "-D", self.replica.folder)
        self.serve(self.replica)
        if synchronous:
            self.configure(self.primary, "synchronous_standby_names", "*")
        wait_until(lambda: self.primary.query("SELECT sync_state FROM pg_stat_replication")
                   == [("sync" if synchronous else "async",)], "the replica streams")

    def fence(self) -> None:
        self.configure(self.primary, "default_transaction_read_only", "on")
        wait_until(lambda: not self.primary.value(
            "SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend'"
            " AND xact_start < pg_conf_load_time()"), "older transactions end")

    def catch_up(self) -> None:
        end = self.primary.value("SELECT pg_current_wal_lsn()")
        wait_until(lambda: self.replica.value(f"SELECT pg_last_wal_replay_lsn() >= '{end}'") == "t",
                   "the replica catches up")

    def disconnect(self) -> None:
        self.configure(self.replica, "primary_conninfo", "")
        wait_until(lambda: not self.replica.value("SELECT count(*) FROM pg_stat_wal_receiver"),
                   "the replica disconnects")

    def promote(self) -> None:
        if self.replica.value("SELECT pg_promote()") != "t":
            fail("the replica was not promoted")


class MariadbPair(Pair):
    """A proxy stands for the address that moves to the new primary. The host logs in as an
    administrator, whom the server's read_only does not stop."""

    user = "mysql"

    def __init__(self) -> None:
        super().__init__()
        self.primary, self.replica = (
            Node(self.folder / name, Mysql, "mysql://root@127.0.0.1:{}/test")
            for name in ("primary", "replica"))
        self.address = proxy.Proxy("mysql", ("127.0.0.1", self.primary.port))
        self.url = f"mysql://root@127.0.0.1:{self.address.port}/test"

    def start(self, synchronous: bool) -> None:
        small = ["--innodb-log-file-size=8M", "--innodb-buffer-pool-size=32M", "--debug-no-sync",
                 "--innodb-flush-method=nosync", f"--tmpdir={self.folder}"]
        self.run("mariadb-install-db", "--no-defaults", f"--datadir={self.primary.folder}",
                 "--auth-root-authentication-method=normal", *small)
        self.run("cp", "-r", self.primary.folder, self.replica.folder)
        for number, node in enumerate((self.primary, self.replica), 1):
            node.start([*self.as_user, "/usr/sbin/mariadbd", "--no-defaults", *small,
                        f"--datadir={node.folder}", f"--socket={node.folder}/socket",
                        f"--port={node.port}", "--bind-address=127.0.0.1", f"--server-id={number}",
                        "--log-bin=binlog", "--binlog-format=ROW", "--rpl-semi-sync-slave-enabled",
                        "--rpl-semi-sync-master-wait-point=AFTER_SYNC",
                        "--rpl-semi-sync-master-timeout=3600000"])
        self.primary.query(f"SET GLOBAL rpl_semi_sync_master_enabled = {int(synchronous)}")
        self.replica.query(
            "SET GLOBAL read_only = 1; CHANGE MASTER TO master_host = '127.0.0.1',"
            f" master_port = {self.primary.port}, master_user = 'root',"
            " master_use_gtid = slave_pos; START SLAVE")
        wait_until(lambda: self.primary.query("SHOW STATUS LIKE 'Rpl_semi_sync_master_clients'")
                   [0][1] == 1, "the replica connects")

    def fence(self) -> None:
        self.primary.query("SET GLOBAL read_only = 1")
        wait_until(lambda: not self.primary.value(
            "SELECT count(*) FROM information_schema.processlist WHERE info = 'COMMIT'"),
            "commits end")

    def catch_up(self) -> None:
        end = self.primary.value("SELECT @@gtid_binlog_pos")
        if self.replica.value(f"SELECT master_gtid_wait('{end}', 120)") != 0:
            fail("the replica did not catch up")

    def disconnect(self) -> None:
        self.replica.query("STOP SLAVE IO_THREAD")

    def promote(self) -> None:
        file, position = self.replica.query("SHOW SLAVE STATUS")[0][5:7]
        self.replica.query(f"SELECT master_pos_wait('{file}', {position}, 120)")
        self.replica.query("STOP SLAVE; RESET SLAVE ALL; SET GLOBAL read_only = 0")
        self.address.server = ("127.0.0.1", self.replica.port)

    def close(self) -> None:
        self.address.close()
        super().close()
