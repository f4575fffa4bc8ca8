"""Compares two histories of deployments, stage by stage."""

import dataclasses
from collections.abc import Mapping

import rows
from case import Difference

SEVERITY = ["allow", "warn", "rebuild", "accept", "halt", "refuse"]


@dataclasses.dataclass
class Stage:
    # The verdict and the messages of each subject. Their wording is shown, but not compared.
    verdicts: dict[str, tuple[str, list[str]]] = dataclasses.field(default_factory=dict)
    rows: dict[str, list[str]] = dataclasses.field(default_factory=dict)
    decisive: bool = False  # whether later stages depend on these verdicts

    def add(self, subject: str, verdict: str, message: str) -> None:
        if verdict != "allow":
            worst, messages = self.verdicts.get(subject, (verdict, []))
            self.verdicts[subject] = max(worst, verdict, key=SEVERITY.index), [*messages, message]

    def weight(self, subject: str) -> tuple[int, int]:
        verdict, messages = self.verdicts.get(subject, ("allow", []))
        return SEVERITY.index(verdict), len(messages)

    def shown(self, subject: str) -> str:
        verdict, messages = self.verdicts.get(subject, ("allow", []))
        return verdict + "".join(f" ({message})" for message in messages)


def worse(former: Mapping[str, Stage], new: Mapping[str, Stage]) -> list[Difference]:
    """Stops where the databases diverge, for better or worse: later verdicts have other causes."""
    found: list[Difference] = []
    for name, before in former.items():
        if name not in new:
            return [*found, Difference(name, "reached", "not reached")]
        after = new[name]
        changed = [subject for subject in before.verdicts | after.verdicts
                   if before.weight(subject) != after.weight(subject)]
        found += [Difference(f"{name}, {subject}", before.shown(subject), after.shown(subject))
                  for subject in changed if after.weight(subject) > before.weight(subject)]
        found += [dataclasses.replace(item, subject=f"{name}, {item.subject}")
                  for item in rows.differences(before.rows, after.rows)]
        if before.rows != after.rows or changed and before.decisive:
            break
    # Warnings come last, because only the first differences are printed.
    return sorted(found, key=lambda item: str(item.new).startswith("warn"))
