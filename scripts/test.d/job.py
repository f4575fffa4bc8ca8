"""A job of scripts/test, and the tier that runs it."""

import dataclasses
import enum
import fnmatch
import functools
import os
import shutil
from collections.abc import Callable

from lane import ROOT, Log
from outcome import Outcome

WITHOUT_CONDA = not shutil.which("micromamba") and not os.environ.get("CI")


class Tier(enum.IntEnum):
    QUICK = 1  # scripts/test
    WIDE = 2  # scripts/test --wide
    FULL = 3  # only scripts/test --full


@functools.cache
def listed(name: str) -> list[str]:
    lines = (ROOT / "scripts/test.d" / name).read_text().splitlines()
    return [line for line in lines if line and not line.startswith("#")]


def tier_of(job_name: str) -> Tier:
    for line in reversed(listed("tiers.txt")):
        tier, pattern = line.split(maxsplit=1)
        if fnmatch.fnmatchcase(job_name, pattern):
            return Tier[tier.upper()]
    return Tier.FULL


@dataclasses.dataclass
class Job:
    step: str
    subject: str
    function: Callable[..., Outcome]  # takes the Log, after the preset if any_build is set
    preset: str = "release"  # the build that it needs
    targets: tuple[str, ...] = ("product",)
    alone: bool = False  # uses every core, so it runs before the parallel jobs
    server_set: str = ""  # see scripts/servers
    any_build: bool = False

    def run(self, log: Log) -> Outcome:
        return self.function(self.preset, log) if self.any_build else self.function(log)

    @property
    def is_campaign(self) -> bool:
        return self.step.startswith("faults")

    @property
    def name(self) -> str:
        return f"{self.step} {self.subject}".strip()

    @property
    def tier(self) -> Tier:
        return tier_of(self.name)
