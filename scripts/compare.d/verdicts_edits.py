"""Generates applications, and the ordinary edits between their releases."""

import contextlib
import copy
import itertools
import random
from collections.abc import Callable

from verdicts_app import AGGREGATES, KEYS, STEPS, TYPES, App, Consumer

ACTORS = ("listener", "saga", "route")
PROJECTIONS = ("projection", "sql_projection")
TYPED = (*ACTORS, *PROJECTIONS, "job")
KEYED = ("listener", "saga", "steps", *PROJECTIONS, "total")
KINDS = (*TYPED, "steps", "total")


class Inapplicable(Exception):
    """The application has nothing that the edit could change."""


class Editor:
    """Each edit changes `app`, and returns its description."""

    def __init__(self, chooser: random.Random) -> None:
        self.chooser = chooser
        self.numbers = itertools.count(1)
        self.app = App(strict=chooser.random() < 0.5)
        # Edits prefer the type that last lost a handler, so that unrelated ones look like moves.
        self.focus = chooser.choice(TYPES)

    def first_release(self) -> App:
        for kind in "listener", "listener", "projection", *self.chooser.sample(KINDS, 4):
            self.add(kind)
        return self.app

    def catalog(self) -> App:
        for kind, key in itertools.product(KEYED, KEYS):
            self.add(kind)
            self.app.consumers[-1].key = key
        return self.app

    def edited(self, app: App, edit: Callable[["Editor"], str]) -> tuple[App, str]:
        self.app = copy.deepcopy(app)
        return self.app, edit(self)

    def next_release(self, app: App) -> tuple[App, str]:
        done: list[str] = []
        count = self.chooser.choice([1, 1, 2, 2, 3])
        while len(done) < count:
            edit, = self.chooser.choices(list(EDITS), list(EDITS.values()))
            with contextlib.suppress(Inapplicable):
                app, description = self.edited(app, edit)
                done.append(description)
        return app, ", ".join(done)

    def pick(self, *kinds: str, where: Callable[[Consumer], bool] = lambda _: True) -> Consumer:
        found = [item for item in self.app.consumers if item.kind in kinds and where(item)]
        if not found:
            raise Inapplicable
        return self.chooser.choice(found)

    def event_type(self) -> str:
        return self.focus if self.chooser.random() < 0.6 else self.chooser.choice(TYPES)

    def has_no_reader(self, item: Consumer) -> bool:
        return all(other.options.get("source") != f"read-model:{item.name}"
                   for other in self.app.consumers)

    def add(self, kind: str = "") -> str:
        pick = self.chooser.choice
        kind = kind or pick(KINDS)
        name = f"{kind}{next(self.numbers)}"
        item = Consumer(name, kind, sorted({self.event_type(), pick(TYPES)}), name)
        if kind in KEYED:
            item.key = pick(KEYS + [""] * 5 * (kind != "total"))
        if kind in (*ACTORS, "steps"):
            item.options["start"] = pick(["beginning", "now"])
        if kind in PROJECTIONS and self.chooser.random() < 0.5:
            item.options["on_change"] = "rebuild"
        if kind == "total":
            item.options["source"] = "read-model:" + self.pick("projection").name
        elif kind != "job" and self.chooser.random() < 0.3:
            item.options["aggregates"] = [pick(AGGREGATES)]
        self.app.consumers.append(item)
        return f"add {name}"

    def remove(self, *kinds: str) -> str:
        item = self.pick(*kinds or KINDS, where=self.has_no_reader)
        if len(self.app.consumers) < 3:
            raise Inapplicable
        self.app.consumers.remove(item)
        self.focus = self.chooser.choice(item.types)
        return f"remove {item.name}"

    def gain(self, *kinds: str) -> str:
        name = self.event_type()
        item = self.pick(*kinds or TYPED, where=lambda item: name not in item.types)
        item.types.append(name)
        return f"{item.name} gains {name}"

    def lose(self, *kinds: str) -> str:
        item = self.pick(*kinds or TYPED, where=lambda item: len(item.types) > 1)
        self.focus = item.types.pop(self.chooser.randrange(len(item.types)))
        return f"{item.name} loses {self.focus}"

    def replace(self) -> str:
        first = self.chooser.choice([self.remove, self.lose])(*ACTORS)
        kind = self.chooser.choice(ACTORS)
        return f"{first}, {self.add(kind) if self.chooser.random() < 0.5 else self.gain(kind)}"

    def rename(self) -> str:
        item = self.pick(*KINDS, where=self.has_no_reader)
        former, item.name = item.name, f"{item.kind}{next(self.numbers)}"
        declared = self.chooser.random() < 0.8
        item.options.pop("renamed_from", None)
        if declared:
            item.options["renamed_from"] = former
        return f"rename {former} to {item.name}" + " without renamed_from" * (not declared)

    def merge(self) -> str:
        gone = self.pick(*ACTORS)
        item = self.pick(gone.kind, where=lambda item: item is not gone)
        self.app.consumers.remove(gone)
        item.types = sorted({*item.types, *gone.types})
        item.options.pop("aggregates", None)
        names = [item.name, gone.name]
        if self.chooser.random() < 0.5:
            item.name, item.options["renamed_from"] = f"{item.kind}{next(self.numbers)}", names
        return f"merge {' and '.join(names)} into {item.name}"

    def key(self) -> str:
        item = self.pick(*KEYED)
        item.key = self.chooser.choice([key for key in KEYS if key != item.key])
        return f"edit the key of {item.name}"

    def aggregates(self) -> str:
        item = self.pick(*ACTORS, *PROJECTIONS)
        if not item.options.pop("aggregates", None):
            item.options["aggregates"] = self.chooser.sample(AGGREGATES, self.chooser.randint(1, 2))
        return f"edit the aggregates of {item.name}"

    def field(self) -> str:
        item = self.pick("saga", *PROJECTIONS)
        item.fields += 1
        return item.name + (" renames its deadline" if item.kind == "saga" else " gains a field")

    def step(self) -> str:
        name = self.chooser.choice(STEPS)
        item = self.pick("steps", where=lambda item: item.steps != [name])
        item.steps = [step for step in STEPS if (step in item.steps) != (step == name)]
        return f"{item.name} {'gains' if name in item.steps else 'loses'} the step {name}"

    def code(self) -> str:
        item = self.pick("listener", "job", "saga", *PROJECTIONS)
        item.edition += 1
        item.fails = not item.fails and self.chooser.random() < 0.4
        if item.kind in PROJECTIONS and self.chooser.random() < 0.5:
            item.options["revision"] = item.edition + 1
        return f"{'break' if item.fails else 'edit'} the handlers of {item.name}"

    def move_file(self) -> str:
        item = self.pick(*KINDS, where=lambda item: item.kind != "sql_projection")
        item.file += "_moved"
        return f"move the file of {item.name}"

    def upcast(self) -> str:
        name = self.event_type()
        self.app.revisions[name] = self.app.revisions.get(name, 0) + 1
        return f"{name} gains an upcast step"

    def tag(self) -> str:
        name = self.event_type()
        self.app.tagged ^= {name}
        return f"{name} {'gains' if name in self.app.tagged else 'loses'} a tag"

    def apply(self) -> str:
        name = self.chooser.choice(TYPES[1:])
        self.app.applied ^= {name}
        return f"the aggregate {'gains' if name in self.app.applied else 'loses'} {name}"

    def comment(self) -> str:
        self.app.comments += 1
        return "add comments"

    def library(self) -> str:
        self.app.greeting += 1
        return "edit an unused function"

    def setting(self) -> str:
        self.app.footer += 1
        return "edit an unused setting"


BYSTANDERS = [Editor.comment, Editor.setting, Editor.library, Editor.upcast]
# Each edit and its weight.
EDITS: dict[Callable[[Editor], str], int] = {
    Editor.add: 3, Editor.remove: 2, Editor.gain: 3, Editor.lose: 2, Editor.replace: 4,
    Editor.rename: 2, Editor.merge: 1, Editor.key: 2, Editor.aggregates: 1, Editor.field: 2,
    Editor.step: 3, Editor.code: 2, Editor.move_file: 1, Editor.upcast: 2, Editor.tag: 1,
    Editor.apply: 1, Editor.comment: 1, Editor.library: 1, Editor.setting: 1,
}
