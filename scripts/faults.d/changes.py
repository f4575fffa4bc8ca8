"""Changes a live application on two hosts, under a continuous writer.

Each step edits, deploys, rebuilds, cancels, rolls back, deletes history or kills. A command must
either succeed or be refused with nothing changed. After every step, each consumer must hold the
fold of changes_judge.py. changes_kinds.py has the consumers."""

import collections
import dataclasses
import json
import pathlib
import random
import time
from collections.abc import Callable, Iterator
from typing import Any

from campaigns import end_well, kill
from changes_cluster import CHUNK, WITNESSES, Folder, Member, Release, Store, Writer
from changes_judge import KEYS, TYPES, History, Version, key_of
from changes_kinds import Kind, Wrong, every_kind
from databases import DEADLINE, wait_until

HISTORY = 800  # events before the first step
RETAINED = 300  # captured events; enough for every key to keep an event of every type
PATIENCE = DEADLINE / 2  # seconds until the consumers must be right after a step
REFUSED = (3, 78)  # exit statuses
COLUMNS = 6  # the most columns that edits add to a SQL projection

# The methods of Campaign that are steps, and how often each is in the deck.
STEPS = {"edit_code": 2, "edit_listener": 2, "edit_listener_key": 2, "edit_unannounced": 1,
         "edit_and_accept": 1, "edit_and_rebuild": 2, "edit_on_change": 2, "edit_side_by_side": 2,
         "rename": 2, "rebuild": 1, "rebuild_key": 1, "rebuild_side_by_side": 1, "cancel": 1,
         "roll_back": 2, "finish": 1, "go_back": 2, "upgrade": 2, "delete_history": 1,
         "kill_host": 1, "kill_workers": 1, "rebuild_reader": 1}

Rule = Callable[[str, bool, str], None]


class Campaign:
    """A step returns False, before it does anything, if it is not possible now."""

    def __init__(self, program: pathlib.Path, folder: pathlib.Path, database: Any,
                 chance: random.Random) -> None:
        self.chance = chance
        self.store = Store(database)
        self.kinds = every_kind(database.name)
        self.release: Release = {kind: Version(kind.name, types=kind.types, key=kind.key)
                                 for kind in self.kinds}
        self.histories = {kind: History(self.release[kind]) for kind in self.kinds}
        self.kept: dict[Kind, tuple[Version, History]] = {}  # tables for a rollback
        self.deleted: frozenset[int] = frozenset()  # captured events
        self.edits = 0
        self.counts: collections.Counter[str] = collections.Counter()
        self.hosts = [Member(program, folder / "first", database),
                      Member(program, folder / "second", database, 1 + (database.name != "sqlite"))]
        self.operator = Folder(program, folder / "operator", database)
        # Another application in the same schema, so that its run only deletes history.
        self.janitor = Folder(program, folder / "janitor", database, more=(
            f'application = "janitor", capture = {{ max_rows = {RETAINED} }},'))
        (self.janitor.folder / "handlers/idle.lua").write_text(
            'return require("moontide").listener "idle" { start = "now", on = { No = print } }')
        self.writer = Writer(self.janitor)
        self.journal = folder / "steps.log"

    def note(self, text: str) -> None:
        with open(self.journal, "a", encoding="utf-8") as journal:
            print(time.strftime("%T"), f"after event {self.writer.stored}:", text, file=journal)

    # --- judging ---------------------------------------------------------------------

    def check(self, kind: Kind, through: int) -> None:
        version, history = self.release[kind], self.histories[kind]
        tables = kind.read(self.store.query, version)
        for table, rows in tables.items():
            for fault in history.faults(rows, version.key, through):
                raise Wrong(f"{table}: {fault}")
        history.verified = through

    def check_idle(self) -> None:
        """The fault of a replay has its positions, so that the caller sees its progress."""
        for sql in ("SELECT consumer_id, sum(position) FROM CONSUMER_CHECKPOINTS"
                    " WHERE replay_through > 0 GROUP BY consumer_id",
                    "SELECT * FROM MOONTIDE_REBUILDS WHERE phase <> 'KEPT'",
                    "SELECT consumer_name, state, halt_reason FROM CONSUMERS"
                    " WHERE state <> 'RUNNING' AND consumer_name NOT LIKE '%@shadow'"):
            if rows := self.store.query(sql):
                raise Wrong(f"{sql}: {rows[0]}")
        if rows := self.store.stragglers():
            raise Wrong(f"a worker does not run the current release: {rows[0]}")

    def judge(self) -> None:
        """Waits until every consumer has applied events that were appended after this call."""
        through = self.writer.begun + 2 * CHUNK
        wait_until(lambda: self.writer.stored >= through, "the writer has appended")
        began = moved = time.monotonic()
        pending, fault = list(self.kinds), ""
        while pending:
            try:
                self.check_idle()
                while pending:
                    self.check(pending[-1], through - pending[-1].lag)
                    pending.pop()
            except Wrong as wrong:
                now = time.monotonic()
                if str(wrong) != fault:  # a slow machine may need longer, while it makes progress
                    fault, moved = str(wrong), now
                if now > min(moved + PATIENCE, began + 5 * PATIENCE):
                    raise
                time.sleep(0.1)
        for host in self.hosts:
            if host.process.poll() is not None:
                raise Wrong(host.process.story("exited by itself"))

    def attempt(self, what: str, folder: Folder, action: Callable[[], int],
                refuse: bool | None) -> bool:
        """Returns whether the action succeeded. `refuse` is None if it may do either."""
        before = self.store.snapshot() if refuse is not False else set()
        status = action()
        self.note(f"  {folder.folder.name}: {what}: exit status {status}")
        if status not in (0, *REFUSED) or refuse == (status == 0):
            raise Wrong(f"{what} exited with status {status}"
                        + (" instead of a refusal" if refuse else "") + f": {folder.said}")
        if status != 0:
            self.counts["refusals"] += 1
            self.expect_snapshot(before, f"the refused {what}")
        return status == 0

    def expect_snapshot(self, before: set[tuple[Any, ...]], what: str) -> None:
        after = self.store.snapshot()
        if after != before:
            raise Wrong(f"{what} changed {before - after} to {after - before}")

    # --- actions ---------------------------------------------------------------------

    def command(self, kind: Kind, version: Version, *options: str, refuse: bool | None = False,
                interrupt: bool = False) -> bool:
        """Runs `rebuild`, which deploys that version. The caller updates the history."""
        ways = {"--side-by-side", "--key", "--cancel", "--rollback", "--finish"} & set(options)
        words = ("rebuild", version.name, *options, *["--in-place"] * (not ways))
        release = {**self.release, kind: version}
        self.operator.save(release)
        if interrupt and refuse is False and self.chance.random() < 0.3:
            process = self.operator.start(*words)
            time.sleep(self.chance.uniform(0.005, 0.08))
            self.counts["killed commands"] += kill(process)
        if done := self.operate(*words, refuse=refuse):
            self.release = release
        return done

    def operate(self, *words: str, refuse: bool | None = False) -> bool:
        return self.attempt(" ".join(words), self.operator, lambda: self.operator.call(*words),
                            refuse)

    def deploy(self, host: Member, release: Release, how: str = "",
               refuse: bool | None = False) -> bool:
        """Gives the host those files. After a refusal, it gets working ones again."""
        how = how or self.chance.choice(["reload", "reload", "restart", "kill"])
        restarts = how in ("restart", "kill")
        if restarts:
            host.stop(how == "kill")
            self.counts["kills"] += how == "kill"
        host.save(release)
        action = (lambda: self.launch(host)) if restarts else lambda: host.call(*how.split())
        if self.attempt(how, host, action, refuse):
            host.release = release
            self.deployed(release)
            return True
        if restarts:
            host.release = self.release
        host.save(host.release)
        if restarts:
            self.attempt("start", host, host.launch, False)
        return False

    def launch(self, host: Member) -> int:
        """Stops a host whose files were refused, because it tries again, and may succeed."""
        before = self.store.current("id")
        if (status := host.launch()) not in REFUSED:
            return status
        self.counts["refused starts"] += 1
        host.stop(False)
        return status if self.store.current("id") == before else host.launch()

    def deployed(self, release: Release) -> None:
        """From now on, only this release may apply new events, on any host."""
        for kind, version in release.items():
            if version != self.release[kind]:
                if not kind.fenced:
                    wait_until(lambda: not self.store.stragglers(), "all workers have switched")
                self.histories[kind].admit(version)
                self.histories[kind].hand_over(version, self.writer.begun)
        self.release = release

    def deploy_edit(self, kind: Kind, version: Version, *options: str,
                    refuse: bool | None = False) -> bool:
        """Deploys from one host or from the operator's folder. The hosts' other files stay."""
        release = {**self.release, kind: version}
        if self.chance.random() < 0.75:
            return self.deploy(self.chance.choice(self.hosts), release,
                               " ".join(["reload", *options]) if options else "", refuse)
        self.operator.save(release)
        if done := self.operate("deploy", *options, refuse=refuse):
            self.deployed(release)
        return done

    def outdated(self) -> list[Member]:
        return [host for host in self.hosts if host.release != self.release]

    def disturb(self) -> None:
        """May kill while the work that a step has started is still running."""
        time.sleep(self.chance.uniform(0, 0.05))
        self.chance.choice([self.kill_host, self.kill_workers, lambda: True, lambda: True])()

    def rebuilt(self, kind: Kind, version: Version) -> None:
        self.histories[kind] = History(version, self.lost(kind))

    def switched(self, kind: Kind, old: Version, new: Version, history: History) -> None:
        """Runs the switch to the table with that history, and keeps the previous one."""
        previous = self.histories[kind]
        self.histories[kind] = history
        self.counts["keyed switches" if kind.keyed else "SQL switches"] += 1
        self.disturb()
        self.judge()
        # A restarted host applies the new code to the old table, if that is all that changed.
        previous.admit(old)
        if new.structure == old.structure:
            previous.admit(new)
        previous.hand_over(old, self.writer.begun)
        self.kept[kind] = old, previous

    # --- drawing ---------------------------------------------------------------------

    def lost(self, kind: Kind) -> frozenset[int]:
        return self.deleted if kind.source == "event-capture" else frozenset()

    def draw(self, fits: Callable[[Kind], bool]) -> Kind:
        return self.chance.choice([kind for kind in self.kinds if fits(kind)])

    def edited(self, kind: Kind, *edits: str, **changes: Any) -> Version:
        """The next version of the script. Hosts take a structure like that of the kept table
        for outdated scripts, so only a rollback returns to it."""
        old = self.release[kind]
        self.edits += 1
        while True:
            edit = self.chance.choice([edit for edit in edits if edit in kind.edits])
            new = dataclasses.replace(old, number=self.edits, **self.change(old, edit), **changes)
            if new.structure == old.structure and edit not in ("code", "revision", "name"):
                continue
            if (new.structure == old.structure or kind not in self.kept
                    or new.structure != self.kept[kind][0].structure):
                self.note(f"  {edit}: {new}")
                return new

    def change(self, old: Version, edit: str) -> dict[str, Any]:
        fields = dict(old.fields)
        if edit == "types":
            return {"types": tuple(sorted(self.chance.sample(TYPES, self.chance.randint(1, 3))))}
        if edit == "key":
            return {"key": self.chance.choice(KEYS)}
        if edit == "revision":
            return {"revision": old.revision + 1}
        if edit == "name":
            return {"name": f"{old.name.rstrip('0123456789')}{self.edits}"}
        if edit == "column":
            return {"fields": (*old.fields, (f"f{len(fields)}", "integer"))[:COLUMNS]}
        if edit == "fields":
            name = f"f{self.chance.randrange(3)}"
            fields[name] = self.chance.choice(["integer", "text", ""])
            return {"fields": tuple(sorted(field for field in fields.items() if field[1]))}
        return {}

    def refusal(self, kind: Kind, version: Version, in_place: bool = False) -> bool | None:
        """Whether a rebuild for that version must be refused. It may be if a removed field has
        left its column, which could be the user's."""
        old = self.release[kind]
        if self.lost(kind) or (in_place and kind.migration(old, version)):
            return True
        columns = {column for table, column, _ in self.store.columns()
                   if table == kind.table(old) and column[1:].isdigit()}
        return None if columns - set(dict(old.fields)) else False

    # --- steps -----------------------------------------------------------------------

    def edit_code(self) -> bool:
        kind = self.draw(lambda kind: True)
        self.deploy_edit(kind, self.edited(kind, "code"))
        return True

    def edit_listener(self) -> bool:
        kind = self.draw(lambda kind: not kind.rebuilds and "types" in kind.edits)
        self.deploy_edit(kind, self.edited(kind, "types"))
        self.disturb()
        return True

    def edit_listener_key(self) -> bool:
        """This is refused while the partitions are at different positions."""
        kind = self.draw(lambda kind: not kind.rebuilds and "key" in kind.edits)
        self.deploy_edit(kind, self.edited(kind, "key"), refuse=None)
        return True

    def edit_unannounced(self) -> bool:
        kind = self.draw(lambda kind: kind.rebuilds)
        version = self.edited(kind, "types", "key", "fields", "column", on_change=None)
        self.deploy_edit(kind, version, refuse=True)
        return True

    def edit_and_accept(self) -> bool:
        kind = self.draw(lambda kind: kind.rebuilds)
        self.deploy_edit(kind, self.edited(kind, "types", on_change=None), "--accept")
        self.disturb()
        return True

    def edit_and_rebuild(self) -> bool:
        kind = self.draw(lambda kind: kind.rebuilds)
        version = self.edited(kind, "types", "key", "fields", "column", on_change=None)
        if not self.command(kind, version, refuse=self.refusal(kind, version, in_place=True),
                            interrupt=True):
            self.judge()
            for sql in (migration := kind.migration(self.release[kind], version)):
                self.store.query(sql)
            self.command(kind, version, *["--force"] * (not migration), interrupt=True)
        self.rebuilt(kind, version)
        if self.chance.random() < 0.3:
            self.kill_workers()
        if self.chance.random() < 0.3:
            self.command(kind, version, "--force", *["--restart"] * self.chance.randrange(2))
        self.disturb()
        return True

    def edit_on_change(self) -> bool:
        kind = self.draw(lambda kind: kind.rebuilds)
        version = self.edited(kind, "types", "key", "fields", "column", "revision",
                              on_change="rebuild")
        if self.deploy_edit(kind, version, refuse=self.refusal(kind, version, in_place=True)):
            self.rebuilt(kind, version)
            self.disturb()
        return True

    def edit_side_by_side(self) -> bool:
        kind = self.draw(lambda kind: kind.rebuilds)
        old, on_change = self.release[kind], self.chance.choice([None, "side-by-side"])
        new = self.edited(kind, "types", "key", "fields", "column", "revision",
                          on_change=on_change)
        refuse = self.refusal(kind, new)
        if (self.deploy_edit(kind, new, refuse=refuse) if on_change
                else self.command(kind, new, "--side-by-side", refuse=refuse, interrupt=True)):
            self.switched(kind, old, new, History(new))
            before = self.store.snapshot()
            self.command(kind, new, "--side-by-side")
            self.expect_snapshot(before, "repeating --side-by-side")
        return True

    def rename(self) -> bool:
        """Without renamed_from, a new name on the same table would double its rows."""
        kind = self.draw(lambda kind: "name" in kind.edits)
        old = self.release[kind]
        version = self.edited(kind, "name", renamed_from=(*old.renamed_from, old.name))
        if kind.rebuilds and kind.table(version) == kind.table(old) and self.chance.random() < 0.3:
            self.deploy_edit(kind, dataclasses.replace(version, renamed_from=()), refuse=True)
        self.deploy_edit(kind, version, refuse=False)
        self.kept.pop(kind, None)
        self.disturb()
        return True

    def rebuild(self) -> bool:
        kind = self.draw(lambda kind: kind.rebuilds)
        version = self.release[kind]
        options = self.chance.choice(["", "--wait", "--force", "--restart"]).split()
        if self.command(kind, version, *options, interrupt=True,
                        refuse=bool(self.lost(kind)) and "--force" not in options):
            self.rebuilt(kind, version)
            self.disturb()
        return True

    def rebuild_key(self) -> bool:
        kind = self.draw(lambda kind: kind.keyed)
        version = self.release[kind]
        keys = [key_of(self.chance.randrange(HISTORY), version.key)
                for _ in range(self.chance.choice([1, 5]))]
        options = [word for key in keys for word in ("--key", key)]
        if self.command(kind, version, *options, refuse=bool(self.lost(kind))):
            for key in keys:
                self.histories[kind].rebuild_key(key, version)
        return True

    def rebuild_reader(self) -> bool:
        """Rebuilds the reader that retracts states, while its topic is being compacted."""
        words = self.chance.choice(["--restart --in-place",
                                    f"--key {self.chance.randrange(7)}"]).split()
        self.operator.save(self.release)
        self.operate("rebuild", "buckets", *words)
        self.disturb()
        return True

    def rebuild_side_by_side(self) -> bool:
        kind = self.draw(lambda kind: kind.rebuilds)
        version = self.release[kind]
        if self.command(kind, version, "--side-by-side", "--restart",
                        refuse=self.refusal(kind, version)):
            self.switched(kind, version, version, History(version))
        return True

    def cancel(self) -> bool:
        """The new version fails on some old events, so the tables never switch."""
        kind = self.draw(lambda kind: kind.rebuilds)
        former = self.release
        version = self.edited(kind, "types", "key", "fields", "column", on_change=None,
                              fails_on=range(HISTORY - len(TYPES), HISTORY))
        if self.command(kind, version, "--side-by-side", refuse=self.refusal(kind, version)):
            self.kept.pop(kind, None)
            self.disturb()
            self.command(kind, version, refuse=True)
            self.command(kind, version, "--cancel")
            self.operate("rollback")
            self.release = former
        return True

    def roll_back(self) -> bool:
        kind = self.draw(lambda kind: kind in self.kept if self.kept else kind.rebuilds)
        old = self.release[kind]
        if kind not in self.kept:
            self.command(kind, old, "--rollback", refuse=True)
            return True
        version, history = self.kept[kind]
        options = ["--deploy"] * (self.store.current("origin") == "rollback")
        # With equal structures, the command may not recognize the scripts as the previous ones.
        if self.command(kind, version, "--rollback", *options,
                        refuse=None if version.structure == old.structure else False):
            self.counts["rollbacks"] += 1
            self.switched(kind, old, version, history)
        return True

    def finish(self) -> bool:
        if not self.kept:
            return False
        kind = self.draw(lambda kind: kind in self.kept)
        self.command(kind, self.release[kind], "--cancel", refuse=True)
        self.command(kind, self.release[kind], "--finish")
        del self.kept[kind]
        return True

    def go_back(self) -> bool:
        """Returns to an outdated host's files. After most edits, that would be refused,
        so it may first deploy an edit that allows it."""
        def is_blocked(kind: Kind, old: Version) -> bool:
            new = self.release[kind]
            return (old.key, old.name) != (new.key, new.name) or kind.rebuilds and (
                (old.structure, old.revision) != (new.structure, new.revision)
                or (old != new and kind in self.kept))

        while not (hosts := [host for host in self.outdated()
                             if not any(is_blocked(*pair) for pair in host.release.items())]):
            self.upgrade()
            self.chance.choice([self.edit_code, self.edit_listener])()
            self.judge()
        host = hosts[0]
        host.stop(self.chance.random() < 0.5)
        self.attempt("start", host, host.launch, False)
        # A start deploys earlier files only if no host has the current ones.
        return self.deploy(host, host.release, "reload --accept")

    def upgrade(self) -> bool:
        return any([self.deploy(host, self.release) for host in self.outdated()])

    def delete_history(self) -> bool:
        # The first steps need a complete topic, to rebuild its reader without --force.
        if self.edits < len(STEPS) // 2:
            return False
        self.janitor.run("run", "--until-idle")
        self.judge()
        relayed = min(history.verified for history in self.histories.values())
        self.deleted = frozenset(range(1, relayed + 1)) - {
            json.loads(payload)["n"]
            for payload, in self.store.query("SELECT payload FROM EVENT_CAPTURE_RECORDS")}
        return True

    def kill_host(self) -> bool:
        return self.deploy(self.chance.choice(self.hosts), self.release, "kill")

    def kill_workers(self) -> bool:
        host = self.chance.choice(self.hosts)
        self.note(f"  {host.folder.name}: kill the workers")
        host.kill_workers()
        self.counts["kills"] += 1
        return True

    # --- the run ---------------------------------------------------------------------

    def start(self) -> None:
        self.janitor.run("run", "--until-idle")
        self.writer.append(HISTORY)
        for host in self.hosts:
            host.release = self.release
            host.save(self.release)
            self.attempt("start", host, host.launch, False)
        for kind, version in self.release.items():
            for sql in kind.user_objects(version):
                self.store.query(sql)
        self.writer.hurry()
        self.writer.start()
        self.judge()

    def deck(self) -> Iterator[str]:
        """Shuffles all steps again and again, so that a run cannot miss one by chance."""
        while True:
            yield from self.chance.sample(list(STEPS), sum(STEPS.values()),
                                          counts=list(STEPS.values()))

    def run(self, rule: Rule, steps: int) -> None:
        done: collections.Counter[str] = collections.Counter()
        step, problem, deck = "start", "", self.deck()
        try:
            self.start()
            while done.total() < steps:
                step = next(deck)
                self.note(f"step {done.total() + 1}: {step}")
                self.writer.hurry()
                if getattr(self, step)():
                    self.judge()
                    done[step] += 1
        except Wrong as wrong:
            problem = f"step {done.total() + 1}, {step}: {wrong}; see {self.journal}"
        self.writer.end.set()
        self.writer.join(DEADLINE)
        if not problem:
            WITNESSES.catch_up(self.store.query)
            WITNESSES.judge(rule, self.store.query)
        self.store.close()
        rule("every change succeeded with right data, or was refused and changed nothing",
             not problem, problem or f"{done.total()} steps, {self.writer.stored} events, "
             + ", ".join(f"{count} {what}" for what, count in sorted(self.counts.items())))
        if not problem and steps >= 5 * len(STEPS):
            rule("every kind of step occurred", set(done) == set(STEPS) and bool(self.deleted)
                 and self.counts["rollbacks"] > 0, str(dict(done)))
        codes = [end_well(host.process) for host in self.hosts]
        rule("hosts exit with status 0", codes == [0, 0], str(codes))


def run(rule: Rule, program: pathlib.Path, folder: pathlib.Path, database: Any,
        chance: random.Random, steps: int) -> None:
    Campaign(program, folder, database, chance).run(rule, steps)
