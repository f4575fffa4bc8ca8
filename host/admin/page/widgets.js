// The building blocks of screens.
import { queryString } from "./api.js";
import { h } from "./dom.js";
import { words } from "./format.js";

const PAGE_ROWS = 50;
const MAX_ROWS = 1000;
const TONES = {
  good: ["running", "succeeded", "completed", "done", "published", "live", "up to date"],
  info: ["active", "sent", "pending", "processing", "rebuilding", "replaying"],
  warn: ["paused", "waiting", "blocked", "overdue", "compensating", "compensated", "timed out"],
  bad: ["halted", "failed", "failing", "stuck", "parked", "dead letter", "dead letter key", "expired"],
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
  h("header", {}, h("h2", {}, title), buttons(actions)), body);

/** @param {Child[]} panels */
export const columns = (...panels) => h("div", { class: "columns", "data-key": "columns" }, panels);

/** @param {string} title @param {Child[]} hint */
export const empty = (title, ...hint) => h("div", { class: "empty" }, h("strong", {}, title), h("p", {}, hint));

/** @param {string} level @param {Child[]} text */
export const notice = (level, ...text) => h("p", { class: `notice ${level}` }, text);

/** A problem or note of the status: its first clause, then the details. @param {string} text */
export function finding(text) {
  const [title, rest = ""] = text.split(/[:;] (.*)/s);
  /** @param {string} part */
  const withCode = (part) => part.split(/`([^`]+)`/).map((piece, i) => i % 2 ? h("code", {}, piece) : piece);
  return h("span", { class: "finding" }, h("strong", {}, withCode(title)), muted(withCode(rest)));
}

/** @param {Record<string, Child>} items @param {string} [style] */
export const facts = (items, style = "facts") => h("dl", { class: style }, Object.entries(items).map(([name, value]) =>
  value !== null && value !== undefined && h("div", {}, h("dt", {}, name), h("dd", {}, value))));

/**
 * Returns null without rows, so that `?? empty(...)` can follow.
 * @template Row
 * @param {Row[]} rows @param {(row: Row) => string} key @param {Record<string, (row: Row) => Child>} cells by title
 */
export function table(rows, key, cells) {
  if (!rows.length) return null;
  return h("div", { class: "scroll" }, h("table", {},
    h("thead", {}, h("tr", {}, Object.keys(cells).map((title) => h("th", { scope: "col" }, title)))),
    h("tbody", {}, rows.map((row) => h("tr", { "data-key": key(row) },
      Object.values(cells).map((cell) => h("td", {}, cell(row) ?? muted("–"))))))));
}

/**
 * A form that keeps its values in the URL.
 * @param {string} screen @param {Query} query
 * @param {Record<string, string | string[]>} fields a placeholder, or choices where "" means all
 */
export function filters(screen, query, fields) {
  /** @param {Event} event */
  function apply(event) {
    event.preventDefault();
    const values = [...new FormData(/** @type {HTMLFormElement} */ (event.currentTarget))];
    location.hash = href(screen, Object.fromEntries(values.map(([name, value]) => [name, String(value) || undefined])));
  }
  /** @param {string} name @param {string[]} choices */
  const select = (name, choices) => h("select", { name, id: `filter-${name}` },
    [...new Set([...choices, query[name] ?? choices[0]])].map((value) =>
      h("option", { value, "data-key": value, selected: value === query[name] }, value || "All")));
  return h("form", {
    role: "search", onsubmit: apply, onchange: (event) => { if (event.target instanceof HTMLSelectElement) apply(event); },
  },
  Object.entries(fields).map(([name, field]) => h("div", {}, h("label", { for: `filter-${name}` }, name),
    Array.isArray(field) ? select(name, field)
      : h("input", { name, id: `filter-${name}`, value: query[name], placeholder: field, autocomplete: "off" }))),
  h("button", {}, "Filter"), Object.keys(query).length > 0 && link("Clear", screen));
}

/** @param {Query} query */
export const limitOf = (query) => Number(query.limit ?? PAGE_ROWS);

/** @param {string} screen @param {Query} query */
export const showMore = (screen, query) => h("footer", {}, limitOf(query) < MAX_ROWS
  ? link("Show more", screen, { ...query, limit: Math.min(limitOf(query) * 4, MAX_ROWS) })
  : muted("More rows match. Narrow the filter to see them."));

/** @param {Api.Declaration[]} declarations @param {string} kind */
export const namesOf = (declarations, kind) => [...new Set(declarations.filter((d) => d.kind === kind).map((d) => d.name))];
