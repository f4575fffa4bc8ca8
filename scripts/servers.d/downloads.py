"""Test programs that Debian does not package, cached in the user's cache folder.

    downloads.py NAME

prints the folder of one, after downloading it if necessary.
"""
import fcntl
import hashlib
import os
import shutil
import subprocess
import sys
from pathlib import Path

LOGGING = ["org.slf4j:slf4j-api:2.0.20", "org.slf4j:slf4j-simple:2.0.20"]


def maven(folder: Path, artifacts: list[str]) -> list[str]:
    coordinates = "<groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version>"
    dependencies = "".join(
        f"<dependency>{coordinates.format(*name.split(':'))}</dependency>" for name in artifacts)
    folder.mkdir()
    (folder / "pom.xml").write_text(
        f"<project><modelVersion>4.0.0</modelVersion>{coordinates.format('moontide', 'tests', 1)}"
        f"<dependencies>{dependencies}</dependencies></project>")
    return ["mvn", "-B", "-q", "-f", f"{folder}/pom.xml", "dependency:copy-dependencies",
            "-DincludeScope=runtime", f"-DoutputDirectory={folder}"]


def pip(folder: Path, packages: list[str]) -> list[str]:
    return ["/usr/bin/python3", "-m", "pip", "install", "-q", "--target", str(folder), *packages]


def npm(folder: Path, packages: list[str]) -> list[str]:
    return ["npm", "install", "--prefix", str(folder), "--ignore-scripts", "--no-audit",
            "--no-fund", "--loglevel=error", *packages]


DOWNLOADS = {
    "axon": (maven, ["org.axonframework:axon-eventsourcing:4.10.3",
                     "com.fasterxml.jackson.core:jackson-databind:2.18.2",
                     "com.fasterxml.jackson.datatype:jackson-datatype-jsr310:2.18.2",
                     "org.postgresql:postgresql:42.7.4",
                     "org.mariadb.jdbc:mariadb-java-client:3.5.1", *LOGGING]),
    "emmett": (npm, ["@event-driven-io/emmett-postgresql@0.42.0", "@event-driven-io/dumbo@0.12.7",
                     "pg@8.23.1"]),
    "eventsourcing": (pip, ["eventsourcing==9.4.6", "psycopg[binary,pool]==3.2.9"]),
    "h2": (maven, ["com.h2database:h2:2.4.240"]),
    "h2-refused": (maven, ["com.h2database:h2:2.5.252"]),
    "hsqldb": (maven, ["org.hsqldb:hsqldb:2.7.4"]),
    "message-db": (npm, ["@eventide/message-db@1.3.1"]),
    "kafka": (maven, ["org.apache.kafka:kafka_2.13:4.4.0", *LOGGING]),
    "debezium": (maven, ["io.debezium:debezium-embedded:3.7.1.Final",
                         "io.debezium:debezium-connector-postgres:3.7.1.Final", *LOGGING]),
    "sdks": (pip, ["cloudevents==2.2.0", "standardwebhooks==1.4.2", "nats-py==2.10.0"]),
}


def fetch(name: str) -> Path:
    installer, packages = DOWNLOADS[name]
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "moontide"
    folder = cache / f"{name}-{hashlib.sha256(' '.join(packages).encode()).hexdigest()[:8]}"
    cache.mkdir(parents=True, exist_ok=True)
    with open(f"{folder}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (folder / ".complete").exists():
            shutil.rmtree(folder, ignore_errors=True)
            command = installer(folder, packages)
            if not shutil.which(command[0]):
                sys.exit(f"downloading {name} needs {command[0]}; install it")
            # Maven ends with escape codes and no newline, which would spoil the caller's next line.
            done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                  text=True, errors="replace")
            if done.returncode != 0:
                sys.exit(f"{done.stdout}\ncannot download {name} with {command[0]}")
            (folder / ".complete").touch()
    return folder


if __name__ == "__main__":
    if len(sys.argv) != 2 or sys.argv[1] not in DOWNLOADS:
        sys.exit(f"{__doc__}The names are {', '.join(DOWNLOADS)}.")
    print(fetch(sys.argv[1]))
