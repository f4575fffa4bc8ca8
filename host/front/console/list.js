// Lists with pages, selectable rows and bulk actions.
import { confirm, inform, refusals, send } from "./actions.js";
import { access, ifInvalid, messageOf, post } from "./api.js";
import { byId, h, render } from "./dom.js";
import { typedFilter } from "./filters.js";
import { count, plural, words } from "./format.js";
import { buttons, facts, href, link, muted, notice, panel, table } from "./widgets.js";

/**
 * @template Row
 * @typedef {object} Operation
 * @property {string} verb @property {string} route
 * @property {string} [many] the route for all matches, if it differs
 * @property {string} [warning] the consequence, if the operation loses data
 * @property {string} [note] the label of a text that the dialog asks for, and sends as `note`
 * @property {(row: Row) => Api.Args | false} one the arguments for a row, or false if the row does not qualify
 */
/**
 * @template Row
 * @typedef {object} List
 * @property {string} screen @property {string} title @property {string} noun
 * @property {(query: Query) => Query} filter picks the arguments of the filter
 * @property {(args: Api.Args) => Promise<{rows: Row[], total?: number, cursor: string | null}>} read
 * @property {(row: Row) => string} key @property {Record<string, (row: Row) => Child>} cells
 * @property {() => Child} empty shown without rows
 * @property {Operation<Row>[]} [operations]
 * @property {string} [status] the only status that operations on all matches change; "" for any. Absent: no such operations
 */

/** Keeps a request below the server's limit of 64 KiB. */
const IDS_BYTES = 48000;
const PAGE_SIZES = [50, 200, 1000];
/** The keys of the selected rows. @type {Set<string>} */
const selected = new Set();
/** The cursor of the page before each visited page. @type {Map<string, string | undefined>} */
const previous = new Map();

addEventListener("hashchange", () => selected.clear());

/** @param {Query} query */
export const limitOf = (query) => Number(query.limit ?? PAGE_SIZES[0]);

/** @param {string} screen @param {Query} query @param {string | null} next */
export function pager(screen, query, next) {
  const { cursor } = query;
  if (next) previous.set(next, cursor);
  return (next || cursor || query.limit) && h("div", { class: "bar pager" },
    buttons(muted("Rows per page"), PAGE_SIZES.map((limit) =>
      limit === limitOf(query) ? h("strong", {}, count(limit)) : link(count(limit), screen, { ...query, limit }))),
    buttons(cursor && link("First page", screen, { ...query, cursor: undefined }),
      cursor && previous.get(cursor) && link("Previous page", screen, { ...query, cursor: previous.get(cursor) }),
      next && link("Next page", screen, { ...query, cursor: next })));
}

/** @param {Query} filter */
function describe(filter) {
  const set = Object.entries(filter).filter(([, value]) => value);
  return set.length ? facts(Object.fromEntries(set.map(([name, value]) => [name, h("code", {}, value)])))
    : h("p", {}, "No filter is set.");
}

/**
 * Asks for a confirmation. Resolves to the arguments that the answer adds, or to null.
 * @param {string} label @param {Child} question @param {{warning?: string, note?: string}} operation
 * @returns {Promise<Api.Args | null>}
 */
async function askFor(label, question, { warning, note }) {
  const field = h("textarea");
  if (!await confirm(label, [question, note && h("label", { class: "field" }, note, field)], !!warning)) return null;
  return note ? { note: field.value } : {};
}

/** Splits ids into the lists of several requests. @param {string[]} ids */
function portions(ids) {
  /** @type {string[][]} */
  const lists = [];
  let bytes = Infinity;
  for (const id of ids) {
    const size = new TextEncoder().encode(JSON.stringify(id)).length + 1;
    if (bytes + size > IDS_BYTES) {
      lists.push([]);
      bytes = 0;
    }
    lists[lists.length - 1].push(id);
    bytes += size;
  }
  return lists;
}

/**
 * Counts the matches, asks if necessary, and changes them. The form's values count, even if they were not applied.
 * @template Row
 * @param {List<Row>} list @param {Operation<Row>} operation @param {string} label @param {Query} query
 * @param {number} visible the operation runs without a question if it changes no more rows than these
 */
async function changeAll(list, operation, label, query, visible) {
  const { route, many = route, warning, note } = operation;
  const typed = { ...query, ...typedFilter(), cursor: undefined };
  /** @type {Query} */
  const filter = { ...list.filter(typed), ...list.status && { status: list.status } };
  const edited = JSON.stringify(list.filter(typed)) !== JSON.stringify(list.filter(query));
  if (list.status && (list.filter(typed).status ?? list.status) !== list.status) return;
  // Rows that start to match while the dialog is open were not counted, so the requests name the counted rows.
  const counted = await post(many, { ...filter, all: true, dry_run: true, ids_only: true });
  const ids = /** @type {string[]} */ (counted.ids), total = ids.length;
  const refused = !!counted.refused &&
    [h("p", {}, h("strong", {}, `${plural(Number(counted.refused), list.noun)} cannot be changed:`)), refusals([counted])];
  if (!total) {
    await inform(label, [refused || h("p", {}, `No ${list.noun} ${counted.skipped ? "needs this" : "matches"}.`), describe(filter)]);
    return;
  }
  const question = [h("p", {}, h("strong", {}, plural(total, list.noun)), total === 1 ? " matches. " : " match. ", warning),
    describe(filter), refused];
  const answer = warning || note || refused || edited || total > visible ? await askFor(label, question, operation) : {};
  if (!answer) return;
  await send(label, many, portions(ids).map((part) => ({ ...filter, ...answer, ids: part })));
  if (edited) location.hash = href(list.screen, typed);
}

/**
 * A button that changes every row that matches a filter.
 * @template Row
 * @param {List<Row>} list @param {Operation<Row>} operation @param {Query} query @param {number} [visible]
 */
export function bulkButton(list, operation, query, visible = 0) {
  const label = `${operation.verb} ${words(list.status || "all").split(" ")[0]}`;
  const onclick = () => changeAll(list, operation, label, query, visible)
    .catch((error) => inform(`${label} failed`, h("p", {}, messageOf(error))));
  return access.operate && h("button", { class: operation.warning && "careful", "data-key": label, onclick }, label);
}

/** @template Row @param {List<Row>} list @param {Operation<Row>} operation @param {Row[]} rows the selected rows */
function selectionButton({ noun }, { verb, route, warning, note, one }, rows) {
  const label = `${verb} selected`, requests = rows.map(one).filter((args) => args !== false);
  async function onclick() {
    const question = h("p", {}, h("strong", {}, plural(requests.length, noun)), " selected. ", warning);
    const answer = warning || note ? await askFor(label, question, { warning, note }) : {};
    if (!answer) return;
    selected.clear();
    await send(label, route, requests.map((args) => ({ ...args, ...answer })));
  }
  return requests.length > 0 && h("button", { class: warning && "careful", "data-key": label, onclick }, label);
}

/** The content of a list's panel. @template Row @param {List<Row>} list @param {Query} query @param {Awaited<ReturnType<List<Row>["read"]>>} page */
function draw(list, query, page) {
  const { rows, total, cursor } = page, operations = access.operate && list.operations || [];
  const eligible = rows.filter((row) => operations.some(({ one }) => one(row)));
  const chosen = eligible.filter((row) => selected.has(list.key(row)));
  /** @param {string} label @param {Row[]} targets */
  const checkbox = (label, targets) => h("input", {
    type: "checkbox", "aria-label": label, checked: targets.every((row) => selected.has(list.key(row))),
    onchange({ target }) {
      const on = /** @type {HTMLInputElement} */ (target).checked;
      for (const row of targets) selected[on ? "add" : "delete"](list.key(row));
      render(byId("list"), draw(list, query, page));
    },
  });
  const select = eligible.length ? {
    all: h("label", {}, checkbox("Select this page", eligible), h("span", {}, "Select this page")),
    /** @param {Row} row @param {number} index */
    one: (row, index) => eligible.includes(row) && checkbox(`Select row ${index + 1}`, [row]),
  } : undefined;
  const status = list.filter(query).status;
  const offersAll = list.status !== undefined &&
    (list.status ? (status ?? list.status) === list.status && rows.some((row) => operations[0]?.one(row)) : total);
  return panel(list.title, [table(rows, list.key, list.cells, select) ?? list.empty(), pager(list.screen, query, cursor)],
    chosen.length ? [muted(`${count(chosen.length)} selected`), operations.map((o) => selectionButton(list, o, chosen))]
      : [total !== undefined && muted(plural(total, list.noun)),
        !!offersAll && operations.map((o) => bulkButton(list, o, query, eligible.length))]);
}

/** Reads and draws one page. A screen has at most one such list. @template Row @param {List<Row>} list @param {Query} query */
export async function pagedList(list, query) {
  const page = await list.read({ ...list.filter(query), cursor: query.cursor, limit: limitOf(query) }).catch(ifInvalid);
  // The form stays on the screen, so that the filter can be corrected.
  if (typeof page === "string") return notice("bad", page);
  return h("div", { id: "list", "data-key": "list" }, draw(list, query, page));
}
