"""Plants the bugs of spec/proof/mutants in a copy of the tree, and runs their tests."""

import functools
import hashlib
import os
import pathlib
import re
import shlex
import shutil
import subprocess
from collections.abc import Callable, Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]
MUTANTS = ROOT / "spec/proof/mutants"
# Each lane of scripts/test has a copy of its own.
COPY = ROOT / "build/mutants" / os.environ.get("MOONTIDE_SERVERS", "tree")
PROGRAMS = COPY / "build/release"
PASSED = COPY / "build/passed"  # a file for each test that passes on the copy without a patch


class Failure(Exception):
    """The reason why a planted bug does not count as caught."""


def run(*command: str, **variables: str) -> subprocess.CompletedProcess[str]:
    path = f"{PROGRAMS}:{os.environ['PATH']}"
    env = {**os.environ, "PATH": path, "MOONTIDE": str(PROGRAMS / "moontide"),
           "PYTHONDONTWRITEBYTECODE": "1", **variables}
    return subprocess.run(command, cwd=COPY, env=env, check=False, text=True, errors="replace",
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def must(problem: str, done: subprocess.CompletedProcess[str]) -> None:
    if done.returncode != 0:
        raise Failure(f"{problem}\n{done.stdout[-2000:]}")


def copy_tree() -> None:
    """Writes only changed files, so that the build stays incremental."""
    listed = subprocess.check_output(["git", "ls-files", "-co", "--exclude-standard"],
                                     cwd=ROOT, text=True)
    names = {name for name in listed.splitlines() if (ROOT / name).is_file()}
    for name in names:
        source, target = ROOT / name, COPY / name
        if not target.exists() or target.read_bytes() != source.read_bytes():
            shutil.rmtree(PASSED, ignore_errors=True)
            target.parent.mkdir(parents=True, exist_ok=True)
            target.write_bytes(source.read_bytes())
            target.chmod(source.stat().st_mode)
    for folder in ("host", "lua", "spec", "sql"):
        for path in (COPY / folder).rglob("*"):
            if path.is_file() and str(path.relative_to(COPY)) not in names:
                shutil.rmtree(PASSED, ignore_errors=True)
                path.unlink()
    if PASSED.exists():
        return
    must("cmake fails", run("cmake", "--preset", "release", "-DMOONTIDE_WERROR=ON",
                            "-DCMAKE_BUILD_TYPE=Debug", "-DCMAKE_C_FLAGS_DEBUG=-Og",
                            "-DMOONTIDE_AUTO_INIT=zero"))
    PASSED.mkdir()


@functools.cache
def start_server(database: str) -> list[tuple[str, str]]:
    """Returns the variables that name the server."""
    if database == "sqlite":
        return []
    engine = [database] if database in ("h2", "hsqldb") else []
    only = {"SERVER_SET": "postgres"} if database == "postgres" else {}
    must(f"{database} does not start",
         run("scripts/servers", "start", *engine or ["--no-sync"], **only))
    return re.findall(r"(\w+)='(.*)'", run("scripts/servers", "env", *engine, **only).stdout)


class Mutant:
    def __init__(self, name: str) -> None:
        self.name = name
        self.lines = (MUTANTS / f"{name}.mutant").read_text(encoding="utf-8").splitlines()
        self.file = self.field("file: ")
        self.original = (ROOT / self.file).read_text(encoding="utf-8")
        old = r"\s*".join(map(re.escape, re.findall(r"\w+|\S", self.field("- "))))
        self.changed, count = re.subn(old, lambda _: self.field("+ "), self.original)
        if count != 1:
            raise Failure(f"the patch matches {count} places in {self.file}")
        self.check_files()

    def field(self, prefix: str) -> str:
        return "\n".join(line[len(prefix):] for line in self.lines if line.startswith(prefix))

    def check_files(self) -> None:
        for file in re.findall(r"spec/\S+_spec\.lua", self.field("test: ")):
            if not (ROOT / file).is_file():
                raise Failure(f"its test {file} does not exist")

    def test(self) -> subprocess.CompletedProcess[str]:
        must("the build fails", run("cmake", "--build", str(PROGRAMS), "--target", "moontide",
                                    *self.field("target: ").split()))
        database = self.field("database: ")
        urls = dict(url for name in database.split(",") for url in start_server(name))
        return run(*shlex.split(self.field("test: ")), MOONTIDE_DIALECTS=database, **urls)

    def expect_pass(self) -> None:
        test = self.field("test: ") + self.field("database: ")
        mark = PASSED / hashlib.sha256(test.encode()).hexdigest()
        if not mark.exists():
            must("the test fails without the patch", self.test())
            mark.touch()

    def expect_failure(self) -> None:
        try:
            (COPY / self.file).write_text(self.changed, encoding="utf-8")
            done = self.test()
            (PROGRAMS / f"{self.name}.log").write_text(done.stdout, encoding="utf-8")
            if done.returncode == 0:
                raise Failure("the test passes with the patch")
        finally:
            (COPY / self.file).write_text(self.original, encoding="utf-8")


def passing(names: list[str], check: Callable[[Mutant], None]) -> Iterator[str]:
    for name in names:
        try:
            check(Mutant(name))
            yield name
        except (Failure, OSError) as problem:
            print(f"FAIL {name}: {problem}", flush=True)


def caught(names: list[str]) -> Iterator[str]:
    copy_tree()
    try:
        # The runs without a patch come first, so that they share one build.
        yield from passing(list(passing(names, Mutant.expect_pass)), Mutant.expect_failure)
    finally:
        run("scripts/servers", "stop")


def main(names: list[str], only_apply: bool) -> int:
    names = names or sorted(path.stem for path in MUTANTS.glob("*.mutant"))
    failed = len(names)
    for name in passing(names, lambda _: None) if only_apply else caught(names):
        failed -= 1
        print(f"pass {name}", flush=True)
    print(f"{len(names) - failed} passed, {failed} failed")
    return 1 if failed else 0
