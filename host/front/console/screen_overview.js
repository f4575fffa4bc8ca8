import { chart } from "./charts.js";
import { h } from "./dom.js";
import { explain } from "./explain.js";
import { count, plural, rate, sum } from "./format.js";
import { rateOf, samples } from "./history.js";
import { isPartial, unlessUnread } from "./partial.js";
import { problemRows, ranked } from "./problems.js";
import { byUrgency, consumerTable } from "./screen_consumers.js";
import { topicLink } from "./screen_events.js";
import { columns, facts, heading, link, muted, panel, sentence, table } from "./widgets.js";

const PROBLEMS_SHOWN = 12;
const CONSUMERS_SHOWN = 8;

/** @param {Api.Status} status @param {boolean} all */
async function problemPanel(status, all) {
  const problems = ranked(status), shown = all ? problems : problems.slice(0, PROBLEMS_SHOWN);
  return panel("Problems", problems.length ? [await problemRows(shown, status), shown.length < problems.length &&
    h("div", { class: "bar pager" }, link(`Show all ${count(problems.length)} problems`, "", { problems: "all" }))]
    : h("p", { class: "padded" }, "No problems."), problems.length > 1 && muted("The most urgent first"));
}

/** @param {() => Child} read */
const figure = (read) => unlessUnread(read, muted("unknown"));

/** @param {Api.Status} status */
function largestLag(status) {
  const { consumers } = status;
  return isPartial(status) && consumers.some((c) => c.declared && !c.lag) ? muted("unknown")
    : link(count(Math.max(0, ...consumers.map((c) => c.lag?.messages ?? 0))), "consumers");
}

/** @param {Api.Status} status */
const consumerPanel = ({ consumers }) => panel("Consumers", consumerTable(byUrgency(consumers).slice(0, CONSUMERS_SHOWN)),
  consumers.length > CONSUMERS_SHOWN && link(`All ${count(consumers.length)} consumers`, "consumers"));

/** @param {Api.Status} status */
const topicPanel = ({ topics }) => panel("Topics", table(topics, (t) => t.name, {
  "Topic": (t) => topicLink(t.name),
  "Last position": (t) => t.end === null ? null : count(t.end),
  "Readable through": (t) => [t.mark !== null && count(t.mark), t.held && h("span", { class: "wrap muted" }, t.held)],
  "Rate": (t) => rate(rateOf("topic", t.name)),
}));

/** @param {Api.Status} status */
const running = ({ consumers }) =>
  `${consumers.filter((c) => c.state === "RUNNING").length} of ${plural(consumers.length, "consumer")} running`;

/** @param {Context} context */
export async function overview({ query, status }) {
  const { problems, notes, streams, archives } = status;
  const toProblems = () => document.querySelector("[aria-label=Problems]")?.scrollIntoView();
  return [
    heading("Overview", unlessUnread(() => running(status), "The consumers are unknown")),
    facts({
      "Problems": h("button", { class: `link figure ${problems.length ? "bad" : "good"}`, onclick: toProblems }, count(problems.length)),
      "Appended": figure(() => rate(samples.length > 1 ? sum(status.topics.map((t) => rateOf("topic", t.name) ?? 0)) : undefined)),
      "Largest lag": figure(() => largestLag(status)),
      "Failed messages": figure(() => link(count(sum(status.consumers.map((c) => c.failed_messages))), "dead-letters")),
      "Outbox pending": figure(() => link(count(sum(status.outbox.map((o) => o.pending))), "outbox", { status: "pending" })),
      "Jobs pending": figure(() => link(count(sum(status.jobs.map((j) => j.pending))), "jobs", { status: "pending" })),
    }, "tiles"),
    columns(chart("Appended per second", "topic"), chart("Lag in messages", "lag"), chart("Failed messages", "failed")),
    await problemPanel(status, !!query.problems),
    unlessUnread(() => consumerPanel(status), null),
    unlessUnread(() => topicPanel(status), null),
    streams && panel("Streams", table(streams, (s) => s.aggregate, {
      "Aggregate": (s) => s.aggregate,
      "Closed": (s) => count(s.closed),
      "Archived": (s) => count(s.archived),
    })),
    archives && panel("Archives", table(archives, (a) => a.file, {
      "File": (a) => h("span", { class: "wrap" }, a.file),
      "State": (a) => a.state,
      "Streams": (a) => count(a.streams),
    })),
    notes.length > 0 && panel("Notes", h("ul", { class: "notes" }, notes.map((text, i) =>
      h("li", {}, sentence(text), " ", explain(status.note_codes[i]))))),
  ];
}
