"""Clusters that promote a replica themselves: Patroni with etcd, and MySQL Group Replication."""

import json
import shutil
import signal
import subprocess
import urllib.request
import uuid
from typing import Any

import proxy
from databases import DEADLINE, ROOT, Mysql, wait_until
from processes import Tracked
from ports import free_port
from replicas import Node, Pair, PostgresPair


class PatroniNode(Node):
    """Its process is Patroni, which detaches the server."""

    def freeze(self) -> list[Tracked]:
        manager = super().freeze()
        if not manager or not (self.folder / "data/postmaster.pid").exists():
            return manager
        main = Tracked(int((self.folder / "data/postmaster.pid").read_text().split()[0]))
        main.signal(signal.SIGSTOP)
        return [*map(Tracked, main.children()), main, *manager]


class PatroniPair(PostgresPair):
    def __init__(self) -> None:
        super().__init__(PatroniNode)
        self.api = {self.primary: free_port(), self.replica: free_port()}
        self.etcd: subprocess.Popen[bytes] | None = None
        self.receiver: Tracked | None = None

    def settings(self, node: Node, etcd: int, synchronous: bool) -> dict[str, Any]:
        address, api = f"127.0.0.1:{node.port}", f"127.0.0.1:{self.api[node]}"
        return {
            "scope": "faults", "name": node.folder.name, "etcd3": {"host": f"127.0.0.1:{etcd}"},
            "restapi": {"listen": api, "connect_address": api}, "watchdog": {"mode": "off"},
            "bootstrap": {
                "dcs": {"ttl": 12, "loop_wait": 1, "retry_timeout": 5,
                        "maximum_lag_on_failover": 2**40, "synchronous_mode": synchronous,
                        "postgresql": {"parameters": {"fsync": "off", "shared_buffers": "16MB"}}},
                "initdb": ["no-sync", {"auth": "trust"}, {"encoding": "UTF8"}, {"locale": "C"}]},
            "postgresql": {
                "listen": address, "connect_address": address, "bin_dir": str(self.bin),
                "data_dir": str(node.folder / "data"), "pgpass": str(node.folder / "pgpass"),
                "parameters": {"unix_socket_directories": str(node.folder)},
                "basebackup": [{"checkpoint": "fast"}],
                "authentication": {"superuser": {"username": "moontide"},
                                   "replication": {"username": "replica"}}}}

    def start(self, synchronous: bool) -> None:
        port, peer = free_port(), f"http://127.0.0.1:{free_port()}"
        with open(self.folder / "etcd.log", "wb") as log:
            self.etcd = subprocess.Popen(
                [*self.as_user, "etcd", "--data-dir", "etcd", "--listen-peer-urls", peer,
                 "--initial-advertise-peer-urls", peer, "--initial-cluster", f"default={peer}",
                 "--listen-client-urls", f"http://127.0.0.1:{port}",
                 "--advertise-client-urls", f"http://127.0.0.1:{port}"],
                cwd=self.folder, stdout=log, stderr=log)
        for node in (self.primary, self.replica):
            self.run("mkdir", node.folder)
            (node.folder / "patroni.yml").write_text(
                json.dumps(self.settings(node, port, synchronous)))
            node.start([*self.as_user, "env", "no_proxy=127.0.0.1", "/usr/bin/patroni",
                        "patroni.yml"])
        role = "sync_standby" if synchronous else "replica"
        wait_until(lambda: [(m["role"], m["state"]) for m in self.ask("cluster")["members"]]
                   == [("leader", "running"), (role, "running")], "Patroni has its replica")
        wait_until(lambda: self.primary.query("SELECT sync_state FROM pg_stat_replication")
                   == [("sync" if synchronous else "async",)], "the replica streams")

    def ask(self, path: str, body: object = None) -> Any:
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(f"http://127.0.0.1:{self.api[self.replica]}/{path}",
                         json.dumps(body).encode() if body else None, DEADLINE) as response:
            return response.read() if body else json.load(response)

    def hand_over(self) -> None:
        self.ask("switchover", {"leader": "primary", "candidate": "replica"})

    def disconnect(self) -> None:
        """Patroni would restore a changed setting, so the receiver is suspended instead."""
        self.receiver = Tracked(self.replica.value("SELECT pid FROM pg_stat_wal_receiver"))
        self.receiver.signal(signal.SIGSTOP)

    def promote(self) -> None:
        if self.receiver:
            self.receiver.signal(signal.SIGKILL)
        wait_until(lambda: self.replica.attempt("SELECT pg_is_in_recovery()")[0] == [("f",)],
                   "Patroni promotes the replica")

    def close(self) -> None:
        if self.etcd:
            self.etcd.kill()
            self.etcd.wait()
        super().close()


class MysqlGroup(Pair):
    """Three members with one primary. A proxy stands for the router that follows it."""

    user = "mysql"
    VERSION = "8.4.2"

    def __init__(self) -> None:
        super().__init__()
        self.nodes = [Node(self.folder / str(number), Mysql, "mysql://root@127.0.0.1:{}/mysql")
                      for number in range(3)]
        self.primary, self.replica = self.nodes[:2]
        self.address = proxy.Proxy("mysql", ("127.0.0.1", self.primary.port))
        self.url = f"mysql://root@127.0.0.1:{self.address.port}/test"

    def start(self, synchronous: bool) -> None:
        """A group has no asynchronous mode: a majority has each commit."""
        script = str(ROOT / "scripts/servers.d/mysql")
        prefix = subprocess.check_output(
            [ROOT / "scripts/lib/conda", f"mysql-server={self.VERSION}"], text=True).strip()
        peers, name = [f"127.0.0.1:{free_port()}" for _ in self.nodes], uuid.uuid4()
        for number, node in enumerate(self.nodes):
            subprocess.run([script, self.VERSION, node.folder], check=True)
            shutil.copy(f"{prefix}/lib/plugin/group_replication.so", node.folder / "plugin")
            group = {"group-name": name, "start-on-boot": "OFF", "local-address": peers[number],
                     "group-seeds": ",".join(peers), "member-weight": 90 - number,
                     "ip-allowlist": "127.0.0.1", "member-expel-timeout": 1}
            node.start([script, self.VERSION, str(node.folder), str(node.port), "--gtid-mode=ON",
                        "--enforce-gtid-consistency=ON", f"--server-id={number + 1}",
                        "--report-host=127.0.0.1", "--innodb-flush-log-at-trx-commit=0",
                        "--sync-binlog=0", "--plugin-load-add=group_replication.so",
                        *(f"--group-replication-{key}={value}" for key, value in group.items())])
            node.query(f"SET GLOBAL group_replication_bootstrap_group = {int(number == 0)};"
                       " SET sql_log_bin = 0; CREATE USER member IDENTIFIED BY '';"
                       " GRANT REPLICATION SLAVE, CONNECTION_ADMIN ON *.* TO member;"
                       " START GROUP_REPLICATION USER = 'member';"
                       " SET GLOBAL group_replication_bootstrap_group = 0")
        wait_until(lambda: self.primary.value(
            "SELECT count(*) FROM performance_schema.replication_group_members"
            " WHERE member_state = 'ONLINE'") == len(self.nodes), "the group is online")
        # A group needs a primary key in every table, and `effects` must accept a repeated token.
        self.primary.query("CREATE DATABASE test; CREATE TABLE test.effects (token BIGINT,"
                           " id SERIAL INVISIBLE PRIMARY KEY)")
        for node in self.nodes:
            node.client[-1] = "test"

    def catch_up(self) -> None:
        end = self.primary.value("SELECT @@gtid_executed")
        self.replica.query(f"SELECT wait_for_executed_gtid_set('{end}')")

    def hand_over(self) -> None:
        """With a time limit, the old primary refuses new transactions with error 4094."""
        member = self.replica.value("SELECT @@server_uuid")
        self.primary.query(f"SELECT group_replication_set_as_primary('{member}', 5)")

    def promote(self) -> None:
        wait_until(lambda: self.replica.attempt("SELECT @@read_only")[0] == [(0,)],
                   "the group elects its new primary")
        self.address.server = ("127.0.0.1", self.replica.port)

    def close(self) -> None:
        self.address.close()
        self.nodes[2].crash()
        super().close()
