"""The jobs on H2 and HSQLDB. Each starts its own server, so that no JVM stays idle."""

import contextlib
import fnmatch
import re
import shlex
from collections.abc import Callable, Iterator
from functools import partial

import commit
import specs
from job import Job, Tier, listed
from lane import LONG_LIMIT, ROOT, Log
from outcome import Outcome, count_summary, count_tap

ENGINES = ("h2", "hsqldb")
OWN_SPECS = ("spec/driver/db/jdbc_statements_spec.lua", "spec/driver/db/jdbc_spec.lua")
FOLDERS = ("app", "compat", "driver/db", "engine", "feature", "front/cli", "front/http", "model",
           "run", "script", "store")
SHORT_MODEL = ["--application", "0"]
# A spec that ends at the refusal of a side-by-side rebuild.
SIDE_BY_SIDE = re.compile(r"(?m)^not ok (.*)(?=\n(?:#.*\n)*#.*cannot exchange two tables)")

Step = Callable[[str, dict[str, str], Log], Outcome]


@contextlib.contextmanager
def server(engine: str, download: str, log: Log) -> Iterator[dict[str, str]]:
    """Yields the variables that name the server. Without `download`, it uses Debian's jar."""
    jar = f"MOONTIDE_{engine.upper()}_JAR"
    if download:
        _, printed = log.run(["/usr/bin/python3", "-B", "scripts/servers.d/downloads.py", download])
        log.lane.env[jar] = str(next((ROOT / printed.split()[-1]).glob(f"{engine}*.jar")))
    try:
        log.lane.servers("start", engine)
        words = shlex.split(log.lane.servers("env", engine))
        yield dict(word.split("=", 1) for word in words if "=" in word)
    finally:
        log.lane.servers("stop", engine)
        log.lane.env.pop(jar, None)


def on_server(steps: list[Step], engine: str, download: str, log: Log) -> Outcome:
    with server(engine, download, log) as env:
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


def model(words: list[str], engine: str, env: dict[str, str], log: Log) -> Outcome:
    return count_summary(*log.run(["scripts/model", "--database", engine, *words], env=env,
                                  limit=LONG_LIMIT))


def spec_file(file: str, words: list[str], engine: str, env: dict[str, str], log: Log) -> Outcome:
    code, output = specs.busted(log, "release", ".",
                                ["-o", "TAP", f"--filter=on {engine} ", *words, file],
                                MOONTIDE_DIALECTS=engine, **env)
    # A spec that needs a trigger or a proxy skips itself.
    output, refused = SIDE_BY_SIDE.subn(r"ok \1 # SKIP", output)
    skipped = len(re.findall(r"^ok .*# SKIP", output, re.MULTILINE))
    outcome = count_tap(0 if refused else code, output.replace("# SKIP", ""))
    return Outcome(outcome.passed - skipped, outcome.failed, outcome.lines)


def spec_folder(folder: str, engine: str, env: dict[str, str], log: Log) -> Outcome:
    """Runs the database specs of a folder, except those of jdbc-specs.txt."""
    left_out = [*OWN_SPECS, *listed("jdbc-specs.txt")]
    files = [file for file in specs.files() if file.startswith(folder)
             and not any(fnmatch.fnmatch(file, line) for line in left_out)]
    words = ["--exclude-tags=slow"] + ["--filter-out=" + re.sub(r"[^\w ]", r"%\g<0>", line)
                                       for line in left_out if not line.startswith("spec/")]
    code, output = specs.busted(log, "release", ".",
                                ["--list", f"--filter=on {engine} ", *words, *files],
                                MOONTIDE_DIALECTS=engine, **env)
    # A file that does not load lists no test. It must run, and so report its error.
    return sum((spec_file(file, words, engine, env, log) for file in files
                if code != 0 or f"{file}:" in output), Outcome())


def refusal(engine: str, env: dict[str, str], log: Log) -> Outcome:
    code, output = log.run([ROOT / "build/release/moontide", "schema", "upgrade", "--database",
                            env[f"{engine.upper()}_URL"]])
    refused = code == 78 and "may lose commits" in output
    return Outcome(1) if refused else Outcome(0, 1, ["the release is not refused", output])


def bench(engine: str, log: Log) -> Outcome:
    return log.succeeds("scripts/bench-jdbc", engine, "--rounds", 1, "--events", 10_000)


def campaign(engine: str, log: Log) -> Outcome:
    return count_summary(*log.run(["scripts/faults", "--case", "jdbc", "--only", engine,
                                   "--seed", commit.seed()]))


def jobs() -> Iterator[Job]:
    rare = partial(Job, tier=Tier.EXHAUSTIVE)
    own: list[Step] = [partial(spec_file, file, ["--exclude-tags=slow"]) for file in OWN_SPECS]
    short: list[Step] = [examples, partial(model, SHORT_MODEL), *own]
    long: list[Step] = [partial(spec_file, OWN_SPECS[1], ["--tags=slow"]), partial(model, [])]
    yield Job("jdbc-refused", "h2", partial(on_server, [refusal], "h2", "h2-refused"))
    for engine in ENGINES:
        yield Job("jdbc", engine, partial(on_server, short, engine, ""), files=OWN_SPECS,
                  tier=Tier.ROTATION if engine == "h2" else Tier.FULL)
        yield rare("jdbc-newest", engine, partial(on_server, short, engine, engine),
                   files=OWN_SPECS)
        yield Job("jdbc-demo", engine, partial(on_server, [demo], engine, ""), alone=True,
                  tier=Tier.ROTATION)
        yield rare("jdbc-long", engine, partial(on_server, long, engine, ""), files=OWN_SPECS)
        yield rare("jdbc-bench", engine, partial(bench, engine))
        yield Job("faults", f"jdbc {engine}", partial(campaign, engine),
                  tier=Tier.FULL if engine == "h2" else Tier.EXHAUSTIVE)
        for folder in FOLDERS:
            yield rare(f"jdbc-specs-{engine}", folder,
                       partial(on_server, [partial(spec_folder, f"spec/{folder}/")], engine, ""),
                       files=(f"spec/{folder}/**/*_spec.lua",))
