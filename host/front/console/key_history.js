// The history of one read model, as a timeline with the newest event first.
import { details } from "./actions.js";
import { ApiError, get } from "./api.js";
import { json, preview } from "./code.js";
import { h } from "./dom.js";
import { failureText } from "./explain.js";
import { filters } from "./filters.js";
import { count, time } from "./format.js";
import { limitOf } from "./list.js";
import { inspect } from "./screen_events.js";
import { badge, buttons, empty, heading, link, muted, notice, panel } from "./widgets.js";

const SCREEN = "read-models";
const REST_FACTOR = 20; // A replay can scan a whole topic, so a slow one is repeated less often.

/** @type {Record<string, string>} */
const TONES = { created: "good", changed: "info", deleted: "warn", failed: "bad", undelivered: "bad" };

/** @type {{id: string, until: number, page: Api.KeyHistory} | undefined} */
let recent;

/** @param {Api.Args} args */
async function read(args) {
  const id = JSON.stringify(args), began = performance.now();
  if (recent?.id === id && began < recent.until) return recent.page;
  const page = await get("read-models/{projection}/{key}/history", args), now = performance.now();
  recent = { id, page, until: now + (now - began) * REST_FACTOR };
  return page;
}

/** @param {string} topic @param {number} position */
const positionLink = (topic, position) => link(`position ${count(position)}`, "events", { topic, position });

/** @param {Api.Change} change */
const changeRow = (change) => h("div", {}, h("dt", {}, h("code", {}, change.path || "(whole state)")), h("dd", {},
  "before" in change && h("del", {}, preview(change.before)),
  "before" in change && "after" in change && muted("→"),
  "after" in change && h("ins", {}, preview(change.after))));

/** @param {Api.HistoryEntry} entry @param {string} topic @param {Query} fixed */
function item({ event, outcome, pending, status, reason, changes }, topic, fixed) {
  const tone = status === "WAITING" ? "warn" : TONES[outcome] ?? "plain";
  return h("li", { class: tone, "data-key": String(event.position) },
    buttons(details(event.type, () => inspect(topic, event)),
      status ? badge(status) : h("span", { class: `badge ${tone}` }, outcome), pending && muted("not applied yet"),
      positionLink(topic, event.position), time(event.occurred_at),
      link("State here", SCREEN, { ...fixed, at: String(event.position) })),
    failureText(reason), changes.length > 0 && h("dl", { class: "changes" }, changes.map(changeRow)));
}

/** @param {Api.KeyHistory} page @param {Query} query @param {Query} fixed */
function results({ entries, state, position, topic, earlier, more, notes }, query, fixed) {
  const { limit, at } = query, first = entries[0]?.event.position;
  return [
    notes.map((note) => notice("warn", note)),
    h("div", { class: "columns", "data-key": "columns" },
      panel("Timeline", [
        entries.length > 0 ? h("ol", { class: "timeline" }, entries.toReversed().map((entry) => item(entry, topic, fixed)))
          : empty("No events", "The projection has no events for this key up to this point."),
        earlier && first && h("div", { class: "bar pager" },
          link("Older events", SCREEN, { ...fixed, limit, at: String(BigInt(String(first)) - 1n) })),
      ], more && link("Newer events", SCREEN, { ...fixed, limit, at, after: String(position) }),
      at && link("Newest events", SCREEN, { ...fixed, limit })),
      panel("State", state === null ? empty("No read model", "It was deleted, or it did not exist yet.") : json(state),
        position > 0 && [muted("after"), positionLink(topic, position)])),
  ];
}

/** @param {string} projection @param {string} key @param {Query} query */
export async function keyHistory(projection, key, query) {
  const { at, after } = query, fixed = { projection, history: key };
  /** @param {unknown} error */
  function refused(error) {
    if (error instanceof ApiError && [400, 409].includes(error.code)) return notice("bad", error.message);
    throw error;
  }
  return [
    heading(key, ["History in ", link(projection, SCREEN, { projection }), ", replayed with the current handlers"],
      link("Stored read model", SCREEN, { projection, key })),
    filters(SCREEN, query, { at: "Position, 2h, or a date" }, fixed),
    // A note names lost messages, so the console can show the remaining ones.
    await read({ projection, key, at, after, last: true, partial: true, limit: limitOf(query) })
      .then((page) => results(page, query, fixed), refused),
  ];
}
