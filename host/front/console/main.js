// Routing, refreshing and the frame around the screens.
import { closeDialogs } from "./actions.js";
import { access, ApiError, get, messageOf, token } from "./api.js";
import { drawCharts } from "./charts.js";
import { byId, h, render, svg } from "./dom.js";
import { count, sum } from "./format.js";
import { follow, record } from "./history.js";
import { getStatus, isPartial, unlessUnread } from "./partial.js";
import { aggregates } from "./screen_aggregates.js";
import { consumers } from "./screen_consumers.js";
import { deadLetters } from "./screen_dead_letters.js";
import { deadlines } from "./screen_deadlines.js";
import { events } from "./screen_events.js";
import { flow } from "./screen_flow.js";
import { hosts } from "./screen_hosts.js";
import { inbox } from "./screen_inbox.js";
import { jobs } from "./screen_jobs.js";
import { outbox } from "./screen_outbox.js";
import { overview } from "./screen_overview.js";
import { readModels } from "./screen_read_models.js";
import { sagas } from "./screen_sagas.js";
import { schedules } from "./screen_schedules.js";
import { scripts } from "./screen_scripts.js";
import { buttons, empty, heading, href, link, notice } from "./widgets.js";

const REFRESH_MS = 2000;
const IDLE_FACTOR = 2; // Slow screens refresh less often, to spare the database.

/** @typedef {[total: number, query?: Query]} Alert a number for the badge, and the filter that lists exactly those rows */

/** @param {Api.Status} status @param {string[]} kinds */
const found = (status, ...kinds) => sum(status.findings.filter((f) => kinds.includes(f.kind)).map((f) => f.count));

/** A screen's badge shows the first of its alerts that is not zero.
 * @type {{path: string, title: string, view: View, icon: string, alerts?: (status: Api.Status) => Alert[]}[]} */
const SCREENS = [
  { path: "", title: "Overview", view: overview, icon: "M1 8h3l2-5 4 10 2-5h3", alerts: (s) => [[s.problems.length]] },
  { path: "flow", title: "Flow", view: flow, icon: "M1 6h4v4H1zM11 2h4v4h-4zM11 10h4v4h-4zM5 8h3M11 4H8v8h3" },
  { path: "consumers", title: "Consumers", view: consumers, icon: "M2 3l5 5-5 5M9 3l5 5-5 5",
    alerts: (s) => [[s.consumers.filter((c) => c.state === "HALTED").length, { state: "HALTED" }]] },
  { path: "dead-letters", title: "Dead letters", view: deadLetters, icon: "M8 2l7 12H1zM8 7v2M8 11.5v.1",
    alerts: (s) => [[sum(s.consumers.map((c) => c.failed_messages))]] },
  { path: "sagas", title: "Sagas", view: sagas, icon: "M2 3h5M5 8h6M9 13h5",
    alerts: (s) => [[found(s, "sagas_stuck", "sagas_overdue"), { state: "unanswered" }],
      [found(s, "sagas_unresolved"), { state: "unresolved" }]] },
  { path: "deadlines", title: "Deadlines", view: deadlines, icon: "M4 2h8L4 14h8z",
    alerts: (s) => [[found(s, "deadlines_dead"), { status: "DEAD_LETTER" }]] },
  { path: "events", title: "Events", view: events, icon: "M9 1L3 9h5l-1 6 6-8H8z" },
  { path: "aggregates", title: "Aggregates", view: aggregates, icon: "M8 1l6 3.5v7L8 15l-6-3.5v-7zM2 4.5L8 8l6-3.5M8 8v7" },
  { path: "read-models", title: "Read models", view: readModels, icon: "M2 2h12v12H2zM2 6h12M6 6v8" },
  { path: "outbox", title: "Outbox", view: outbox, icon: "M2 10v4h12v-4M8 10V2M5 5l3-3 3 3",
    alerts: (s) => [[found(s, "parked"), { status: "parked" }], ...s.findings.filter((f) => f.kind === "foreign_parked")
      .map((f) => /** @type {Alert} */ ([f.count, { from: f.subject, status: "parked" }]))] },
  { path: "inbox", title: "Inbox", view: inbox, icon: "M2 10v4h12v-4M8 2v8M5 7l3 3 3-3",
    alerts: (s) => [[found(s, "inbox_dead_letters", "inbox_gaps")]] },
  { path: "jobs", title: "Jobs", view: jobs, icon: "M2 5h12v9H2zM6 5V2h4v3",
    alerts: (s) => [[found(s, "jobs_failed"), { status: "failed" }], [found(s, "jobs_blocked"), { status: "blocked" }]] },
  { path: "schedules", title: "Schedules", view: schedules, icon: "M2 3h12v11H2zM2 7h12M5 1v3M11 1v3",
    alerts: (s) => [[found(s, "job_requests_dead") + s.schedules.filter((one) => one.state === "failing").length]] },
  { path: "scripts", title: "Scripts", view: scripts, icon: "M5 4L1 8l4 4M11 4l4 4-4 4" },
  { path: "hosts", title: "Hosts", view: hosts, icon: "M2 2h12v5H2zM2 9h12v5H2z" },
];

const main = byId("screen"), stale = byId("stale"), live = byId("live");
let timer = 0;
let latest = 0; // Identifies the refresh whose result may be shown.
/** @type {{hash: string, at: Date} | undefined} */
let shown;
/** @type {Api.Status | undefined} */
let status;

function route() {
  const [, path, search] = location.hash.match(/^#?\/?([^?]*)(.*)/) ?? [];
  const query = Object.fromEntries([...new URLSearchParams(search)].filter(([, value]) => value));
  return { screen: SCREENS.find((s) => s.path === path), query };
}

function drawNavigation() {
  render(byId("navigation"), SCREENS.map((screen) => {
    const [alerts, query] = unlessUnread(() => status && screen.alerts?.(status), [])?.find(([total]) => total > 0) ?? [];
    return h("a", { href: href(screen.path, query), "aria-current": screen === route().screen && "page" },
      svg("svg", { viewBox: "0 0 16 16", "aria-hidden": true }, svg("path", { d: screen.icon })),
      screen.title, !!alerts && h("span", { class: "badge bad" }, count(alerts)));
  }));
  byId("sign-out").hidden = !token.get();
  byId("read-only").hidden = !status || access.operate || access.scopes.some((s) => /^(write|commands)/.test(s));
}

function signIn() {
  const input = h("input", { id: "token", type: "password", required: true, pattern: "[ -~]+" });
  /** @param {Event} event */
  function onsubmit(event) {
    event.preventDefault();
    token.set(input.value.trim());
    refresh();
  }
  main.replaceChildren(h("form", { class: "sign-in stack", onsubmit },
    heading("Sign in", "Enter a token from admin.token or admin.tokens. It is kept in this tab only."),
    token.get() && notice("bad", "The host did not accept this token."),
    h("div", {}, h("label", { for: "token" }, "Token"), input), h("button", { class: "primary" }, "Sign in")));
  token.clear();
  shown = status = undefined;
  input.focus();
}

/** @param {Child} content */
function show(content) {
  const navigated = shown?.hash !== location.hash, focused = document.activeElement?.id;
  if (navigated) main.replaceChildren();
  render(main, content);
  if (navigated) {
    (focused?.startsWith("filter-") && byId(focused) || main).focus({ preventScroll: true });
    if (route().query.line) main.querySelector("mark")?.scrollIntoView({ block: "center" });
  }
  shown = { hash: location.hash, at: new Date() };
  drawCharts();
}

/** Returns whether to keep refreshing. @param {unknown} error */
function showFailure(error) {
  const code = error instanceof ApiError ? error.code : 0;
  if (code === 401) {
    signIn();
  } else if (shown?.hash === location.hash && code !== 404) {
    stale.textContent = `Showing data from ${shown.at.toLocaleTimeString()}. ${messageOf(error)}`;
    stale.hidden = false;
  } else {
    shown = undefined;
    render(main, h("section", { role: "alert", "data-key": "failure" },
      empty(code === 404 ? "Not found" : "This screen could not be loaded", messageOf(error), buttons(
        h("button", { onclick: () => history.back() }, "Back"), h("button", { onclick: () => refresh() }, "Try again")))));
  }
  return code !== 401;
}

/** @param {boolean} sample */
async function load(sample) {
  const { screen, query } = route();
  const [current, { declarations }, { scopes }] =
    await Promise.all([getStatus(sample), get("declarations"), get("session"), follow()]);
  access.operate = scopes.includes("operate");
  access.forget = scopes.includes("forget");
  access.scopes = scopes;
  status = current;
  if (!isPartial(status)) record(status);
  return screen ? screen.view({ query, sample, status, declarations }) : empty("Not found", link("Go to the overview", ""));
}

/** @param {boolean} sample detects stalls, which can take seconds; only background refreshes do it */
async function refresh(sample = false) {
  const id = ++latest, began = performance.now();
  clearTimeout(timer);
  const [result] = await Promise.allSettled([load(sample)]);
  if (id !== latest) return;
  stale.hidden = true;
  main.ariaBusy = "false";
  if (result.status === "fulfilled") show(result.value);
  if (result.status === "fulfilled" || showFailure(result.reason)) {
    timer = setTimeout(tick, Math.max(REFRESH_MS, (performance.now() - began) * IDLE_FACTOR));
  }
  drawNavigation();
}

function tick() {
  if (live.ariaPressed === "true" && !document.hidden) refresh(true);
  else timer = setTimeout(tick, REFRESH_MS);
}

function navigate() {
  closeDialogs();
  document.title = `${route().screen?.title ?? "Not found"} · Moontide`;
  main.ariaBusy = "true";
  if (shown?.hash.split("?")[0] !== location.hash.split("?")[0]) {
    main.replaceChildren(h("div", { class: "skeleton stack", role: "progressbar", "aria-label": "Loading" },
      h("div"), h("div"), h("div")));
    shown = undefined;
  }
  drawNavigation();
  byId("navigation").querySelector("[aria-current]")?.scrollIntoView({ block: "nearest", inline: "center" });
  refresh();
}

const { style } = document.documentElement;
style.colorScheme = localStorage.getItem("moontide.theme") ?? "";
byId("theme").onclick = () => {
  const dark = style.colorScheme ? style.colorScheme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
  style.colorScheme = dark ? "light" : "dark";
  localStorage.setItem("moontide.theme", style.colorScheme);
  drawCharts();
};
matchMedia("(prefers-color-scheme: dark)").onchange = drawCharts;
live.onclick = () => { live.ariaPressed = String(live.ariaPressed !== "true"); };
byId("sign-out").onclick = () => {
  token.clear();
  location.reload();
};
addEventListener("keydown", (event) => {
  const field = main.querySelector("[role=search] input");
  if (event.key !== "/" || event.target instanceof HTMLInputElement || !(field instanceof HTMLElement)) return;
  event.preventDefault();
  field.closest("details")?.setAttribute("open", "");
  field.focus();
});
addEventListener("hashchange", navigate);
addEventListener("refresh", () => refresh());
navigate();
