"""A job of scripts/test, and the tier that runs it."""

import dataclasses
import enum
import functools
import os
import re
import shutil
from collections.abc import Callable

from lane import ROOT, Log
from outcome import Outcome

WITHOUT_CONDA = not shutil.which("micromamba") and not os.environ.get("CI")
# docs/internals/testing.md explains them.
TAGS = {"#wide", "#asan", "#central"}


class Tier(enum.IntEnum):
    QUICK = 1  # scripts/test
    ALWAYS = 2  # scripts/test --wide
    ROTATION = 3  # scripts/test --wide, as far as its time allows
    FULL = 4  # scripts/test --full
    EXHAUSTIVE = 5  # scripts/test --exhaustive

    @property
    def tools(self) -> str:
        """The group of scripts/setup that its jobs need by default."""
        return "quick" if self == Tier.QUICK else "wide" if self <= Tier.ROTATION else "full"


@functools.cache
def listed(name: str) -> list[str]:
    lines = (ROOT / "scripts/test.d" / name).read_text().splitlines()
    return [line for line in lines if line and not line.startswith("#")]


@functools.cache
def tags_of(file: str) -> frozenset[str]:
    """The tags in the line `Tags: #a #b` of a test file's comment."""
    line = re.search(r"^(?:--|/\*| \*) Tags:(.*?)(?:\*/)?$", (ROOT / file).read_text(), re.M)
    tags = frozenset(line[1].split() if line else ())
    if not tags <= TAGS:
        raise SystemExit(f"{file}: unknown tag {min(tags - TAGS)}; use {' '.join(sorted(TAGS))}")
    return tags


@dataclasses.dataclass
class Job:
    step: str
    subject: str
    function: Callable[..., Outcome]  # takes the Log, after the preset if any_build is set
    preset: str = "release"  # the build that it needs
    targets: tuple[str, ...] = ("product",)
    alone: bool = False  # uses every core, so no other job runs beside it
    server_set: str = ""  # see scripts/servers
    any_build: bool = False
    tier: Tier = Tier.FULL
    fixed_clock: bool = False  # see spec/support/fixed_clock.c
    tools: tuple[str, ...] = ()  # groups of scripts/setup, in place of the tier's own
    files: tuple[str, ...] = ()  # patterns of the test files that it runs; see inputs.py
    last: bool = False  # runs after all other jobs
    original: str = ""  # the step whose tests it repeats in another build

    def run(self, log: Log) -> Outcome:
        if self.fixed_clock:
            log.fix_clock(self.preset)
        return self.function(self.preset, log) if self.any_build else self.function(log)

    @property
    def needs_conda(self) -> bool:
        return self.server_set in ("mysql", "newest") or self.preset == "libraries"

    @property
    def is_campaign(self) -> bool:
        return self.step.startswith("faults")

    @property
    def name(self) -> str:
        return f"{self.step} {self.subject}".strip()
