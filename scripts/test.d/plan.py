"""Lists the jobs of scripts/test. A job without a tier first runs under --full."""

import os
import re
import shutil
from collections.abc import Callable, Iterator
from functools import partial

import commit
import jdbc_jobs
import libraries
import specs
import steps
from job import WITHOUT_CONDA, Job, Tier, tags_of
from lane import LONG_LIMIT, ROOT, Log
from outcome import Outcome, count_cmocka, count_summary, count_tap

DIALECTS = ("sqlite", "postgres", "mysql")
FAULT_CASES = ("flow", "delivery", "hosts", "sagas", "compaction", "outage", "messaging", "jobs",
               "shadow", "changes", "decisions", "forget", "sources", "calls", "rollouts")
CI_FAULTS = ("hosts postgres", "jobs sqlite", "changes sqlite", "calls postgres",
             "rollouts postgres")
MYSQL_SPECS = ("spec/driver/db/mysql_spec.lua", "spec/driver/db/guard_spec.lua",
               "spec/driver/db/mysql_login_spec.lua")
# The specs, by file, that run the other statements and rules that differ on MySQL 8.
MYSQL_OVERRIDES = {
    "spec/engine/interrupted_attempt_spec.lua": "a stall undoes",
    "spec/engine/read_model_topic_spec.lua": "gives each state where",
    "spec/app/rebuild/rebuild_table_spec.lua": "unique long field",
    "spec/app/status/locked_spec.lua": "and its holder",
    "spec/feature/erasure/indexes_spec.lua": "the printed statements",
    "spec/feature/jobs/delivery_spec.lua": "runs when its handler returns",
    "spec/feature/jobs/lock_spec.lua": "MySQL always waits",
    "spec/front/cli/status_activity_spec.lua": "names the session",
    "spec/front/cli/test_databases_spec.lua": "have no tables when",
    "spec/model/saga/deadline_lock_spec.lua": "needs no privilege",
    "spec/model/saga/saga_steps_spec.lua": "keeps its correlation id",
    "spec/store/topic/compaction_spec.lua": "keeps the latest message",
}
FUZZ_SECONDS = 10  # per target

quick, always = partial(Job, tier=Tier.QUICK), partial(Job, tier=Tier.ALWAYS)
wide, rare = partial(Job, tier=Tier.ROTATION), partial(Job, tier=Tier.EXHAUSTIVE)


def build(preset: str, targets: list[str], log: Log) -> Outcome:
    configured = log.succeeds("cmake", "--preset", preset)  # finds newly installed libraries
    if configured.failed:
        return configured
    return log.succeeds("cmake", "--build", "--preset", preset, "--target", *targets,
                        limit=LONG_LIMIT)


def example(name: str, preset: str, log: Log) -> Outcome:
    return count_tap(*specs.busted(log, preset, f"examples/{name}", ["-o", "TAP", "spec"]))


def on_server(step: Callable[..., Outcome], dialect: str, preset: str, log: Log) -> Outcome:
    return step(log, [dialect], preset)


def model(dialect: str, preset: str, log: Log) -> Outcome:
    words = ["--database", dialect, "--program", ROOT / "build" / preset / "moontide"]
    urls = {} if dialect == "sqlite" else log.servers()
    return count_summary(*log.run(["scripts/model", *words], env=urls, limit=LONG_LIMIT))


def batch_model(dialect: str, log: Log) -> Outcome:
    return count_summary(*log.run(["scripts/model", "--database", dialect, "--seed", commit.seed(),
                                   "--features", "batches", "command_emits", "creations",
                                   "owed_indexes", "shared_queries"],
                                  env=log.servers()))


def short_model(log: Log) -> Outcome:
    return count_summary(*log.run(["scripts/model", "--short", "--seed", commit.seed(),
                                   "--program", ROOT / "build/asan/moontide"]))


def console(file: str, dialect: str, log: Log) -> Outcome:
    installed = log.succeeds("scripts/lib/npm")
    if installed.failed:
        return installed
    urls = {} if dialect == "sqlite" else log.servers()
    return count_tap(*log.run(["node", "--test-reporter=tap", f"spec/front/console/{file}"],
                              env={**urls, "MOONTIDE_DIALECTS": dialect}))


def c_test(name: str, preset: str, log: Log) -> Outcome:
    words = [*specs.VALGRIND * (preset == "valgrind"), ROOT / "build" / preset / name]
    source = next(ROOT.glob(f"spec/unit/*/{name}.c"))
    env = log.servers() if "#wide" in tags_of(str(source)) else {}
    # A test that walks the whole catalog only prepares the statements, so it records none.
    if "SQL_COUNT" in source.read_text():
        env["SPEC_STATEMENTS"] = os.devnull
    return count_cmocka(*log.run(words, env=env))


def succeeds(command: str, log: Log) -> Outcome:
    return log.succeeds(command)


def own_tests(log: Log) -> Outcome:
    return log.succeeds("python3", "-B", "-m", "unittest", "discover", "spec/scripts", "*_test.py")


def script(command: str, log: Log) -> Outcome:
    """Runs a script that prints `pass` and `FAIL` lines, then their counts."""
    return count_summary(*log.run(command.split()))


def check(words: str, log: Log) -> Outcome:
    return count_summary(*log.run(["scripts/check", *words.split()], limit=LONG_LIMIT))


def mutant(name: str, log: Log) -> Outcome:
    return count_summary(*log.run(["scripts/mutants", name], limit=LONG_LIMIT))


def mutant_jobs() -> Iterator[Job]:
    for path in sorted(ROOT.glob("spec/proof/mutants/*.mutant")):
        test = " ".join(re.findall(r"^test: (.*)", path.read_text(), re.M))
        files = (str(path.relative_to(ROOT)), *re.findall(r"spec/\S+\.lua", test),
                 *(f"spec/unit/*/{name}.c" for name in re.findall(r"^\w+_test\b", test)))
        yield rare("mutants", path.stem, partial(mutant, path.stem), files=files, last=True,
                   alone="scripts/faults" in test or any(file in specs.TIMED for file in files))


def platform(name: str, log: Log) -> Outcome:
    return log.succeeds("scripts/platforms", name, limit=LONG_LIMIT)


def compilers(log: Log) -> Outcome:
    return log.succeeds("scripts/compilers", limit=LONG_LIMIT)


def image(log: Log) -> Outcome:
    return count_summary(*log.run(["scripts/image"], limit=LONG_LIMIT))


def campaign(words: str, log: Log) -> Outcome:
    outcome = script(f"scripts/faults {words} --seed {commit.seed()}", log)
    work = ROOT / "build/faults" / log.lane.env["MOONTIDE_SERVERS"]
    if outcome.failed and work.is_dir():  # the lane's next campaign would delete the hosts' logs
        kept = log.path.with_suffix("")
        shutil.rmtree(kept, ignore_errors=True)
        work.rename(kept)
        outcome.lines.insert(0, f"its files were moved to {kept.relative_to(ROOT)}")
    return outcome


def managed(dialect: str, log: Log) -> Outcome:
    """Patroni and etcd are installed only here, because nothing else needs them."""
    log.run(["scripts/setup", "managed"])
    return campaign(f"--case managed --only {dialect}", log)


def faults(case: str, dialect: str, log: Log) -> Outcome:
    if dialect != "sqlite":
        log.servers()
    return campaign(f"--short --case {case} --only {dialect}", log)


def fault_jobs() -> Iterator[Job]:
    """A release needs each case on PostgreSQL. SQLite and MariaDB take turns as its second."""
    for number, case in enumerate(FAULT_CASES):
        for dialect in DIALECTS:
            name, needed = f"{case} {dialect}", ("postgres", ("sqlite", "mysql")[number % 2])
            yield Job("faults", name, partial(faults, case, dialect),
                      tier=Tier.ROTATION if name in CI_FAULTS
                      else Tier.FULL if dialect in needed else Tier.EXHAUSTIVE)
    for dialect, job in (("postgres", partial(Job)), ("mysql", rare)):
        yield Job("faults", f"failover {dialect}",
                  partial(campaign, f"--case failover --only {dialect}"))
        yield job("faults", f"managed {dialect}", partial(managed, dialect), alone=True)
    yield wide("faults", "galera mysql", partial(campaign, "--case galera --only mysql"),
               alone=True)


def fuzz(name: str, log: Log) -> Outcome:
    # New inputs go to the build folder; the committed corpus is only read.
    found = ROOT / "build/fuzz/corpus" / name
    found.mkdir(parents=True, exist_ok=True)
    kept = ROOT / "spec/fuzz/corpus" / name.removesuffix("_fuzz")
    return log.succeeds(ROOT / "build/fuzz" / name, found, *[kept] * kept.is_dir(),
                        f"-max_total_time={FUZZ_SECONDS}", "-timeout=10",
                        "-rss_limit_mb=2048", f"-artifact_prefix={found}-")


def mysql_driver(preset: str, log: Log) -> Outcome:
    """The bank example and the driver's specs, in one job so that they share a server."""
    outcome: Outcome = steps.bank_dialects(log, ["mysql"], preset)
    for file in MYSQL_SPECS:
        outcome += specs.run_file(file, specs.Selection("mysql", slow=False), False, preset, log)
    env = specs.Selection("mysql", slow=False).environment(log)
    for file, name in MYSQL_OVERRIDES.items():
        words = ["-o", "TAP", f"--filter={name}", file]
        outcome += count_tap(*specs.busted(log, preset, ".", words, **env))
    return outcome


def mysql_c_tests(pattern: str, log: Log) -> Outcome:
    names = [path.stem for path in sorted(ROOT.glob(f"spec/unit/*/{pattern}_test.c"))
             if re.search("mariadb|mysql|every_driver|lease_support", path.read_text(), re.I)]
    return sum((c_test(name, "asan", log) for name in names), Outcome())


def examples_on_servers(log: Log) -> Outcome:
    return sum([steps.bank_dialects(log), steps.orders_dialects(log), steps.writers(log),
                steps.demo(log), steps.tour(log)], Outcome())


def conda_server_jobs() -> Iterator[Job]:
    mysql8, newest = partial(Job, server_set="mysql"), partial(rare, server_set="newest")
    files, c_tests = (*MYSQL_SPECS, *MYSQL_OVERRIDES), ("spec/unit/*/*_test.c",)
    yield mysql8("driver-mysql8", "", mysql_driver, any_build=True, tier=Tier.ROTATION,
                 files=files)
    yield newest("driver-mysql9", "", mysql_driver, any_build=True, files=files)
    yield mysql8("examples-mysql8", "", examples_on_servers)
    yield newest("examples-newest", "", examples_on_servers)
    yield mysql8("connections-mysql8", "", lambda log: steps.other_servers(log, None))
    for case in (case for case in FAULT_CASES if case != "sources"):
        yield mysql8("faults-mysql8", case, partial(faults, case, "mysql"), tier=Tier.EXHAUSTIVE)
    yield mysql8("ctest-mysql8", "", partial(mysql_c_tests, "*"), "asan", targets=("all",),
                 files=c_tests, tier=Tier.EXHAUSTIVE)
    yield newest("ctest-mysql9", "", partial(mysql_c_tests, "mysql*"), "asan", targets=("all",),
                 files=c_tests)


def system_jobs() -> Iterator[Job]:
    """Yields the long jobs first, so that the lanes finish together."""
    yield always("check", "", partial(check, "--quick"), alone=True, tools=("lint",))
    yield Job("check-paths", "", partial(check, "--only tidy"), alone=True)
    for part, job in (("results", always), ("verdicts", wide), ("costs", wide)):
        yield job("compare", part, partial(script, f"scripts/compare {part}"), alone=True)
    yield Job("check-self", "", partial(script, "scripts/check --self-test"))
    yield from mutant_jobs()
    yield quick("mutants-apply", "", partial(script, "scripts/mutants --check"))
    yield from fault_jobs()
    for dialect in DIALECTS:
        yield Job("model", dialect, partial(model, dialect), any_build=True,
                  tier=Tier.QUICK if dialect == "sqlite" else Tier.FULL)
    for dialect in "postgres", "mysql":
        yield always("model-batches", dialect, partial(batch_model, dialect))
    yield wide("model-sources", "", partial(script, "scripts/model --features sources"))
    yield quick("simulate", "", partial(script, "scripts/simulate"),
                targets=("product", "simulator"))
    # Their small sizes empty the caches often, which exposes pointers into a cache.
    yield Job("simulate-asan", "", partial(script, "scripts/simulate --program "
                                           "build/asan/simulator"), "asan", targets=("simulator",))
    yield Job("model-asan", "sqlite", partial(model, "sqlite", "asan"), "asan")
    yield always("model-short", "asan", short_model, "asan")
    yield wide("every-file", "", specs.every_file_runs)
    yield wide("package", "", partial(succeeds, "scripts/package"), alone=True)
    yield Job("package-check", "", partial(script, "scripts/package --check"))
    for name in ("debian13", "arm64"):
        yield rare("platforms", name, partial(platform, name), alone=True, tools=("roots",))
    yield Job("image", "", image, alone=True, tools=("image",))
    if not WITHOUT_CONDA:
        yield rare("compilers", "", compilers, alone=True)
    yield from conda_server_jobs()
    yield from jdbc_jobs.jobs()
    yield Job("pooler", "", steps.pooler, files=steps.POOLED_SPECS)
    yield Job("client-check", "", partial(succeeds, "scripts/client-check"))
    yield Job("api-check", "", partial(succeeds, "scripts/api-check"))
    yield Job("bench", "", steps.bench)
    yield Job("servers", "", steps.servers)
    for path in sorted(ROOT.glob("spec/front/console/*.test.js")):
        own = (str(path.relative_to(ROOT)),)
        yield wide("console", path.name, partial(console, path.name, "sqlite"), tools=("browser",),
                   files=own)
        yield Job("console-postgres", path.name, partial(console, path.name, "postgres"), files=own)
    for dialect, job in (("postgres", partial(quick, server_set="postgres")), ("mysql", wide)):
        for name, step in (("bank", steps.bank_dialects), ("orders", steps.orders_dialects)):
            yield job(f"{name}-dialects", dialect, partial(on_server, step, dialect),
                      any_build=True)
        yield job("demo", dialect, partial(steps.demo, dialects=[dialect]))
    yield wide("docs", "", partial(succeeds, "scripts/docs"), tools=("docs",))
    yield wide("tour", "", steps.tour)
    yield wide("tour", "guides", steps.guides)
    yield wide("demo", "orders", partial(script, "scripts/demo orders 80"))
    yield Job("demo", "adopt", partial(script, "scripts/demo adopt 200"))
    yield from specs.candidates()
    for preset in ("asan", "release", "valgrind"):
        for path in sorted(ROOT.glob("spec/unit/*/*_test.c")):
            first = preset == "release" and "#wide" not in tags_of(str(path))
            yield Job(f"ctest-{preset}", path.stem, partial(c_test, path.stem), preset,
                      targets=(path.stem,), any_build=True, fixed_clock=first,
                      files=(str(path.relative_to(ROOT)),),
                      tier=Tier.QUICK if first
                      else Tier.ROTATION if preset == "asan" else Tier.FULL)
    for path in sorted(ROOT.glob("spec/fuzz/*_fuzz.c")):
        yield Job("fuzz", path.stem, partial(fuzz, path.stem), "fuzz", targets=(path.stem,))
    for path in sorted(ROOT.glob("examples/*/spec")):
        name = path.parent.name
        yield quick(f"{name}-release", "", partial(example, name), any_build=True, fixed_clock=True)
        yield wide(f"{name}-asan", "", partial(example, name), "asan", any_build=True)
    yield wide("writers", "", steps.writers)
    yield quick("install", "", steps.install)
    yield quick("scripts", "", own_tests)


def jobs() -> list[Job]:
    """The jobs for the system's libraries, and then those for the second set."""
    first = list(system_jobs())
    return [*first, *libraries.jobs(first)]
