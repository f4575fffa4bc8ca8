"""Generates applications from a seed.

Each case first chooses a few kinds of operations and then uses them often. Rare combinations
are more likely that way than with one mixture for all cases.
"""

import dataclasses
import itertools
import random
from collections.abc import Callable
from typing import Any, TypeVar

import deployments
import effects
import generate_sagas
import statements
import wording
from application import Action, Append, Application, Case, EmitJob, Operate, Tick
from associations import AssociatingSaga
from chains import Chain
from consumers import Consumer, Handler, Retry
from jobs import CancelJobs, Enqueue, JobListener, Options
from listeners import Listener
from operations import Body, Fail, Operation, Pcall, Try, When
from projections import Add, KeyedProjection, Projection, Remove, SqlProjection
from races import without_races
from saga_sources import TwoSourceSaga
from sagas import Saga
from state import Table
from steps import StepSaga

T = TypeVar("T")
Maker = Callable[[], Operation]

# Each area is a method of Generator. Readers share a case and its events.
READERS = ["listener", "sql_projection", "keyed_projection", "saga"]
AREAS = [*READERS, "step_saga", "associating_saga", "two_source_saga", "job_listener"]
KINDS = {Listener, SqlProjection, KeyedProjection, Chain, Saga, StepSaga, AssociatingSaga,
         TwoSourceSaga, JobListener}
CASES = 24
END = 100  # the times of actions and ticks are below this
READER_ACTIONS = ["retry", "retry", "retry key", "delete", "pause", "resume", "resume",
                  "resume past"]
SHADOW_ACTIONS = ["side by side", "rollback", "rollback", "end", "shadow retry", "shadow delete",
                  "shadow resume", "shadow resume past"]


class Generator:
    """Generates one case."""

    def __init__(self, seed: str, name: str, areas: list[str], strict: bool, swaps: bool) -> None:
        self.strict = strict
        self.random = random.Random(seed)
        self.name = name
        self.areas = areas
        self.swaps = swaps  # whether the database has side-by-side rebuilds
        self.consumers: list[Consumer] = []
        self.actions: list[Action] = []
        self.keys = [f"k{number}" for number in range(self.pick(1, 2, 2, 3))]
        self.values = range(self.pick(1, 2, 3, 3))

    def pick(self, *choices: T) -> T:
        return self.random.choice(choices)

    def change(self, *choices: Any) -> Any:
        chosen = self.pick(*choices)
        return chosen if self.swaps or chosen != "side-by-side" else "code"

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def some(self, makers: list[Maker], probability: float = 0.6) -> list[Maker]:
        return [maker for maker in makers if self.chance(probability)]

    def times(self, least: int, most: int) -> list[int]:
        """Times are often equal, so that several actions meet in one batch."""
        moments = [self.random.randrange(END) for _ in range(self.pick(1, 2, 4, 20))]
        return [self.pick(*moments) for _ in range(self.random.randint(least, most))]

    def sql(self) -> list[Maker]:
        pick = self.pick
        return self.some([
            lambda: statements.Insert(self.chance(0.3), pick(0, 1), pick(0, 1, 2, 3, 4, -1, None),
                                      pick(None, None, 0, 1)),
            lambda: statements.Increase(self.chance(0.4), pick(0, 1, 2), pick(2, 1, 0, -2)),
            lambda: statements.Delete(self.chance(0.3), pick(0, 1, 2)),
            lambda: statements.Upsert(pick(0, 1, 2), pick("add", "set"), pick(3, 1, 0, -2), None),
            lambda: statements.Upsert(pick(0, 1), pick("add", "add", "set", "omit", "omit", "null"),
                                      pick(2, -1), pick(None, 0, 1)),
            statements.Tally, statements.Query])

    def dispatch(self, decision: bool) -> Operation:
        amount = self.pick(1, 2, 2, 3, -2, -2, -3, effects.BROKEN_AMOUNT)
        return effects.Dispatch(decision, amount, self.chance(0.3), self.strict, self.chance(0.7))

    def effects(self) -> list[Maker]:
        readable = [item.name for item in self.consumers
                    if isinstance(item, KeyedProjection) and item.change != "rename"]
        makers: list[Maker] = [
            lambda: effects.Emit(self.pick(0, 1, 2)), lambda: effects.Publish(self.pick(0, 1)),
            lambda: self.dispatch(False), lambda: self.dispatch(True)]
        if readable:
            makers.append(lambda: effects.Read(self.pick(*readable)))
        return self.some(makers, 0.45)

    def requests(self) -> list[Maker]:
        paths = itertools.count()

        def request() -> Operation:
            return effects.Request(next(paths), self.pick(0, 1, 2), self.chance(0.3))

        def retried() -> Operation:
            return When(self.pick(*self.values), (request(), request(), Fail(1, 9)))

        return [request, retried] if self.chance(0.2) else []

    def failure(self, permanent: bool = False) -> Operation:
        fail = Fail(self.pick(1, 1, 2, 9), self.pick(0, 9), permanent)
        return When(self.pick(*self.values), (fail,)) if self.chance(0.7) else fail

    def body(self, makers: list[Maker], nests: float, depth: int = 0) -> Body:
        body: list[Operation] = []
        for _ in range(self.random.randint(1, 4 - depth) if makers else 0):
            if depth < 3 and self.chance(nests):
                inner = self.body(makers, nests, depth + 1)
                inner += (self.failure(),) if self.chance(0.3) else ()
                body.append(Try(inner) if self.chance(0.75) else Pcall(inner))
            elif self.chance(0.2):
                body.append(When(self.pick(*self.values), (self.pick(*makers)(),)))
            else:
                body.append(self.pick(*makers)())
        return tuple(body)

    def with_failures(self, body: Body, probability: float) -> Body:
        """A permanent error comes first, because it could overtake a queued statement's error."""
        if self.chance(probability):
            place = self.random.randint(0, len(body))
            body = (*body[:place], self.failure(), *body[place:])
        return (self.failure(True), *body) if self.chance(probability / 4) else body

    def handlers(self, kinds: int, makers: list[Maker], nests: bool = True) -> tuple[Handler, ...]:
        nesting, failing = self.pick(0.0, 0.2, 0.4) * nests, self.pick(0.0, 0.3, 0.6)
        return tuple(Handler(kind, self.with_failures(self.body(makers, nesting), failing))
                     for kind in range(kinds))

    def table(self) -> Table:
        return Table(self.chance(0.35), self.chance(0.35))

    def common(self) -> dict[str, Any]:
        return {"name": f"{self.name}_{len(self.consumers)}",
                "retry": Retry(self.pick(1, 2, 2, 3), self.pick(1, 2))}

    def reader(self, follows: bool = True) -> dict[str, Any]:
        """A halt stops other keys at a point that is not defined, so it gets a single key."""
        on_error = self.pick("halt", "dead_letter_key", "dead_letter", "dead_letter", "skip")
        key_rule = self.pick("stream", "stream", "first", "both", "some", "by_first")
        sources = [item.name for item in self.consumers if isinstance(item, (Listener, Saga))]
        source = self.name
        if follows and sources and on_error != "halt" and self.chance(0.6):
            source, key_rule = self.pick(*sources), "stream"
        return self.common() | {"source": source, "on_error": on_error, "filters": self.chance(0.5),
                                "decides": self.chance(0.2),
                                "key_rule": "one" if on_error == "halt" else key_rule}

    def add(self, consumer: Consumer, actions: list[str]) -> None:
        self.consumers.append(consumer)
        for _ in range(self.pick(0, 1, 3, 6)):
            self.operate(self.random.randrange(END), actions)
        if isinstance(consumer, Projection) and self.chance(0.2) and self.swaps:
            start = self.random.randrange(END)
            self.operate(start, ["side by side"])
            for _ in range(self.pick(0, 2, 4)):
                self.operate(self.random.randrange(start, END), SHADOW_ACTIONS)

    def operate(self, time: int, actions: list[str]) -> None:
        self.actions.append(Operate(time, self.consumers[-1].name, self.pick(*actions),
                                    self.pick(*self.keys)))

    def appends(self, kinds: list[int], least: int = 4, most: int = 16) -> None:
        for time in self.times(least, most):
            stream, first, second = self.random.choices(self.keys, k=3)
            self.actions.append(Append(time, self.pick(*kinds), self.pick(*self.values),
                                       stream, first, second))

    def listener(self) -> None:
        sql = self.sql() if self.chance(0.7) else []
        makers = sql + self.effects() + self.requests()
        self.add(Listener(**self.reader(), handlers=self.handlers(3, makers),
                          table=self.table() if sql else None, keeps_notes=self.chance(0.8)),
                 READER_ACTIONS + ["seek back", "seek to end"])

    def sql_projection(self) -> None:
        handlers = self.handlers(3, self.sql() or [statements.Tally])
        self.add(SqlProjection(**self.reader(), handlers=handlers, table=self.table(),
                               keeps_notes=self.chance(0.6),
                               change=self.change("code", "code", "rename", "side-by-side")),
                 READER_ACTIONS + ["rebuild", "rebuild", "rebuild skipped"])

    def keyed_projection(self) -> None:
        makers: list[Maker] = [lambda: Add(self.pick(1, 2, -1))] * 3
        makers += self.some([lambda: When(self.pick(*self.values), (Remove(),))])
        projection = KeyedProjection(
            **self.reader(), handlers=self.handlers(3, makers, nests=False), table=None,
            change=self.change("code", "code", "rename", "rebuild", "side-by-side"),
            keeps_notes=False, returns_state=self.chance(0.3), every_change=self.chance(0.3))
        self.add(projection, READER_ACTIONS + ["rebuild", "rebuild key", "rebuild keys"] * 2
                 + ["rebuild skipped"])
        renamed = projection.change == "rename"
        for _ in range(self.pick(0, 0, 1, 2)):
            self.add(Chain(**self.common(), handlers=(), table=None, keeps_notes=False,
                           source=self.consumers[-1].name, source_is_renamed=renamed,
                           retracts=self.chance(0.6)),
                     ["rebuild"] * 5 + ["side by side"] * self.swaps)
            renamed = False

    def saga(self) -> None:
        generate_sagas.saga(self, READER_ACTIONS)

    def step_saga(self) -> None:
        generate_sagas.step_saga(self, READER_ACTIONS)

    def associating_saga(self) -> None:
        generate_sagas.associating_saga(self)

    def two_source_saga(self) -> None:
        generate_sagas.two_source_saga(self)

    def job_options(self, unique: float) -> Options:
        return Options(self.pick(0, 0, 10, 30, 70), self.pick(0, 0, 1) if self.chance(unique)
                       else None, self.chance(0.4), self.pick(0, 0, 0, 0, -1, 1))

    def job_listener(self) -> None:
        """A job emits only later kinds, so that every history ends."""
        unique, requested = self.pick(0.0, 0.5, 0.8), self.pick(0.0, 0.0, 0.4, 1.0)
        sql = self.sql() if self.chance(0.3) else []
        makers = sql + self.some([lambda: effects.Publish(0), lambda: self.dispatch(False),
                                  lambda: self.dispatch(True)], 0.2)
        makers += self.some([lambda: CancelJobs(self.pick(0, 0, 1))]) if unique else []
        ordered = self.chance(0.4)
        makers += self.requests() if ordered else []  # other waiting jobs finish in any order
        enqueue = self.some([lambda: Enqueue(2, self.job_options(unique))], 0.5)
        handlers = self.handlers(2, makers + enqueue) + self.handlers(3, makers)[2:]
        listener = JobListener(
            **self.common(), handlers=handlers, table=self.table() if sql else None,
            keeps_notes=True, ordered=ordered, max_age=self.pick(None, None, 45, 105),
            batch=self.pick(None, None, 1, 3), has_hook=self.chance(0.3))
        self.add(listener, ["retry", "retry", "delete", "pause", "resume", "resume"])
        for time in self.times(0, 3):
            self.operate(time, ["replay missing", "replay uncancelled"])
        for time in self.times(3, 12):
            self.actions.append(EmitJob(
                time, listener.name, self.pick(0, 1, 2), self.pick(*self.values),
                self.pick(*self.keys), self.job_options(unique), self.chance(requested)))

    def readers(self) -> None:
        for _ in range(self.pick(1, 2, 3, 4)):
            getattr(self, self.pick(*(area for area in self.areas if area in READERS)))()
        self.appends([0, 1, 2])

    def case(self) -> Case:
        area = self.pick(*self.areas)
        getattr(self, "readers" if area in READERS else area)()
        return Case(self.name, tuple(self.consumers),
                    tuple(sorted(self.actions, key=lambda action: action.time)))


def with_wording(case: Case, seed: str) -> Case:
    associates = any(isinstance(item, AssociatingSaga) for item in case.consumers)
    return dataclasses.replace(case, wording=wording.draw(f"{seed}/{case.name}", associates))


def application(seed: int, number: int, areas: list[str], swaps: bool = True,
                tame: bool = False) -> Application:
    """Few runs leave the consumers catching up, and many runs keep them live."""
    chooser = random.Random(f"{seed}/{number}")
    names: list[Any] = ["run"] * chooser.choice([1, 3, 6, 12])
    names += ["advance"] * chooser.choice([2, 4, 6])
    names += [name for name in ("restart", "restart", "deploy", "redeliver")
              if chooser.random() < 0.4]
    ticks = [Tick(chooser.randrange(END), name) for name in names]
    ticks += [Tick(END, "run"), Tick(END, "advance"), Tick(END, "run"), Tick(END, "advance")]
    deployer = random.Random(f"{seed}/{number}/deployments")
    ticks = deployments.timeline(ticks, deployer, END)
    timeline = tuple(sorted(ticks, key=lambda tick: tick.time))
    strict = number % 2 == 1
    cases = (Generator(f"{seed}/{number}/{case}", f"c{case}", areas, strict, swaps).case()
             for case in range(CASES))
    cases = (without_races(deployments.with_new_keys(case, deployer), timeline) for case in cases)
    return Application(number, chooser.choice([1, 2, 3, 7, 5000, 5000, 5000]),
                       chooser.choice([1, 2, 5, 16]), number % 3 != 2, strict, timeline,
                       tuple(case if tame else with_wording(case, f"{seed}/{number}/wording")
                             for case in cases))


def first_complete(seed: int) -> int:
    """Returns the first application that has every kind of consumer, and works live in batches."""
    applications = (application(seed, number, AREAS) for number in itertools.count())
    return next(item.number for item in applications
                if item.live and item.batch > 2 and set(map(type, item.consumers())) == KINDS)
