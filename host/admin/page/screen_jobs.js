import { action, details } from "./actions.js";
import { get } from "./api.js";
import { errorText, failingLine, json } from "./code.js";
import { count, time } from "./format.js";
import {
  badge, buttons, empty, facts, filters, heading, limitOf, link, namesOf, notice, panel, showMore, table,
} from "./widgets.js";

const STATUSES = ["unfinished", "pending", "running", "failed", "blocked", "done"];

/** The status omits idle listeners. @param {Api.Status} status @param {string} listener */
export const jobCounts = (status, listener) => status.jobs.find((j) => j.listener === listener) ??
  { listener, pending: 0, running: 0, failed: 0, blocked: 0, oldest_at: null, paused: false };

/** @param {string} id */
async function inspect(id) {
  const { jobs: [job] } = await get("jobs/show", { id });
  return [
    [job.last_error, job.payload_error].map((error) => error && notice("bad", error)),
    buttons(job.status === "failed" && action("Retry", "jobs/retry", { id }),
      job.status !== "done" && action("Delete", "jobs/delete", { id, status: job.status }, "This job will never complete.")),
    facts({
      "Id": id, "Status": badge(job.status), "Listener": job.listener, "Key": job.key, "Event": job.event_id,
      "Attempts": job.attempts, "Created": job.created_at, "Last attempt": time(job.last_attempt_at),
      "Next attempt": time(job.next_attempt_at),
    }),
    await failingLine(job.last_error),
    panel("Payload", json(job.payload)), panel("Metadata", json(job.metadata)),
  ];
}

/** @param {Context} context */
export async function jobs({ query, status, declarations }) {
  const names = [...new Set([...namesOf(declarations, "deferred_listener"), ...status.jobs.map((j) => j.listener)])];
  const filter = { listener: query.listener, type: query.type, key: query.key };
  const { jobs: list, more } = await get("jobs",
    { ...filter, status: query.status === "unfinished" ? undefined : query.status, limit: limitOf(query) });
  /** @param {"pending" | "running" | "failed" | "blocked"} state @returns {(row: Api.Status["jobs"][0]) => Child} */
  const counter = (state) => (row) => link(count(row[state]), "jobs", { listener: row.listener, status: state });
  return [
    heading("Jobs", "The work of deferred listeners"),
    panel("Listeners", table(names.map((name) => jobCounts(status, name)), (j) => j.listener, {
      Listener: ({ listener }) => link(listener, "jobs", { listener }),
      Pending: counter("pending"), Running: counter("running"), Failed: counter("failed"), Blocked: counter("blocked"),
      Oldest: (j) => time(j.oldest_at),
      Actions: ({ listener, paused }) =>
        paused ? action("Resume", "jobs/resume", { listener }) : action("Pause", "jobs/pause", { listener }),
    }) ?? empty("No deferred listeners", 'Declare a listener with delivery = "deferred".')),
    filters("jobs", query, { listener: ["", ...names], status: STATUSES, type: "", key: "" }),
    panel("Jobs", [table(list, (j) => j.id, {
      Event: (j) => details(j.type, () => inspect(j.id)),
      Key: (j) => j.key,
      Listener: (j) => j.listener,
      Status: (j) => badge(j.status),
      Attempts: (j) => j.attempts,
      Error: (j) => errorText(j.last_error),
      Created: (j) => time(j.created_at),
    }) ?? empty("No jobs", "All jobs are done, or nothing matches the filter."), more && showMore("jobs", query)],
    list.some((j) => j.status === "failed") && [
      action("Retry failed", "jobs/retry", { ...filter, all: true }),
      action("Delete failed", "jobs/delete", { ...filter, all: true }, "Failed jobs that match the filter will never run."),
    ]),
  ];
}
