"""Lists the jobs of scripts/test, and which of them only --full runs."""

import dataclasses
import fnmatch
import os
import re
import shutil
from collections.abc import Callable, Iterator
from functools import partial

import steps
from lane import ROOT, Log
from outcome import Outcome, count_cmocka, count_summary, count_tap

DIALECTS = ("sqlite", "postgres", "mysql")
FAULT_CASES = ("flow", "delivery", "hosts", "sagas", "compaction", "outage", "messaging", "jobs",
               "shadow", "changes", "decisions", "forget")
QUICK_FAULTS = ("hosts postgres", "jobs sqlite", "changes sqlite")
MYSQL_SPECS = ("spec/storage/mysql_spec.lua", "spec/storage/guard_spec.lua")
FUZZ_SECONDS = 10  # per target
WITHOUT_CONDA = not shutil.which("micromamba") and not os.environ.get("CI")


@dataclasses.dataclass
class Job:
    step: str
    subject: str
    run: Callable[[Log], Outcome]
    preset: str = "release"  # the build that it needs
    quick: bool = True  # runs without --full
    alone: bool = False  # uses every core, so it runs before the parallel jobs
    server_set: str = ""  # see scripts/servers

    @property
    def is_campaign(self) -> bool:
        return self.step.startswith("faults")

    @property
    def name(self) -> str:
        return f"{self.step} {self.subject}".strip()


def listed(file: str, list_name: str) -> bool:
    lines = (ROOT / "scripts/test.d" / list_name).read_text().splitlines()
    return any(fnmatch.fnmatch(file, f"spec/{line}_spec.lua") for line in lines)


def build(preset: str, target: str, log: Log) -> Outcome:
    configured = log.succeeds("cmake", "--preset", preset, "-DMOONTIDE_WERROR=ON")
    if configured.failed:
        return configured
    return log.succeeds("cmake", "--build", "--preset", preset, "--target", target)


def busted(log: Log, preset: str, folder: str, words: list[str], **env: str) -> tuple[int, str]:
    program = ROOT / "build" / preset / "moontide"
    env.update(PATH=f"{program.parent}:{log.lane.env['PATH']}", MOONTIDE=str(program))
    return log.run([program, "test", "-o", "TAP", *words], cwd=ROOT / folder, env=env)


def spec_file(file: str, preset: str, dialect: str, excluded: list[str], log: Log) -> Outcome:
    urls = {} if dialect == "sqlite" else log.servers()
    words = [f"--exclude-tags={tag}" for tag in excluded]
    code, output = busted(log, preset, ".", [*words, file], MOONTIDE_DIALECTS=dialect, **urls)
    # A file whose specs are all for other databases, or all excluded, has nothing to run.
    reasons = "|".join([r"dialect\.(servers|only)\b|database\.(name|oracle)",
                        *(f"#{tag}" for tag in excluded)])
    if "1..0" in output.splitlines() and re.search(reasons, (ROOT / file).read_text()):
        return Outcome()
    return count_tap(code, output)


def spec_jobs(slow: bool) -> Iterator[Job]:
    excluded = ["slow"] * (not slow) + ["conda"] * WITHOUT_CONDA
    for path in sorted(ROOT.glob("spec/*/*_spec.lua")):
        file, text = str(path.relative_to(ROOT)), path.read_text()
        sanitized = listed(file, "sanitized.txt")
        yield Job("specs-release", file, partial(spec_file, file, "release", "sqlite", excluded),
                  quick=not sanitized)
        yield Job("specs-asan", file, partial(spec_file, file, "asan", "sqlite", excluded),
                  "asan", quick=sanitized)
        if re.search(r"dialect\.(each|servers|only|list)\b", text):
            for dialect in DIALECTS[1:]:
                yield Job(f"specs-{dialect}", file,
                          partial(spec_file, file, "release", dialect, excluded),
                          quick=not listed(file, "sqlite-only.txt"))
            yield Job("specs-mysql8", file, partial(spec_file, file, "release", "mysql", excluded),
                      quick=False, server_set="mysql")


def example(preset: str, name: str, log: Log) -> Outcome:
    return count_tap(*busted(log, preset, f"examples/{name}", ["spec"]))


def console(file: str, dialect: str, log: Log) -> Outcome:
    installed = log.succeeds("scripts/lib/npm")
    if installed.failed:
        return installed
    urls = {} if dialect == "sqlite" else log.servers()
    return count_tap(*log.run(["node", "--test-reporter=tap", f"spec/console/{file}"],
                              env={**urls, "MOONTIDE_DIALECTS": dialect}))


def c_test(preset: str, name: str, log: Log) -> Outcome:
    return count_cmocka(*log.run([ROOT / "build" / preset / name], env=log.servers()))


def script(command: str, log: Log) -> Outcome:
    """Runs a script that prints `pass` and `FAIL` lines, then their counts."""
    return count_summary(*log.run(command.split()))


def campaign(words: str, log: Log) -> Outcome:
    outcome = script(f"scripts/faults {words}", log)
    work = ROOT / "build/faults" / log.lane.env["MOONTIDE_SERVERS"]
    if outcome.failed and work.is_dir():  # the lane's next campaign would delete the hosts' logs
        kept = log.path.with_suffix("")
        shutil.rmtree(kept, ignore_errors=True)
        work.rename(kept)
        outcome.lines.insert(0, f"its files were moved to {kept.relative_to(ROOT)}")
    return outcome


def faults(case: str, dialect: str, log: Log) -> Outcome:
    if dialect != "sqlite":
        log.servers()
    return campaign(f"--short --case {case} --only {dialect}", log)


def fuzz(name: str, log: Log) -> Outcome:
    # New inputs go to the build folder; the committed corpus is only read.
    found = ROOT / "build/fuzz/corpus" / name
    found.mkdir(parents=True, exist_ok=True)
    kept = ROOT / "spec/fuzz/corpus" / name.removesuffix("_fuzz")
    return log.succeeds(ROOT / "build/fuzz" / name, found, *[kept] * kept.is_dir(),
                        f"-max_total_time={FUZZ_SECONDS}", "-timeout=10",
                        "-rss_limit_mb=2048", f"-artifact_prefix={found}-")


def mysql_driver(log: Log) -> Outcome:
    """The bank example and the driver's specs, in one job so that they share a server."""
    outcome: Outcome = steps.bank_dialects(log, ["mysql"])
    for file in MYSQL_SPECS:
        outcome += spec_file(file, "release", "mysql", ["slow"], log)
    return outcome


def mysql_c_tests(pattern: str, log: Log) -> Outcome:
    names = [path.stem for path in sorted(ROOT.glob(f"spec/unit/*/{pattern}_test.c"))
             if re.search("mariadb|mysql|every_driver|lease_support", path.read_text(), re.I)]
    return sum((c_test("asan", name, log) for name in names), Outcome())


def examples_on_servers(log: Log) -> Outcome:
    return sum([steps.bank_dialects(log), steps.orders_dialects(log), steps.writers(log),
                steps.demo(log), steps.tour(log)], Outcome())


def conda_server_jobs(slow: bool) -> Iterator[Job]:
    full = partial(Job, quick=False, server_set="mysql")
    yield Job("driver-mysql8", "", mysql_driver, server_set="mysql")
    yield full("driver-mysql9", "", mysql_driver, server_set="newest")
    yield full("examples-mysql8", "", examples_on_servers)
    yield full("examples-newest", "", examples_on_servers, server_set="newest")
    yield full("connections-mysql8", "", lambda log: steps.other_servers(log, None))
    for case in FAULT_CASES:
        yield full("faults-mysql8", case, partial(faults, case, "mysql"))
    yield Job("ctest-mysql8", "", partial(mysql_c_tests, "*" if slow else "mysql*"), "asan",
              server_set="mysql")
    yield full("ctest-mysql9", "", partial(mysql_c_tests, "mysql*"), "asan", server_set="newest")


def all_jobs(slow: bool) -> Iterator[Job]:
    """Yields the long jobs first, so that the lanes finish together."""
    yield Job("check", "", partial(script, "scripts/check" + " --quick" * (not slow)),
              alone=True)
    yield Job("check-self", "", partial(script, "scripts/check --self-test"), quick=False)
    for case in FAULT_CASES:
        for dialect in DIALECTS:
            subject = f"{case} {dialect}"
            yield Job("faults", subject, partial(faults, case, dialect),
                      quick=subject in QUICK_FAULTS)
    for dialect in ("postgres", "mysql"):
        yield Job("faults", f"failover {dialect}", quick=False,
                  run=partial(campaign, f"--case failover --only {dialect}"))
    for dialect in DIALECTS:
        yield Job("faults", f"sources {dialect}", partial(faults, "sources", dialect), quick=False)
    yield Job("package", "", partial(script, "scripts/package --check"), quick=False)
    if not WITHOUT_CONDA:
        yield Job("compilers", "", lambda log: log.succeeds("scripts/compilers"), quick=False,
                  alone=True)
    yield from conda_server_jobs(slow)
    yield Job("pooler", "", steps.pooler, quick=False)
    yield Job("client-check", "", lambda log: log.succeeds("scripts/client-check"), quick=False)
    yield Job("api-check", "", lambda log: log.succeeds("scripts/api-check"), quick=False)
    yield Job("bench", "", steps.bench, quick=False)
    yield Job("servers", "", steps.servers, quick=False)
    for path in sorted(ROOT.glob("spec/console/*.test.js")):
        yield Job("console", path.name, partial(console, path.name, "sqlite"),
                  quick=path.name not in ("delays.test.js", "lists.test.js", "unhealthy.test.js"))
        yield Job("console-postgres", path.name, partial(console, path.name, "postgres"),
                  quick=False)
    yield Job("bank-dialects", "", steps.bank_dialects)
    yield Job("orders-dialects", "", steps.orders_dialects)
    yield Job("tour", "", steps.tour)
    yield Job("demo", "", steps.demo)
    yield Job("demo", "orders", partial(script, "scripts/demo orders 80"))
    yield Job("demo", "adopt", partial(script, "scripts/demo adopt 200"), quick=False)
    for preset in ("asan", "release"):
        for path in sorted(ROOT.glob("spec/unit/*/*_test.c")):
            yield Job(f"ctest-{preset}", path.stem, partial(c_test, preset, path.stem), preset,
                      quick=preset == "asan")
    yield from spec_jobs(slow)
    for path in sorted(ROOT.glob("spec/fuzz/*_fuzz.c")):
        yield Job("fuzz", path.stem, partial(fuzz, path.stem), "fuzz", quick=False)
    for path in sorted(ROOT.glob("examples/*/spec")):
        name = path.parent.name
        for preset in ("release", "asan"):
            yield Job(f"{name}-{preset}", "", partial(example, preset, name), preset)
    yield Job("writers", "", steps.writers)
    yield Job("install", "", steps.install)


def jobs(slow: bool) -> Iterator[Job]:
    patterns = (ROOT / "scripts/test.d/full-only.txt").read_text().splitlines()
    for job in all_jobs(slow):
        job.quick &= not any(fnmatch.fnmatch(job.name, pattern) for pattern in patterns)
        yield job
