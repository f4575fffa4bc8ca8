"""The facts about the checked-out commit that select the order and the seeds of the tests."""

import functools
import pathlib
import subprocess

from lane import ROOT

RECENT_COMMITS = 20


def git(root: pathlib.Path, *words: str) -> str:
    """Returns "" outside a git checkout."""
    try:
        return subprocess.check_output(["git", *words], cwd=root, text=True,
                                       stderr=subprocess.DEVNULL)
    except (OSError, subprocess.CalledProcessError):
        return ""


@functools.cache
def seed(root: pathlib.Path = ROOT) -> int:
    return int(git(root, "rev-parse", "HEAD")[:7] or "1", 16)


def exists(name: str) -> bool:
    return bool(git(ROOT, "rev-parse", "--verify", "--quiet", f"{name}^{{commit}}"))


def changed_files(since: str | None, root: pathlib.Path = ROOT) -> set[str]:
    """The files of the commits after `since`, or else of the latest ones. Uncommitted edits do
    not count, so that the attempt to fix a failure runs in the same order."""
    commits = [f"{since}..HEAD"] if since else [f"--max-count={RECENT_COMMITS}", "HEAD"]
    listed = git(root, "log", "--format=", "--name-only", "--no-renames", "-z", *commits, "--")
    return set(filter(None, listed.split("\0")))
