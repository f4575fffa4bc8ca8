import { action, details } from "./actions.js";
import { get } from "./api.js";
import { failingLine, json, stackTrace } from "./code.js";
import { failureNotice, failureText } from "./explain.js";
import { filters, PERIOD } from "./filters.js";
import { time } from "./format.js";
import { pagedList } from "./list.js";
import { badge, empty, heading, link, namesOf, panel } from "./widgets.js";

/** @param {string} id */
async function inspect(id) {
  const { deadlines: [deadline] } = await get("deadlines/show", { id });
  return [
    failureNotice(deadline.failure_reason),
    await failingLine(deadline.failure_reason),
    deadline.stack_trace && stackTrace(deadline.stack_trace),
    panel("Payload", json(deadline.payload)), panel("Metadata", json(deadline.metadata)),
  ];
}

/** @type {import("./list.js").List<Api.Deadline>} */
export const deadlineList = {
  screen: "deadlines", title: "Deadlines", noun: "deadline", status: "DEAD_LETTER",
  filter: ({ type, status, saga, text, since, until }) => ({ type, status, saga, text, since, until }),
  read: (args) => get("deadlines", args).then((page) => ({ ...page, rows: page.deadlines })),
  key: (d) => d.id,
  cells: {
    Deadline: (d) => details(d.name, () => inspect(d.id)),
    Saga: (d) => link(d.saga_id, "sagas", { type: d.saga_type, id: d.saga_id }),
    Type: (d) => d.saga_type,
    Status: (d) => badge(d.status),
    Due: (d) => time(d.due_at),
    Error: (d) => failureText(d.failure_reason),
    Actions: ({ id, name, status }) => status === "PENDING"
      ? action("Fire now", "deadlines/fire", { id }, `The saga continues as if ${name} were due.`)
      : action("Retry", "deadlines/retry", { id }),
  },
  empty: () => empty("No deadlines", "No saga is waiting, or nothing matches the filter."),
  operations: [{ verb: "Retry", route: "deadlines/retry", one: ({ id, status }) => status !== "PENDING" && { id } }],
};

/** @param {Context} context */
export const deadlines = async ({ query, declarations }) => [
  heading("Deadlines", "The timers of sagas, by due time"),
  filters("deadlines", query, {
    type: ["", ...namesOf(declarations, "saga")], status: ["", "PENDING", "FAILED", "DEAD_LETTER"], saga: "Saga id",
    text: "Id, name, error", ...PERIOD,
  }),
  await pagedList(deadlineList, query),
];
