"""Deferred listeners (docs/reference/rules/jobs.md)."""

import dataclasses
import re
from collections.abc import Iterator
from typing import Any

from consumers import Consumer, Event, Model, Step, reason_of, reasons
from effects import Request
from facts import Facts, OneOf, Tables, Undefined, add
from operations import Operation, block, flatten, handler, literal
from state import Call, Data, Failure, Job, Message, World

REQUESTS = {
    "sqlite": "INSERT INTO MOONTIDE_JOB_REQUESTS (event_type, payload, options) VALUES (?, ?, ?)",
    "postgres": "SELECT moontide_enqueue(?::text, ?::text::json, ?::text::json)::text",
    "mysql": "CALL moontide_enqueue(?, ?, ?)",
}
REQUESTS["h2"] = REQUESTS["hsqldb"] = (
    "INSERT INTO MOONTIDE_JOB_REQUESTS (id, event_type, payload, options) VALUES (UUID(), ?, ?, ?)")
BACKDATED = {
    "sqlite": "strftime('%Y-%m-%dT%H:%M:%f000Z', requested_at, '-{} minutes')",
    "postgres": "requested_at - interval '{} minutes'",
    "mysql": "requested_at - INTERVAL {} MINUTE",
    "h2": "DATEADD('minute', -{}, requested_at)",
    "hsqldb": "DATEADD('minute', -{}, requested_at)",
}
WAITING = ("pending", "delayed", "held", "scheduled")
# Requests are made this many minutes older, because the order of a request and an emit of the same
# moment depends on the precision of two clocks.
LEAD = 5


def order(fact: list[Any]) -> list[Any]:
    return fact[:4]


def backdate(dialect: str, minutes: int) -> str:
    return f"UPDATE MOONTIDE_JOB_REQUESTS SET requested_at = {BACKDATED[dialect].format(minutes)}"


@dataclasses.dataclass(frozen=True)
class Options:
    """The options of an emit. A unique text belongs to one key of one listener."""

    after: int
    unique: int | None
    replace: bool
    priority: int

    def table(self, uniques: list[str]) -> dict[str, object]:
        options = {"after": self.after and f"{self.after}m", "priority": self.priority,
                   "unique": self.unique is not None and uniques[self.unique],
                   "replace": self.unique is not None and self.replace}
        return {name: value for name, value in options.items() if value}

    def enqueue(self, data: Data, message: Message, now: int) -> None:
        event = len(data.recorded)
        data.recorded.append(Job(message, now, now, 0, None, event=event))
        if self.replace:
            cancel(data, self.unique)
        if not any(waits_with(job, self.unique) for job in data.jobs):
            due = now + self.after
            data.jobs.append(Job(message, due, due, self.priority, self.unique, event=event))
        else:
            data.cancelled.add(event)


def waits_with(job: Job, unique: int | None) -> bool:
    return unique is not None and job.unique == unique and job.status == "pending"


def cancel(data: Data, unique: int | None) -> None:
    data.cancelled |= {job.event for job in data.jobs if waits_with(job, unique)}
    data.jobs = [job for job in data.jobs if not waits_with(job, unique)]


@dataclasses.dataclass(frozen=True)
class Enqueue(Operation):
    kind: int
    options: Options

    def run(self, call: Call) -> None:
        self.options.enqueue(call.data, call.message._replace(kind=self.kind), call.world.now)

    def lua(self) -> str:
        options = re.sub('"@(.)"', r"WORDS.uniques[key][\1]",
                         literal(self.options.table(["@1", "@2"])))
        return (f'support.enqueue(ctx, NAME .. ".T{self.kind}", key, data, '
                f"{{ number = number, value = value, text = text }}, {options})")


@dataclasses.dataclass(frozen=True)
class CancelJobs(Operation):
    unique: int

    def run(self, call: Call) -> None:
        cancel(call.data, self.unique)

    def lua(self) -> str:
        return f"ctx:cancel_jobs(WORDS.uniques[key][{self.unique + 1}])"


@dataclasses.dataclass(frozen=True)
class JobListener(Consumer):
    """It handles the typed events of kinds 0 to 2."""

    ordered: bool
    max_age: int | None
    batch: int | None
    has_hook: bool

    def start(self, world: World) -> "JobModel":
        return JobModel(self, world)

    def is_valid(self) -> bool:
        return len(self.handlers) == 3

    def declarations(self, version: int) -> list[str]:
        on = [f'[NAME .. ".T{item.kind}"] = '
              f'{handler("event, ctx", "event.key", item.body, self.store_notes())},'
              for item in self.handlers]
        options = literal({"delivery": "deferred", "ordered": self.ordered, "batch": self.batch,
                           "max_age": self.max_age and f"{self.max_age}m"})
        hook = "on_failed = support.on_failed(NAME, WORDS)," if self.has_hook else ""
        lines = [options[2:-2] + ",", *self.common_options(), hook, block("on = {", on, "},")]
        return [*(f"support.typed(NAME, {item.kind})" for item in self.handlers),
                block("moontide.listener(NAME) {", lines, "}")]

    def queries(self, version: int) -> Iterator[tuple[str, str]]:
        yield from super().queries(version)
        yield self.name, " UNION ALL ".join(
            f"SELECT {item.kind} AS kind, e.event_key, e.number, j.status, j.attempts, "
            "j.last_error "
            f"FROM MOONTIDE_JOBS j JOIN typed_{self.name}_t{item.kind} e ON e.event_id = j.event_id"
            f" WHERE j.event_type = '{self.name}.T{item.kind}'"
            for item in self.handlers)

    def reason(self, stored: str) -> str:
        """A job's error ends with the number of its requests that had succeeded, if any."""
        requests = sum(isinstance(operation, Request)
                       for item in self.handlers for operation in flatten(item.body))
        for count in range(1, requests + 1):
            stored = stored.removesuffix(f"; requests that had succeeded: {count}")
        return reason_of(stored)

    def observed(self, tables: Tables, facts: Facts) -> None:
        """The time of on_failed among the other jobs is not defined, so its events are sorted."""
        super().observed(tables, facts)
        for row in tables[self.name]:
            status = "pending" if row["status"] in WAITING else row["status"]
            add(facts, (self.name, "jobs", row["event_key"]),
                [row["kind"], row["number"], status, row["attempts"],
                 self.reason(row["last_error"]) if status == "failed" else None])
        for (name, subject, _), values in facts.items():
            if name == self.name and subject in ("jobs", "emitted"):
                values.sort(key=order)


class JobModel(Model):
    def __init__(self, listener: JobListener, world: World) -> None:
        super().__init__(listener, world)
        self.listener = listener
        self.requests: list[tuple[str, Message | None, Options, int]] = []
        self.kinds_with_id: set[int] = set()
        self.paused = self.awaits_requests = self.has_requested = False

    def emit(self, key: str, message: Message, options: Options, dialect: str | None) -> list[Step]:
        """Emits a typed event, or requests it in SQL if there is a dialect."""
        event_type = f"{self.name}.T{message.kind}"
        words = self.world.words
        text, data = words.content(message.value)
        payload = {"number": message.number, "value": message.value, "text": text}
        table = options.table(words.uniques[key]) | {"key": key, "metadata": data}
        if dialect:
            self.has_requested = True
            self.requests.append((key, message, options, self.world.now))
            return [["request", self.name, REQUESTS[dialect], event_type, payload, table]]
        options.enqueue(self.data.setdefault(key, Data()), message, self.world.now)
        # Ids count per type, so the first events of all types can have the same id.
        if message.kind not in self.kinds_with_id:
            self.kinds_with_id.add(message.kind)
            table["id"] = words.id
        return self.request("emit", event_type, payload, table)

    def request_cancel(self, key: str, options: Options, dialect: str) -> list[Step]:
        """Cancels the jobs with the options' unique text from SQL."""
        self.requests.append((key, None, options, self.world.now))
        payload = {"unique": options.table(self.world.words.uniques[key])["unique"]}
        without_options = "NULL".join(REQUESTS[dialect].rsplit("?", 1))
        return [["request", self.name, without_options, "moontide.cancel_jobs", payload]]

    def before(self, tick: str) -> list[Step]:
        """A due job could start before a request of its key is taken. A pause fixes the order."""
        self.awaits_requests = tick in ("run", "redeliver") and any(
            self.next_job(key) is not None for key, *_ in self.requests)
        return self.request("call", "jobs.pause", {"listener": self.name}) * self.awaits_requests

    def after_run(self) -> list[Step]:
        return self.request("call", "jobs.resume", {"listener": self.name}) * self.awaits_requests

    def run(self) -> list[Event]:
        for key, message, options, time in self.requests:
            data = self.data.setdefault(key, Data())
            if message is None:
                cancel(data, options.unique)
            else:
                options.enqueue(data, message, time - LEAD)
        self.requests = []
        for key in self.data:
            while (index := self.next_job(key)) is not None:
                self.attempt(key, index)
            # A job that waits for its key can expire before its turn.
            if not self.paused and any(self.is_due(job) and self.is_expired(job)
                                       for job in self.data[key].jobs):
                raise Undefined
        return []

    def is_due(self, job: Job) -> bool:
        return job.status == "pending" and job.due <= self.world.now

    def is_expired(self, job: Job) -> bool:
        age = self.world.now - max(job.created, job.renewed)
        return self.listener.max_age is not None and age > self.listener.max_age

    def next_job(self, key: str) -> int | None:
        jobs = [] if self.paused else self.data.get(key, Data()).jobs
        if self.listener.ordered:
            queue = sorted((0, job.created, index) for index, job in enumerate(jobs)
                           if job.status != "done" and job.created <= self.world.now)
        else:
            queue = sorted((job.priority, job.created, index) for index, job in enumerate(jobs)
                           if self.is_due(job))
        return queue[0][2] if queue and self.is_due(jobs[queue[0][2]]) else None

    def attempt(self, key: str, index: int) -> None:
        jobs, now = self.data[key].jobs, self.world.now
        job = jobs[index]
        if self.is_expired(job):
            self.give_up(key, index, job, OneOf(("expired",)))
            return
        job = jobs[index] = job._replace(status="done", attempts=job.attempts + 1)
        try:
            self.data[key] = self.call(self.bodies[job.message.kind], key, job.message,
                                       job.attempts, self.data[key])
            self.check_claim(jobs, self.data[key].jobs)
        except Failure as failure:
            if failure.permanent or job.attempts >= self.listener.retry.attempts:
                self.give_up(key, index, job,
                             reasons(failure, self.bodies[job.message.kind], self.world.words))
            else:
                due = now + self.listener.retry.delay(job.attempts)
                jobs[index] = job._replace(status="pending", due=due)

    def check_claim(self, before: list[Job], after: list[Job]) -> None:
        """Other due jobs may be claimed already, and the claim has failed the expired ones."""
        due = [job for job in before if self.is_due(job)]
        if any(self.is_expired(job) and job.unique is not None for job in due):
            raise Undefined
        new = [job for job in after if self.is_due(job) and not any(job is old for old in before)]
        if not self.listener.ordered and any(
                job.priority < old.priority for job in new for old in due):
            raise Undefined

    def give_up(self, key: str, index: int, job: Job, reason: OneOf) -> None:
        self.data[key].jobs[index] = job._replace(status="failed", reason=reason)
        if self.listener.has_hook:
            kind = job.message.kind + 3 * (reason == "expired")
            self.data[key].emitted.append(job.message._replace(kind=kind))

    def act(self, action: str, key: str) -> list[Step]:
        jobs = self.data.get(key, Data()).jobs
        failed = [index for index, job in enumerate(jobs) if job.status == "failed"]
        filters = {"listener": self.name, "key": key}
        if action in ("pause", "resume") and self.paused != (action == "pause"):
            self.paused = not self.paused
            return self.request("call", f"jobs.{action}", {"listener": self.name})
        if action == "delete" and failed:
            jobs[:] = [job for job in jobs if job.status != "failed"]
            return self.request("call", "jobs.delete", filters)
        if action in ("retry", "retry key") and failed:
            for index in failed:
                jobs[index] = jobs[index]._replace(status="pending", attempts=0,
                                                   due=self.world.now, renewed=self.world.now)
            return self.request("call", "jobs.retry", filters)
        if action in ("replay missing", "replay uncancelled") and key in self.data:
            return self.replay_missing(self.data[key], filters, action == "replay uncancelled")
        return []

    def replay_missing(self, data: Data, filters: dict[str, str], skips: bool) -> list[Step]:
        """Only a key at rest: the time at which a request's event is stored is not defined."""
        if self.has_requested or any(job.status != "done" for job in data.jobs):
            return []
        known, now = {job.event for job in data.jobs}, self.world.now
        if skips:
            known |= data.cancelled
        else:
            data.cancelled = set()
        data.jobs += [job._replace(due=now, renewed=now) for job in data.recorded
                      if job.event not in known]
        return self.request("call", "jobs.replay",
                            dict(filters, missing=True, skip_cancelled=skips))

    def predict(self, facts: Facts) -> None:
        super().predict(facts)
        for key, data in self.data.items():
            facts[self.name, "emitted", key].sort(key=order)
            facts[self.name, "jobs", key] = sorted(
                ([*job.message[:2], job.status, job.attempts,
                  job.reason if job.status == "failed" else None] for job in data.jobs), key=order)
