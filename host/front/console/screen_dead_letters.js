import { action, details } from "./actions.js";
import { get } from "./api.js";
import { failingLine, json, stackTrace } from "./code.js";
import { failureNotice, failureText } from "./explain.js";
import { filters, PERIOD } from "./filters.js";
import { count, plural, time } from "./format.js";
import { pagedList } from "./list.js";
import { correlationLink, eventLink } from "./screen_events.js";
import { badge, buttons, empty, facts, heading, link, muted, panel, table } from "./widgets.js";

const SCREEN = "dead-letters";
const STATUSES = ["", "DEAD_LETTER", "DEAD_LETTER_KEY", "FAILED", "HALTED", "WAITING"];
const GROUPS_SHOWN = 6;
const GROUPS_MAX = 200;

/** @param {string | undefined} consumer @param {boolean} [all] */
export async function causes(consumer, all) {
  const { groups, grouped, total } = await get("dead-letters/groups", { consumer });
  const largest = groups.sort((a, b) => b.count - a.count).slice(0, all ? GROUPS_MAX : GROUPS_SHOWN);
  return total > 0 && panel("Causes", table(largest, (g) => `${g.consumer} ${g.cause}`, {
    "Messages": (g) => link(plural(g.count, "message"), SCREEN, { consumer: g.consumer, error: g.cause || undefined }),
    "Consumer": (g) => g.consumer,
    "Latest error": (g) => failureText(g.reason),
    "Last seen": (g) => time(g.recorded_at),
  }), groups.length > largest.length && [muted(`The ${largest.length} largest of ${count(groups.length)} causes.`),
    !all && link("Show more", SCREEN, { consumer, causes: "all" })],
  grouped < total && muted(`Counts cover the first ${count(grouped)} of ${count(total)} messages.`));
}

/** @param {Api.Letter} row */
async function inspect({ id, consumer }) {
  const { messages: [letter] } = await get("dead-letters/show", { id, consumer });
  return [
    failureNotice(letter.reason),
    buttons(action("Retry", "dead-letters/retry", { id, consumer }),
      action("Delete", "dead-letters/delete", { id, consumer }, `${consumer} will never apply this message.`)),
    facts({
      "Status": badge(letter.status), "Consumer": link(consumer, "consumers", { name: consumer }), "Key": letter.key,
      "Position": eventLink(letter.topic, letter.position), "Attempts": letter.failures, "Next retry": time(letter.next_retry_at),
      "Recorded": letter.recorded_at, "Correlation": letter.message && correlationLink(letter.message),
    }),
    await failingLine(letter.reason),
    letter.stack_trace && stackTrace(letter.stack_trace),
    letter.message && [panel("Payload", json(letter.message.payload)), panel("Metadata", json(letter.message.metadata))],
  ];
}

/** @param {Api.Letter} letter */
const one = ({ id, consumer }) => ({ id, consumer });

/** @type {import("./list.js").List<Api.Letter>} */
export const letterList = {
  screen: SCREEN, title: "Messages", noun: "message", status: "",
  filter: ({ consumer, status, type, key, error, text, since, until }) => ({ consumer, status, type, key, error, text, since, until }),
  read: (args) => get("dead-letters", args).then((page) => ({ ...page, rows: page.messages })),
  key: (m) => m.id,
  cells: {
    Message: (m) => details(m.type || "unknown type", () => inspect(m)),
    Key: (m) => m.key,
    Consumer: (m) => m.consumer,
    Status: (m) => badge(m.status),
    Error: (m) => failureText(m.reason),
    Recorded: (m) => time(m.recorded_at),
  },
  empty: () => empty("No dead letters", "No message has failed, or nothing matches the filter."),
  operations: [
    { verb: "Retry", route: "dead-letters/retry", one },
    { verb: "Delete", route: "dead-letters/delete", one, warning: "Deleted messages are never applied." },
  ],
};

/** @param {Context} context */
export async function deadLetters({ query, status: { consumers } }) {
  const { consumer, error, ...others } = letterList.filter(query);
  const narrowed = error || query.cursor || Object.values(others).some(Boolean);
  return [
    heading("Dead letters", "Messages that a consumer could not apply"),
    filters(SCREEN, query, {
      consumer: ["", ...consumers.map((c) => c.name)], status: STATUSES, type: "", key: "", text: "Key, type, error",
      ...error && { error: "Part of the error" }, ...PERIOD,
    }),
    await Promise.all([narrowed ? failingLine(error) : causes(consumer, !!query.causes), pagedList(letterList, query)]),
  ];
}
