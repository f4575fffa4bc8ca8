"""The jobs on H2 and HSQLDB. Each starts its own server, so that no JVM stays idle."""

import contextlib
import re
import shlex
from collections.abc import Callable, Iterator
from functools import partial

import specs
from job import Job, listed
from lane import ROOT, Log
from outcome import Outcome, count_summary, count_tap

ENGINES = ("h2", "hsqldb")
OWN_SPECS = ("spec/storage/jdbc_statements_spec.lua", "spec/storage/jdbc_spec.lua")
SHORT_MODEL = 40  # consumers

Step = Callable[[str, dict[str, str], Log], Outcome]


@contextlib.contextmanager
def server(engine: str, newest: bool, log: Log) -> Iterator[dict[str, str]]:
    """Yields the variables that name the server."""
    jar = f"MOONTIDE_{engine.upper()}_JAR"
    if newest:
        _, printed = log.run(["/usr/bin/python3", "-B", "scripts/servers.d/downloads.py", engine])
        log.lane.env[jar] = str(next((ROOT / printed.split()[-1]).glob(f"{engine}*.jar")))
    try:
        log.lane.servers("start", engine)
        words = shlex.split(log.lane.servers("env", engine))
        yield dict(word.split("=", 1) for word in words if "=" in word)
    finally:
        log.lane.servers("stop", engine)
        log.lane.env.pop(jar, None)


def on_server(steps: list[Step], engine: str, newest: bool, log: Log) -> Outcome:
    with server(engine, newest, log) as env:
        return sum((step(engine, env, log) for step in steps), Outcome())


def examples(engine: str, env: dict[str, str], log: Log) -> Outcome:
    url = env[f"{engine.upper()}_URL"]
    outcome = Outcome()
    for path in sorted(ROOT.glob("examples/*/spec")):
        outcome += count_tap(*specs.busted(log, "release", f"examples/{path.parent.name}",
                                           ["-o", "TAP", "spec"], DATABASE_URL=url))
    return outcome


def demo(engine: str, env: dict[str, str], log: Log) -> Outcome:
    return log.succeeds("scripts/demo", 3000, env={"DATABASE_URL": env[f"{engine.upper()}_URL"]})


def model(words: list[object], engine: str, env: dict[str, str], log: Log) -> Outcome:
    return count_summary(*log.run(["scripts/model", "--database", engine, *words], env=env))


def spec_file(file: str, words: list[str], engine: str, env: dict[str, str], log: Log) -> Outcome:
    code, output = specs.busted(log, "release", ".",
                                ["-o", "TAP", f"--filter=on {engine} ", *words, file],
                                MOONTIDE_DIALECTS=engine, **env)
    # A spec that needs a trigger or a proxy skips itself.
    skipped = len(re.findall(r"^ok .*# SKIP", output, re.MULTILINE))
    outcome = count_tap(code, output.replace("# SKIP", ""))
    return Outcome(outcome.passed - skipped, outcome.failed, outcome.lines)


def shared_specs() -> dict[str, list[str]]:
    """The files of jdbc-specs.txt, with the options that leave tests out."""
    files: dict[str, list[str]] = {}
    for line in listed("jdbc-specs.txt"):
        if not line.startswith(" "):
            words = files[line] = ["--exclude-tags=slow"]
        else:
            words.append("--filter-out=" + re.sub(r"[^\w ]", r"%\g<0>", line.strip()))
    return files


def campaign(engine: str, log: Log) -> Outcome:
    return count_summary(*log.run(["scripts/faults", "--case", "jdbc", "--only", engine]))


def jobs() -> Iterator[Job]:
    short: list[Step] = [examples, partial(model, ["--consumers", SHORT_MODEL])]
    for engine in ENGINES:
        own: list[Step] = [partial(spec_file, file, ["--exclude-tags=slow"]) for file in OWN_SPECS]
        yield Job("jdbc", engine, partial(on_server, short + own, engine, False))
        yield Job("jdbc-newest", engine, partial(on_server, short + own, engine, True))
        yield Job("jdbc-demo", engine, partial(on_server, [demo], engine, False), alone=True)
        slow = partial(spec_file, OWN_SPECS[1], ["--tags=slow"])
        yield Job("jdbc-long", engine,
                  partial(on_server, [slow, partial(model, [])], engine, False))
        yield Job("faults", f"jdbc {engine}", partial(campaign, engine))
        for file, words in shared_specs().items():
            yield Job(f"jdbc-specs-{engine}", file,
                      partial(on_server, [partial(spec_file, file, words)], engine, False))
