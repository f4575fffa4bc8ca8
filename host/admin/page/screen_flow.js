import { h, svg } from "./dom.js";
import { count, rate, shorten, words } from "./format.js";
import { rateOf } from "./history.js";
import { undelivered } from "./screen_consumers.js";
import { jobCounts } from "./screen_jobs.js";
import { publisherStatus } from "./screen_outbox.js";
import { empty, heading, href, muted, panel, tone } from "./widgets.js";

/** @typedef {{kind: string, name: string, text: string, tone: string, href: string, moving?: boolean}} Box */

const WIDTH = 208, HEIGHT = 70, COLUMN = 268, ROW = 88, MARGIN = 20;

/** @param {Api.Declaration} d @param {Api.Status} status @returns {Box} */
function describe({ kind, name, file, line, source, transport, types }, status) {
  const consumer = source && status.consumers.find((c) => c.name === name);
  if (consumer) {
    const speed = rateOf("consumer", name), failed = undelivered(consumer);
    const backlog = failed ? `${count(failed)} undelivered` : `lag ${count(consumer.lag?.messages ?? 0)}`;
    return { kind, name, text: `${consumer.state === "RUNNING" ? rate(speed) : words(consumer.state)} · ${backlog}`,
      tone: failed ? "bad" : tone(consumer.state), href: href("consumers", { name }), moving: !!speed };
  }
  if (kind === "deferred_listener") {
    const { pending, running, failed, paused } = jobCounts(status, name);
    return { kind, name, text: `${count(pending)} pending · ${count(failed)} failed`,
      tone: failed ? "bad" : paused ? "warn" : "good",
      href: href("jobs", { listener: name }), moving: running > 0 };
  }
  if (kind === "publisher") {
    const { pending, parked, state } = publisherStatus(status, name);
    return { kind, name, text: `${transport} · ${parked ? `${count(parked)} parked` : `${count(pending)} pending`}`,
      tone: tone(state), href: href("outbox", { publisher: name }) };
  }
  return { kind, name, text: transport ?? types?.join(", ") ?? "", tone: "plain",
    href: kind === "inbox" ? href("inbox", { inbox: name }) : href("scripts", { file, line }) };
}

/** @param {Context} context */
function graph({ declarations, status }) {
  /** @type {Map<string, Box>} */
  const boxes = new Map();
  /** @type {[string, string][]} */
  const edges = [];
  /** @param {string} name */
  function topic(name) {
    boxes.set(`topic ${name}`, { kind: "topic", name, text: rate(rateOf("topic", name)), tone: "info", href: href("events", { topic: name }) });
    return `topic ${name}`;
  }
  for (const d of declarations) {
    const id = `${d.kind} ${d.name}`, changes = `read-model:${d.name}`;
    boxes.set(id, describe(d, status));
    if (d.source) for (const source of d.sources ?? [d.source]) edges.push([topic(source), id]);
    if (d.kind === "source") edges.push([id, topic(`table:${d.name}`)]);
    if (d.target) edges.push([id, topic(d.target)]);
    if (d.kind === "projection" && status.topics.some((t) => t.name === changes)) edges.push([id, topic(changes)]);
    for (const type of d.kind.endsWith("_listener") && d.types || []) {
      boxes.set(`event ${type}`, { kind: "typed event", name: type, text: "", tone: "info", href: href("jobs", { type }) });
      edges.push([`event ${type}`, id]);
    }
    for (const name of new Set([d.publisher, ...d.steps?.flatMap((s) => [s.publisher, s.compensation_publisher]) ?? []])) {
      if (name) edges.push([id, `publisher ${name}`]);
    }
  }
  return { boxes, edges };
}

/** Puts each box to the right of its inputs, in their order. @param {ReturnType<typeof graph>} graph */
function layout({ boxes, edges }) {
  /** @param {string} id */
  const inputs = (id) => edges.filter(([, to]) => to === id).map(([from]) => from);
  /** @param {string} id @param {string[]} path @returns {number} */
  function depth(id, path) {
    if (id.startsWith("publisher ")) return Infinity;
    return Math.max({ topic: 1, event: 1, outbox: 2 }[id.split(" ")[0]] ?? 0,
      ...inputs(id).filter((from) => !path.includes(from)).map((from) => depth(from, [...path, id]) + 1));
  }
  const layers = [...Map.groupBy(boxes.keys(), (id) => depth(id, []))].sort(([a], [b]) => a - b).map(([, ids]) => ids);
  const rows = Math.max(...layers.map((ids) => ids.length));
  /** @type {Record<string, {x: number, y: number}>} */
  const places = {};
  layers.forEach((ids, column) => ids
    .sort((a, b) => (places[inputs(a)[0]]?.y ?? rows * ROW) - (places[inputs(b)[0]]?.y ?? rows * ROW))
    .forEach((id, row) => { places[id] = { x: MARGIN + column * COLUMN, y: MARGIN + (row + (rows - ids.length) / 2) * ROW }; }));
  return { places, width: 2 * MARGIN + (layers.length - 1) * COLUMN + WIDTH, height: 2 * MARGIN + (rows - 1) * ROW + HEIGHT };
}

/** @param {ReturnType<typeof graph>} graph */
function draw({ boxes, edges }) {
  const { places, width, height } = layout({ boxes, edges });
  return h("div", { class: "scroll" }, svg("svg", { class: "flow", width, height },
    edges.map(([from, to]) => {
      const a = places[from], b = places[to], middle = (a.x + WIDTH + b.x) / 2;
      const y1 = a.y + HEIGHT / 2, y2 = b.y + HEIGHT / 2;
      return svg("path", { class: boxes.get(to)?.moving && "moving", d: `M${a.x + WIDTH} ${y1}C${middle} ${y1} ${middle} ${y2} ${b.x} ${y2}` },
        svg("title", {}, `${from} → ${to}`));
    }),
    [...boxes].map(([id, box]) => svg("a", { href: box.href, class: box.tone, transform: `translate(${places[id].x} ${places[id].y})` },
      svg("title", {}, `${id}: ${box.text}`), svg("rect", { width: WIDTH, height: HEIGHT, rx: 8 }),
      svg("text", { x: 12, y: 19, class: "kind" }, words(box.kind)),
      svg("text", { x: 12, y: 38, class: "title" }, shorten(box.name, 24)),
      svg("text", { x: 12, y: 57 }, shorten(box.text, 28))))));
}

/** @param {Context} context */
export const flow = (context) => [
  heading("Flow", "Messages move from left to right"),
  panel("Declared connections", context.declarations.length ? draw(graph(context))
    : empty("No declarations", "Add a script to see its topics, consumers and publishers."),
  muted("Calls such as ctx:emit and ctx:publish are not drawn.")),
];
