"""Runs the former release's specs of its examples and its manual, and compares their hosts."""

import functools
import json
import os
import pathlib
import shutil
from collections.abc import Iterator

import fixed_clock
import rows
import scratch
from case import HERE, CannotRun, Case, Difference, Observation, Trial, Workload

# Each spec creates a schema, which is slow on a server.
ON_SERVERS = [("bank", "postgres"), ("courses", "postgres"), ("delivery", "mysql")]


def run_specs(trial: Trial, *files: str) -> Observation:
    trial.write({"probe/moontide.conf.lua": "return {}",
                 "probe/handlers/probe.lua": 'return require("moontide").event_type "Probed" {}'})
    done = trial.run(trial.program, "test", f"--helper={HERE}/results_specs.lua", *files,
                     check=False, COMPARE_SNAPSHOT=str(HERE / "snapshot.lua"))
    record = trial.folder / "specs.ndjson"
    seen, failed = {}, {}
    for spec in map(json.loads, record.read_bytes().splitlines() if record.exists() else []):
        if spec["status"] != "success" or spec["messages"]:
            failed[spec["name"]] = " ".join([spec["status"], *spec["messages"]])
        for number, tables in enumerate(spec["hosts"], 1):
            for subject, items in rows.observe(tables).items():
                seen[f"{spec['name']}, host {number}, {subject}"] = items
    if not seen or done.returncode != int(bool(failed)):
        raise CannotRun(f"the specs did not run:\n{done.stdout[-1500:]}{done.stderr[-1500:]}")
    return {"rows": seen, "failed": failed}


def worse(former: Observation, new: Observation) -> list[Difference]:
    """A spec that fails with both programs has compared nothing, so it is reported too."""
    failed = [Difference(name, *(side["failed"].get(name, "success") for side in (former, new)))
              for name in former["failed"] | new["failed"]]
    return failed + rows.differences(former["rows"], new["rows"])


def observe_example(folder: pathlib.Path, trial: Trial) -> Observation:
    shutil.copytree(folder, trial.folder, dirs_exist_ok=True)
    fixed_clock.install(trial)
    if trial.dialect in scratch.SERVERS:
        trial.variables["DATABASE_URL"] = os.environ[scratch.SERVERS[trial.dialect]]
    return run_specs(trial)


def observe_manual(source: pathlib.Path, trial: Trial) -> Observation:
    for entry in source.iterdir():
        if entry.name != "build":
            (trial.folder / entry.name).symlink_to(entry)
    trial.variables.update(MOONTIDE=trial.program, MOONTIDE_DIALECTS=trial.dialect)
    return run_specs(trial, "spec/manual/examples_spec.lua")


def cases(workload: Workload) -> Iterator[Case]:
    for dialect in "sqlite", "postgres":
        yield Case(f"results/manual/{dialect}", dialect,
                   functools.partial(observe_manual, workload.source), worse, real_time=True)
    examples = workload.source / "examples"
    on_sqlite = [(path.parent.name, "sqlite") for path in sorted(examples.glob("*/spec"))]
    for name, dialect in on_sqlite + ON_SERVERS:
        yield Case(f"results/examples/{name}/{dialect}", dialect,
                   functools.partial(observe_example, examples / name), worse,
                   real_time=dialect != "sqlite")
