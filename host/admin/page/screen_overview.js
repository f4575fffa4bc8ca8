import { chart } from "./charts.js";
import { count, rate, sum } from "./format.js";
import { rateOf, samples } from "./history.js";
import { consumerTable, undelivered } from "./screen_consumers.js";
import { columns, facts, finding, heading, link, muted, namesOf, notice, panel, table } from "./widgets.js";

/** Links the consumer or publisher that a problem names first. @param {string} text @param {Context} context */
function linkSubject(text, { status, declarations }) {
  for (const [name] of text.matchAll(/[\w.-]+/g)) {
    if (status.consumers.some((c) => c.name === name)) return link("Inspect", "consumers", { name });
    if (namesOf(declarations, "publisher").includes(name)) return link("Inspect", "outbox", { publisher: name });
    if (namesOf(declarations, "inbox").includes(name)) return link("Inspect", "inbox", { inbox: name });
    if (status.jobs.some((j) => j.listener === name)) return link("Inspect", "jobs", { listener: name });
  }
  return null;
}

/** @param {Context} context */
export function overview(context) {
  const { problems, notes, consumers, topics, outbox } = context.status;
  return [
    heading("Overview", `${consumers.filter((c) => c.state === "RUNNING").length} of ${consumers.length} consumers running`),
    problems.map((text) => notice("bad", finding(text), linkSubject(text, context))),
    !problems.length && notice("good", "No problems."),
    facts({
      "Appended": rate(samples.length > 1 ? sum(topics.map((t) => rateOf("topic", t.name) ?? 0)) : undefined),
      "Largest lag": link(count(Math.max(0, ...consumers.map((c) => c.lag?.messages ?? 0))), "consumers"),
      "Undelivered": link(count(sum(consumers.map(undelivered))), "dead-letters"),
      "Outbox backlog": link(count(sum(outbox.map((o) => o.pending))), "outbox"),
    }, "tiles"),
    columns(chart("Appended per second", "topic"), chart("Lag in messages", "lag")),
    panel("Consumers", consumerTable(consumers)),
    panel("Topics", table(topics, (t) => t.name, {
      "Topic": (t) => link(t.name, "events", { topic: t.name }),
      "Last position": (t) => count(t.end),
      "Readable through": (t) => [count(t.mark), " ", muted(t.held)],
      "Rate": (t) => rate(rateOf("topic", t.name)),
    })),
    notes.map((text) => notice("info", finding(text), linkSubject(text, context))),
  ];
}
