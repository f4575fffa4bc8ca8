"""Records the jobs that have passed for a commit, so that `scripts/test --full` can resume."""

import dataclasses
import pathlib
import re
import shutil
import subprocess

from job import Job
from outcome import Outcome


def clean_commit(root: pathlib.Path) -> str | None:
    """The checkout's commit, unless a file differs from it."""
    if not shutil.which("git"):
        return None
    status = subprocess.run(["git", "--no-optional-locks", "status", "--porcelain=v2", "--branch",
                             "--untracked-files=normal"],
                            cwd=root, capture_output=True, text=True, check=False)
    clean = re.fullmatch(r"# branch.oid (\w+)\n(#.*\n)*", status.stdout)
    return clean[1] if clean else None


class Record:
    def __init__(self, root: pathlib.Path, enabled: bool) -> None:
        self.root = root
        self.commit = clean_commit(root) if enabled else None
        self.path = root / f"build/passed/{self.commit}"
        text = self.path.read_text() if self.commit and self.path.exists() else ""
        self.passed = {name: Outcome(int(count))
                       for name, count in re.findall(r"^(.+): (\d+) passed$", text, re.M)}
        if enabled and not self.commit:
            print("This run cannot be resumed, because the files are not those of a commit.")

    def recording(self, job: Job) -> Job:
        """Returns the same job, which adds itself to the record when it passes."""
        def run(*arguments: object) -> Outcome:
            outcome = job.function(*arguments)
            if self.commit and clean_commit(self.root) != self.commit:
                self.commit = None  # an edit during the run may have reached the builds
            if self.commit and not outcome.failed:
                self.path.parent.mkdir(parents=True, exist_ok=True)
                with self.path.open("a") as file:
                    file.write(f"{job.name}: {outcome.passed} passed\n")
            return outcome

        return dataclasses.replace(job, function=run)
