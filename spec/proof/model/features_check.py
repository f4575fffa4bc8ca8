"""Runs a history of a model in features/."""

import json
import pathlib
import subprocess
import tempfile
import zlib

import awkward
import product
from erasures_check import MEMORY

NAMES = sorted(path.stem for path in (product.HERE / "features").glob("*.lua"))
REAL_TIME = ["sources"]  # a source has a thread of its own, which needs the real clock
DEFAULT = [name for name in NAMES if name not in REAL_TIME]
# The other features use SQLite.
ON_SERVERS = ["batches", "command_emits", "creations", "owed_indexes", "shared_queries"]
WORDS = [f"w{number}" for number in range(30)]  # kit.word takes these in turn


def of(target: product.Target) -> list[str]:
    """The features of a default run."""
    if target.server.startswith("jdbc:"):
        return []
    return ON_SERVERS if target.server else DEFAULT


def check(target: product.Target, feature: str, seed: int, number: int) -> list[str]:
    """Returns the lines that describe the first difference."""
    batch = (1, 5000, 3)[number % 3]
    with tempfile.TemporaryDirectory(prefix="moontide-model-", dir=MEMORY) as name:
        folder = pathlib.Path(name)
        (folder / "handlers").mkdir()
        (folder / "moontide.conf.lua").write_text(
            f"return {{ batch = {batch}, partitions = 3, {product.SETTINGS} }}")
        environment = product.variables(target.sized(f"{seed}/{feature}", number - 1), folder)
        own = f"{seed}/{feature}/{number}"
        environment |= target.spelling(own)
        (folder / "words.json").write_text(json.dumps(
            {place: list(target.draw(own, place, WORDS).values()) for place in awkward.PLACES}))
        if feature in REAL_TIME:
            del environment["TEST_CLOCK"]
        done = subprocess.run(
            [target.program, "lua", str(product.HERE / "features_driver.lua"), feature,
             str(zlib.crc32(f"{seed}/{number}".encode())), str(number)],
            cwd=folder, capture_output=True, text=True, errors="replace",
            env=environment, timeout=product.TIME_LIMIT)
    if done.returncode != 0:
        return [f"exit status {done.returncode}: {done.stderr[-1500:]}"]
    return done.stdout.splitlines()
