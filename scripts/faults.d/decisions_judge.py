"""Replays the event store of decisions.py, without the program or its index of tags."""

import collections
import json
from typing import Any, NamedTuple

STUDENTS, COURSES = 3, 2  # per course and per student, as in decisions.lua


class Event(NamedTuple):
    position: int
    type: str
    course: str
    student: int
    payload: dict[str, Any]


def read_events(database: Any) -> list[Event]:
    events = []
    for position, kind, text in database.query(
            "SELECT global_position, event_type, payload FROM EVENT_STORE ORDER BY 1"):
        payload = json.loads(text)
        student = payload["pupil" if "pupil" in payload else "student"]
        events.append(Event(position, kind, payload["course"], student, payload))
    return events


class Replay:
    def __init__(self, events: list[Event]) -> None:
        self.events = events
        self.of: dict[str | int, set[int]] = collections.defaultdict(set)
        self.at = {event.position: event for event in events}
        for event in events:
            self.of[event.course].add(event.position)
            self.of[event.student].add(event.position)

    def expected(self, course: str, student: int, upto: int) -> tuple[str, int]:
        """The right outcome after the events up to a position, and the number of those events."""
        seen = sorted(p for p in self.of[course] | self.of[student] if p <= upto)
        last = {(self.at[p].course, self.at[p].student): self.at[p].type for p in seen}
        joined = [pair for pair, kind in last.items() if kind == "Joined"]
        if (course, student) in joined:
            return "Left", len(seen)
        full = (sum(pair[0] == course for pair in joined) >= STUDENTS
                or sum(pair[1] == student for pair in joined) >= COURSES)
        return "full" if full else "Joined", len(seen)

    def wrong_decisions(self) -> list[int]:
        return [e.position for e in self.events if e.payload["by"] == "decision"
                and self.expected(e.course, e.student, e.position - 1)
                != (e.type, e.payload["seen"])]

    def wrong_rejections(self, rejected: dict[str, dict[str, Any]]) -> list[str]:
        return [key for key, r in rejected.items()
                if self.expected(r["course"], r["student"], r["last"]) != ("full", r["seen"])]
