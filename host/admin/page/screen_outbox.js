import { action, details } from "./actions.js";
import { get } from "./api.js";
import { errorText, json } from "./code.js";
import { count, time } from "./format.js";
import {
  badge, buttons, empty, facts, filters, heading, limitOf, link, namesOf, notice, panel, showMore, table,
} from "./widgets.js";

const STATUSES = ["", "pending", "processing", "parked", "published", "cancelled"];

/** The status omits idle publishers. @param {Api.Status} status @param {string} publisher */
export function publisherStatus(status, publisher) {
  const found = status.outbox.find((o) => o.publisher === publisher) ??
    { publisher, pending: 0, processing: 0, parked: 0, paused: false, error: null, oldest_at: null };
  const activity = found.pending + found.processing > 0 ? "pending" : "up to date";
  return { ...found, state: found.paused ? "paused" : found.error || found.parked ? "failing" : activity };
}

/** @param {Api.Outgoing} row @param {string | undefined} from another program's outbox */
async function inspect(row, from) {
  const selection = from ? { from, row: row.id } : { id: row.id };
  const message = from ? row : (await get("outbox/show", selection)).messages[0];
  return [
    message.last_error && notice("bad", message.last_error),
    message.status === "parked" && buttons(action("Retry", "outbox/retry", selection),
      action("Delete", "outbox/delete", selection, "This message will never be sent.")),
    facts({
      Id: message.id, Status: badge(message.status), Publisher: message.publisher, Key: message.ordering_key,
      Attempts: message.attempts, Staged: message.created_at,
      Correlation: message.correlation_id && link(message.correlation_id, "events", { correlation: message.correlation_id }),
    }),
    !from && [panel("Payload", json(message.payload)), panel("Metadata", json(message.metadata))],
  ];
}

/** @param {Context} context */
export async function outbox({ query, status, declarations }) {
  const names = [...new Set([...namesOf(declarations, "publisher"), ...status.outbox.map((o) => o.publisher)])];
  const foreign = namesOf(declarations, "outbox");
  const filter = { publisher: query.publisher, type: query.type, from: query.from };
  const { messages, more } = await get("outbox", { ...filter, status: query.status, limit: limitOf(query) });
  return [
    heading("Outbox", "Messages for other systems, in staging order"),
    panel("Publishers", table(names.map((name) => publisherStatus(status, name)), (p) => p.publisher, {
      Publisher: ({ publisher }) => link(publisher, "outbox", { publisher }),
      State: (p) => badge(p.state),
      Pending: ({ publisher, pending }) => link(count(pending), "outbox", { publisher, status: "pending" }),
      Parked: ({ publisher, parked }) => link(count(parked), "outbox", { publisher, status: "parked" }),
      Oldest: (p) => time(p.oldest_at),
      Error: (p) => errorText(p.error),
      Actions: ({ publisher, paused }) =>
        paused ? action("Resume", "outbox/resume", { publisher }) : action("Pause", "outbox/pause", { publisher }),
    }) ?? empty("No publishers", "Declare one with moontide.publisher."),
    foreign.map((from) => link(`Outbox ${from}`, "outbox", { from }))),
    filters("outbox", query, { publisher: ["", ...names], status: STATUSES, ...query.from ? { from: foreign } : { type: "" } }),
    panel("Messages", [table(messages, (m) => m.id, {
      Message: (m) => details(m.type || m.id, () => inspect(m, query.from)),
      Key: (m) => m.ordering_key,
      Publisher: (m) => m.publisher,
      Status: (m) => badge(m.status),
      Error: (m) => errorText(m.last_error),
      Staged: (m) => time(m.created_at),
    }) ?? empty("No messages", "The outbox is empty, or nothing matches the filter."), more && showMore("outbox", query)],
    messages.some((m) => m.status === "parked") && [
      action("Retry parked", "outbox/retry", { ...filter, all: true }),
      action("Delete parked", "outbox/delete", { ...filter, all: true }, "Parked messages that match the filter will never be sent."),
    ]),
  ];
}
