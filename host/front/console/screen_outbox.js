import { action, details } from "./actions.js";
import { get } from "./api.js";
import { errorText, json } from "./code.js";
import { filters, PERIOD } from "./filters.js";
import { count, time } from "./format.js";
import { pagedList } from "./list.js";
import { badge, buttons, empty, facts, heading, link, namesOf, notice, panel, table } from "./widgets.js";

/** @typedef {Api.Outgoing & {from?: string}} Row `from` names another program's outbox */

const STATUSES = ["", "pending", "scheduled", "processing", "parked", "published", "cancelled"];

/** The status omits idle publishers. @param {Api.Status} status @param {string} publisher */
export function publisherStatus(status, publisher) {
  const found = status.outbox.find((o) => o.publisher === publisher) ??
    { publisher, pending: 0, processing: 0, parked: 0, scheduled: 0, paused: false, error: null, oldest_at: null };
  const activity = found.pending > 0 ? "pending" : found.processing > 0 ? "processing" : "up to date";
  return { ...found, state: found.paused ? "paused" : found.error || found.parked ? "failing" : activity };
}

/** @param {Row} row */
const selectionOf = ({ id, from }) => from ? { from, row: id } : { id };

/** @param {Row} row */
async function inspect(row) {
  const { from } = row, selection = selectionOf(row);
  const message = from ? row : (await get("outbox/show", selection)).messages[0];
  return [
    message.last_error && notice("bad", message.last_error),
    message.status === "parked" && buttons(action("Retry", "outbox/retry", selection),
      action("Delete", "outbox/delete", selection, "This message will never be sent.")),
    message.status === "scheduled" && buttons(
      action("Delete", "outbox/delete", { ...selection, status: message.status }, "This message will never be sent.")),
    facts({
      Id: message.id, Status: badge(message.status), Publisher: message.publisher, Key: message.ordering_key,
      Attempts: message.attempts, Staged: message.created_at,
      Due: message.status === "scheduled" ? time(message.available_at) : null,
      Correlation: message.correlation_id && link(message.correlation_id, "events", { correlation: message.correlation_id }),
    }),
    !from && [panel("Payload", json(message.payload)), panel("Metadata", json(message.metadata))],
  ];
}

/** @param {Row} row */
const one = (row) => row.status === "parked" && selectionOf(row);

/** @type {import("./list.js").List<Row>} */
export const outboxList = {
  screen: "outbox", title: "Messages", noun: "message", status: "parked",
  filter: ({ publisher, status, from, type, key, text, since, until }) =>
    ({ publisher, status, text, ...from ? { from } : { type, key, since, until } }),
  async read(args) {
    // Counting every published message on each refresh would be slow.
    const page = await get("outbox", { ...args, count: args.status !== undefined });
    return { ...page, rows: page.messages.map((m) => ({ ...m, from: args.from?.toString() })) };
  },
  key: (m) => m.id,
  cells: {
    Message: (m) => details(m.type || m.id, () => inspect(m)),
    Key: (m) => m.ordering_key,
    Publisher: (m) => m.publisher,
    Status: (m) => badge(m.status),
    Error: (m) => errorText(m.last_error),
    Staged: (m) => time(m.created_at),
  },
  empty: () => empty("No messages", "The outbox is empty, or nothing matches the filter."),
  operations: [
    { verb: "Retry", route: "outbox/retry", one },
    { verb: "Delete", route: "outbox/delete", one, warning: "Deleted messages are never sent." },
  ],
};

/** @param {Context} context */
export async function outbox({ query, status, declarations }) {
  const names = [...new Set([...namesOf(declarations, "publisher"), ...status.outbox.map((o) => o.publisher)])];
  const foreign = namesOf(declarations, "outbox");
  return [
    heading("Outbox", "Messages for other systems, in staging order"),
    panel("Publishers", table(names.map((name) => publisherStatus(status, name)), (p) => p.publisher, {
      Publisher: ({ publisher }) => link(publisher, "outbox", { publisher }),
      State: (p) => badge(p.state),
      Pending: ({ publisher, pending }) => link(count(pending), "outbox", { publisher, status: "pending" }),
      Parked: ({ publisher, parked }) => link(count(parked), "outbox", { publisher, status: "parked" }),
      Scheduled: ({ publisher, scheduled }) => link(count(scheduled), "outbox", { publisher, status: "scheduled" }),
      Oldest: (p) => time(p.oldest_at),
      Error: (p) => errorText(p.error),
      Actions: ({ publisher, paused }) =>
        paused ? action("Resume", "outbox/resume", { publisher }) : action("Pause", "outbox/pause", { publisher }),
    }) ?? empty("No publishers", "Declare one with moontide.publisher."),
    foreign.map((from) => link(`Outbox ${from}`, "outbox", { from }))),
    filters("outbox", query, {
      publisher: ["", ...names], status: STATUSES,
      ...query.from ? { from: foreign, text: "" } : { type: "", key: "", text: "Key, type, error", ...PERIOD },
    }),
    await pagedList(outboxList, query),
  ];
}
