"""Draws awkward but valid text for all models, from spec/support/awkward_text.json."""

import functools
import itertools
import json
import pathlib
import random
import zlib
from collections.abc import Iterable
from typing import Any, NamedTuple

POOL = pathlib.Path(__file__).resolve().parents[2] / "support/awkward_text.json"
ATTEMPTS = 50
STYLES = ("space", "order", "escapes", "numbers")  # of spelling.lua


class Place(NamedTuple):
    """The text that the manual allows in a place."""

    longest: int  # in characters
    empty: bool = False
    nul: bool = False


PLACES = {
    "key": Place(255),  # also ids and unique texts
    "association": Place(200),
    "text": Place(255, empty=True),  # t.text() and SQL parameters
    "rejection": Place(1000),
    "field": Place(300, nul=True),  # a member that moontide.by names
    "json": Place(1100, empty=True, nul=True),  # any other name or value, and errors
    "part": Place(20, empty=True),  # a part of a key or text
}


@functools.cache
def groups(place: Place) -> list[list[str]]:
    """The longest texts differ only in their last character, which reveals a truncation."""
    longest = [filler * (place.longest - 1) + last for filler in 'x"\U0001f600' for last in "ab"]
    allowed = ([text for text in group if len(text) <= place.longest and (text or place.empty)
                and ("\0" not in text or place.nul)]
               for group in (*json.loads(POOL.read_text(encoding="utf-8")).values(), longest))
    return [group for group in allowed if group]


def draw(chooser: random.Random, place: str, tokens: Iterable[str],
         refused: Iterable[str] = ()) -> dict[str, str]:
    """Gives each token another text. Neighbours in the pool are similar, so they often meet."""
    taken, texts = set(refused), {}
    group: list[str] = []
    index = 0
    for token in tokens:
        for attempt in itertools.count():
            if group and chooser.random() < 0.4:
                index = (index + 1) % len(group)
            else:
                group = chooser.choice(groups(PLACES[place]))
                index = chooser.randrange(len(group))
            # There can be more tokens than texts.
            text = group[index] if attempt < ATTEMPTS else token
            if text not in taken:
                taken.add(text)
                texts[token] = text
                break
    return texts


def substituted(value: Any, texts: dict[str, str]) -> Any:
    """Replaces each string and member name that is a token."""
    if isinstance(value, dict):
        return {texts.get(name, name): substituted(item, texts) for name, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [substituted(item, texts) for item in value]
    return texts.get(value, value) if isinstance(value, str) else value


def spelling(seed: str, styles: Iterable[str] = STYLES) -> str:
    """The argument of spelling.choose."""
    return " ".join([str(zlib.crc32(seed.encode())), *styles])
