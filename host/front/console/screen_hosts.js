import { errorText } from "./code.js";
import { h } from "./dom.js";
import { time } from "./format.js";
import { badge, empty, heading, link, panel, table } from "./widgets.js";

/** @param {string} release */
export const digest = (release) => h("code", {}, release.slice(0, 8));

/** @param {Api.Status} status */
export const hostsPanel = ({ scripts, release }) => panel("Hosts", table(scripts, (s) => s.id, {
  Host: (s) => s.host,
  State: (s) => badge(s.standby === null ? "running" : "standby"),
  Release: (s) => digest(s.version),
  Since: (s) => time(s.since),
  Files: (s) => [s.files === null ? "none" : s.files === release?.digest ? "current" : digest(s.files), " ",
    s.error !== null ? badge("refused") : s.edited && badge("awaits reload")],
  Problem: (s) => (s.standby ?? s.error) && [errorText(s.standby), errorText(s.error)],
}) ?? empty("No hosts", "A host appears here while it runs."));

/** Writes ascending numbers like "0–3, 8". @param {number[]} numbers */
const ranges = (numbers) => [...Map.groupBy(numbers, (n, i) => n - i).values()]
  .map((run) => run.length > 1 ? `${run[0]}–${run.at(-1)}` : run[0]).join(", ");

/** @param {Context} context */
export function hosts({ status }) {
  const leases = status.consumers.flatMap(({ name, owners }) => owners.map((owner) => ({ name, ...owner })));
  return [
    heading("Hosts", "The hosts on this database and the partitions that their workers own"),
    hostsPanel(status),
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
