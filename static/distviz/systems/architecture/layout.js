// Layout of an architecture: three stacked layers, with the components of each from left to right in call order.

const LAYERS = { clients: 0, service: 0, function: 0, gateway: 1, balancer: 1, cache: 1, queue: 1, store: 2 };
const [EDGE, APART, HEAD] = [14, 18, 20];
const WIDEST = 230;
const TILE = { widest: 104, tallest: 64, apart: 5 };

/** {frames: [{name, kind, layer, places: node indices, x, y, width, height, head}], bands: [{layer, y, height}], boxes: one per node}.
 *  A node's role is the name of its component, and its fields give the kind and the callees. */
export function arrangeParts(nodes, width, height) {
  const parts = partsOf(nodes);
  const tall = width < 560 || width < height * 0.8;
  const frames = tall ? downwards(parts, width, height) : layered(parts, width, height);
  const boxes = [];
  for (const frame of frames) fill(frame, boxes);
  return { frames, boxes, bands: tall ? [] : bandsOf(frames) };
}

function partsOf(nodes) {
  const parts = new Map();
  nodes.forEach(({ role, fields }, place) => {
    if (!parts.has(role)) parts.set(role, { name: role, kind: fields.kind, asks: fields.asks ?? [], layer: LAYERS[fields.kind] ?? 0, places: [], depth: 0 });
    parts.get(role).places.push(place);
  });
  // A callee comes after all its callers. One pass per component suffices, because cycles exist only through queues.
  for (let round = 0; round < parts.size; round += 1) {
    for (const part of parts.values()) for (const name of part.asks) if (parts.has(name)) parts.get(name).depth = Math.min(parts.size, Math.max(parts.get(name).depth, part.depth + 1));
  }
  const depths = [...new Set([...parts.values()].map(({ depth }) => depth))].sort((a, b) => a - b);
  return [...parts.values()].map((part) => ({ ...part, depth: depths.indexOf(part.depth) }));
}

function grouped(parts, key) {
  const groups = new Map();
  for (const part of parts) groups.set(key(part), [...(groups.get(key(part)) ?? []), part]);
  return groups;
}

/** Columns by depth and bands by layer. Components in the same cell are stacked. */
function layered(parts, width, height) {
  const columns = Math.max(...parts.map(({ depth }) => depth)) + 1;
  const cells = grouped(parts, ({ layer, depth }) => `${layer}/${depth}`);
  const layers = [...new Set(parts.map(({ layer }) => layer))].sort();
  const rows = layers.map((layer) => Math.max(...[...cells.values()].filter(([{ layer: of }]) => of === layer).map((cell) => cell.length)));
  const all = rows.reduce((sum, count) => sum + count, 0);
  const step = (width - 2 * EDGE + 2 * APART) / columns;
  const each = (height - 2 * EDGE - APART * (all + layers.length - 2)) / all;
  const frames = [];
  let from = EDGE;
  layers.forEach((layer, nth) => {
    const band = rows[nth] * (each + APART) - APART;
    for (const cell of cells.values()) {
      if (cell[0].layer !== layer) continue;
      const size = Math.min(130, (band - APART * (cell.length - 1)) / cell.length);
      const first = from + (band - cell.length * (size + APART) + APART) / 2;
      const wide = Math.min(WIDEST, step - 2 * APART);
      cell.forEach((part, place) => frames.push({ ...part, x: EDGE + part.depth * step + (step - 2 * APART - wide) / 2, y: first + place * (size + APART), width: wide, height: size, head: HEAD }));
    }
    from += band + 2 * APART;
  });
  return frames;
}

/** The narrow layout: one row per depth. */
function downwards(parts, width, height) {
  const lines = [...grouped(parts, ({ depth }) => depth)].sort(([a], [b]) => a - b).map(([, line]) => line);
  const apart = 8;
  const size = Math.min(110, (height - 2 * apart - apart * (lines.length - 1)) / lines.length);
  return lines.flatMap((line, nth) => {
    const wide = Math.min(150, (width - 2 * apart - apart * (line.length - 1)) / line.length);
    const first = (width - line.length * (wide + apart) + apart) / 2;
    return line.map((part, place) => ({ ...part, x: first + place * (wide + apart), y: apart + nth * (size + apart), width: wide, height: size, head: Math.min(HEAD, size / 2.4) }));
  });
}

function bandsOf(frames) {
  return [...grouped(frames, ({ layer }) => layer)].map(([layer, some]) => {
    const top = Math.min(...some.map(({ y }) => y));
    return { layer, y: top, height: Math.max(...some.map(({ y, height }) => y + height)) - top };
  });
}

/** Tiles a component's frame with its instances, as large as possible. */
function fill({ x, y, width, height, head, places }, boxes) {
  const area = { x: x + 6, y: y + head, width: width - 12, height: height - head - 6 };
  const { apart } = TILE;
  let best = null;
  for (let columns = 1; columns <= places.length; columns += 1) {
    const lines = Math.ceil(places.length / columns);
    const size = [Math.min(TILE.widest, (area.width - apart * (columns - 1)) / columns), Math.min(TILE.tallest, (area.height - apart * (lines - 1)) / lines)];
    const worth = Math.min(size[0], size[1] * 1.8);
    if (!best || worth > best.worth) best = { columns, lines, size, worth };
  }
  const [wide, high] = best.size.map((size) => Math.max(2, size));
  places.forEach((place, nth) => {
    const line = Math.floor(nth / best.columns);
    const inThis = Math.min(best.columns, places.length - line * best.columns);
    const left = area.x + (area.width - inThis * (wide + apart) + apart) / 2;
    const top = area.y + (area.height - best.lines * (high + apart) + apart) / 2;
    boxes[place] = { x: left + (nth % best.columns) * (wide + apart), y: top + line * (high + apart), width: wide, height: high };
  });
}
