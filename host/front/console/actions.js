// Buttons that change something or open a dialog.
import { access, ApiError, messageOf, post } from "./api.js";
import { byId, h, refreshScreen } from "./dom.js";
import { buttons, muted, notice } from "./widgets.js";

const TOAST_MS = 6000;
const ERRORS_SHOWN = 3;
/** Requests in progress, so that a double click sends only one. @type {Set<string>} */
const running = new Set();

export const closeDialogs = () => document.querySelectorAll("dialog").forEach((dialog) => dialog.close());

/** Resolves to the value of the button that closed it. @param {string} title @param {string} style @param {Child} body */
function openDialog(title, style, body) {
  const dialog = h("dialog", { class: style, "aria-label": title, closedby: "any" }, body);
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => dialog.addEventListener("close", () => {
    dialog.remove();
    resolve(dialog.returnValue);
  }));
}

/** @param {string} title @param {Child} text @param {Child[]} choices */
const ask = (title, text, ...choices) => openDialog(title, "question",
  [h("h2", {}, title), h("div", { class: "stack" }, text), h("form", { method: "dialog" }, buttons(choices))]);

/** @param {string} text */
function toast(text) {
  const message = h("p", {}, text);
  byId("toast").replaceChildren(message);
  return message;
}

/** @param {string} label @param {Child} text @param {boolean} destructive */
export const confirm = (label, text, destructive) => ask(`${label}?`, text,
  h("button", {}, label.startsWith("Cancel") ? "Back" : "Cancel"),
  h("button", { class: destructive ? "destructive" : "primary", value: "yes" }, label));

/** @param {string} title @param {Child} text */
export const inform = (title, text) => ask(title, text, h("button", {}, "Close"));

/** @param {Record<string, unknown>[]} results */
function summarize(results) {
  const counts = ["retried", "deleted", "changed", "refused"].filter((name) => typeof results[0][name] === "number");
  if ("state" in results[0] || !counts.length) return results.length > 1 ? `${results.length} done` : "done";
  return counts.map((name) => `${results.reduce((total, result) => total + Number(result[name]), 0)} ${name}`).join(", ");
}

/** The first reasons for which an operation on many rows refused some. @param {Record<string, unknown>[]} results */
export const refusals = (results) => results.flatMap((result) => /** @type {{reason: string}[]} */ (result.refusals ?? []))
  .slice(0, ERRORS_SHOWN).map(({ reason }) => h("p", {}, reason));

/**
 * Sends the requests in order, and reports the outcome. A refused request does not stop the others.
 * @param {string} label @param {string} route @param {Api.Args[]} requests
 */
export async function send(label, route, requests) {
  const id = route + JSON.stringify(requests), results = [], errors = [];
  if (running.has(id)) return;
  running.add(id);
  const message = toast(`${label}…`);
  for (const args of requests) {
    try {
      results.push(await post(route, args));
    } catch (error) {
      errors.push(messageOf(error));
      if (!(error instanceof ApiError) || error.code === 0 || error.code >= 500) break;
    }
  }
  running.delete(id);
  if (errors.length) {
    message.remove();
    inform(`${label} failed`, [requests.length > 1 && h("p", {}, `${results.length} of ${requests.length} succeeded.`),
      [...new Set(errors)].slice(0, ERRORS_SHOWN).map((error) => h("p", {}, error))]);
  } else {
    message.textContent = `${label}: ${summarize(results)}`;
    setTimeout(() => message.remove(), TOAST_MS);
    closeDialogs();
    if (refusals(results).length) inform(message.textContent, refusals(results));
  }
  refreshScreen();
}

/**
 * A button that sends one request. Returns null if the token cannot operate.
 * @param {string} label @param {string} route @param {Api.Args} args
 * @param {string} [warning] asks for confirmation with this text
 */
export function action(label, route, args, warning) {
  async function run() {
    if (!warning || await confirm(label, h("p", {}, warning), true)) await send(label, route, [args]);
  }
  return access.operate ? h("button", { class: warning && "careful", onclick: run }, label) : null;
}

/**
 * Like `action`, with a field in the dialog.
 * @template {HTMLElement} Field
 * @param {string} label @param {string} route @param {string} warning
 * @param {{name: string, create: () => Field, args: (field: Field) => Api.Args}} input `args` may throw
 */
export function actionWith(label, route, warning, { name, create, args }) {
  async function run() {
    const field = create();
    while (await confirm(label, [h("p", {}, warning), h("label", { class: "field" }, name, field)], true)) {
      try {
        return await send(label, route, [args(field)]);
      } catch (error) {
        await inform(`${label} failed`, h("p", {}, messageOf(error)));
      }
    }
  }
  return access.operate ? h("button", { class: "careful", onclick: run }, label) : null;
}

/** A button that opens details at the side. @param {string} label @param {() => Child | Promise<Child>} load */
export function details(label, load) {
  async function open() {
    const body = h("div", {}, muted("Loading…"));
    openDialog(label, "drawer",
      [h("div", { class: "bar" }, h("h2", {}, label), h("form", { method: "dialog" }, h("button", {}, "Close"))), body]);
    try {
      body.replaceWith(h("div", { class: "stack" }, await load()));
    } catch (error) {
      body.replaceWith(notice("bad", messageOf(error)));
    }
  }
  return h("button", { class: "link", "aria-haspopup": "dialog", onclick: open }, label);
}
