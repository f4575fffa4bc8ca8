"""Writes through all nodes of a Galera cluster, and kills one of them."""

import concurrent.futures
import contextlib
import functools
import json
import os
import pathlib
import random
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Callable
from typing import Any

import proxy
from campaigns import Host, Readiness, end_well, kill
from databases import DEADLINE, ROOT, Mysql, Session, comes_true, wait_until
from failover import TABLES, WITNESSES, Clients, Rule, judge_data, port_in
from ports import free_port
from replicas import Node

NODES = 3
# The lease outlasts the five seconds in which the cluster waits for a dead node.
SETTINGS = """return { workers = 1, stop_timeout = "90s", retry = { attempts = 1 }, partitions = 6,
  on_error = "dead_letter", limits = { time = "30s" }, poll = { max_interval = "50ms" },
  lease = { duration = "60s", heartbeat = "500ms", rebalance = "500ms" } }
"""
TURNS = """CREATE TABLE IF NOT EXISTS turns (token BIGINT PRIMARY KEY, k VARCHAR(9), turn INT,
  attempt INT, KEY (k));"""
SMALL = ["--no-defaults", "--innodb-log-file-size=16M", "--innodb-buffer-pool-size=32M",
         "--innodb-flush-log-at-trx-commit=0"]


def free_address() -> str:
    return f"127.0.0.1:{free_port()}"


class Cluster:
    """Each node has a proxy, which stands for an address that can move to another node."""

    def __init__(self) -> None:
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="moontide-galera."))
        self.as_user: list[str] = []
        if os.geteuid() == 0:
            shutil.chown(self.folder, "mysql")
            self.as_user = ["setpriv", "--reuid", "mysql", "--regid", "mysql", "--init-groups"]
        self.nodes = [Node(self.folder / str(number), Mysql, "mysql://root@127.0.0.1:{}/test")
                      for number in range(NODES)]
        self.addresses = [proxy.Proxy("mysql", ("127.0.0.1", node.port)) for node in self.nodes]

    def start(self) -> None:
        groups = [free_address() for _ in self.nodes]
        subprocess.run([*self.as_user, "mariadb-install-db", *SMALL,
                        f"--datadir={self.nodes[0].folder}", f"--tmpdir={self.folder}",
                        "--auth-root-authentication-method=normal"],
                       cwd=self.folder, check=True, capture_output=True)
        for node, group in zip(self.nodes, groups):
            subprocess.run([*self.as_user, "mkdir", "-p", str(node.folder)], check=True)
            node.start([
                *self.as_user, "env", f"PATH={os.environ['PATH']}:/usr/sbin", "mariadbd", *SMALL,
                f"--datadir={node.folder}", f"--tmpdir={self.folder}",
                f"--socket={node.folder}.socket", f"--port={node.port}", "--bind-address=127.0.0.1",
                "--binlog-format=ROW", "--innodb-autoinc-lock-mode=2", "--wsrep-on=ON",
                "--wsrep-provider=/usr/lib/galera/libgalera_smm.so",
                f"--wsrep-node-address={group}", f"--wsrep-sst-receive-address={free_address()}",
                f"--wsrep-cluster-address=gcomm://{'' if group == groups[0] else groups[0]}",
                f"--wsrep-provider-options=gmcast.listen_addr=tcp://{group};"
                f"ist.recv_addr={free_address()};gcache.size=32M"])
        wait_until(lambda: all(self.state(node, "local_state_comment") == "Synced"
                               for node in self.nodes), "the cluster is synced")

    @staticmethod
    def state(node: Node, name: str) -> Any:
        return node.query(f"SHOW STATUS LIKE 'wsrep_{name}'")[0][1]

    def kill(self, number: int) -> None:
        self.nodes[number].crash()
        self.addresses[number].server = ("127.0.0.1", self.nodes[(number + 1) % NODES].port)

    def close(self) -> None:
        for node, address in zip(self.nodes, self.addresses):
            address.close()
            node.crash()
        shutil.rmtree(self.folder)


class Campaign:
    def __init__(self, rule: Rule, program: pathlib.Path, home: pathlib.Path, cluster: Cluster,
                 chance: random.Random) -> None:
        self.rule, self.cluster, self.chance = rule, cluster, chance
        self.hosts = []
        for number, address in enumerate(cluster.addresses):
            folder = home / str(number)
            (folder / "handlers").mkdir(parents=True)
            for name in ("failover.lua", "galera.lua"):
                shutil.copy(ROOT / "scripts/faults.d" / name, folder / "handlers")
            WITNESSES.install(folder)
            for name, text in (("tables.sql", TABLES), ("work.sql", TURNS),
                               ("moontide.conf.lua", SETTINGS)):
                (folder / name).write_text(text)
            self.hosts.append(Host(program, folder, None,
                                   f"mysql://root@127.0.0.1:{address.port}/test"))
        self.processes: list[Any] = []

    def call(self, node: int, *words: str) -> int:
        return int(self.hosts[node].start(*words).code())

    def start_together(self) -> list[int]:
        """All hosts find an empty database. Returns their ports."""
        ready = [Readiness() for _ in self.hosts]
        for host, readiness in zip(self.hosts, ready):
            self.processes.append(host.start("run", "--listen", "127.0.0.1:0", quiet=False,
                                             readiness=readiness))
        for process, readiness in zip(self.processes, ready):
            wait_until(lambda: process.poll() is not None
                       or readiness and "http://" in process.path.read_text(), "a host starts")
            if process.poll() is not None:
                process.give_up("did not start beside the other hosts")
        return [port_in(process.path.read_text()) for process in self.processes]

    def name(self, customer: str) -> None:
        arguments = json.dumps({"customer": customer, "name": f"name of {customer}"})
        self.rule("a command is accepted",
                  self.call(0, "command", "customer", customer, "name", arguments) == 0, "")

    def lagging_node(self) -> None:
        """A node applies no commits while it holds the global read lock."""
        with contextlib.closing(Session(self.cluster.nodes[1].client)) as brake:
            brake.rows("FLUSH TABLES WITH READ LOCK")
            self.name("lagging")
            reader = self.hosts[1].start("state", "customer", "lagging")
            comes_true(lambda: reader.poll() is not None, 2)
        self.rule("a lagging node gives an acknowledged event", reader.code() == 0, "")

    def erasure(self) -> None:
        self.name("erased")
        command = self.hosts[1].start("command", "customer", "erased", "copy",
                                      '{"customer": "erased"}', quiet=False)
        wait_until(lambda: "deciding" in command.path.read_text(), "the command decides")
        command.send_signal(signal.SIGSTOP)
        erased = self.call(0, "forget", "customer=erased")
        command.send_signal(signal.SIGCONT)
        codes = [erased, command.code()]
        names = self.cluster.nodes[1].query(
            "SET wsrep_sync_wait = 1; SELECT JSON_VALUE(payload, '$.name') FROM EVENT_STORE"
            " WHERE aggregate_id = 'erased' AND event_type = 'Named'")
        self.rule("an erasure reaches a command that runs on another node",
                  codes == [0, 0] and names == [("(erased)",)] * 2, f"{codes} {names}")

    def work(self, clients: Clients) -> None:
        """An operator rebuilds keys meanwhile, which must exclude the batches of all nodes."""
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            writing = pool.submit(clients.advance, self.chance.randrange(300, 500))
            while not writing.done():
                self.call(self.chance.randrange(NODES), "rebuild", "totals", "--key",
                          f"k{self.chance.randrange(3)}")
        if not writing.result():
            self.processes[0].give_up("writes are not acknowledged")

    def judge_jobs(self, server: Node) -> None:
        expected = server.query(
            "SELECT aggregate_id, sequence_no, JSON_VALUE(payload, '$.token') + 0, 1"
            " FROM EVENT_STORE WHERE event_type = 'Added' ORDER BY 1, 2")
        comes_true(lambda: server.value("SELECT count(*) FROM turns") >= len(expected), DEADLINE)
        turns = server.query("SELECT k, turn, token, attempt FROM turns ORDER BY 1, 2")
        wrong = sorted(set(turns) - set(expected))[:3]
        self.rule("each job ran once, in its order and in its first attempt", turns == expected,
                  f"{len(turns)} of {len(expected)}; wrong: {wrong}")

    def under_load(self, ports: list[int]) -> None:
        clients = Clients(ports, self.chance)
        try:
            self.work(clients)
            conflicts = sum(int(Cluster.state(node, name)) for node in self.cluster.nodes
                            for name in ("local_bf_aborts", "local_cert_failures"))
            self.rule("the nodes conflict", conflicts > 0, f"{conflicts} times")
            victim = self.chance.randrange(NODES)
            self.cluster.kill(victim)
            self.work(clients)
        finally:
            clients.stop()
        survivor = self.cluster.nodes[(victim + 1) % NODES]
        self.rule("the cluster has lost a node",
                  int(Cluster.state(survivor, "cluster_size")) == NODES - 1, "")
        survivor.query("SET GLOBAL wsrep_sync_wait = 1")
        judge_data(self.rule, survivor, clients, 0)
        self.judge_jobs(survivor)
        codes = [end_well(process) for process in self.processes]
        self.rule("the same hosts exit with status 0 on request", codes == [0] * NODES, str(codes))


def check_model(rule: Rule, program: pathlib.Path, node: Node) -> None:
    """The model's applications reach the locking statements that the load does not."""
    done = subprocess.run(
        [str(ROOT / "scripts/model"), "--database", "mysql", "--application", "0", "--shrink", "0",
         "--program", str(program)], capture_output=True, text=True, check=False,
        env=os.environ | {"MARIADB_URL": f"mysql://root@127.0.0.1:{node.port}/test"})
    rule("an application agrees with the model", done.returncode == 0,
         (done.stdout + done.stderr)[-2000:] if done.returncode else "")


def run(rule: Callable[[str, str, bool, str], None], program: pathlib.Path, folder: pathlib.Path,
        chance: random.Random) -> None:
    cluster = Cluster()
    campaign = Campaign(functools.partial(rule, "galera"), program, folder, cluster, chance)
    try:
        cluster.start()
        check_model(campaign.rule, program, cluster.nodes[0])
        ports = campaign.start_together()
        campaign.lagging_node()
        campaign.erasure()
        campaign.under_load(ports)
    finally:
        for process in campaign.processes:
            kill(process)
        cluster.close()
