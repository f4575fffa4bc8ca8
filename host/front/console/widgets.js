// The building blocks of screens.
import { access, queryString } from "./api.js";
import { h } from "./dom.js";
import { words } from "./format.js";

const TONES = {
  good: ["running", "succeeded", "completed", "done", "published", "live", "up to date", "current"],
  info: ["active", "sent", "pending", "processing", "rebuilding", "replaying"],
  warn: ["paused", "waiting", "blocked", "overdue", "compensating", "compensated", "cancelled", "timed out", "retrying",
    "awaits reload"],
  bad: ["halted", "failed", "failing", "stuck", "parked", "dead letter", "dead letter key", "expired", "unresolved", "standby",
    "refused"],
};

/** @param {string} state */
export const tone = (state) => Object.entries(TONES).find(([, states]) => states.includes(words(state)))?.[0] ?? "plain";

/** @param {string} state */
export const badge = (state) => h("span", { class: `badge ${tone(state)}` }, words(state));

/** @param {string} screen @param {Api.Args} [query] */
export const href = (screen, query = {}) => `#/${screen}${queryString(query)}`;

/** @param {Child} text @param {string} screen @param {Api.Args} [query] */
export const link = (text, screen, query) => h("a", { href: href(screen, query) }, text);

/** @param {Child[]} children */
export const muted = (...children) => h("span", { class: "muted" }, children);

/** @param {Child[]} children */
export const buttons = (...children) => h("div", { class: "buttons" }, children);

/** @param {Child} title @param {Child} subtitle @param {Child[]} actions */
export const heading = (title, subtitle, ...actions) =>
  h("header", {}, h("div", {}, h("h1", {}, title), h("p", { class: "muted" }, subtitle)), buttons(actions));

/** @param {string} title @param {Child} body @param {Child[]} actions */
export const panel = (title, body, ...actions) => h("section", { "data-key": title, "aria-label": title },
  h("div", { class: "bar" }, h("h2", {}, title), buttons(actions)), body);

/** @param {Child[]} panels */
export const columns = (...panels) => h("div", { class: "columns", "data-key": "columns" }, panels);

/** @param {string} title @param {Child[]} hint */
export const empty = (title, ...hint) => h("div", { class: "empty" }, h("strong", {}, title), h("p", {}, hint));

/** @param {string} level @param {Child[]} text */
export const notice = (level, ...text) => h("p", { class: `notice ${level}` }, text);

/** A sentence of the status, with its commands as code. @param {string} text */
export const sentence = (text) => text.split(/`([^`]+)`/).map((piece, i) => i % 2 ? h("code", {}, piece) : piece);

/** A block that can scroll, and therefore takes the keyboard focus. @param {Child[]} children */
export const scroller = (...children) => h("div", { class: "scroll", tabindex: 0 }, children);

/** @param {Record<string, Child>} items @param {string} [style] */
export const facts = (items, style = "facts") => h("dl", { class: style }, Object.entries(items).map(([name, value]) =>
  value !== null && value !== undefined && h("div", {}, h("dt", {}, name), h("dd", {}, value))));

/**
 * Returns null without rows, so that `?? empty(...)` can follow. On a phone, each row becomes a card.
 * The column "Actions" is left out if the token cannot operate.
 * @template Row
 * @param {Row[]} rows @param {(row: Row) => string} key @param {Record<string, (row: Row) => Child>} cells by title
 * @param {{all: Child, one: (row: Row, index: number) => Child}} [select] the checkboxes
 */
export function table(rows, key, cells, select) {
  if (!rows.length) return null;
  const shown = Object.entries(cells).filter(([title]) => title !== "Actions" || access.operate);
  /** @param {string} title @param {Child} content */
  const cell = (title, content) => h("td", { "data-title": title, class: (content ?? null) === null && "none" },
    h("div", {}, content ?? muted("–")));
  return scroller(h("table", { class: select && "selectable" },
    h("thead", {}, h("tr", {}, select && h("td", { class: "select" }, select.all),
      shown.map(([title]) => h("th", { scope: "col" }, title)))),
    h("tbody", {}, rows.map((row, index) => h("tr", { "data-key": key(row) },
      select && h("td", { class: "select" }, select.one(row, index)),
      shown.map(([title, content]) => cell(title, content(row))))))));
}

/** @param {Api.Declaration[]} declarations @param {string} kind */
export const namesOf = (declarations, kind) => [...new Set(declarations.filter((d) => d.kind === kind).map((d) => d.name))];
