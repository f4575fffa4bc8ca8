import { chart } from "./charts.js";
import { h } from "./dom.js";
import { count, plural, rate, sum } from "./format.js";
import { rateOf, samples } from "./history.js";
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

/** @param {Context} context */
export async function overview({ query, status }) {
  const { problems, notes, consumers, topics, outbox, jobs, streams, archives } = status;
  const running = consumers.filter((c) => c.state === "RUNNING").length;
  const toProblems = () => document.querySelector("[aria-label=Problems]")?.scrollIntoView();
  return [
    heading("Overview", `${running} of ${plural(consumers.length, "consumer")} running`),
    facts({
      "Problems": h("button", { class: `link figure ${problems.length ? "bad" : "good"}`, onclick: toProblems }, count(problems.length)),
      "Appended": rate(samples.length > 1 ? sum(topics.map((t) => rateOf("topic", t.name) ?? 0)) : undefined),
      "Largest lag": link(count(Math.max(0, ...consumers.map((c) => c.lag?.messages ?? 0))), "consumers"),
      "Failed messages": link(count(sum(consumers.map((c) => c.failed_messages))), "dead-letters"),
      "Outbox pending": link(count(sum(outbox.map((o) => o.pending))), "outbox", { status: "pending" }),
      "Jobs pending": link(count(sum(jobs.map((j) => j.pending))), "jobs", { status: "pending" }),
    }, "tiles"),
    columns(chart("Appended per second", "topic"), chart("Lag in messages", "lag"), chart("Failed messages", "failed")),
    await problemPanel(status, !!query.problems),
    panel("Consumers", consumerTable(byUrgency(consumers).slice(0, CONSUMERS_SHOWN)),
      consumers.length > CONSUMERS_SHOWN && link(`All ${count(consumers.length)} consumers`, "consumers")),
    panel("Topics", table(topics, (t) => t.name, {
      "Topic": (t) => topicLink(t.name),
      "Last position": (t) => count(t.end),
      "Readable through": (t) => [count(t.mark), t.held && h("span", { class: "wrap muted" }, t.held)],
      "Rate": (t) => rate(rateOf("topic", t.name)),
    })),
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
    notes.length > 0 && panel("Notes", h("ul", { class: "notes" }, notes.map((text) => h("li", {}, sentence(text))))),
  ];
}
