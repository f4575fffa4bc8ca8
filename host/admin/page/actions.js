// Buttons that change something or open a dialog.
import { messageOf, post } from "./api.js";
import { byId, h } from "./dom.js";
import { buttons, muted, notice } from "./widgets.js";

const TOAST_MS = 6000;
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
  [h("h2", {}, title), h("p", {}, text), h("form", { method: "dialog" }, buttons(choices))]);

/** @param {string} text */
function toast(text) {
  const message = h("p", {}, text);
  byId("toast").replaceChildren(message);
  return message;
}

/** @param {Record<string, unknown>} result */
function summarize(result) {
  const counts = ["retried", "deleted", "changed", "refused"].filter((name) => typeof result[name] === "number");
  return "state" in result || !counts.length ? "done" : counts.map((name) => `${result[name]} ${name}`).join(", ");
}

/**
 * @param {string} label @param {string} route @param {Api.Args} args
 * @param {string} [warning] asks for confirmation with this text
 */
export function action(label, route, args, warning) {
  const request = route + JSON.stringify(args);
  async function run() {
    if (running.has(request)) return;
    if (warning && !await ask(`${label}?`, warning,
      h("button", {}, "Cancel"), h("button", { class: "destructive", value: "yes" }, label))) return;
    running.add(request);
    const message = toast(`${label}…`);
    try {
      message.textContent = `${label}: ${summarize(await post(route, args))}`;
      setTimeout(() => message.remove(), TOAST_MS);
      closeDialogs();
    } catch (error) {
      message.remove();
      ask(`${label} failed`, messageOf(error), h("button", {}, "Close"));
    }
    running.delete(request);
    dispatchEvent(new Event("refresh"));
  }
  return h("button", { class: warning && "careful", onclick: run }, label);
}

/** A button that opens details at the side. @param {string} label @param {() => Child | Promise<Child>} load */
export function details(label, load) {
  async function open() {
    const body = h("div", {}, muted("Loading…"));
    openDialog(label, "drawer",
      [h("header", {}, h("h2", {}, label), h("form", { method: "dialog" }, h("button", {}, "Close"))), body]);
    try {
      body.replaceWith(h("div", { class: "stack" }, await load()));
    } catch (error) {
      body.replaceWith(notice("bad", messageOf(error)));
    }
  }
  return h("button", { class: "link", "aria-haspopup": "dialog", onclick: open }, label);
}
