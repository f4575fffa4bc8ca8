import { action, details } from "./actions.js";
import { get } from "./api.js";
import { errorText, failingLine, json } from "./code.js";
import { count, plural, time } from "./format.js";
import { correlationLink } from "./screen_events.js";
import {
  badge, buttons, empty, facts, filters, heading, limitOf, link, muted, notice, panel, showMore, table,
} from "./widgets.js";

const SCREEN = "dead-letters";
const STATUSES = ["", "DEAD_LETTER", "DEAD_LETTER_KEY", "FAILED", "HALTED", "WAITING"];
const GROUPS_SHOWN = 20;

/** @param {string | undefined} consumer */
export async function causes(consumer) {
  const { groups, grouped, total } = await get("dead-letters/groups", { consumer });
  const largest = groups.sort((a, b) => b.count - a.count).slice(0, GROUPS_SHOWN);
  return total > 0 && panel("Causes", table(largest, (g) => `${g.consumer} ${g.cause}`, {
    "Messages": (g) => link(plural(g.count, "message"), SCREEN, { consumer: g.consumer, error: g.cause || undefined }),
    "Consumer": (g) => g.consumer,
    "Latest error": (g) => errorText(g.reason),
    "Last seen": (g) => time(g.recorded_at),
  }), groups.length > GROUPS_SHOWN && muted(`The ${GROUPS_SHOWN} largest of ${count(groups.length)} causes.`),
  grouped < total && muted(`Counts cover the first ${count(grouped)} of ${count(total)} messages.`));
}

/** @param {Api.Letter} row */
async function inspect({ id, consumer }) {
  const { messages: [letter] } = await get("dead-letters/show", { id, consumer });
  return [
    letter.reason && notice("bad", letter.reason),
    buttons(action("Retry", "dead-letters/retry", { id, consumer }),
      action("Delete", "dead-letters/delete", { id, consumer }, `${consumer} will never apply this message.`)),
    facts({
      "Status": badge(letter.status), "Consumer": link(consumer, "consumers", { name: consumer }), "Key": letter.key,
      "Position": count(letter.position), "Attempts": letter.failures, "Next retry": time(letter.next_retry_at),
      "Recorded": letter.recorded_at, "Correlation": letter.message && correlationLink(letter.message),
    }),
    await failingLine(letter.reason),
    letter.message && [panel("Payload", json(letter.message.payload)), panel("Metadata", json(letter.message.metadata))],
  ];
}

/** @param {Context} context */
export async function deadLetters({ query, status: { consumers } }) {
  const { consumer, status, type, key, error } = query;
  const filter = { consumer, status, type, key, error };
  const { messages, total } = await get("dead-letters", { ...filter, limit: limitOf(query) });
  return [
    heading("Dead letters", "Messages that a consumer could not apply"),
    filters(SCREEN, query, {
      consumer: ["", ...consumers.map((c) => c.name)], status: STATUSES, type: "", key: "", error: "Part of the error",
    }),
    error && await failingLine(messages[0]?.reason),
    !(error || status || type || key) && await causes(consumer),
    panel("Messages", [table(messages, (m) => m.id, {
      Message: (m) => details(m.type || "unknown type", () => inspect(m)),
      Key: (m) => m.key,
      Consumer: (m) => m.consumer,
      Status: (m) => badge(m.status),
      Error: (m) => errorText(m.reason),
      Recorded: (m) => time(m.recorded_at),
    }) ?? empty("No dead letters", Object.values(filter).some(Boolean) ? "No failed message matches this filter."
      : "If a handler fails, its message appears here with the error and the script line."),
    total > messages.length && showMore(SCREEN, query)],
    total > 0 && [
      muted(plural(total, "message")), action("Retry all", "dead-letters/retry", { ...filter, all: true }),
      action("Delete all", "dead-letters/delete", { ...filter, all: true },
        `Every message that matches the filter (currently ${count(total)}) is skipped permanently.`),
    ]),
  ];
}
