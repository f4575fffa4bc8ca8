import { action, details } from "./actions.js";
import { get } from "./api.js";
import { failingLine, json, stackTrace } from "./code.js";
import { failureNotice, failureText } from "./explain.js";
import { filters, PERIOD } from "./filters.js";
import { count, time } from "./format.js";
import { pagedList } from "./list.js";
import { badge, buttons, empty, facts, heading, link, namesOf, notice, panel, table } from "./widgets.js";

const STATUSES = ["unfinished", "pending", "scheduled", "running", "failed", "blocked", "done"];

/** The status omits idle listeners. @param {Api.Status} status @param {string} listener */
export const jobCounts = (status, listener) => status.jobs.find((j) => j.listener === listener) ??
  { listener, pending: 0, scheduled: 0, running: 0, failed: 0, blocked: 0, oldest_at: null, paused: false };

/** @param {string} id */
async function inspect(id) {
  const { jobs: [job] } = await get("jobs/show", { id });
  return [
    failureNotice(job.last_error), job.payload_error && notice("bad", job.payload_error),
    buttons(job.status === "failed" && action("Retry", "jobs/retry", { id }),
      job.status === "scheduled" && action("Run now", "jobs/retry", { id, status: job.status }),
      job.status !== "done" && action("Delete", "jobs/delete", { id, status: job.status }, "This job will never complete.")),
    facts({
      "Id": id, "Status": badge(job.status), "Listener": job.listener, "Key": job.key,
      "Event": link(job.event_id, "jobs", { event: job.event_id, status: job.status }),
      "Attempts": job.attempts, "Created": job.created_at, "Last attempt": time(job.last_attempt_at),
      "Next attempt": time(job.next_attempt_at), "Priority": job.priority || null, "Unique": job.unique,
    }),
    job.errors?.length ? panel("Errors", table(job.errors, (e) => `${e.at} ${e.attempt}`, {
      Attempt: (e) => e.attempt, Time: (e) => time(e.at), Error: (e) => failureText(e.error),
    })) : null,
    await failingLine(job.last_error),
    job.stack_trace && stackTrace(job.stack_trace),
    panel("Payload", json(job.payload)), panel("Metadata", json(job.metadata)),
  ];
}

/** @type {import("./list.js").List<Api.Job>} */
export const jobList = {
  screen: "jobs", title: "Jobs", noun: "job", status: "failed",
  filter: ({ listener, status, type, key, event, text, payload, since, until }) =>
    ({ listener, status: status === "unfinished" ? undefined : status, type, key, event, text, payload, since, until }),
  read: (args) => get("jobs", { ...args, count: true }).then((page) => ({ ...page, rows: page.jobs })),
  key: (j) => j.id,
  cells: {
    Event: (j) => details(j.type, () => inspect(j.id)),
    Key: (j) => j.key,
    Listener: (j) => j.listener,
    Status: (j) => badge(j.status),
    Attempts: (j) => j.attempts,
    Error: (j) => failureText(j.last_error),
    Created: (j) => j.status === "scheduled" ? null : time(j.created_at),
    Due: (j) => time(j.next_attempt_at),
  },
  empty: () => empty("No jobs", "All jobs are done, or nothing matches the filter."),
  operations: [
    { verb: "Retry", route: "jobs/retry", one: ({ id, status }) => status === "failed" && { id } },
    { verb: "Delete", route: "jobs/delete", one: ({ id, status }) => status !== "done" && { id, status },
      warning: "Deleted jobs never run." },
  ],
};

/** @param {Context} context */
export async function jobs({ query, status, declarations }) {
  const names = [...new Set([...namesOf(declarations, "deferred_listener"), ...namesOf(declarations, "call"),
    ...status.jobs.map((j) => j.listener)])];
  /** @param {"pending" | "scheduled" | "running" | "failed" | "blocked"} state
   * @returns {(row: Api.Status["jobs"][0]) => Child} */
  const counter = (state) => (row) => link(count(row[state]), "jobs", { listener: row.listener, status: state });
  return [
    heading("Jobs", "The work of deferred listeners, and the calls of saga steps"),
    panel("Listeners", table(names.map((name) => jobCounts(status, name)), (j) => j.listener, {
      Listener: ({ listener }) => link(listener, "jobs", { listener }),
      State: (j) => badge(j.paused ? "paused" : j.failed + j.blocked ? "failing" : "running"),
      Pending: counter("pending"), Running: counter("running"), Failed: counter("failed"), Blocked: counter("blocked"),
      Scheduled: counter("scheduled"), Oldest: (j) => time(j.oldest_at),
      Actions: ({ listener, paused }) =>
        paused ? action("Resume", "jobs/resume", { listener }) : action("Pause", "jobs/pause", { listener }),
    }) ?? empty("No deferred listeners", 'Declare a listener with delivery = "deferred".')),
    filters("jobs", query, {
      listener: ["", ...names], status: STATUSES, type: "", key: "", ...query.event && { event: "Event id" },
      text: "Key, type, error", payload: "Text", ...PERIOD,
    }),
    await pagedList(jobList, query),
  ];
}
