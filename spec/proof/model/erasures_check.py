"""Runs a history of erasures.py on the product, and shrinks it if it fails."""

import json
import os
import pathlib
import re
import subprocess
import tempfile

import awkward
import erasures
import product

LENGTH = 45
# The command line needs the database as a file, whose commits are slow on a disk.
MEMORY = "/dev/shm" if os.access("/dev/shm", os.W_OK) else None
LABELS = """CREATE TABLE IF NOT EXISTS labels (customer VARCHAR(50) PRIMARY KEY, name VARCHAR(80));
CREATE TABLE IF NOT EXISTS routes (stop INT PRIMARY KEY, buyer VARCHAR(50), city VARCHAR(9));"""
# The customers' ids and names, each of which gets an awkward ending.
TOKEN = re.compile(r'"(C-\d|zq\dmark\d+\.)"')


def with_plain_ids(line: str, texts: dict[str, str]) -> str:
    """Removes the endings of the ids, also from JSON within JSON, because erasures.py has none."""
    for token, text in texts.items():
        if token.startswith("C-"):
            once = json.dumps(text, ensure_ascii=False)[1:-1]
            twice = json.dumps(once, ensure_ascii=False)[1:-1]
            line = line.replace(twice + '\\"', token + '\\"').replace(once + '"', token + '"')
    return line


def violations(target: product.Target, steps: list[erasures.Step], texts: dict[str, str],
               seed: str) -> list[str]:
    """Returns the violations of the first run that has any, and its reports."""
    with tempfile.TemporaryDirectory(prefix="moontide-model-", dir=MEMORY) as name:
        folder = pathlib.Path(name)
        environment = product.variables(target, folder) | target.spelling(seed)
        environment["DATABASE_URL"] = target.server or f"sqlite:{name}/model.db"
        (folder / "handlers").mkdir()
        (folder / "labels.sql").write_text(LABELS)
        (folder / "plan.json").write_text(
            json.dumps({"steps": [*awkward.substituted(steps, texts), ["drain"]]}))
        (folder / "moontide.conf.lua").write_text(
            f"return {{ partitions = 3, {product.SETTINGS} }}")
        done = subprocess.run(
            [target.program, "lua", str(product.HERE / "erasures_driver.lua"), name,
             target.program], cwd=folder, capture_output=True, text=True, env=environment,
            timeout=product.TIME_LIMIT)
    if done.returncode != 0:
        return [f"exit status {done.returncode}: {done.stderr[-1500:]}"]
    runs = [json.loads(with_plain_ids(line, texts)) for line in done.stdout.split("\n")[:-1]]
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
    own, tokens = f"{seed}/erasures/{number}", sorted(set(TOKEN.findall(json.dumps(steps))))
    texts = {token: token + text for token, text in target.draw(own, "part", tokens).items()}
    lines = violations(target, steps, texts, own)
    if not lines or not shrinks:
        return lines
    for index in reversed(range(len(steps))):
        fewer = steps[:index] + steps[index + 1:]
        if found := violations(target, fewer, texts, own):
            steps, lines = fewer, found
    return [*(json.dumps(step) for step in awkward.substituted(steps, texts)), *lines]
