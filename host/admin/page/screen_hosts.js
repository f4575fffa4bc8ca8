import { errorText } from "./code.js";
import { h } from "./dom.js";
import { time } from "./format.js";
import { badge, empty, heading, link, panel, table } from "./widgets.js";

/** @param {Context} context */
export function hosts({ status }) {
  const leases = status.consumers.flatMap(({ name, owners }) => owners.map((owner) => ({ name, ...owner })));
  return [
    heading("Hosts", "The hosts on this database and the partitions that their workers own"),
    panel("Hosts", table(status.scripts, (s) => s.host, {
      "Host": (s) => s.host,
      "Script version": (s) => h("code", {}, s.version.slice(0, 8)),
      "Loaded": (s) => time(s.since),
      "Changes": (s) => h("span", { class: "wrap" }, s.changes),
      "Refused reload": (s) => errorText(s.error),
    }) ?? empty("No hosts", "A host appears here after it has loaded its scripts.")),
    [...Map.groupBy(leases, (lease) => lease.instance)].map(([instance, owned]) =>
      panel(`Worker ${instance.slice(-8)} on ${owned[0].host ?? "an unknown host"}`, table(owned, (o) => o.name, {
        Consumer: ({ name }) => link(name, "consumers", { name }),
        Lease: (o) => badge(o.live ? "live" : "expired"),
        Partitions: (o) => h("span", { class: "wrap" }, o.partitions.join(", ")),
      }))),
  ];
}
