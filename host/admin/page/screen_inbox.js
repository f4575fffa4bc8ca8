import { action, details } from "./actions.js";
import { get } from "./api.js";
import { errorText, json } from "./code.js";
import { h } from "./dom.js";
import { count, plural, time } from "./format.js";
import { buttons, empty, filters, heading, limitOf, link, notice, panel, showMore, table } from "./widgets.js";

/** @param {string} id */
async function inspect(id) {
  const letter = await get("inbox/show", { id });
  return [
    notice("bad", letter.reason),
    buttons(action("Retry", "inbox/retry", { id }),
      action("Delete", "inbox/delete", { id }, "This message will never become an event.")),
    panel(letter.body_base64 ? "Body in Base64" : "Body", h("pre", { class: "json" }, letter.body ?? letter.body_base64)),
    panel("Headers", json(letter.headers)),
  ];
}

/** @param {Context} context */
export async function inbox({ query, status }) {
  const { dead_letters: letters, more } = await get("inbox", { inbox: query.inbox, limit: limitOf(query) });
  const selection = { inbox: query.inbox, all: true };
  return [
    heading("Inbox", "Messages from brokers and webhooks"),
    panel("Inboxes", table(status.inboxes, (i) => i.name, {
      "Inbox": (i) => link(i.name, "inbox", { inbox: i.name }),
      "Source": (i) => i.from,
      "Stored": (i) => count(i.stored),
      "Duplicates": (i) => count(i.duplicate),
      "Refused": (i) => count(i.refused),
      "Dead letters": (i) => count(i.dead_letters),
      "Lag": (i) => i.lag === null ? "" : count(i.lag),
      "Last message": (i) => time(i.received_at),
      "Error": (i) => errorText(i.error),
      "Actions": ({ name: inbox, paused }) =>
        paused ? action("Resume", "inbox/resume", { inbox }) : action("Pause", "inbox/pause", { inbox }),
    }) ?? empty("No inboxes", "Declare one with moontide.inbox.")),
    filters("inbox", query, { inbox: ["", ...status.inboxes.map((i) => i.name)] }),
    panel("Dead letters", [table(letters, (m) => m.id, {
      Message: (m) => details(m.id, () => inspect(m.id)),
      Inbox: (m) => m.inbox,
      Error: (m) => errorText(m.reason),
      Size: (m) => plural(m.size, "byte"),
      Received: (m) => time(m.received_at),
    }) ?? empty("No dead letters", "A message that cannot become an event appears here."), more && showMore("inbox", query)],
    letters.length > 0 && [action("Retry all", "inbox/retry", selection),
      action("Delete all", "inbox/delete", selection, "Messages that match the filter will never become events.")]),
  ];
}
