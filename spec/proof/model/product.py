"""Writes an application to a folder, runs it on the product, and judges the result."""

import dataclasses
import json
import os
import pathlib
import random
import subprocess
import tempfile
from collections.abc import Iterable

import awkward
import history
import observation
import sizes
from application import Application
from facts import Facts, Tables
from operations import literal
from wording import Words

HERE = pathlib.Path(__file__).resolve().parent
TIME_LIMIT = int(os.environ.get("MODEL_TIME_LIMIT", 300))  # seconds; ends a driver that hangs
# A slow server must not change a result, and completed sagas must outlast the history.
SETTINGS = ('limits = { time = "1m" }, lease = { duration = "1h" }, reload = { watch = false }, '
            'http = { allow = { "service.test" } }')
DROP = 'require("moontide.core").drop_scratch(io.open(arg[1]):read "*a")'


@dataclasses.dataclass(frozen=True)
class Target:
    program: str
    dialect: str = "sqlite"
    server: str = ""  # the URL of the server on which the driver makes a private database
    small_sizes: dict[str, str] = dataclasses.field(default_factory=dict)  # as variables
    tame: bool = False  # neither awkward text nor other spellings

    def sized(self, seed: int | str, number: int) -> "Target":
        """Job requests keep their page size, because jobs race with requests of later pages."""
        return dataclasses.replace(self, small_sizes={
            name: value for name, value in sizes.variables(seed, number).items()
            if "REQUEST_PAGE" not in name})

    def draw(self, seed: str, place: str, tokens: Iterable[str]) -> dict[str, str]:
        return {} if self.tame else awkward.draw(random.Random(f"{seed}/{place}"), place, tokens)

    def spelling(self, seed: str) -> dict[str, str]:
        """The variable that selects the spellings of a driver."""
        return {"MODEL_SPELLING": awkward.spelling(seed, () if self.tame else awkward.STYLES)}


@dataclasses.dataclass
class Verdict:
    # The first differences of each case. The name "" stands for the whole application.
    differences: dict[str, list[str]]
    undefined: set[str]  # the cases that were judged only in part
    counts: dict[str, int] = dataclasses.field(default_factory=dict)  # see driver.lua


def write(application: Application, dialect: str, folder: pathlib.Path) -> history.Prediction:
    """Writes the scripts, and the steps of the history as plan.json."""
    prediction = history.predict(application, dialect)
    files = history.scripts(application, 0)
    files |= {f"sql/{item.name}.sql": item.ddl(dialect) for item in application.consumers()}
    files["handlers/lib/support.lua"] = (HERE / "support.lua").read_text()
    for case in application.cases:
        words = Words(case.name, case.wording).module()
        files[f"handlers/lib/{case.name}.lua"] = f"return {literal(words)}\n"
    files["moontide.conf.lua"] = (f"return {{ batch = {application.batch}, "
                                  f"partitions = {application.partitions}, "
                                  f"strict = {str(application.strict).lower()}, {SETTINGS} }}\n")
    files["plan.json"] = "[\n" + ",\n".join(map(json.dumps, prediction.steps)) + "\n]\n"
    for name, text in files.items():
        if text:
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(text, encoding="utf-8")
    return prediction


def variables(target: Target, folder: pathlib.Path) -> dict[str, str]:
    """The environment of a driver. All drivers share one JDBC bridge."""
    kept = {name: value for name, value in os.environ.items()
            if not name.startswith("MOONTIDE_") or name.endswith("_JAR")}
    if not target.server:
        (folder / "clock").write_bytes(bytes(8))
        kept["TEST_CLOCK"] = str(folder / "clock")
    return target.small_sizes | kept | {"DATABASE_URL": target.server,
                                        "PROGRAM": str(target.program),
                                        "MOONTIDE_JDBC_OWNER": str(os.getpid())}


def drive(target: Target, folder: pathlib.Path, *database: str) -> tuple[list[Tables], str]:
    """Returns the observations, and the end of the log if the driver failed."""
    environment = variables(target, folder)
    command = [target.program, "lua", str(HERE / "driver.lua"), str(folder), *database]
    try:
        done = subprocess.run(command, capture_output=True, env=environment,
                              cwd=folder, timeout=TIME_LIMIT)
    except subprocess.TimeoutExpired:
        return [], f"no result after {TIME_LIMIT} seconds"
    finally:
        if target.server and not database and (folder / "database.txt").exists():
            (folder / "drop.lua").write_text(DROP)
            subprocess.run([target.program, "lua", "drop.lua", "database.txt"], cwd=folder)
    if done.returncode != 0:
        return [], f"exit status {done.returncode}: {done.stderr[-1500:].decode(errors='replace')}"
    return [json.loads(line) for line in done.stdout.splitlines()], ""


def compare(expected: Facts, seen: Facts) -> list[str]:
    return [f"{name[0]} {name[1]} {name[2]!a}\n    model:   {expected.get(name)!a}\n"
            f"    product: {seen.get(name)!a}"
            for name in sorted(expected.keys() | seen.keys())
            if expected.get(name) != seen.get(name)]


def judge(application: Application, runs: list[dict[str, Facts]], seen: list[Tables]) -> Verdict:
    verdict = Verdict({}, {case.name for case in application.cases} - runs[-1].keys(),
                      dict(seen[-1]["counts"][0]))
    for number, (expected, tables) in enumerate(zip(runs, seen, strict=True), 1):
        observed = observation.read(application, tables)
        for case, facts in expected.items():
            if case not in verdict.differences and (lines := compare(facts, observed[case])):
                verdict.differences[case] = [f"after run {number}: {line}" for line in lines]
    return verdict


def judge_database(application: Application, target: Target, folder: pathlib.Path,
                   database: str) -> Verdict:
    """Judges a database on which another program has performed the folder's plan."""
    seen, error = drive(target, folder, database)
    runs = history.predict(application, target.dialect).runs
    return Verdict({"": [error]}, set()) if error else judge(application, runs[-1:], seen)


def check(application: Application, target: Target) -> Verdict:
    with tempfile.TemporaryDirectory(prefix="moontide-model-") as name:
        prediction = write(application, target.dialect, pathlib.Path(name))
        seen, error = drive(target, pathlib.Path(name))
    return Verdict({"": [error]}, set()) if error else judge(application, prediction.runs, seen)
