"""The jobs that test a second set of libraries: Oracle's client, and the newest releases of the
others. They run the quick tier, and the drivers' tests in unusual surroundings."""

import contextlib
import dataclasses
import pathlib
import shutil
import subprocess
import sysconfig
import tempfile
import urllib.parse
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

import specs
import steps
from job import Job, Tier
from lane import LONG_LIMIT, ROOT, Log
from outcome import Outcome, count_tap

PRESET = "libraries"
# The conda-forge package of each library. docs/reference/installation.md lists the versions.
PACKAGES = {
    "libpq": "libpq=18.6",
    "libmysqlclient": "mysql-devel=9.6.0",
    "libsqlite3": "libsqlite=3.54.1",
    "libuv": "libuv=1.52.1",
    "libcurl": "libcurl=8.23.0",
    "libluajit": "luajit-openresty=2.1_20260415",
    "libz": "zlib=1.3.2",  # libcurl brings it, so the headers must match
}
PLUGINS = "mysql-client=9.6.0"  # has mysql_native_password, which MariaDB asks for
# The driver's other files start their own servers, or need roles or settings in the URL.
POOLED_SPEC = "spec/driver/db/guard_spec.lua"
NEEDS_A_SESSION = "while a session from before the repair is connected"
CURL_SPECS = ("spec/driver/net/http_spec.lua", "spec/driver/net/closed_connection_spec.lua")
EXAMPLES = ("bank-dialects", "orders-dialects")


def share_lua_modules(prefix: pathlib.Path) -> None:
    """This LuaJIT searches only its own prefix, and the tests need the system's modules."""
    multiarch = sysconfig.get_config_var("MULTIARCH")
    for own, system in (("share", "/usr/share"), ("lib", f"/usr/lib/{multiarch}")):
        link = prefix / own / "lua/5.1"
        if not link.is_symlink():
            shutil.rmtree(link, ignore_errors=True)
            link.parent.mkdir(exist_ok=True)
            link.symlink_to(f"{system}/lua/5.1")


def build(preset: str, targets: list[str], log: Log) -> Outcome:
    folder = ROOT / "build" / preset
    # They are installed beside the program, because some specs run it as another user.
    code, output = log.run(["scripts/lib/conda", *PACKAGES.values(), PLUGINS],
                           env={"XDG_CACHE_HOME": str(folder / "cache")}, limit=LONG_LIMIT)
    if code != 0:
        return Outcome(0, 1, output.splitlines())
    prefix = output.splitlines()[-1]
    share_lua_modules(pathlib.Path(prefix))
    cache = folder / "CMakeCache.txt"
    if cache.exists() and prefix not in cache.read_text():
        cache.unlink()  # it has the paths of other versions
    env = {"PKG_CONFIG_PATH": f"{prefix}/lib/pkgconfig"}
    outcome = log.succeeds("cmake", "--preset", "release", "-B", folder,
                           "-DMOONTIDE_MYSQL_CLIENT=oracle", env=env)
    if not outcome.failed:
        outcome = log.succeeds("cmake", "--build", folder, "--target", "moontide", *targets,
                               env=env, limit=LONG_LIMIT)
    if outcome.failed:
        return outcome
    _, loaded = log.run(["ldd", folder / "moontide"])
    others = [f"the program does not load {name} from {prefix}" for name in PACKAGES
              if f"=> {prefix}/lib/{name}" not in loaded]
    return Outcome(0, 1, others) if others else outcome


@contextlib.contextmanager
def tls_proxy(url: str) -> Iterator[str]:
    """Gives the URL of a new proxy. libpq prefers TLS without being asked."""
    port = urllib.parse.urlsplit(url).port
    with subprocess.Popen(["python3", ROOT / "scripts/lib/tls_proxy.py", str(port)], text=True,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE) as process:
        try:
            assert process.stdout
            yield url.replace(f":{port}/", f":{int(process.stdout.readline())}/")
        finally:
            process.kill()


def through_tls(function: Callable[[str, Log], Outcome], preset: str, log: Log) -> Outcome:
    with tls_proxy(log.servers()["POSTGRES_URL"]) as url:
        log.proxies["POSTGRES_URL"] = url
        return function(preset, log)


def speaks_german(log: Log) -> Outcome:
    """PostgreSQL falls back to English silently, which would make the other jobs pointless."""
    _, output = log.run(steps.client_of("postgres", log.servers()["POSTGRES_URL"]) + ["-cTABLE x"])
    return Outcome(1, 0) if "existiert nicht" in output else Outcome(0, 1, [output])


def pooled_spec(log: Log) -> Outcome:
    words = ["-o", "TAP", *specs.Selection("postgres", slow=False).words(),
             f"--filter-out={NEEDS_A_SESSION}", POOLED_SPEC]
    with tempfile.TemporaryDirectory(prefix="moontide-pooler-") as folder, \
            steps.Pooler(folder, log.servers()["POSTGRES_URL"]) as pool, tls_proxy(pool.url) as url:
        return count_tap(*specs.busted(log, PRESET, ".", words, **log.servers(), POOLED_URL=url,
                                       MOONTIDE_DIALECTS="pooled"))


def moved(job: Job, step: str, **changes: Any) -> Job:
    """The same tests as a job of the release check, in the build with these libraries."""
    subject = job.subject if job.files and job.subject else job.name.removesuffix("-release")
    return dataclasses.replace(job, step=f"libraries-{step}", subject=subject, preset=PRESET,
                               tier=Tier.FULL, tools=("wide",), original=job.step,
                               **changes)


def driver_jobs(job: Job) -> Iterator[Job]:
    file = pathlib.PurePath(job.files[0] if job.files else "")
    is_spec = file.match("spec/driver/db/*") and not file.match("jdbc_*")
    is_c_test = file.match("spec/unit/driver/*") and job.step == "ctest-release" \
        and job.tier != Tier.QUICK
    is_example = job.step in EXAMPLES
    if (is_spec or job.subject in CURL_SPECS) and job.step == "specs-release":
        yield moved(job, "local")
    if is_spec and job.step == "specs-mysql":
        yield moved(job, "german-mysql", server_set="german")
    if is_c_test or is_example or is_spec and job.step == "specs-postgres":
        yield moved(job, "german", server_set="german")
    if is_c_test and not file.match("mysql_*") or is_example and job.subject == "postgres":
        yield moved(job, "tls", function=partial(through_tls, job.function))


def jobs(others: list[Job]) -> Iterator[Job]:
    for job in others:
        if job.tier == Tier.QUICK and job.any_build:
            yield moved(job, "quick")
        if job.step == "driver-mysql8":
            yield moved(job, "mysql8")
        if job.name == "orders-dialects mysql":
            yield moved(job, "mysql8", server_set="mysql")
        yield from driver_jobs(job)
    pooled = partial(Job, "libraries-pooled", preset=PRESET, tools=("wide",))
    yield pooled(POOLED_SPEC, pooled_spec, files=(POOLED_SPEC,))
    for mode in ("transaction", "session"):
        yield pooled(f"bank {mode}", files=steps.POOLED_SPECS,
                     function=partial(steps.pooler, preset=PRESET, front=tls_proxy, mode=mode))
    yield Job("libraries-german", "messages", speaks_german, PRESET, server_set="german",
              tools=("wide",))
