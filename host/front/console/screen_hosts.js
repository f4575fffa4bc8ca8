import { details } from "./actions.js";
import { errorText } from "./code.js";
import { h } from "./dom.js";
import { time } from "./format.js";
import { badge, empty, heading, link, panel, table } from "./widgets.js";

const CHANGES_SHOWN = 200; // characters

/** Writes ascending numbers like "0–3, 8". @param {number[]} numbers */
const ranges = (numbers) => [...Map.groupBy(numbers, (n, i) => n - i).values()]
  .map((run) => run.length > 1 ? `${run[0]}–${run.at(-1)}` : run[0]).join(", ");

/** @param {Context} context */
export function hosts({ status }) {
  const leases = status.consumers.flatMap(({ name, owners }) => owners.map((owner) => ({ name, ...owner })));
  return [
    heading("Hosts", "The hosts on this database and the partitions that their workers own"),
    panel("Hosts", table(status.scripts, (s) => s.host, {
      "Host": (s) => s.host,
      "Script version": (s) => h("code", {}, s.version.slice(0, 8)),
      "Loaded": (s) => time(s.since),
      "Changes": (s) => s.changes.length > CHANGES_SHOWN
        ? details("Show changes", () => h("p", {}, s.changes)) : h("span", { class: "wrap" }, s.changes),
      "Refused reload": (s) => errorText(s.error),
    }) ?? empty("No hosts", "A host appears here after it has loaded its scripts.")),
    leases.length > 0 && panel("Workers", table([...Map.groupBy(leases, (lease) => lease.instance)], ([instance]) => instance, {
      Worker: ([instance]) => h("code", {}, instance.slice(-8)),
      Host: ([, owned]) => owned[0].host,
      Leases: ([, owned]) => badge(owned.every((o) => o.live) ? "live" : "expired"),
      Partitions: ([, owned]) => [...Map.groupBy(owned, (o) => `${ranges(o.partitions)}${o.live ? "" : " (expired)"}`)]
        .map(([partitions, group]) => h("p", { class: "wrap" }, `${partitions} of `,
          group.map(({ name }, i) => [i ? ", " : "", link(name, "consumers", { name })]))),
    })),
  ];
}
