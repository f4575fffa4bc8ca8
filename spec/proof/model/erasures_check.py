"""Runs a history of erasures.py on the product, and shrinks it if it fails."""

import json
import os
import pathlib
import subprocess
import tempfile

import erasures
import product

LENGTH = 45
# The command line needs the database as a file, whose commits are slow on a disk.
MEMORY = "/dev/shm" if os.access("/dev/shm", os.W_OK) else None
LABELS = """CREATE TABLE IF NOT EXISTS labels (customer VARCHAR(9) PRIMARY KEY, name VARCHAR(40));
CREATE TABLE IF NOT EXISTS routes (stop INT PRIMARY KEY, buyer VARCHAR(9), city VARCHAR(9));"""


def violations(target: product.Target, steps: list[erasures.Step]) -> list[str]:
    """Returns the violations of the first run that has any, and its reports."""
    with tempfile.TemporaryDirectory(prefix="moontide-model-", dir=MEMORY) as name:
        folder = pathlib.Path(name)
        environment = product.variables(target, folder)
        environment["DATABASE_URL"] = target.server or f"sqlite:{name}/model.db"
        (folder / "handlers").mkdir()
        (folder / "labels.sql").write_text(LABELS)
        (folder / "plan.json").write_text(json.dumps({"steps": [*steps, ["drain"]]}))
        (folder / "moontide.conf.lua").write_text(
            f"return {{ partitions = 3, {product.SETTINGS} }}")
        done = subprocess.run(
            [target.program, "lua", str(product.HERE / "erasures_driver.lua"), name,
             target.program], cwd=folder, capture_output=True, text=True, env=environment,
            timeout=product.TIME_LIMIT)
    if done.returncode != 0:
        return [f"exit status {done.returncode}: {done.stderr[-1500:]}"]
    runs = [json.loads(line) for line in done.stdout.splitlines()]
    for run in runs:
        lines = list(erasures.judge(run["before"], run["reports"], run["after"]))
        if run is runs[-1]:
            lines += erasures.judge_end(steps, run["after"])
        if lines:
            return [*(f"step {run['step']}: {line}" for line in lines[:5]),
                    *(f"{customer}: {entry['place']} {entry.get('name')}: {entry['reason']}"
                      for customer, report in run["reports"].items()
                      for entry in (*report["obstacles"], *report["remaining"]))]
    return []


def check(target: product.Target, seed: int, number: int, shrinks: bool) -> list[str]:
    """Returns the lines that describe a failure."""
    target = target.sized(f"{seed}/erasures", number)
    steps = erasures.history(f"{seed}/{number}", LENGTH)
    lines = violations(target, steps)
    if not lines or not shrinks:
        return lines
    for index in reversed(range(len(steps))):
        fewer = steps[:index] + steps[index + 1:]
        if found := violations(target, fewer):
            steps, lines = fewer, found
    return [*(json.dumps(step) for step in steps), *lines]
