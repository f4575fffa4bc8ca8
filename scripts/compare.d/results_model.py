"""Runs the applications of the reference model, and compares the facts after each run.

The model is the former release's, because a later one uses features that the release lacks."""

import functools
import importlib
import itertools
import json
import re
import sys
from collections.abc import Iterator
from typing import Any

import fixed_clock
from case import Case, Observation, Trial, Workload, numbered

SETTLE = 5  # seconds by which the step `settle` moves the clock
# The model's driver would create a database, and drop it before the next program's turn.
DRIVER = """require("moontide.testing").database = function() return os.getenv "COMPARE_URL" end
arg[0] = os.getenv "COMPARE_DRIVER"
local source = assert(io.open(arg[0])):read "*a"
if os.getenv "COMPARE_LATER" ~= "" then
  source = source:gsub("{ restart = true", "{ in_place = true, restart = true")
end
assert(loadstring(source, "@" .. arg[0]))()
"""
PROJECTION = re.compile(r'moontide\.(sql_)?projection "\w+" \{')
Step = list[Any]


def upgrade_point(steps: list[Step]) -> int | None:
    """Returns a restart that has messages before and after it."""
    appends = [index for index, step in enumerate(steps) if step[0] == "append"]
    return next((index for index in range(appends[len(appends) // 4], appends[-1])
                 if steps[index][0] in ("restart", "copy")), None)


def resumption(done: list[Step]) -> list[Step]:
    """Returns the steps that give a new host the clock and the mode of the previous one."""
    minutes = sum(step[1] for step in done if step[0] == "advance")
    minutes += done.count(["settle"]) * SETTLE / 60
    return [["advance", minutes], *(step for step in done if step == ["live"])]


def continuing(step: Step) -> Step:
    """The changelog's upgrade step: the model of 0.7.0 expects an edit to keep the rows."""
    if step[0] not in ("deploy", "refuse"):
        return step
    files = {name: text if "on_change" in text
             else PROJECTION.sub(r'\g<0> on_change = "continue",', text)
             for name, text in step[1].items()}
    return [step[0], files, *step[2:]]


def observe(seed: int, number: int, upgrades: bool, trial: Trial) -> Observation:
    generate, history, observation, product = map(
        importlib.import_module, ["generate", "history", "observation", "product"])
    cut = None
    for candidate in itertools.count(number, 1001):
        application = generate.application(seed, candidate, generate.AREAS)
        if upgrades:
            cut = upgrade_point(history.predict(application, trial.dialect).steps)
        if cut or not upgrades:
            break
    prediction = product.write(application, trial.dialect, trial.folder)
    # The changelog's upgrade step: the model of 0.7.0 expects reads that do not wait.
    for path in trial.folder.glob("handlers/**/*.lua"):
        path.write_bytes(path.read_bytes().replace(b", key) or {}).total",
                                                   b", key, { wait = false }) or {}).total"))
    steps = [["restart"] if step == ["copy"] else step for step in prediction.steps]
    steps[-1] = steps[-1][:2]  # omits the checks of the tools, which store nothing
    turns = [(trial.program, steps)]
    if cut:
        turns = [(trial.former, steps[:cut]),
                 (trial.program, resumption(steps[:cut]) + steps[cut + 1:])]
    fixed_clock.install(trial)
    url, lines = trial.database().url, []
    for turn, (program, plan) in enumerate(turns):
        if turn:
            trial.run(program, "schema", "upgrade", "--database", url)
        later = program != trial.former
        plan = [continuing(step) for step in plan] if later else plan
        trial.write({"plan.json": json.dumps(plan), "drive.lua": DRIVER})
        done = trial.run(program, "lua", "drive.lua", str(trial.folder), COMPARE_URL=url,
                         COMPARE_DRIVER=str(product.HERE / "driver.lua"), COMPARE_LATER="1" * later)
        lines += done.stdout.split("\n")[:-1]  # splitlines would also split at U+2028 in a value
    seen: dict[str, object] = {}
    for run, (defined, line) in enumerate(zip(prediction.runs, lines, strict=True), 1):
        facts = observation.read(application, json.loads(line))
        # The prediction only selects the cases whose result the manual defines.
        seen |= {f"run {run}, {' '.join(name)}": value
                 for case in defined for name, value in facts[case].items()}
    return seen


def cases(workload: Workload) -> Iterator[Case]:
    sys.path.append(str(workload.source / "spec/proof/model"))
    for number, dialect in numbered(workload, sqlite=5, postgres=2, mysql=1):
        upgrades = number % 2 == 0
        yield Case(f"results/model/{number}{'-upgrade' * upgrades}/{dialect}", dialect,
                   functools.partial(observe, workload.seed, number, upgrades),
                   real_time=dialect != "sqlite", seeded=True)
