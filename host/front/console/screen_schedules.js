import { action, details } from "./actions.js";
import { get } from "./api.js";
import { errorText } from "./code.js";
import { h } from "./dom.js";
import { failureText } from "./explain.js";
import { count, time } from "./format.js";
import { badge, buttons, empty, heading, muted, notice, panel, table } from "./widgets.js";

const TIMES_SHOWN = 10;
const REQUESTS_SHOWN = 100;

/** @param {string} name */
async function nextTimes(name) {
  const { schedules: [{ next }] } = await get("schedules", { name, count: TIMES_SHOWN });
  return panel("Next due times", table(next, (at) => at, { UTC: (at) => `${at.slice(0, 19)}Z`, Due: time }));
}

/** @param {Api.Schedule} schedule */
function scheduleActions({ name, state, paused_at: paused }) {
  if (state === "undeclared") return action("Delete", "schedules/delete", { name }, "Hosts that still declare it stop firing it.");
  return buttons(action("Run now", "schedules/run", { name }),
    paused ? action("Resume", "schedules/resume", { name }) : action("Pause", "schedules/pause", { name }));
}

/** @param {Api.JobRequest} request */
const requestActions = ({ id, status }) => buttons(status !== "pending" && action("Retry", "job-requests/retry", { id }),
  action("Delete", "job-requests/delete", { id }, "This request will never become a job."));

/** @param {string} id */
async function inspect(id) {
  const request = await get("job-requests/show", { id });
  return [
    request.last_error && notice("bad", request.last_error),
    requestActions(request),
    panel("Payload", h("pre", { class: "json" }, request.payload)),
    request.options && panel("Options", h("pre", { class: "json" }, request.options)),
  ];
}

/** Lists dead letters first, so that a backlog of pending requests cannot hide them. @param {Api.Status["job_requests"]} counts */
async function requestPanel(counts) {
  const statuses = /** @type {const} */ (["failed", "blocked", "pending"]);
  const pages = await Promise.all(statuses.filter((status) => counts[status])
    .map((status) => get("job-requests", { status, limit: REQUESTS_SHOWN })));
  return panel("Job requests", table(pages.flatMap((page) => page.requests), (r) => r.id, {
    Request: (r) => details(r.id, () => inspect(r.id)),
    Type: (r) => r.type,
    Status: (r) => badge(r.status),
    Requested: (r) => time(r.requested_at),
    Error: (r) => failureText(r.last_error),
    Actions: requestActions,
  }) ?? empty("No job requests", "A request from SQL stays here until a host has created its jobs."),
  muted(statuses.map((status) => `${count(counts[status])} ${status}`).join(", ")),
  counts.failed + counts.blocked > 0 && action("Retry all", "job-requests/retry", { all: true }));
}

/** @param {Context} context */
export async function schedules({ status }) {
  return [
    heading("Schedules", "Events at fixed times, and jobs requested in SQL"),
    panel("Schedules", table(status.schedules, (s) => s.name, {
      Schedule: (s) => details(s.name, () => nextTimes(s.name)),
      State: (s) => badge(s.state),
      Timing: (s) => h("code", {}, s.timing),
      Emits: (s) => s.emit,
      Last: (s) => time(s.last_at),
      Next: (s) => time(s.next_at),
      Error: (s) => errorText(s.last_error),
      Actions: scheduleActions,
    }) ?? empty("No schedules", "Declare one with moontide.schedule.")),
    await requestPanel(status.job_requests),
  ];
}
