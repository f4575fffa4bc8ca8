"""Ten more projections for each campaign, so that its faults also hit shared transactions."""

import json
import pathlib
import time
from collections.abc import Callable
from typing import Any

from databases import DEADLINE

COUNT = 10
TOPICS = {"event-store": "event_type, aggregate_id, global_position FROM EVENT_STORE",
          "event-capture": "event_type, message_key, global_position FROM EVENT_CAPTURE_RECORDS"}

Query = Callable[[str], Any]


class Witnesses:
    """The projections from number `grouped_from` on have a key function. The first `selective`
    ones read a single type, so their checkpoints may reach the end a minute late."""

    def __init__(self, *types: str, source: str = "event-store", grouped_from: int = 8,
                 selective: int = 0) -> None:
        self.types, self.source = types, source
        self.grouped_from, self.selective = grouped_from, selective

    def install(self, folder: pathlib.Path) -> None:
        script = pathlib.Path(__file__).with_suffix(".lua").read_text(encoding="utf-8")
        (folder / "handlers/witnesses.lua").write_text(
            script.replace("${source}", self.source).replace("${types}", '", "'.join(self.types))
            .replace("${selective}", str(self.selective))
            .replace("${grouped_from}", str(self.grouped_from)), encoding="utf-8")

    def wrong(self, query: Query) -> list[str]:
        """Returns the tables that differ from a serial run, or that have nothing to prove."""
        messages = query(f"SELECT {TOPICS[self.source]} ORDER BY global_position")
        names = []
        for n in range(COUNT):
            types = [self.types[n % len(self.types)]] if n < self.selective else self.types
            wanted: dict[str, dict[str, int]] = {}
            for name, key, position in messages:
                if name in types:
                    state = wanted.setdefault(key[-1] if n >= self.grouped_from else key,
                                              {"seen": 0, "chain": 0})
                    state["seen"] += 1
                    state["chain"] = (state["chain"] * 31 + position) % 1000003
            found = {str(key): json.loads(state)
                     for key, state in query(f"SELECT read_model_id, state FROM witness{n}")}
            if found != wanted or not wanted:
                names.append(f"witness{n}")
        return names

    def catch_up(self, query: Query) -> bool:
        limit = time.monotonic() + DEADLINE
        while self.wrong(query):
            if time.monotonic() > limit:
                return False
            time.sleep(0.5)  # the comparison reads every table
        return True

    def judge(self, rule: Callable[[str, bool, str], None], query: Query) -> None:
        """Call catch_up first while the hosts still run."""
        wrong = self.wrong(query)
        rule("ten more projections equal a serial run", not wrong, " ".join(wrong))
