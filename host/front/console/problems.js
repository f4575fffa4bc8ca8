// The problems of the status as short, ranked rows with their errors and buttons.
import { action } from "./actions.js";
import { get } from "./api.js";
import { errorText } from "./code.js";
import { h } from "./dom.js";
import { explain, explainFailure } from "./explain.js";
import { count, plural, words } from "./format.js";
import { bulkButton } from "./list.js";
import { unlessUnread } from "./partial.js";
import { letterList } from "./screen_dead_letters.js";
import { deadlineList } from "./screen_deadlines.js";
import { inboxList } from "./screen_inbox.js";
import { jobList } from "./screen_jobs.js";
import { outboxList } from "./screen_outbox.js";
import { buttons, href, muted, sentence } from "./widgets.js";

/**
 * @typedef {object} Kind
 * @property {string} label @property {"bad" | "warn"} tone
 * @property {(n: number, name: string, status: Api.Status) => string} [text] absent: the sentence of the status is shown
 * @property {(name: string) => string} [href]
 * @property {(name: string, status: Api.Status) => Child} [button]
 * @property {(name: string) => Promise<string | null | undefined>} [error] for errors that the status does not include
 */

const ERROR_KEEP_MS = 30000;
/** The kinds whose error begins with a failure class. */
const FAILING = ["halted", "blocked", "dead_letters", "retrying", "jobs_failed", "deadlines_dead", "deadlines_failed"];
/** The class and script line before an error. A short row needs the room for the message. */
const PLACE = /^(?:\w+: )?\S+\.lua:\d+: /;

/** @param {string} name */
const consumer = (name) => href("consumers", { name });
/** @param {string} name */
const resume = (name) => action("Resume", "consumers/{consumer}/resume", { consumer: name });
/** @param {string} name @param {Api.Status} status */
const haltReason = (name, status) => unlessUnread(() => status.consumers.find((c) => c.name === name)?.halt_reason ?? "", "unknown");
/** @template Row @param {import("./list.js").List<Row>} list @param {Query} query */
const retry = (list, query) => list.operations && bulkButton(list, list.operations[0], query);

/** The kinds of findings, the most urgent first. Stopped work ranks above single failures. @type {Record<string, Kind>} */
const KINDS = {
  disk_full: { label: "disk full", tone: "bad" },
  table_locked: { label: "locked", tone: "bad" },
  missing_key: { label: "schema", tone: "bad" },
  topic_restored: { label: "restored", tone: "bad" },
  scripts_invalid: { label: "scripts", tone: "bad", href: () => href("scripts") },
  deployment_interrupted: { label: "deployment", tone: "bad", href: () => href("scripts") },
  standby: { label: "standby", tone: "bad", href: () => href("hosts"), text: () => "cannot run the current release" },
  table: { label: "table", tone: "bad", href: consumer },
  halted: { label: "halted", tone: "bad", href: consumer,
    text: (_, name, status) => `is halted: ${words(haltReason(name, status))}`,
    button: (name, status) => haltReason(name, status) === "APPLY_ERROR" && resume(name) },
  blocked: { label: "blocked", tone: "bad", href: consumer, text: (n) => `is blocked by ${plural(n, "message")}` },
  topic_held: { label: "held", tone: "bad" },
  stalled: { label: "stalled", tone: "bad", href: consumer, text: (n) => `is not advancing, with ${plural(n, "message")} to apply` },
  publisher_unavailable: { label: "unavailable", tone: "bad", href: (publisher) => href("outbox", { publisher }),
    text: (n) => `cannot send, with ${plural(n, "pending message")}` },
  publisher_paused: { label: "paused", tone: "bad", href: (publisher) => href("outbox", { publisher }),
    text: (n) => `was paused, with ${plural(n, "pending message")}`, button: (publisher) => action("Resume", "outbox/resume", { publisher }) },
  inbox_unavailable: { label: "unavailable", tone: "bad", href: (inbox) => href("inbox", { inbox }), text: () => "cannot receive" },
  reload_refused: { label: "refused", tone: "bad", href: () => href("scripts"), text: () => "has files that were not deployed" },
  sagas_stuck: { label: "stuck", tone: "bad", href: (type) => href("sagas", { type, state: "stuck" }),
    text: (n) => `has ${plural(n, "compensation")} without success` },
  sagas_unresolved: { label: "unresolved", tone: "bad", href: (type) => href("sagas", { type, state: "unresolved" }),
    text: (n) => `has ${plural(n, "saga")} that only a person can settle` },
  inbox_gaps: { label: "gap", tone: "bad", href: (inbox) => href("inbox", { inbox }), text: (n) => `has ${plural(n, "gap")}` },
  dead_letters: { label: "dead letters", tone: "bad", href: consumer, text: (n) => `has ${plural(n, "dead letter")}`,
    button: (name) => retry(letterList, { consumer: name }) },
  parked: { label: "parked", tone: "bad", href: (publisher) => href("outbox", { publisher, status: "parked" }),
    text: (n) => `has ${plural(n, "parked message")}`, button: (publisher) => retry(outboxList, { publisher }),
    error: async (publisher) => (await get("outbox", { publisher, status: "parked", limit: 1 })).messages[0]?.last_error },
  foreign_parked: { label: "parked", tone: "bad", href: (from) => href("outbox", { from, status: "parked" }),
    text: (n) => `has ${plural(n, "parked message")}`, button: (from) => retry(outboxList, { from }),
    error: async (from) => (await get("outbox", { from, status: "parked", limit: 1 })).messages[0]?.last_error },
  jobs_failed: { label: "failed jobs", tone: "bad", href: (listener) => href("jobs", { listener, status: "failed" }),
    text: (n) => `has ${plural(n, "failed job")}`, button: (listener) => retry(jobList, { listener }),
    error: async (listener) => (await get("jobs", { listener, status: "failed", limit: 1 })).jobs[0]?.last_error },
  deadlines_dead: { label: "deadlines", tone: "bad", href: (type) => href("deadlines", { type, status: "DEAD_LETTER" }),
    text: (n) => `has ${plural(n, "dead deadline")}`, button: (type) => retry(deadlineList, { type }) },
  inbox_dead_letters: { label: "dead letters", tone: "bad", href: (inbox) => href("inbox", { inbox }),
    text: (n) => `has ${plural(n, "dead letter")}`, button: (inbox) => retry(inboxList, { inbox }),
    error: async (inbox) => (await get("inbox", { inbox, limit: 1 })).dead_letters[0]?.reason },
  schedule_failing: { label: "failing", tone: "bad", href: () => href("schedules"), text: () => "cannot emit its event" },
  job_requests_dead: { label: "job requests", tone: "bad", href: () => href("schedules"),
    button: () => action("Retry all", "job-requests/retry", { all: true }) },
  jobs_overdue: { label: "overdue", tone: "bad", href: (listener) => href("jobs", { listener }),
    text: () => "has due jobs that no host attempts" },
  outbox_overdue: { label: "overdue", tone: "bad", href: (publisher) => href("outbox", { publisher }),
    text: () => "has due messages that no host sends" },
  foreign_overdue: { label: "overdue", tone: "bad", href: (from) => href("outbox", { from }),
    text: () => "is not relayed by any host" },
  other: { label: "problem", tone: "bad" },
  jobs_blocked: { label: "blocked jobs", tone: "warn", href: (listener) => href("jobs", { listener, status: "blocked" }),
    text: (n) => `has ${plural(n, "job")} without a handler` },
  sagas_overdue: { label: "overdue", tone: "warn", href: (type) => href("sagas", { type, state: "overdue" }),
    text: (n) => `has ${plural(n, "command")} without success` },
  deadlines_overdue: { label: "overdue", tone: "warn", href: (type) => href("deadlines", { type, until: "0s" }),
    text: (n) => `has ${plural(n, "overdue deadline")}` },
  deadlines_failed: { label: "retrying", tone: "warn", href: (type) => href("deadlines", { type, status: "FAILED" }),
    text: (n) => `is retrying ${plural(n, "deadline")}` },
  retrying: { label: "retrying", tone: "warn", href: consumer, text: () => "has messages that await a retry" },
  lagging: { label: "lagging", tone: "warn", href: consumer, text: (n) => `is falling behind, by ${count(n)} messages` },
  changed: { label: "changed", tone: "warn", href: consumer, text: () => "has a changed declaration, and will halt" },
  rebuilding: { label: "rebuilding", tone: "warn", href: consumer, text: () => "waits for its rebuild to start" },
  paused: { label: "paused", tone: "warn", href: consumer, text: () => "is paused", button: resume },
  jobs_paused: { label: "paused", tone: "warn", href: (listener) => href("jobs", { listener }), text: () => "is paused",
    button: (listener) => action("Resume", "jobs/resume", { listener }) },
  schedule_overdue: { label: "overdue", tone: "warn", href: () => href("schedules"), text: () => "is not fired by any host" },
  job_requests_overdue: { label: "overdue", tone: "warn", href: () => href("schedules") },
  schedule_paused: { label: "paused", tone: "warn", href: () => href("schedules"), text: () => "is paused",
    button: (name) => action("Resume", "schedules/resume", { name }) },
  undeclared: { label: "undeclared", tone: "warn", href: consumer, text: () => "is not declared by any script" },
};
const RANKS = Object.keys(KINDS);

/** @type {Map<string, {at: number, error: Promise<string | null | undefined>}>} */
const errors = new Map();

/** @param {Api.Finding} finding */
function errorOf({ kind, subject, error }) {
  const read = KINDS[kind].error, key = `${kind} ${subject}`;
  if (error || !read || subject === null) return error;
  if ((errors.get(key)?.at ?? 0) < Date.now() - ERROR_KEEP_MS) {
    // The row is useful without its error, so a failed request must not fail the screen.
    errors.set(key, { at: Date.now(), error: read(subject).catch(() => null) });
  }
  return errors.get(key)?.error;
}

/** The findings with their sentences, the most urgent and then the largest first. @param {Api.Status} status */
export const ranked = ({ findings, problems, problem_codes: codes }) => findings
  .map((finding, i) => ({ ...finding, kind: RANKS.includes(finding.kind) ? finding.kind : "other",
    sentence: problems[i], code: codes[i] }))
  .sort((a, b) => RANKS.indexOf(a.kind) - RANKS.indexOf(b.kind) || b.count - a.count);

/** @param {ReturnType<typeof ranked>} problems @param {Api.Status} status */
export async function problemRows(problems, status) {
  return h("ol", { class: "problems" }, await Promise.all(problems.map(async (problem) => {
    const kind = KINDS[problem.kind], name = problem.subject ?? "", target = kind.href?.(name);
    const error = await errorOf(problem);
    const title = kind.text ? [h("strong", {}, name), " ", kind.text(problem.count, name, status)] : sentence(problem.sentence);
    return h("li", { "data-key": `${problem.kind} ${name}` },
      h("span", { class: `badge ${kind.tone}` }, kind.label),
      h("details", {}, h("summary", {}, h("span", {}, title), errorText(error?.replace(PLACE, ""))),
        h("p", {}, muted(sentence(problem.sentence)), " ", explain(problem.code), " ", FAILING.includes(problem.kind) && explainFailure(error))),
      buttons(kind.button?.(name, status),
        target && target !== location.hash && h("a", { class: "button", href: target }, "Inspect")));
  })));
}
