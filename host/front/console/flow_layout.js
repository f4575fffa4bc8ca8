// Places the nodes of the flow map. Nodes with the same inputs share a frame and one line, which keeps the map compact.

/** @typedef {{from: string, to: string, feedback?: boolean}} Link `feedback`: the link does not decide the order */
/** @typedef {{x: number, y: number, width: number, height: number}} Rect */
/** @typedef {Rect & {ids: string[], layer: number}} Group */

export const NODE = { width: 164, height: 52 };
const GAP = 8; // between the nodes of a group, and around them
const LAYER_GAP = 44, GROUP_GAP = 10, LANE = 7, MARGIN = 24;
const GROUPS_MAX = 8; // More groups than this in a layer are merged.

/** Gives each node a layer after those of its inputs. A link that closes a cycle is ignored. @param {string[]} ids @param {Link[]} links */
function layersOf(ids, links) {
  const outputs = Map.groupBy(links.filter((link) => !link.feedback), (link) => link.from);
  const targets = new Set([...outputs.values()].flat().map((link) => link.to));
  /** @type {string[]} */
  const order = [];
  const seen = new Set();
  /** @param {string} id */
  function visit(id) {
    if (seen.has(id)) return;
    seen.add(id);
    for (const { to } of outputs.get(id) ?? []) visit(to);
    order.unshift(id);
  }
  // Starting at the event store makes the links that lead back to it the ignored ones.
  [...ids.filter((id) => id === "topic event-store"), ...ids.filter((id) => !targets.has(id)), ...ids].forEach(visit);
  const rank = new Map(order.map((id, i) => [id, i])), layers = new Map(ids.map((id) => [id, 0]));
  /** @param {Map<string, number>} map @param {string} id */
  const of = (map, id) => map.get(id) ?? 0;
  for (const id of order) {
    for (const { to } of outputs.get(id) ?? []) {
      if (of(rank, to) > of(rank, id)) layers.set(to, Math.max(of(layers, to), of(layers, id) + 1));
    }
  }
  // A node without inputs moves next to its nearest output.
  for (const id of ids.filter((id) => !targets.has(id) && outputs.has(id))) {
    layers.set(id, Math.min(...outputs.get(id)?.map(({ to }) => of(layers, to)) ?? []) - 1);
  }
  return [...Map.groupBy(ids, (id) => of(layers, id))].sort(([a], [b]) => a - b).map(([, members]) => members);
}

/** Splits a layer by the inputs of its nodes, or by the outputs of nodes without inputs. @param {string[]} layer @param {Link[]} links */
function groupsOf(layer, links) {
  /** @param {string} id */
  const outputs = (id) => links.filter((link) => link.from === id).map((link) => link.to);
  /** @param {string} id */
  function signature(id) {
    const inputs = links.filter((link) => link.to === id && !link.feedback).map((link) => link.from);
    return JSON.stringify([inputs.sort(), inputs.length ? [] : outputs(id).sort()]);
  }
  // Nodes with outputs come last, which puts them in the right column of their group.
  const sorted = layer.toSorted((a, b) => Math.sign(outputs(a).length) - Math.sign(outputs(b).length));
  const groups = [...Map.groupBy(sorted, signature).values()].sort((a, b) => b.length - a.length);
  return groups.length > GROUPS_MAX ? [groups[0], groups.slice(1).flat()] : groups;
}

/** @param {string[][][]} layers @param {Link[]} links @param {number} rows the most rows in a group */
function place(layers, links, rows) {
  /** @type {Map<string, Rect & {group: Group}>} */
  const nodes = new Map();
  /** @param {string[]} ids the average height of the inputs that are placed already */
  function pull(ids) {
    const heights = links.filter(({ to }) => ids.includes(to)).flatMap(({ from }) => nodes.get(from)?.y ?? []);
    return heights.reduce((total, y) => total + y / heights.length, 0);
  }
  let x = MARGIN;
  const columns = layers.map((members, layer) => {
    const groups = members.map((ids) => {
      const across = Math.ceil(ids.length / rows), down = Math.ceil(ids.length / across), padding = ids.length > 1 ? GAP : 0;
      return { ids, layer, x, y: pull(ids), across, down, padding,
        width: across * (NODE.width + GAP) - GAP + 2 * padding, height: down * (NODE.height + GAP) - GAP + 2 * padding };
    }).sort((a, b) => a.y - b.y);
    const width = Math.max(...groups.map((g) => g.width));
    const height = groups.reduce((total, g) => total + g.height + GROUP_GAP, -GROUP_GAP);
    let y = -height / 2;
    for (const group of groups) {
      Object.assign(group, { x: x + (width - group.width) / 2, y });
      const skipped = group.across * group.down - group.ids.length; // The first column has the empty cells.
      group.ids.forEach((id, i) => {
        const cell = i < group.down - skipped ? i : i + skipped;
        nodes.set(id, { ...NODE, group,
          x: group.x + group.padding + Math.floor(cell / group.down) * (NODE.width + GAP),
          y: y + group.padding + cell % group.down * (NODE.height + GAP) });
      });
      y += group.height + GROUP_GAP;
    }
    x += width + LAYER_GAP;
    return { groups, left: x - width - LAYER_GAP, right: x - LAYER_GAP, height };
  });
  return { nodes, columns, width: x - LAYER_GAP + MARGIN, height: Math.max(...columns.map((c) => c.height)) };
}

/**
 * Joins links that connect a whole group, and routes each line around the nodes.
 * @template {Link} L
 * @param {ReturnType<typeof place>} placed @param {L[]} links
 */
function route({ nodes, columns, height }, links) {
  const linked = new Set(links.map(({ from, to }) => JSON.stringify([from, to])));
  /** @param {string[]} sources @param {string[]} targets */
  const complete = (sources, targets) => sources.every((a) => targets.every((b) => linked.has(JSON.stringify([a, b]))));
  /** @param {string} id */
  const node = (id) => /** @type {Rect & {group: Group}} */ (nodes.get(id));
  /** @param {L} link */
  function ends({ from, to }) {
    const sources = node(from).group.ids, targets = complete([from], node(to).group.ids) ? node(to).group.ids : [to];
    return [complete(sources, targets) ? sources : [from], targets];
  }
  /** @type {Map<string, number>} */
  const lanes = new Map();
  const lines = [...Map.groupBy(links, (link) => JSON.stringify(ends(link))).values()].map((joined) => {
    const [sources, targets] = ends(joined[0]), start = node(sources[0]), end = node(targets[0]);
    const a = sources.length > 1 ? start.group : start, b = targets.length > 1 ? end.group : end;
    // A node in an inner column is reached through the gap between two rows.
    const innerA = a.x + a.width + GAP < start.group.x + start.group.width, innerB = b.x - GAP > end.group.x;
    const y1 = a.y + (innerA ? a.height + GAP / 2 : a.height / 2), y2 = b.y + (innerB ? -GAP / 2 : b.height / 2);
    const x1 = columns[start.group.layer].right, x2 = columns[end.group.layer].left;
    let path = (innerA ? `M${a.x + a.width - 16} ${a.y + a.height}V${y1}` : `M${a.x + a.width} ${y1}`) + `H${x1}`;
    if (end.group.layer === start.group.layer + 1) {
      path += `C${x1 + LAYER_GAP / 2} ${y1} ${x1 + LAYER_GAP / 3} ${y2} ${x2 - 6} ${y2}`;
    } else {
      // Other lines run below the map, in one lane for each target.
      const lane = lanes.get(targets[0]) ?? lanes.size, bend = 10 + lane % 3 * 5;
      lanes.set(targets[0], lane);
      path += `h${bend}V${height / 2 + 16 + lane * LANE}H${x2 - bend}V${y2}`;
    }
    return { links: joined, path: path + (innerB ? `H${b.x + 16}V${b.y}` : `H${b.x}`) };
  });
  return { lines, below: lanes.size ? 16 + lanes.size * LANE : 0 };
}

/**
 * Chooses the shape of the groups that is largest when it is scaled to fit `room`.
 * @template {Link} L
 * @param {string[]} ids at least one @param {L[]} links @param {{width: number, height: number}} room
 */
export function layout(ids, links, room) {
  const layers = layersOf(ids, links).map((layer) => groupsOf(layer, links));
  /** @param {{width: number, height: number}} size */
  const scaleOf = ({ width, height }) => Math.min(1, room.width / width, room.height / (height + 2 * MARGIN));
  const placed = [32, 24, 18, 14, 12, 10, 9, 8, 7, 6, 5, 4, 3].map((rows) => place(layers, links, rows))
    .reduce((best, other) => scaleOf(other) > scaleOf(best) ? other : best);
  const { lines, below } = route(placed, links), height = placed.height + below;
  return {
    nodes: placed.nodes, lines, frames: placed.columns.flatMap((c) => c.groups).filter((g) => g.ids.length > 1),
    top: -placed.height / 2 - MARGIN, width: placed.width, height: height + 2 * MARGIN, scale: scaleOf({ width: placed.width, height }),
  };
}
