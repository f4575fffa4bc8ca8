"""Decides the order of the jobs, and which of them belong to a part."""

import functools
import hashlib
import pathlib
import re

import inputs
from job import Job, Tier

# The folder of spec/ that tests each top folder. Those of host/ mirror it.
TESTED_IN = {"host": "", "spec/unit": "", "spec": "", "lua": "script/", "sql": "store/schema/",
             "docs": "manual/"}


@functools.cache
def topic_of(file: str) -> pathlib.PurePath | None:
    """The folder of a file, relative to host/ or to its tests in spec/."""
    for top, folder in TESTED_IN.items():
        if file.startswith(top + "/"):
            return pathlib.PurePath(folder + file.removeprefix(top + "/")).parent
    return None


def nearest(topic: pathlib.PurePath | None,
            tested: set[pathlib.PurePath | None]) -> pathlib.PurePath | None:
    """The innermost folder around `topic` that has tests of its own."""
    return next((path for path in (topic, *topic.parents) if path in tested), None) \
        if topic else None


def in_rotation(jobs: list[Job], changed: set[str], seed: int) -> list[Job]:
    """Puts the jobs of changed test files first, then those of changed folders, then the rest.
    Each group is shuffled, so that a long job does not keep its neighbours from their turn."""
    tested = {topic_of(file) for job in jobs for file in job.files}
    topics = {nearest(topic_of(file), tested) for file in changed} - {None}
    signs = [inputs.AREAS[area] for area in set(map(inputs.area_of, changed)) & set(inputs.AREAS)]

    def place(job: Job) -> tuple[bool, bool, bytes]:
        near = (any(topic_of(file) in topics for file in job.files)
                or any(re.search(sign, job.name) for sign in signs))
        return (changed.isdisjoint(job.files), not near,
                hashlib.sha256(f"{seed} {job.name}".encode()).digest())

    return sorted(jobs, key=place)


def in_groups(jobs: list[Job]) -> list[Job]:
    """The jobs that run alone go to the two ends, so that no lane waits for them."""
    return sorted(jobs, key=lambda job: (job.last, job.alone == job.last))


def for_ci(jobs: list[Job], changed: set[str], seed: int) -> list[Job]:
    return [*in_groups([job for job in jobs if job.tier != Tier.ROTATION]),
            *in_rotation([job for job in jobs if job.tier == Tier.ROTATION], changed, seed)]


def share(jobs: list[Job], part: int, parts: int) -> list[Job]:
    """Deals the jobs of each step out in turn, so that the parts take about equally long."""
    own = set(sorted(job.name for job in jobs)[part - 1::parts])
    return [job for job in jobs if job.name in own]
