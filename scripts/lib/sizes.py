"""Draws small values for the sizes of host/base/sizes.def; see docs/proof.md."""

import pathlib
import random
import re

TABLE = pathlib.Path(__file__).resolve().parents[2] / "host/base/sizes.def"
NAMES = re.findall(r"^X\((\w+),", TABLE.read_text(encoding="utf-8"), re.MULTILINE)
ROWS = (1, 1, 2, 2, 3)
BYTES = (1, 60, 400, 2000)
SPECIAL = {
    # Preparing every statement again would take most of a run's time.
    "SQLITE_STATEMENTS": (128,),
    "POSTGRES_STATEMENTS": (8, 128),
    "MYSQL_STATEMENTS": (8, 64),
    "MYSQL_LISTED_ROWS": (1, 4),  # a power of four
    # A chunk must hold a byte order mark or a whole character.
    "INPUT_CHUNK_BYTES": (8, 60),
    "INPUT_SMALL_CHUNK_BYTES": (8, 60),
    "ARCHIVE_PAGE_RESULTS": (2, 3),  # the pages overlap by one row
    "SOURCE_CACHE_CHUNKS": (3, 4),  # the two newest always stay
    # The start of the JSON result counts as part of the page.
    "HISTORY_PAGE_BYTES": BYTES[1:],
    "EVENTS_PAGE_BYTES": BYTES[1:],
    "STATE_CACHE_BYTES": (400, 2000, 8000),  # all projections share it
}
# Recovery must cover the first batch of a process.
AT_LEAST = {"RECOVERY_MESSAGES": "CONSUMER_FIRST_PAGE",
            "RECOVERY_DEADLINES": "DEADLINE_FIRST_BATCH"}
# A decision waits after three full-size pages of new tags, however few events the pages had.
ALWAYS_SMALL = {"TAG_PAGE_EVENTS"}


def draw(seed: str, name: str) -> int | None:
    """Some sizes keep their defaults, because one small limit hides the next."""
    chooser = random.Random(f"{seed}/{AT_LEAST.get(name, name)}")
    in_bytes = name.endswith("_BYTES")
    if chooser.random() < (0.5 if in_bytes else 0.3) and name not in ALWAYS_SMALL:
        return None
    return chooser.choice(SPECIAL.get(name, BYTES if in_bytes else ROWS))


def variables(seed: int | str, number: int) -> dict[str, str]:
    """The environment of a seed's run with this number. Every seventh run keeps all defaults."""
    if number % 7 == 0:
        return {}
    return {f"TEST_SIZE_{name}": str(value) for name in NAMES
            if (value := draw(f"{seed}/{number}", name))}
