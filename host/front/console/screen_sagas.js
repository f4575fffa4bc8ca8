import { action, actionWith } from "./actions.js";
import { get, parseExact } from "./api.js";
import { errorText, json } from "./code.js";
import { h, svg } from "./dom.js";
import { filters, PERIOD } from "./filters.js";
import { count, duration, time } from "./format.js";
import { pagedList } from "./list.js";
import { deadlineList } from "./screen_deadlines.js";
import { badge, buttons, empty, heading, link, muted, namesOf, panel, table, tone } from "./widgets.js";

const AWAITING = ["SENT", "OVERDUE", "COMPENSATING", "STUCK"];
const DONE = { retry: "resent", fresh: "replaced", confirm: "confirmed", cancel: "cancelled the saga during" };

const NOTE = "What was done about the problems";

/** @param {Api.Saga} saga */
const openProblems = ({ problems = [] }) => problems.filter((p) => !p.resolved_at);

/** A pending compensation or a missing reply matters more than the outcome. @param {Api.Saga} saga */
const sagaBadge = ({ state, outcome, step_state: step }) => badge(step && step !== "SENT" ? step : outcome ?? state);

/** @param {Api.Saga} saga */
function problemPanel(saga) {
  const { type, id, problems = [] } = saga;
  return problems.length > 0 && panel("Problems", table(problems, (p) => p.command_id, {
    "Problem": (p) => `The step ${p.step} ${p.cause}.`,
    "Command id": (p) => h("code", {}, p.command_id),
    "Raised": (p) => time(p.raised_at),
    "Resolved": (p) => p.resolved_at ? time(p.resolved_at) : badge("unresolved"),
    "Remedy or note": (p) => p.resolved_at ? p.note : p.remedy,
  }), openProblems(saga).length > 0 && actionWith("Resolve", "sagas/{type}/{id}/resolve",
    "This only records your note. Nothing is sent or undone.",
    { name: NOTE, create: () => h("textarea"), args: ({ value }) => ({ type, id, note: value }) }));
}

/** The command and compensation of a step as intervals. @param {Api.Step} step @param {Api.StepRule} [rule] */
function spansOf(step, rule) {
  const undone = step.compensation_sent_at;
  return [
    { label: rule?.command ?? "command", from: step.sent_at, to: step.answered_at ?? undone, sends: step.sends,
      tone: undone ? "plain" : tone(step.state) },
    { label: rule?.compensation ?? "compensation", from: undone, to: step.compensated_at, sends: step.compensation_sends,
      tone: tone(step.state) },
  ].flatMap(({ from, to, ...span }) => {
    if (!from) return [];
    const start = Date.parse(from), end = !to && AWAITING.includes(step.state) ? Date.now() : Date.parse(to ?? from);
    return [{ ...span, from, start, end: Math.max(start, end) }];
  });
}

/** @param {{type: string, id: string}} saga @param {Api.Step} step */
function repairs(saga, { step, state }) {
  const side = ["COMPENSATING", "STUCK"].includes(state) ? "compensation" : "command", awaited = `the ${side} of the step ${step}`;
  return [
    action("Resend", "sagas/{type}/{id}/retry", saga),
    actionWith("Send fresh", "sagas/{type}/{id}/retry", `The current scripts build ${awaited} again, with a new id.`, {
      name: "Even if the former message may have been delivered", create: () => h("input", { type: "checkbox" }),
      args: ({ checked }) => ({ ...saga, fresh: true, force: checked }),
    }),
    actionWith("Confirm", "sagas/{type}/{id}/confirm", `The saga continues as if the receiver had confirmed ${awaited}.`, {
      name: "Payload of the reply, or result of the call (optional JSON object)", create: () => h("textarea"),
      args: ({ value }) => ({ ...saga, step, [side]: true, payload: value.trim() ? parseExact(value) : undefined }),
    }),
  ];
}

/** @param {Api.Saga & {steps: Api.Step[]}} saga @param {Api.StepRule[]} rules */
function timeline({ type, id, steps }, rules) {
  const spans = steps.flatMap((step) => spansOf(step));
  const start = Math.min(...spans.map((s) => s.start)), length = Math.max(1, ...spans.map((s) => s.end - start));
  /** @param {typeof spans[0]} span */
  const bar = (span) => h("div", { class: `span ${span.tone}`, title: span.from },
    h("code", {}, span.label, span.sends > 1 && ` ×${span.sends}`),
    svg("svg", { "aria-hidden": true }, svg("rect", {
      x: `${(span.start - start) / length * 99}%`, width: `${(span.end - span.start) / length * 99 + 1}%`, height: 10, rx: 3,
    })), muted(duration((span.end - span.start) / 1000)));
  /** @param {Api.Step} step */
  function item(step) {
    const rule = rules.find(({ name }) => name === step.step);
    const call = step.compensation_id ? rule?.compensation_call : rule?.call;
    return h("li", { class: tone(step.state), "data-key": `${step.step} ${step.round}` },
      buttons(h("strong", {}, step.step), badge(step.state),
        rule && muted(rule.call ? "call" : `to ${rule.publisher ?? rule.aggregate}`, rule.pivot && " · pivot"),
        step.round > 1 && muted(`round ${step.round}`)),
      spansOf(step, rule).map(bar), errorText(step.failure_reason),
      step.result !== undefined && json(step.result),
      step.operator?.map((done) =>
        h("p", {}, `An operator ${DONE[done.action]} the ${done.compensation ? "compensation" : "command"} `, muted(time(done.at)))),
      AWAITING.includes(step.state) && buttons(repairs({ type, id }, step), call && link("Job", "jobs", { listener: call, key: id }),
        step.deadline_at && muted("times out ", time(step.deadline_at))));
  }
  return h("ol", { class: "timeline" }, steps.map(item),
    rules.filter(({ name }) => !steps.some(({ step }) => step === name)).map(({ name }) =>
      h("li", { class: "plain" }, buttons(h("strong", {}, name), badge("not started")))));
}

/** @param {string} type @param {string} id @param {Api.Declaration | undefined} declared */
async function detail(type, id, declared) {
  const saga = await get("sagas/{type}/{id}", { type, id });
  return [
    heading([id, sagaBadge(saga)],
      [link(type, "sagas", { type }), " · began ", time(saga.begun_at), saga.completed_at && [" · ended ", time(saga.completed_at)]],
      link("Events with this key", "events", { key: id }),
      saga.state === "active" && saga.steps.length > 0 && action("Cancel saga", "sagas/{type}/{id}/cancel", { type, id },
        `The steps of the saga ${id} are compensated, and the saga ends.`),
      action("Delete", "sagas/{type}/{id}/delete", { type, id, force: true },
        `The saga ${id} is deleted with its steps and deadlines. No compensations run.`)),
    problemPanel(saga),
    saga.steps.length > 0 && panel("Steps", timeline(saga, declared?.steps ?? [])),
    saga.deadlines.length > 0 && panel("Deadlines", table(saga.deadlines, deadlineList.key, deadlineList.cells)),
    saga.associations.length > 0 && panel("Associations", table(saga.associations, (a) => `${a.name}=${a.value}`, {
      "Name": (a) => a.name,
      "Value": (a) => a.value,
      "Released": (a) => a.released ? "yes" : "no",
    })),
    panel("State", json(saga.data)),
  ];
}

/** @type {import("./list.js").List<Api.Saga>} */
export const sagaList = {
  screen: "sagas", title: "Instances", noun: "saga",
  filter: ({ type, state, outcome, id, text, since, until }) => ({ type, state, outcome, id, text, since, until }),
  read: (args) => get("sagas", args).then((page) => ({ ...page, rows: page.sagas })),
  key: (s) => JSON.stringify([s.type, s.id]),
  cells: {
    "Id": ({ type, id }) => link(id, "sagas", { type, id }),
    "Type": (s) => s.type,
    "State": sagaBadge,
    "Pending step": (s) => s.step,
    "Unresolved": (s) => openProblems(s).map((p) => `${p.step} ${p.cause}`).join("; "),
    "Began": (s) => time(s.begun_at),
    "Ended": (s) => time(s.completed_at),
  },
  empty: () => empty("No sagas", "No saga has started, or nothing matches the filter."),
  status: "",
  operations: [
    { verb: "Resend", route: "sagas/{type}/{id}/retry", many: "sagas/retry", one: ({ type, id, step }) => step !== null && { type, id } },
    { verb: "Cancel", route: "sagas/{type}/{id}/cancel", many: "sagas/cancel",
      one: ({ type, id, state, step }) => state === "active" && step !== null && { type, id },
      warning: "Their steps are compensated, and the sagas end." },
    { verb: "Resolve", route: "sagas/{type}/{id}/resolve", many: "sagas/resolve", note: NOTE,
      one: (saga) => openProblems(saga).length > 0 && { type: saga.type, id: saga.id } },
    { verb: "Delete", route: "sagas/{type}/{id}/delete", many: "sagas/delete", one: ({ type, id }) => ({ type, id, force: true }),
      warning: "Their steps and deadlines are deleted too. No compensations run." },
  ],
};

/** @param {Context} context */
export async function sagas({ query, status, declarations }) {
  const { type, id } = query;
  if (type && id) return detail(type, id, declarations.find((d) => d.kind === "saga" && d.name === type));
  /** @param {string} state @returns {(name: string) => Child} */
  const steps = (state) => (name) => link(
    count(status.sagas.find((s) => s.saga_type === name && s.state === state.toUpperCase())?.steps ?? 0), "sagas", { type: name, state });
  const unresolved = new Map(status.findings.filter((f) => f.kind === "sagas_unresolved").map((f) => [f.subject ?? "", f.count]));
  const names = [...new Set([...namesOf(declarations, "saga"), ...status.sagas.map((s) => s.saga_type), ...unresolved.keys()])];
  return [
    heading("Sagas", "Long-running processes with their steps and deadlines"),
    names.length > 0 && panel("Types", table(names, (name) => name, {
      "Type": (name) => link(name, "sagas", { type: name }),
      "Stuck": steps("stuck"),
      "Overdue": steps("overdue"),
      "Unresolved": (name) => link(count(unresolved.get(name) ?? 0), "sagas", { type: name, state: "unresolved" }),
      "Dead deadlines": (name) => link(count(status.deadlines.find((d) => d.saga_type === name)?.dead_letters ?? 0),
        "deadlines", { type: name, status: "DEAD_LETTER" }),
    }), muted("A compensation is stuck, and a command overdue, if it is unanswered or rejected.")),
    filters("sagas", query, {
      type: ["", ...names], state: ["", "active", "stuck", "overdue", "unanswered", "unresolved", "completed"],
      outcome: ["", "completed", "compensated", "cancelled"], id: "", text: "Id, state", ...PERIOD,
    }),
    await pagedList(sagaList, query),
  ];
}
