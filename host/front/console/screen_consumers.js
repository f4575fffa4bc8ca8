import { action } from "./actions.js";
import { activityPanels } from "./activity.js";
import { get } from "./api.js";
import { chart } from "./charts.js";
import { failingLine, sourceLink } from "./code.js";
import { h } from "./dom.js";
import { explain, failureText } from "./explain.js";
import { filters } from "./filters.js";
import { count, duration, plural, rate, sum, time, words } from "./format.js";
import { rateOf } from "./history.js";
import { problemRows, ranked } from "./problems.js";
import { causes } from "./screen_dead_letters.js";
import { badge, columns, empty, facts, heading, link, muted, notice, panel, sentence, table } from "./widgets.js";

/** Messages that wait for an earlier message of their key. @param {Api.Consumer} consumer */
const waiting = (consumer) => sum(Object.values(consumer.undelivered)) - consumer.failed_messages;

/** @param {Api.Consumer} consumer */
const failedOf = (consumer) => [link(count(consumer.failed_messages), "dead-letters", { consumer: consumer.name }),
  waiting(consumer) > 0 && muted(` + ${count(waiting(consumer))} waiting`)];

/** Halted consumers come first. Lag is ignored, so that rows keep their place between refreshes. @param {Api.Consumer[]} list */
export function byUrgency(list) {
  /** @param {Api.Consumer} c */
  const rank = (c) => c.state === "HALTED" ? 0 : c.failed_messages > 0 ? 1 : c.state !== "RUNNING" ? 2 : 3;
  return list.toSorted((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name));
}

/** @param {Api.Consumer} consumer */
const lagOf = ({ lag }) => lag && [lag.estimated && "~", count(lag.messages), lag.messages > 0 && muted(` · ${duration(lag.seconds)}`)];

/** @param {Api.Consumer} consumer */
const progress = ({ replay }) => replay && h("progress", { max: 100, value: replay.percent, "aria-label": "Replay" });

/** @param {Api.Consumer[]} list */
export const consumerTable = (list) => table(list, (c) => `${c.type} ${c.name} ${c.source}`, {
  Consumer: (c) => link(c.name, "consumers", { name: c.name }),
  Kind: (c) => muted(words(c.type)),
  State: (c) => [badge(c.state), progress(c)],
  Lag: lagOf,
  Rate: (c) => rate(rateOf("consumer", c.name)),
  Failed: (c) => c.failed_messages + waiting(c) > 0 ? failedOf(c) : null,
  Error: (c) => failureText(c.last_error?.reason),
}) ?? empty("No consumers", "Projections, listeners, sagas and routes appear here.");

/** @param {Api.Consumer} c @param {boolean} projection */
function controls({ name: consumer, state, halt_reason: halt }, projection) {
  const resume = "consumers/{consumer}/resume", rebuild = "consumers/{consumer}/rebuild";
  return [
    state === "RUNNING" && action("Pause", "consumers/{consumer}/pause", { consumer }),
    ["PAUSED", "HALTED"].includes(state) && action("Resume", resume, { consumer }),
    halt === "APPLY_ERROR" && action("Skip and resume", resume, { consumer, past: true },
      `The messages that halted ${consumer} will never be applied.`),
    halt && halt !== "APPLY_ERROR" && action("Accept and resume", resume, { consumer, accept: true },
      `${consumer} keeps its data, although a changed declaration or missing history may make that data wrong.`),
    state === "REBUILDING" && action("Cancel rebuild", rebuild, { consumer, cancel: true }),
    projection && action("Rebuild", rebuild, { consumer },
      `${consumer} replays its topic. Unless it can fill a second table, its data is incomplete meanwhile.`),
  ];
}

/** @param {Api.Consumer} consumer */
async function partitions({ name, owners }) {
  const { checkpoints } = await get("consumers/{consumer}/checkpoints", { consumer: name });
  return panel("Partitions", h("ol", { class: "partitions" }, checkpoints.map((position, number) => {
    const owner = owners.find((o) => o.live && o.partitions.includes(number));
    return h("li", { class: owner ? "good" : "plain" }, muted(`#${number} `), count(position),
      h("small", { title: owner?.host ?? undefined }, owner ? owner.host : "no owner"));
  })), muted("Saved checkpoint and owner"));
}

/** @param {string} name @param {Api.Declaration | undefined} declared @param {boolean} sample */
async function detail(name, declared, sample) {
  const status = await get("consumers/{consumer}", { consumer: name, sample });
  const { consumers: found, problems, notes } = status;
  const c = found.find(({ source }) => source === declared?.source) ?? found[0];
  return [
    heading([name, badge(c.state)], [words(c.type), " of ", ...(c.sources?.map((s) => s.name) ?? [c.source])
      .flatMap((topic, i) => [i ? ", " : "", link(topic, "events", { topic })])],
      controls(c, !!declared?.kind.endsWith("projection"))),
    problems.length > 0 && panel("Problems", await problemRows(ranked(status), status)),
    notes.map((text, i) => notice("info", h("span", {}, sentence(text), " ", explain(status.note_codes[i])))),
    c.replay && panel("Rebuild", h("div", { class: "padded" }, progress(c)),
      muted(`${c.replay.percent}% · position ${count(c.replay.position)} of ${count(c.replay.through)}`)),
    facts({
      "Position": count(c.position), "Lag": lagOf(c) ?? "–", "Rate": rate(rateOf("consumer", name)),
      "Failed messages": failedOf(c),
    }, "tiles"),
    c.failed_messages > 0 && [await causes(name), await failingLine(c.last_error?.reason)],
    activityPanels(status.activity),
    columns(chart("Positions per second", "consumer", name), chart("Lag in messages", "lag", name),
      chart("Failed messages", "failed", name)),
    declared && [await partitions(c), panel("Declaration", facts({
      "Script": sourceLink(declared),
      "Event types": declared.types?.join(", ") || "all",
      "Last state change": time(c.state_since),
    }), link("Flow", "flow", { focus: `${declared.kind} ${name}` }),
    declared.kind === "projection" && link("Read models", "read-models", { projection: name }),
    declared.kind === "saga" && link("Sagas", "sagas", { type: name }))],
  ];
}

/** @param {Context} context */
export function consumers({ query, sample, status, declarations }) {
  if (query.name) return detail(query.name, declarations.find((d) => d.source && d.name === query.name), sample);
  const shown = status.consumers.filter((c) => c.name.includes(query.search ?? "") && c.state === (query.state ?? c.state));
  return [
    heading("Consumers", "Projections, listeners, sagas and routes"),
    filters("consumers", query, { search: "Part of a name", state: ["", "RUNNING", "PAUSED", "HALTED", "REBUILDING"] }),
    panel("Consumers", consumerTable(byUrgency(shown)), muted(plural(shown.length, "consumer"))),
    activityPanels(status.activity?.filter((a) => a.consumer.includes(query.search ?? ""))),
  ];
}
