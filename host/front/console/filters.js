// The filter form of a list. Its values are part of the URL.
import { h } from "./dom.js";
import { words } from "./format.js";
import { href, link } from "./widgets.js";

const TIME_FIELDS = ["since", "until", "at"];
const LOCAL_TIME = /^(\d{4}-\d\d-\d\d)(?:[ T](\d\d:\d\d(?::\d\d)?))?$/;

/** The fields for a time range. */
export const PERIOD = { since: "2h, or a date", until: "2h, or a date" };

/** Converts a time without an offset to UTC, so that a shared URL means the same everywhere. @param {string} text */
function absolute(text) {
  const [, day, clock = "00:00"] = text.trim().match(LOCAL_TIME) ?? [];
  const time = new Date(`${day}T${clock}`);
  return day && !isNaN(time.getTime()) ? time.toISOString() : text.trim();
}

/** The values in the form, whether or not they were applied. @returns {Query | undefined} undefined without a form */
export function typedFilter() {
  const form = document.querySelector("form[role=search]");
  if (!(form instanceof HTMLFormElement)) return undefined;
  return Object.fromEntries([...new FormData(form)].map(([name, value]) =>
    [name, (TIME_FIELDS.includes(name) ? absolute(String(value)) : String(value)) || undefined]));
}

/**
 * @param {string} screen @param {Query} query
 * @param {Record<string, string | string[]>} fields a placeholder, or choices where "" means all
 * @param {Query} [fixed] values that select the list itself
 */
export function filters(screen, query, fields, fixed = {}) {
  const applied = Object.keys(fields).filter((name) => query[name]).length;
  /** @param {Event} event */
  function apply(event) {
    event.preventDefault();
    location.hash = href(screen, { ...fixed, ...typedFilter(), limit: query.limit });
  }
  /** @param {string} name @param {string[]} choices */
  const select = (name, choices) => h("select", { name, id: `filter-${name}` },
    [...new Set([...choices, query[name] ?? choices[0]])].map((value) =>
      h("option", { value, "data-key": value, selected: value === query[name] },
        name === "status" ? words(value) || "All" : value || "All")));
  const form = h("form", {
    role: "search", onsubmit: apply, onchange: (event) => { if (event.target instanceof HTMLSelectElement) apply(event); },
  },
  Object.entries(fields).map(([name, field]) => h("div", {}, h("label", { for: `filter-${name}` }, name),
    Array.isArray(field) ? select(name, field)
      : h("input", { name, id: `filter-${name}`, value: query[name], placeholder: field, autocomplete: "off",
        title: TIME_FIELDS.includes(name) && "An age such as 30m or 2h, or a local time such as 2027-01-31 12:00" }))),
  h("button", {}, "Filter"), applied > 0 && link("Clear", screen, fixed));
  // On a phone, the form would push the list off the screen.
  return h("details", { class: "filters", open: matchMedia("(min-width: 641px)").matches },
    h("summary", {}, "Filters", applied > 0 && ` (${applied} applied)`), form);
}
