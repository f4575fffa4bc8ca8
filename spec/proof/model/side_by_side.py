"""The two versions of a projection in a side-by-side rebuild (docs/reference/rules/rebuilds.md)."""

from typing import TYPE_CHECKING

from consumers import Event, Model, Step
from facts import Facts, Undefined
from state import World

if TYPE_CHECKING:
    from projections import Projection, ProjectionModel

SHADOW = "@shadow"
START = {"side_by_side": True, "restart": True}


class Versions(Model):
    """Each version has its own world, because the old one can keep the old scripts."""

    def __init__(self, projection: "Projection", world: World) -> None:
        super().__init__(projection, world)
        self.projection = projection
        self.live = self.second = projection.version_model(World(world.dialect, world.words))
        self.phase = ""
        self.replay_end = 0
        self.switched = False
        self.automatic = False  # on_change has started the rebuild
        self.can_return = False  # the state of the kept version is defined
        self.awaits_reset = False  # it is halted until on_change has rebuilt it in place

    def current_name(self) -> str:
        return self.projection.name_in(self.world.version)

    def running(self) -> list["ProjectionModel"]:
        return [self.live, self.second] if self.phase == "BUILDING" else [self.live]

    def receive(self, event: Event) -> None:
        self.live.receive(event)

    def begin(self) -> None:
        self.second = self.projection.version_model(
            World(self.world.dialect, self.world.words, version=self.world.version))
        self.second.topic = self.live.topic
        self.second.replay_skips = self.live.replay_skips
        self.second.left_out = set(self.live.replay_skips)
        self.phase, self.replay_end, self.switched = "BUILDING", len(self.live.topic), False

    def end(self) -> list[Step]:
        option = "cancel" if self.phase == "BUILDING" else "finish"
        self.phase = ""
        return self.request("rebuild", self.current_name(), {option: True})

    def run(self) -> list[Event]:
        live, shadow, self.awaits_reset = self.live, self.second, False
        applied, was_plain = live.applied(), not live.entries and live.is_running()
        was_halted, start = shadow.is_halted(), shadow.position
        failed = {entry.position for entry in live.entries}
        readable = self.world.readable
        for name in [name for name in readable if name[0] == self.name]:
            del readable[name]
        for version in self.running():
            version.world.now = self.world.now
            version.run()
            for name, totals in version.world.readable.items():
                readable[name] = readable.get(name, [None] * (self.phase == "BUILDING")) + totals
        if self.phase != "BUILDING":
            return []
        undelivered = {entry.position for entry in shadow.entries}
        if was_halted or undelivered & applied or any(
                start <= entry.position < self.replay_end for entry in shadow.halted()):
            return []
        # The switch can come before or after the messages that follow the replay.
        if shadow.is_halted() or undelivered & live.applied() or live.paused and (
                start > 0 or len(live.topic) > self.replay_end):
            raise Undefined
        stays = failed & {entry.position for entry in live.entries}
        if (failed or live.entries) and not stays:
            raise Undefined  # a version is kept only if it has no failed message at the switch
        self.can_return = was_plain and not live.entries
        self.live, self.second, shadow.paused = shadow, live, live.paused
        self.phase, self.automatic, self.switched = "" if live.entries else "KEPT", False, True
        return []

    def before(self, tick: str) -> list[Step]:
        """Other scripts may abandon a rebuild, and a rename is refused during one."""
        change = self.projection.change
        if tick == "deploy" and (self.phase == "BUILDING" and change != "side-by-side"
                                 or self.phase and change == "rename"):
            return self.end()
        return []

    def after_run(self) -> list[Step]:
        return [["await_switch", self.current_name()]] if self.switched else []

    def restart(self) -> None:
        for version in self.running():
            version.world.version = self.world.version
        self.live.restart()  # a halted shadow waits for `resume`

    def deploy(self) -> None:
        if self.projection.change == "side-by-side":
            self.begin()
            self.automatic = True
            if self.live.is_halted():  # the fix takes effect at once
                self.live.world.version = self.world.version
                self.live.deploy()
        else:
            self.live.world.version = self.world.version
            self.live.deploy()
            self.awaits_reset = self.projection.change == "rebuild"

    def act(self, action: str, key: str) -> list[Step]:
        """An operator's skip applies to both versions."""
        versions = [self.live, self.second] if self.phase else []
        before = [set(version.skipped) for version in versions]
        steps = self.act_on_version(action, key)
        for version, other, earlier in zip(versions, reversed(versions), before):
            other.left_out |= (skips := version.skipped - earlier)
            other.entries = [entry for entry in other.entries
                             if (entry.position, entry.key) not in skips]
        return steps

    def act_on_version(self, action: str, key: str) -> list[Step]:
        name, building = self.current_name(), self.phase == "BUILDING"
        if self.awaits_reset and action == "pause":
            return []
        if action == "side by side":
            self.begin()
            return self.request("rebuild", name, START)
        if action == "end" and self.phase and not self.automatic:
            return self.end()
        if action == "rollback" and self.phase == "KEPT" and self.can_return:
            if self.world.version > 0:  # it needs the previous scripts
                return []
            self.phase, self.replay_end, self.switched = "BUILDING", 0, False
            return self.request("rebuild", name, {"rollback": True})
        if building and action.startswith("rebuild"):
            return []
        if building and action.startswith("shadow "):
            return self.second.operate(name + SHADOW, action.removeprefix("shadow "), key)
        return self.live.act(action, key)

    def predict(self, facts: Facts) -> None:
        self.live.predict(facts)
        facts[self.name, "phase", ""] = self.phase
        if self.phase == "BUILDING":
            self.second.predict_failures(self.name + SHADOW, facts)
