import { get } from "./api.js";
import { byId, h, svg } from "./dom.js";
import { filters } from "./filters.js";
import { layout, NODE } from "./flow_layout.js";
import { count, rate, shorten, words } from "./format.js";
import { rateOf } from "./history.js";
import { jobCounts } from "./screen_jobs.js";
import { publisherStatus } from "./screen_outbox.js";
import { empty, heading, href, link, muted, panel, table, tone } from "./widgets.js";

/** @typedef {{kind: string, name: string, text: string, tone: string, href?: string}} Box */
/** @typedef {import("./flow_layout.js").Link & {declared: boolean, count?: number}} Edge */
/** @typedef {{boxes: Map<string, Box>, edges: Edge[]}} Graph */

const ENDPOINTS = ["aggregate", "decision", "inbox", "outbox", "publisher", "query"]; // These may share a name with a handler.
const ZOOM_STEP = 1.4, SCALE_MAX = 2;
const NAME_MAX = 19; // Longer names lose their middle, because similar names often differ at the end.
const CHROME_HEIGHT = 250, MIN_HEIGHT = 320; // as for .map in style.css
let zoom = 1; // 1 fits the whole map

addEventListener("hashchange", () => { zoom = 1; });

/** @param {Api.Declaration} d @param {Api.Status} status @returns {Box} */
function describe({ kind, name, file, line, source, transport, types }, status) {
  const consumer = source && status.consumers.find((c) => c.name === name);
  if (consumer) {
    const failed = consumer.failed_messages, lag = consumer.lag?.messages ?? 0;
    const backlog = failed ? `${count(failed)} failed` : `lag ${count(lag)}`;
    return { kind, name, text: `${consumer.state === "RUNNING" ? rate(rateOf("consumer", name)) : words(consumer.state)} · ${backlog}`,
      tone: failed ? "bad" : tone(consumer.state), href: href("consumers", { name }) };
  }
  if (kind === "deferred_listener" || kind === "call") {
    const { pending, failed, paused } = jobCounts(status, name);
    return { kind, name, text: failed ? `${count(failed)} failed` : `${count(pending)} pending`,
      tone: failed ? "bad" : paused ? "warn" : "good", href: href("jobs", { listener: name }) };
  }
  if (kind === "publisher") {
    const { pending, parked, state } = publisherStatus(status, name);
    return { kind, name, text: `${transport} · ${parked ? `${count(parked)} parked` : `${count(pending)} pending`}`,
      tone: state === "pending" ? "good" : tone(state), href: href("outbox", { publisher: name }) };
  }
  const inbox = kind === "inbox" && status.inboxes.find((i) => i.name === name);
  if (inbox) {
    return { kind, name, text: `${transport} · ${inbox.error ? "failing" : `${count(inbox.dead_letters)} dead letters`}`,
      tone: inbox.error || inbox.dead_letters ? "bad" : inbox.paused ? "warn" : "good", href: href("inbox", { inbox: name }) };
  }
  return { kind, name, text: transport ?? types?.join(", ") ?? "", tone: "plain", href: href("scripts", { file, line }) };
}

/** Describes a node that has no declaration of its own. @param {string} kind @param {string} name @returns {Box} */
function describeTarget(kind, name) {
  if (kind === "topic") return { kind, name, text: rate(rateOf("topic", name)), tone: "info", href: href("events", { topic: name }) };
  if (kind === "event") return { kind: "typed event", name, text: "", tone: "info", href: href("jobs", { type: name }) };
  return { kind, name, text: "not declared", tone: "plain", href: kind === "publisher" ? href("outbox", { publisher: name }) : undefined };
}

/** @param {Context} context @param {Api.Connection[]} observed @returns {Graph} */
function graph({ declarations, status }, observed) {
  const boxes = new Map(declarations.filter((d) => d.kind !== "query").map((d) => [`${d.kind} ${d.name}`, describe(d, status)]));
  /** @type {Map<string, Edge>} */
  const edges = new Map();
  /** @param {string} kind @param {string} name */
  function node(kind, name) {
    if (!boxes.has(`${kind} ${name}`)) boxes.set(`${kind} ${name}`, describeTarget(kind, name));
    return `${kind} ${name}`;
  }
  /** @param {string} from @param {string} to @param {number} [total] of an observed connection */
  function connect(from, to, total) {
    const key = JSON.stringify([from, to]);
    edges.set(key, { from, to, feedback: /^(aggregate|decision) /.test(to), declared: total === undefined || edges.has(key), count: total });
  }
  for (const d of declarations) {
    const id = `${d.kind} ${d.name}`, changes = `read-model:${d.name}`;
    if (d.source) for (const source of d.sources ?? [d.source]) connect(node("topic", source), id);
    if (d.kind === "source") connect(id, node("topic", `table:${d.name}`));
    if (d.target) connect(id, node("topic", d.target));
    if (d.kind === "projection" && (d.topic || declarations.some((r) => (r.sources ?? [r.source]).includes(changes)))) {
      connect(id, node("topic", changes));
    }
    for (const type of d.kind.endsWith("_listener") && d.types || []) connect(node("event", type), id);
    for (const name of [d.publisher, ...d.steps?.flatMap((s) => [s.publisher, s.compensation_publisher]) ?? []]) {
      if (name) connect(id, node("publisher", name));
    }
    for (const name of d.steps?.flatMap((s) => [s.aggregate, s.compensation_aggregate]) ?? []) {
      if (name) connect(id, node("aggregate", name));
    }
    for (const name of d.steps?.flatMap((s) => [s.call, s.compensation_call]) ?? []) {
      if (name) connect(id, node("call", name));
    }
  }
  for (const { consumer, kind, target, count: total } of observed) {
    const d = declarations.find((d) => d.name === consumer && !ENDPOINTS.includes(d.kind));
    if (d) connect(`${d.kind} ${d.name}`, node(kind, target), total);
  }
  return { boxes, edges: [...edges.values()] };
}

/** Keeps a node, everything that leads to it and everything that follows it. @param {Graph} graph @param {string} id @returns {Graph} */
function focusOn({ boxes, edges }, id) {
  /** @param {"from" | "to"} near @param {"from" | "to"} far */
  function reach(near, far) {
    const found = new Set([id]);
    for (const next of found) for (const edge of edges) if (edge[near] === next && !edge.feedback) found.add(edge[far]);
    return found;
  }
  const kept = new Set([...reach("from", "to"), ...reach("to", "from"),
    ...edges.filter(({ from, to }) => from === id || to === id).flatMap(({ from, to }) => [from, to])]);
  return { boxes: new Map([...boxes].filter(([key]) => kept.has(key))), edges: edges.filter((e) => kept.has(e.from) && kept.has(e.to)) };
}

/** Zooms around the middle of the visible part. @param {number} wanted */
function zoomTo(wanted) {
  const map = byId("map"), image = /** @type {SVGSVGElement} */ (map.firstElementChild);
  const scale = Number(image.dataset.scale), { width, height } = image.viewBox.baseVal;
  const x = (map.scrollLeft + map.clientWidth / 2) / map.scrollWidth, y = (map.scrollTop + map.clientHeight / 2) / map.scrollHeight;
  zoom = Math.max(1, Math.min(wanted, SCALE_MAX / scale));
  image.setAttribute("width", String(Math.floor(width * scale * zoom)));
  image.setAttribute("height", String(Math.floor(height * scale * zoom)));
  map.scrollTo(x * map.scrollWidth - map.clientWidth / 2, y * map.scrollHeight - map.clientHeight / 2);
}

/** @param {Event} event */
function onwheel(event) {
  if (!(event instanceof WheelEvent && event.ctrlKey)) return;
  event.preventDefault();
  zoomTo(zoom * Math.exp(-event.deltaY / 300));
}

/** Dragging with a mouse pans the map. Touch screens scroll it themselves. @param {Event} event */
function onpointermove(event) {
  if (event instanceof PointerEvent && event.pointerType === "mouse" && event.buttons === 1) {
    byId("map").scrollBy(-event.movementX, -event.movementY);
  }
}

/** @param {Graph} graph @param {string | undefined} focus */
function draw({ boxes, edges }, focus) {
  const room = { width: byId("screen").clientWidth - 2, height: Math.max(MIN_HEIGHT, innerHeight - CHROME_HEIGHT) };
  const { nodes, lines, frames, top, width, height, scale } = layout([...boxes.keys()], edges, room);
  return h("div", { id: "map", class: "map", tabindex: 0, onwheel, onpointermove }, svg("svg", {
    "class": "flow", "viewBox": `0 ${top} ${width} ${height}`, "data-scale": scale,
    "width": Math.floor(width * scale * zoom), "height": Math.floor(height * scale * zoom),
  },
  svg("marker", { id: "arrow", viewBox: "0 0 6 6", refX: 6, refY: 3, markerWidth: 4.5, markerHeight: 4.5, orient: "auto" },
    svg("polygon", { points: "0,0 6,3 0,6" })),
  frames.map(({ x, y, width, height }) => svg("rect", { class: "frame", x, y, width, height, rx: 12 })),
  lines.map(({ links, path }) => svg("path", { class: links.every((e) => !e.declared) && "observed", d: path },
    svg("title", {}, links.map((e) => `${e.from} → ${e.to}${e.count ? `: ${count(e.count)}` : ""}`).join("\n")))),
  [...boxes].map(([id, box]) => svg("a", {
    "href": id === focus && box.href || href("flow", { focus: id }), "class": box.tone, "data-key": id, "aria-current": id === focus,
    "transform": `translate(${nodes.get(id)?.x} ${nodes.get(id)?.y})`,
  },
  svg("title", {}, `${id}: ${box.text}`), svg("rect", { ...NODE, rx: 7 }),
  svg("text", { x: 9, y: 14, class: "kind" }, words(box.kind)),
  svg("text", { x: 9, y: 30, class: "title" }, box.name.length > NAME_MAX ? shorten(box.name, 10) + box.name.slice(10 - NAME_MAX) : box.name),
  svg("text", { x: 9, y: 45 }, shorten(box.text, 25))))));
}

/** @param {Context} context */
export async function flow(context) {
  const whole = graph(context, (await get("connections")).connections), { focus } = context.query;
  const title = heading("Flow", "Messages move from left to right. Select a node to focus on it.");
  if (!whole.boxes.size) return [title, panel("Map", empty("No declarations", "Add a script to see its topics, consumers and publishers."))];
  const box = focus ? whole.boxes.get(focus) : undefined, shown = focus && box ? focusOn(whole, focus) : whole;
  /** @param {string} id */
  const nodeLink = (id) => link(words(id.split(" ")[0]) + id.slice(id.indexOf(" ")), "flow", { focus: id });
  const listed = shown.edges.filter((e) => box ? e.from === focus || e.to === focus : e.count)
    .sort((a, b) => a.from.localeCompare(b.from) || a.to.localeCompare(b.to));
  return [
    title,
    filters("flow", context.query, { focus: ["", ...[...whole.boxes.keys()].sort()] }),
    panel("Map", draw(shown, focus),
      box?.href && h("a", { href: box.href }, `Open ${box.name}`),
      h("span", { class: "legend" }, "declared"), h("span", { class: "legend observed" }, "observed"),
      h("button", { "aria-label": "Zoom out", "onclick": () => zoomTo(zoom / ZOOM_STEP) }, "−"),
      h("button", { "aria-label": "Zoom in", "onclick": () => zoomTo(zoom * ZOOM_STEP) }, "+"),
      h("button", { onclick: () => zoomTo(1) }, "Fit")),
    listed.length > 0 && panel(box ? "Connections" : "Observed connections", table(listed, (e) => `${e.from} ${e.to}`, {
      From: (e) => nodeLink(e.from),
      To: (e) => nodeLink(e.to),
      Messages: (e) => e.count && count(e.count),
    }), muted("Counted by this host since it started")),
  ];
}
