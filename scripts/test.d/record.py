"""Records each job that passes with a digest of its inputs, so that `--full` can resume."""

import collections
import dataclasses
import hashlib
import pathlib
import re
import subprocess

import inputs
from job import WITHOUT_CONDA, Job
from outcome import Outcome


def stamps_of(root: pathlib.Path) -> dict[str, int]:
    """The time of each file's last change. Empty outside a git checkout."""
    try:
        listed = subprocess.check_output(["git", "ls-files", "-zco", "--exclude-standard"],
                                         cwd=root, text=True, stderr=subprocess.DEVNULL)
        return {name: (root / name).stat().st_ctime_ns
                for name in listed.split("\0") if (root / name).is_file()}
    except (OSError, subprocess.CalledProcessError):
        return {}


def digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


class Record:
    def __init__(self, root: pathlib.Path, enabled: bool) -> None:
        self.root, self.path = root, root / "build/passed/jobs"
        self.stamps = stamps_of(root) if enabled else {}
        files = collections.defaultdict(list)
        for name in sorted(self.stamps):
            executable = (root / name).stat().st_mode & 0o100
            files[inputs.area_of(name)].append(
                (name, executable, digest((root / name).read_bytes())))
        self.digests = {area: digest(repr(own).encode()) for area, own in files.items()}
        self.edited: set[str] = set()  # the areas that have changed during this run
        text = self.path.read_text() if self.stamps and self.path.exists() else ""
        self.counts = dict(re.findall(r"^(\w+) .+: (\d+) passed$", text, re.M))
        if enabled and not self.stamps:
            print("This run cannot be resumed, because git does not list the files.")

    def key(self, job: Job, areas: set[str] | None) -> str:
        content = [self.digests.get(area) for area in sorted(areas or self.digests)]
        return digest(repr((job.name, WITHOUT_CONDA, content)).encode())

    def passed(self, job: Job) -> Outcome | None:
        """The job's outcome, if it has passed with the same inputs."""
        if not self.counts:
            return None
        count = self.counts.get(self.key(job, inputs.areas_of(job, self.root)))
        return Outcome(int(count)) if count else None

    def recording(self, job: Job) -> Job:
        """Returns the same job, which adds itself to the record when it passes."""
        def run(*arguments: object) -> Outcome:
            outcome = job.function(*arguments)
            # An edit that was undone may still be in a build.
            changes = stamps_of(self.root).items() ^ self.stamps.items()
            for name, _ in changes:
                if inputs.area_of(name) not in self.edited:
                    self.edited.add(inputs.area_of(name))
                    print(f"{name} changed during this run; the jobs that depend on it"
                          " will run again next time", flush=True)
            areas = inputs.areas_of(job, self.root)
            if not outcome.failed and not (self.edited & areas if areas else self.edited):
                self.path.parent.mkdir(parents=True, exist_ok=True)
                with self.path.open("a") as file:
                    file.write(f"{self.key(job, areas)} {job.name}: {outcome.passed} passed\n")
            return outcome

        return dataclasses.replace(job, function=run) if self.stamps else job
