import { action, details } from "./actions.js";
import { get } from "./api.js";
import { errorText, json, stackTrace } from "./code.js";
import { h } from "./dom.js";
import { filters, PERIOD } from "./filters.js";
import { count, plural, time } from "./format.js";
import { pagedList } from "./list.js";
import { badge, buttons, empty, heading, link, notice, panel, table } from "./widgets.js";

/** @param {string} id */
async function inspect(id) {
  const letter = await get("inbox/show", { id });
  return [
    notice("bad", letter.reason),
    buttons(action("Retry", "inbox/retry", { id }),
      action("Delete", "inbox/delete", { id }, "This message will never become an event.")),
    letter.stack_trace && stackTrace(letter.stack_trace),
    panel(letter.body_base64 ? "Body in Base64" : "Body", h("pre", { class: "json" }, letter.body ?? letter.body_base64)),
    panel("Headers", json(letter.headers)),
  ];
}

/** @type {import("./list.js").List<Api.Incoming>} */
export const inboxList = {
  screen: "inbox", title: "Dead letters", noun: "message", status: "",
  filter: ({ inbox, text, since, until }) => ({ inbox, text, since, until }),
  read: (args) => get("inbox", { ...args, count: true }).then((page) => ({ ...page, rows: page.dead_letters })),
  key: (m) => m.id,
  cells: {
    Message: (m) => details(m.id, () => inspect(m.id)),
    Inbox: (m) => m.inbox,
    Error: (m) => errorText(m.reason),
    Size: (m) => plural(m.size, "byte"),
    Received: (m) => time(m.received_at),
  },
  empty: () => empty("No dead letters", "A message that cannot become an event appears here."),
  operations: [
    { verb: "Retry", route: "inbox/retry", one: ({ id }) => ({ id }) },
    { verb: "Delete", route: "inbox/delete", one: ({ id }) => ({ id }), warning: "Deleted messages never become events." },
  ],
};

/** @param {Context} context */
export async function inbox({ query, status }) {
  return [
    heading("Inbox", "Messages from brokers and webhooks"),
    panel("Inboxes", table(status.inboxes, (i) => i.name, {
      "Inbox": (i) => link(i.name, "inbox", { inbox: i.name }),
      "State": (i) => badge(i.paused ? "paused" : i.error ? "failing" : "running"),
      "Source": (i) => i.from,
      "Stored": (i) => count(i.stored),
      "Duplicates": (i) => count(i.duplicate),
      "Refused": (i) => count(i.refused),
      "Dead letters": (i) => link(count(i.dead_letters), "inbox", { inbox: i.name }),
      "Lag": (i) => i.lag === null ? null : count(i.lag),
      "Last message": (i) => time(i.received_at),
      "Error": (i) => errorText(i.error),
      "Actions": ({ name: inbox, paused }) =>
        paused ? action("Resume", "inbox/resume", { inbox }) : action("Pause", "inbox/pause", { inbox }),
    }) ?? empty("No inboxes", "Declare one with moontide.inbox.")),
    filters("inbox", query, { inbox: ["", ...status.inboxes.map((i) => i.name)], text: "In the error", ...PERIOD }),
    await pagedList(inboxList, query),
  ];
}
