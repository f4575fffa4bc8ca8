import { details } from "./actions.js";
import { get } from "./api.js";
import { json, preview } from "./code.js";
import { h } from "./dom.js";
import { count, time } from "./format.js";
import { empty, facts, filters, heading, limitOf, link, muted, panel, table } from "./widgets.js";

/** An event without a correlation id starts a chain under its own id. @param {Api.Event} event */
export function correlationLink({ id, metadata }) {
  const correlation = typeof metadata?.correlation_id === "string" ? metadata.correlation_id : id;
  return link(correlation, "events", { correlation });
}

/** @param {Api.Event} event */
const inspect = (event) => [
  facts({
    Id: event.id, Position: count(event.position), Key: event.key, Aggregate: event.aggregate_type,
    Sequence: event.sequence, Revision: event.revision, Occurred: event.occurred_at, Correlation: correlationLink(event),
  }),
  panel("Payload", json(event.payload)), panel("Metadata", json(event.metadata)),
];

/** @param {string} topic @param {Query} query */
async function search(topic, query) {
  const { key, type, correlation, before } = query;
  const page = await get("events/search", { topic, key, type, correlation, before, limit: limitOf(query) });
  return panel(topic, [
    table(page.events, (e) => String(e.position), {
      Position: (e) => muted(count(e.position)),
      Type: (e) => details(e.type, () => inspect(e)),
      Key: (e) => e.key && link(e.key, "events", { topic, key: e.key }),
      Payload: (e) => preview(e.payload),
      Occurred: (e) => time(e.occurred_at),
    }) ?? (page.more ? empty("No match yet", `Searched back to position ${count(page.next)}.`)
      : empty("No events", "Matching events appear here as they are appended.")),
    page.more && h("footer", {}, link("Older events", "events", { ...query, topic, before: page.next })),
  ], before ? link("Follow new events", "events", { ...query, before: undefined }) : page.events.length > 0 &&
    link("Stop following", "events", { ...query, topic, before: String(BigInt(String(page.events[0].position)) + 1n) }));
}

/** @param {Context} context */
export async function events({ query, status }) {
  const topics = [...new Set(["event-store", "event-capture", ...status.topics.map((t) => t.name)])];
  return [
    heading("Events", "Newest first"),
    filters("events", query, { topic: ["", ...topics], type: "", key: "", correlation: "Correlation id or event id" }),
    await Promise.all(query.topic ? [search(query.topic, query)]
      : topics.map((topic) => search(topic, { limit: "15", ...query }))),
  ];
}
