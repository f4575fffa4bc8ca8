import { details } from "./actions.js";
import { ApiError, get, ifInvalid, ifMissing } from "./api.js";
import { json, preview } from "./code.js";
import { commandForm, decisionForm, mayCommand } from "./command_form.js";
import { h } from "./dom.js";
import { filters } from "./filters.js";
import { time } from "./format.js";
import { archivedNotice, eventLink, inspect } from "./screen_events.js";
import { sagaList } from "./screen_sagas.js";
import { badge, buttons, empty, heading, link, muted, namesOf, notice, panel, table } from "./widgets.js";

const SCREEN = "aggregates", TOPIC = "event-store", LATEST = 50;

/** @param {string} text */
const none = (text) => h("p", { class: "padded" }, muted(text));

/** @param {string} type @param {string} [key] */
async function latestEvents(type, key) {
  const page = await get("events/search", { topic: TOPIC, key, limit: LATEST });
  return { ...page, events: page.events.filter((e) => e.aggregate_type === type) };
}

/** @param {string} type */
async function recent(type) {
  const { events } = await latestEvents(type);
  const latest = events.filter((e, i) => events.findIndex(({ key }) => key === e.key) === i);
  return panel("Recently changed", table(latest, (e) => e.key ?? "", {
    "Id": ({ key }) => link(key, SCREEN, { type, id: key ?? "" }),
    "Last event": (e) => e.type,
    "Occurred": (e) => time(e.occurred_at),
  }) ?? empty("No recent events", "Enter an id to open an aggregate, or to start one."));
}

/** @param {string} key @param {Api.Declaration[]} declarations */
async function readModels(key, declarations) {
  // A projection without a table yet must not fail the screen.
  const found = await Promise.all(namesOf(declarations, "projection").map((projection) =>
    get("read-models/{projection}/{key}", { projection, key }).then(({ state }) => [{ projection, state }], () => [])));
  return panel("Read models", table(found.flat(), (m) => m.projection, {
    Projection: ({ projection, state }) => details(projection, () => panel("State", json(state))),
    State: (m) => preview(m.state),
    History: ({ projection }) => link("History", "read-models", { projection, history: key }),
  }) ?? none("No read model has this key."));
}

/** The events are most needed when `apply` fails. @param {unknown} error */
const ifFailed = (error) => error instanceof ApiError && [409, 500].includes(error.code) ? error : ifMissing(error);

/** @param {Api.Results["aggregates/{aggregate}/{id}"] | ApiError | null | undefined} current */
function state(current) {
  if (current instanceof ApiError) return panel("State", h("div", { class: "padded" }, notice("bad", current.message)));
  if (!current) return panel("State", none(current === null ? "No events yet." : "The scripts do not declare this aggregate."));
  return panel("State", json(current.state), current.closed && badge("closed"), muted(`version ${current.version}`));
}

/** An internal command has no route, so it has no form. @param {string} name */
const withoutForm = (name) => muted(`${name} (internal)`);

/** @param {string} aggregate @param {string} id @param {Api.Declaration[]} declarations */
async function detail(aggregate, id, declarations) {
  const { commands, internal } = declarations.find((d) => d.kind === "aggregate" && d.name === aggregate) ?? {};
  const [current, page, { sagas }, models] = await Promise.all([
    commands && get("aggregates/{aggregate}/{id}", { aggregate, id }).catch(ifFailed),
    latestEvents(aggregate, id), get("sagas", { id }), readModels(id, declarations)]);
  return [
    commands && mayCommand(aggregate) && panel("Commands", h("div", { class: "padded" },
      buttons(commands.map((name) => internal?.includes(name) ? withoutForm(name) : details(name, () => commandForm(aggregate, id, name)))))),
    state(current),
    panel("Events", [archivedNotice(page), table(page.events, (e) => String(e.position), {
      Type: (e) => details(e.type, () => inspect(TOPIC, e)),
      Sequence: (e) => e.sequence,
      Position: (e) => eventLink(TOPIC, e.position),
      Payload: (e) => preview(e.payload),
      Occurred: (e) => time(e.occurred_at),
    }) ?? none("No events.")], page.more && link("Older events", "events", { topic: TOPIC, key: id, before: page.next })),
    panel("Sagas", table(sagas, sagaList.key, sagaList.cells) ?? none("No saga has this id."),
      link("Sagas that mention it", "sagas", { text: id })),
    models,
  ];
}

/** @param {Context} context */
export async function aggregates({ query, declarations }) {
  const names = namesOf(declarations, "aggregate"), { type = names[0], id } = query;
  const title = heading(id ?? "Aggregates", id ? type : "The state, events and commands of one aggregate");
  const allowed = id ? [] : declarations.filter((d) => d.kind === "decision" && mayCommand(d.name));
  const decisions = allowed.length > 0 && panel("Decisions", h("div", { class: "padded" },
    buttons(allowed.map(({ name, internal }) => internal ? withoutForm(name) : details(name, () => decisionForm(name))))));
  if (!type) return [title, decisions || panel("Types", empty("No aggregates", "Declare one with moontide.aggregate."))];
  return [
    title, filters(SCREEN, query, { type: names, id: "" }),
    await (id ? detail(type, id, declarations) : recent(type)).catch((error) => notice("bad", ifInvalid(error))),
    decisions,
  ];
}
