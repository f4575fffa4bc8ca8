"""The configuration of each test broker.

Every broker listens on loopback only. NAME_URL is not encrypted. NAME_TLS_URL uses TLS, with
a certificate that is valid for `localhost` only, and the user `asked` with the password `secret`.
"""
import os
import subprocess
import sys
from dataclasses import dataclass, field
from pathlib import Path

from downloads import fetch

sys.path.append(str(Path(__file__).resolve().parent.parent / "lib"))
from ports import free_ports  # noqa: E402

LOGIN = "asked:secret@localhost"


@dataclass
class Setup:
    command: list[str]
    ready: str  # appears in the log once the broker accepts clients
    url: str
    tls_url: str
    environment: dict[str, str] = field(default_factory=dict)
    finish: list[str] = field(default_factory=list)  # a command to run after each start


def write(path: Path, text: str) -> str:
    path.write_text("".join(line.strip() + "\n" for line in text.splitlines()))
    return str(path)


def make_certificate(folder: Path) -> None:
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
         "-nodes", "-days", "30", "-subj", "/CN=localhost", "-keyout", "key.pem", "-out", "ca.pem",
         "-addext", "subjectAltName=DNS:localhost"], cwd=folder, check=True, capture_output=True)
    write(folder / "both.pem", (folder / "key.pem").read_text() + (folder / "ca.pem").read_text())


def kafka(folder: Path) -> Setup:
    port, tls, controller = free_ports(3)
    login = 'org.apache.kafka.common.security.plain.PlainLoginModule required user_asked="secret";'
    config = write(folder / "server.properties", f"""
        process.roles=broker,controller
        node.id=1
        log.dirs={folder}/data
        controller.quorum.voters=1@127.0.0.1:{controller}
        controller.listener.names=RAFT
        listeners=PLAINTEXT://127.0.0.1:{port},TLS://127.0.0.1:{tls},RAFT://127.0.0.1:{controller}
        advertised.listeners=PLAINTEXT://127.0.0.1:{port},TLS://localhost:{tls}
        listener.security.protocol.map=PLAINTEXT:PLAINTEXT,TLS:SASL_SSL,RAFT:PLAINTEXT
        listener.name.tls.sasl.enabled.mechanisms=PLAIN
        listener.name.tls.plain.sasl.jaas.config={login}
        ssl.keystore.type=PEM
        ssl.keystore.location={folder}/both.pem
        num.partitions=3
        offsets.topic.replication.factor=1
        offsets.topic.num.partitions=1
        group.initial.rebalance.delay.ms=0
        group.min.session.timeout.ms=1000
        broker.heartbeat.interval.ms=500
        broker.session.timeout.ms=4000
        log.cleaner.dedupe.buffer.size=2097152""")
    java = ["java", "-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData",
            "-cp", f"{fetch('kafka')}/*"]
    subprocess.run([*java, "kafka.tools.StorageTool", "format", "-t", "bW9vbnRpZGUtdGVzdGluZw",
                    "-c", config], check=True, capture_output=True)
    return Setup([*java, "kafka.Kafka", config], "Kafka Server started",
                 f"kafka://127.0.0.1:{port}", f"kafka+ssl://{LOGIN}:{tls}")


def rabbitmq(folder: Path) -> Setup:
    port, tls, epmd, distribution = free_ports(4)
    config = write(folder / "rabbitmq.conf", f"""
        listeners.tcp.1 = 127.0.0.1:{port}
        listeners.ssl.1 = 127.0.0.1:{tls}
        ssl_options.certfile = {folder}/ca.pem
        ssl_options.keyfile = {folder}/key.pem
        default_user = asked
        default_pass = secret
        max_message_size = 1048576""")
    # A private epmd in the broker's process group ends with the broker.
    return Setup(
        ["sh", "-c", "epmd & /usr/lib/rabbitmq/bin/rabbitmq-server"], "Server startup complete",
        f"amqp://asked:secret@127.0.0.1:{port}", f"amqps://{LOGIN}:{tls}",
        {"HOME": str(folder), "ERL_EPMD_ADDRESS": "127.0.0.1", "ERL_EPMD_PORT": str(epmd),
         "ERL_FLAGS": "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}",
         "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "+S 1 +sbwt none +stbt u",
         "RABBITMQ_NODENAME": "moontide@localhost", "RABBITMQ_DIST_PORT": str(distribution),
         "RABBITMQ_CONFIG_FILE": config, "RABBITMQ_CONF_ENV_FILE": f"{folder}/none",
         "RABBITMQ_ADVANCED_CONFIG_FILE": f"{folder}/none.config",
         "RABBITMQ_ENABLED_PLUGINS_FILE": write(folder / "plugins", "[]."),
         "RABBITMQ_MNESIA_BASE": f"{folder}/data", "RABBITMQ_LOG_BASE": str(folder),
         "RABBITMQ_LOGS": "-"})


def nats(folder: Path) -> Setup:
    port, tls, leaf = free_ports(3)
    write(folder / "plain.conf", f"""
        listen: "127.0.0.1:{port}"
        jetstream {{ domain: hub, store_dir: "{folder}/data" }}
        leafnodes {{ listen: "127.0.0.1:{leaf}" }}""")
    # A server has one client port, so a leaf node provides TLS.
    write(folder / "tls.conf", f"""
        listen: "127.0.0.1:{tls}"
        tls {{ cert_file: "ca.pem", key_file: "key.pem", timeout: 30 }}
        authorization {{ timeout: 30, user: asked, password: secret }}
        leafnodes {{ remotes: [{{ url: "nats://127.0.0.1:{leaf}" }}] }}
        default_js_domain {{ "$G": hub }}""")
    return Setup(["sh", "-c", "$0 -c tls.conf & exec $0 -c plain.conf", "/usr/sbin/nats-server"],
                 "Leafnode connection created", f"nats://127.0.0.1:{port}", f"tls://{LOGIN}:{tls}")


def redis(folder: Path) -> Setup:
    port, tls = free_ports(2)
    config = write(folder / "redis.conf", f"""
        bind 127.0.0.1
        port {port}
        tls-port {tls}
        tls-cert-file ca.pem
        tls-key-file key.pem
        tls-auth-clients no
        user asked on >secret ~* +@all
        appendonly yes
        appendfsync no
        save ''""")
    return Setup(["redis-server", config], "Ready to accept connections",
                 f"redis://127.0.0.1:{port}", f"rediss://{LOGIN}:{tls}")


def mongodb(folder: Path) -> Setup:
    port, = free_ports(1)
    prefix = subprocess.run([Path(__file__).parents[1] / "lib/conda", "mongodb=8.0.23"],
                            check=True, capture_output=True).stdout.decode().strip()
    return Setup(
        [f"{prefix}/bin/mongod", "--dbpath", str(folder), "--bind_ip", "127.0.0.1",
         "--port", str(port), "--nounixsocket", "--wiredTigerCacheSizeGB", "0.25", "--replSet=rs",
         "--setParameter", "diagnosticDataCollectionEnabled=false", "--tlsMode", "allowTLS",
         "--tlsCertificateKeyFile", "both.pem", "--tlsCAFile", "ca.pem",
         "--tlsAllowConnectionsWithoutCertificates"], "Waiting for connections",
        f"mongodb://127.0.0.1:{port}/app", f"mongodb://{LOGIN}:{port}/app?tls=true",
        finish=[sys.executable, str(Path(__file__).with_name("mongodb_initiate.py")), str(port)])


def java_server(name: str) -> list[str]:
    """The start of the command. The server uses the same jar as the host."""
    jar = os.environ.get(f"MOONTIDE_{name.upper()}_JAR") or f"/usr/share/java/{name}.jar"
    return ["java", "-Xms32m", "-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
            "-XX:-UsePerfData", "-cp", jar]


def h2(folder: Path) -> Setup:
    port, = free_ports(1)
    # The first client creates the database. H2 forgets the write delay when it closes one.
    return Setup([*java_server("h2"), "-Dh2.bindAddress=127.0.0.1", "org.h2.tools.Server", "-tcp",
                  "-tcpPort", str(port), "-ifNotExists", "-baseDir", str(folder)], "server running",
                 f"jdbc:h2:tcp://127.0.0.1:{port}/app;WRITE_DELAY=0;DB_CLOSE_DELAY=-1;user=sa", "")


def hsqldb(folder: Path) -> Setup:
    port, = free_ports(1)
    settings = ("hsqldb.tx=mvcc;sql.pad_space=false;hsqldb.write_delay=false;"
                "hsqldb.cache_size=100000;"
                "hsqldb.default_table_type=cached;hsqldb.lock_file=false;sql.char_literal=false")
    return Setup([*java_server("hsqldb"), "org.hsqldb.server.Server", "--address", "127.0.0.1",
                  "--port", str(port), "--dbname.0", "app",
                  "--database.0", f"file:{folder}/app;{settings}"], "is online",
                 f"jdbc:hsqldb:hsql://127.0.0.1:{port}/app;user=SA", "")


SETUPS = {setup.__name__: setup for setup in (kafka, rabbitmq, nats, redis, mongodb, h2, hsqldb)}
