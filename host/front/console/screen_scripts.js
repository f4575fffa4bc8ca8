import { action, details } from "./actions.js";
import { get } from "./api.js";
import { difference, listing } from "./code.js";
import { h } from "./dom.js";
import { time } from "./format.js";
import { limitOf, pager } from "./list.js";
import { digest, hostsPanel } from "./screen_hosts.js";
import { badge, buttons, empty, heading, href, link, muted, panel, table } from "./widgets.js";

const SCREEN = "scripts";
const CHANGES_SHOWN = 200; // characters

/** @param {Api.Deployment} entry */
const links = ({ deployment: release, stored }) => stored
  ? buttons(link("Files", SCREEN, { release }), link("Difference", SCREEN, { release, show: "diff" }))
  : muted("no longer stored");

/** @param {Context} context */
async function history({ query, status }) {
  const { releases, next } = await get("releases", { limit: limitOf(query), before: query.cursor });
  return [
    heading("Scripts", "The releases that were deployed, and the files of each host", action("Reload", "scripts/reload", {})),
    hostsPanel(status),
    panel("Deployments", [table(releases, (entry) => String(entry.deployment), {
      "Deployment": (entry) => [`${entry.deployment} `, entry.current && badge("current")],
      "Release": (entry) => digest(entry.release),
      "Deployed": (entry) => time(entry.deployed_at),
      "By": (entry) => `${entry.origin} on ${entry.machine}`,
      "Changes": ({ changes }) => changes.length > CHANGES_SHOWN
        ? details("Show changes", () => h("p", {}, changes)) : h("span", { class: "wrap" }, changes),
      "Text": links,
    }), pager(SCREEN, query, next === null ? null : String(next))]),
  ];
}

/** @param {Api.Deployment} entry */
const releaseHeading = (entry) => heading(["Release ", digest(entry.release)],
  [`Deployment ${entry.deployment}, by ${entry.origin} on ${entry.machine}, `, time(entry.deployed_at), " ",
    entry.current && badge("current")], links(entry), link("All releases", SCREEN));

/** @param {string} release @param {Query} query */
async function files(release, query) {
  const entry = await get("releases/{release}", { release });
  const file = query.file ?? entry.files[0]?.name;
  const shown = file && (await get("releases/{release}", { release, file })).files.find(({ name }) => name === file);
  return [
    releaseHeading(entry),
    shown ? h("div", { class: "files" },
      panel("Files", h("nav", { "aria-label": "Script files" }, entry.files.map(({ name }) =>
        h("a", { href: href(SCREEN, { release, file: name }), "aria-current": name === file }, name)))),
      panel(shown.name, listing(shown.text ?? "", Number(query.line) || 0)))
      : empty("No scripts", "This release has no files."),
  ];
}

/** @param {string} release */
async function changes(release) {
  const entry = await get("releases/{release}/diff", { release });
  return [
    releaseHeading(entry),
    h("p", {}, entry.previous ? ["The difference from release ", digest(entry.previous.release)] : "The first release"),
    entry.files.length ? entry.files.map(({ name, change, diff }) => panel(name, difference(diff), badge(change)))
      : empty("No file differs", "The releases differ only in their settings."),
  ];
}

/** A link to a line names no release, and means the current one. @param {Context} context */
export function scripts(context) {
  const { query, status } = context;
  if (!query.release && !query.file) return history(context);
  const release = query.release ?? String(status.release?.deployment);
  return query.show === "diff" ? changes(release) : files(release, query);
}
