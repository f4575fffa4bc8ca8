"""Provides the packages, programs and servers of a comparison."""

import contextlib
import os
import pathlib
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator

import scratch

ROOT = pathlib.Path(__file__).resolve().parents[2]


def output(*command: str, **variables: str) -> str:
    done = subprocess.run(command, cwd=ROOT, env=os.environ | variables, text=True,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE)
    if done.returncode != 0:
        sys.exit(f"{done.stdout}compare: {shlex.join(command)} failed")
    return done.stdout.strip()


def packages() -> None:
    output("scripts/setup", "compare")


def source(side: str) -> pathlib.Path:
    """A program outside a build folder gets the files of the last release."""
    if os.path.isfile(side):
        tree = pathlib.Path(side).resolve().parent.parent.parent
        if (tree / "spec/manual").is_dir():
            return tree
        side = ""
    return pathlib.Path(output("scripts/lib/release", "source", side))


def program(side: str) -> str:
    """`side` is a program, a commit, or empty for the last release."""
    if os.path.isfile(side):
        return os.path.abspath(side)
    return output("scripts/lib/release", "program", side)


def working_tree() -> str:
    output("bash", "-euc", "source scripts/lib/common.sh; build release product", "compare")
    return str(ROOT / "build/release/moontide")


@contextlib.contextmanager
def servers(dialects: set[str]) -> Iterator[None]:
    """Starts private servers, unless the environment names those of the dialects."""
    missing = [variable for dialect, variable in scratch.SERVERS.items()
               if dialect in dialects and not os.environ.get(variable)]
    if not missing:
        yield
        return
    name = f"servers-compare-{os.getpid()}"
    try:
        output("scripts/servers", "start", "--no-sync", MOONTIDE_SERVERS=name)
        for word in shlex.split(output("scripts/servers", "env", MOONTIDE_SERVERS=name)):
            variable, _, url = word.partition("=")
            if variable in missing:
                os.environ[variable] = url
        yield
    finally:
        output("scripts/servers", "stop", MOONTIDE_SERVERS=name)
        shutil.rmtree(ROOT / "build" / name, ignore_errors=True)
