"""The inbox case of scripts/bench: messages from Redis against `append` of the same events."""

import argparse
import json
import pathlib
import subprocess
import uuid
from typing import Any

KEYS = 10_000
MEMORY_GOAL = 96 * 2**20


def generate(folder: pathlib.Path, url: str, count: int) -> None:
    """Fills the stream. same.ndjson has the ids and metadata that the inbox stores."""
    space = uuid.uuid5(uuid.uuid5(uuid.UUID(int=0), "in"), "")
    with (open(folder / "plain.ndjson", "w") as plain, open(folder / "same.ndjson", "w") as same,
          open(folder / "stream", "w+") as stream):
        print("DEL bench", file=stream)
        for n in range(count):
            key, payload = f"key-{n % KEYS}", {"amount": 1234, "note": f"{n:0120}"}
            event = {"aggregate_type": "account", "aggregate_id": key, "type": "Deposited",
                     "payload": payload}
            print(json.dumps(event), file=plain)
            print(json.dumps({**event, "id": str(uuid.uuid5(space, f"m-{n}")),
                              "metadata": {"inbox": "in", "message_id": f"m-{n}"}}), file=same)
            print(f"XADD bench * ce_specversion 1.0 ce_id m-{n} ce_type Deposited "
                  f"ce_partitionkey {key} data '{json.dumps(payload)}'", file=stream)
        stream.seek(0)
        subprocess.check_output(["redis-cli", "-u", url, "--pipe"], stdin=stream)


def measure(bench: Any, options: argparse.Namespace, db: Any, url: str) -> dict[str, list[Any]]:
    folder = bench.WORK / "app-inbox"
    (folder / "handlers").mkdir(parents=True, exist_ok=True)
    (folder / "moontide.conf.lua").write_text(
        f'return {{ brokers = {{ redis = {{ url = "{url}" }} }} }}')
    (folder / "handlers/in.lua").write_text(
        'return require("moontide").inbox "in" { from = "redis:bench", aggregate = "account" }')
    bench.new_database(db, "inbox", "inbox")
    generate(folder, url, options.events)
    runs = {"same": ("append", folder / "same.ndjson"), "inbox": ("run", "--until-idle"),
            "plain": ("append", folder / "plain.ndjson")}
    results: dict[str, list[Any]] = {name: [] for name in runs}
    for number in range(options.rounds):
        bench.must(["redis-cli", "-u", url, "XGROUP", "DESTROY", "bench", "moontide-in"])
        for name in reversed(runs) if number % 2 else runs:
            database = bench.fresh(db, "inbox", "host")
            results[name].append(bench.measured(bench.host(db, "inbox", database, *runs[name])))
            if int(db.rows("host", "SELECT count(*) FROM EVENT_STORE")) != options.events:
                raise SystemExit(f"bench: {name} did not store every event")
    return results


def inbox(bench: Any, options: argparse.Namespace, db: Any) -> list[dict[str, Any]]:
    if db.name != "postgres":
        return []
    servers = bench.ROOT / "scripts/servers"
    bench.must([servers, "start", "redis"])
    try:
        url = bench.must([servers, "env", "redis"]).split("REDIS_URL=")[1].split()[0].strip("'")
        results = measure(bench, options, db, url)
    finally:
        bench.must([servers, "stop", "redis"])
    cases = {"same": bench.Case("inbox", "inbox against append of the same rows", 0.6),
             "plain": bench.Case("inbox-plain", "inbox against append without ids", None)}
    for name, case in cases.items():
        for pair in zip(results["inbox"], results[name]):
            case.add(*pair)
    peak = max(one.peak for one in results["inbox"])
    return [*(case.report(options.events) for case in cases.values()),
            {"name": "inbox-memory", "what": "peak resident memory", "peak": peak,
             "text": f"{peak / 2**20:.1f} MiB; goal below {MEMORY_GOAL >> 20} MiB",
             "goal": MEMORY_GOAL, "reached": peak < MEMORY_GOAL}]
