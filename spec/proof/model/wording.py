"""The texts of one case of the main model.

The generator uses tokens such as `k0`, and the texts come from a random stream of their own. They
therefore do not change the structure of a case. Shrinking turns a text back into its token.
"""

import dataclasses
import random
from typing import Any

import awkward

KEYS = ["k0", "k1", "k2"]
VALUES = range(5)  # of messages
FIXED_MEMBERS = ("number", "value", "text", "data", "alias")
ALIAS_PREFIX = "association:"
ERROR_COMPARED = 900  # characters; a reason has room for these after its class and location


@dataclasses.dataclass(frozen=True)
class Word:
    token: str
    text: str


@dataclasses.dataclass(frozen=True)
class Wording:
    words: tuple[Word, ...] = ()
    styles: tuple[str, ...] = ()
    seed: str = ""


def draw(seed: str, associates: bool) -> Wording:
    """Half of the cases keep integers as their associated values."""
    chooser = random.Random(seed)
    reserved = [text for group in awkward.groups(awkward.PLACES["key"]) for text in group
                if associates and text.startswith(ALIAS_PREFIX)]
    texts = awkward.draw(chooser, "key", [*KEYS, "id"], reserved)
    texts |= awkward.draw(chooser, "field", ["first", "second"], FIXED_MEMBERS)
    texts |= awkward.draw(chooser, "rejection", [f"no {key}" for key in KEYS])
    for stem, place in (("text", "text"), ("name", "json"), ("datum", "json"), ("error", "json")):
        texts |= awkward.draw(chooser, place, [f"{stem}{value}" for value in VALUES])
    if associates and chooser.random() < 0.5:
        texts |= awkward.draw(chooser, "association", [f"alias{value}" for value in VALUES],
                              map(str, VALUES))
    return Wording(tuple(Word(*item) for item in texts.items()), awkward.STYLES, seed)


def unique(prefix: str, key: str) -> str:
    """Shortens a longest key in the middle, because it differs from others at both ends."""
    excess = max(0, len(prefix + key) - awkward.PLACES["key"].longest)
    return prefix + key[:1] + key[1 + excess:]


class Words:
    """Lists have a text for each value of a message, and dictionaries one for each key."""

    def __init__(self, case: str, wording: Wording) -> None:
        texts = {word.token: word.text for word in wording.words}

        def by_value(stem: str) -> list[str]:
            return [texts.get(f"{stem}{value}", f"{stem}{value}") for value in VALUES]

        self.wording = wording
        self.keys = [texts.get(key, key) for key in KEYS]
        self.first, self.second, self.id = (texts.get(token, token)
                                            for token in ("first", "second", "id"))
        self.texts, self.names, self.errors = map(by_value, ("text", "name", "error"))
        self.data = [{name: datum} for name, datum in zip(self.names, by_value("datum"))]
        self.aliases: list[str | int] = [texts.get(f"alias{value}", value) for value in VALUES]
        self.rejections = {texts.get(key, key): texts.get(f"no {key}", "no") for key in KEYS}
        # All listeners share the unique texts, so these name their case.
        self.uniques = {key: [unique(f"{case}/{number}/", key) for number in (0, 1)]
                        for key in self.keys}

    def key(self, token: str) -> str:
        return self.keys[KEYS.index(token)]

    def content(self, value: int) -> list[Any]:
        """The variables `text` and `data` of a handler."""
        return [self.texts[value], self.data[value]]

    def payload(self, number: int, value: int) -> dict[str, Any]:
        return {"number": number, "value": value, "text": self.texts[value],
                "data": self.data[value], "alias": self.aliases[value]}

    def error(self, value: int) -> str:
        """A planned error, as consumers.reason_of reads it. The host stores NUL as `?`."""
        return "error: " + self.errors[value][:ERROR_COMPARED].replace("\0", "?")

    def spelling(self, *event: object) -> list[str]:
        """The step that selects the spelling of the next event."""
        return ["spell", awkward.spelling(f"{self.wording.seed}/{event}", self.wording.styles)]

    def module(self) -> dict[str, Any]:
        """The table WORDS of the scripts."""
        return {"k0": self.keys[0], "first": self.first, "second": self.second,
                "names": self.names, "errors": self.errors, "aliases": self.aliases,
                "rejections": self.rejections, "uniques": self.uniques,
                "index": {key: index for index, key in enumerate(self.keys)},
                "no_event": {"payload": self.payload(0, 0)}}
