import { action } from "./actions.js";
import { get } from "./api.js";
import { errorText, json } from "./code.js";
import { h, svg } from "./dom.js";
import { count, duration, plural, time } from "./format.js";
import {
  badge, buttons, empty, filters, heading, limitOf, link, muted, namesOf, panel, showMore, table, tone,
} from "./widgets.js";

const AWAITING = ["SENT", "OVERDUE", "COMPENSATING", "STUCK"];

/** @param {string} type @param {string} id */
const sagaLink = (type, id) => link(id, "sagas", { type, id });

/** @param {Api.Deadline[]} list */
const deadlineTable = (list) => table(list, (d) => d.id, {
  Deadline: (d) => d.name,
  Saga: (d) => sagaLink(d.saga_type, d.saga_id),
  Status: (d) => badge(d.status),
  Due: (d) => time(d.due_at),
  Error: (d) => errorText(d.failure_reason),
  Actions: ({ id, name, status }) => status === "PENDING"
    ? action("Fire now", "deadlines/fire", { id }, `The saga continues as if ${name} were due.`)
    : action("Retry", "deadlines/retry", { id }),
});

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
    return h("li", { class: tone(step.state), "data-key": `${step.step} ${step.round}` },
      buttons(h("strong", {}, step.step), badge(step.state),
        rule && muted(`to ${rule.publisher ?? rule.aggregate}`, rule.pivot && " · pivot"),
        step.round > 1 && muted(`round ${step.round}`)),
      spansOf(step, rule).map(bar), errorText(step.failure_reason),
      AWAITING.includes(step.state) && buttons(action("Resend", "sagas/{type}/{id}/retry", { type, id }),
        action("Confirm", "sagas/{type}/{id}/confirm", { type, id, step: step.step },
          `The saga continues as if the receiver had confirmed ${step.step}.`),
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
    heading([id, badge(saga.state)],
      [link(type, "sagas", { type }), " · began ", time(saga.begun_at), saga.completed_at && [" · ended ", time(saga.completed_at)]],
      link("Events with this key", "events", { key: id }),
      action("Delete", "sagas/{type}/{id}/delete", { type, id, force: true },
        `The saga ${id} is deleted with its steps and deadlines. No compensations run.`)),
    saga.steps.length > 0 && panel("Steps", timeline(saga, declared?.steps ?? [])),
    saga.deadlines.length > 0 && panel("Deadlines", deadlineTable(saga.deadlines)),
    panel("State", json(saga.data)),
  ];
}

/** @param {Context} context */
export async function sagas({ query, status, declarations }) {
  const { type, id, state } = query;
  if (type && id) return detail(type, id, declarations.find((d) => d.kind === "saga" && d.name === type));
  const { sagas: list, total } = await get("sagas", { type, id, state, limit: limitOf(query) });
  const { deadlines } = await get("deadlines", { type, status: "DEAD_LETTER" });
  return [
    heading("Sagas", "Long-running processes with their steps and deadlines"),
    filters("sagas", query, { type: ["", ...namesOf(declarations, "saga")], state: ["", "active", "completed"], id: "" }),
    status.sagas.length > 0 && panel("Steps without a reply", table(status.sagas, (s) => s.saga_type + s.state, {
      Type: (s) => s.saga_type,
      State: (s) => badge(s.state),
      Steps: (s) => count(s.steps),
      Example: (s) => sagaLink(s.saga_type, s.example),
    })),
    deadlines.length > 0 && panel("Failed deadlines", deadlineTable(deadlines)),
    panel("Instances", [table(list, (s) => `${s.type} ${s.id}`, {
      Id: (s) => sagaLink(s.type, s.id),
      Type: (s) => s.type,
      State: (s) => badge(s.state),
      Began: (s) => time(s.begun_at),
      Ended: (s) => time(s.completed_at),
    }) ?? empty("No sagas", "A saga appears here after one of its start events."),
    total > list.length && showMore("sagas", query)], muted(plural(total, "saga"))),
  ];
}
