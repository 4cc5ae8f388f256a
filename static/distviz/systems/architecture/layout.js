// Layout of an architecture: three stacked layers, with the components of each from left to right in call order.

const LAYERS = { clients: 0, service: 0, function: 0, gateway: 1, balancer: 1, cache: 1, queue: 1, store: 2 };
const [EDGE, GAP, HEAD] = [14, 18, 20];
const WIDEST = 230;
const TILE = { widest: 104, tallest: 64, gap: 5 };

/** {frames: [{name, kind, layer, places: node indices, x, y, width, height, head}], bands: [{layer, y, height}], boxes: one per node}.
 *  A node's role is the name of its component, and its fields give the kind and the callees. */
export function arrangeComponents(nodes, width, height) {
  const components = componentsOf(nodes);
  const tall = width < 560 || width < height * 0.8;
  const frames = tall ? downwards(components, width, height) : layered(components, width, height);
  const boxes = [];
  for (const frame of frames) fill(frame, boxes);
  return { frames, boxes, bands: tall ? [] : bandsOf(frames) };
}

function componentsOf(nodes) {
  const components = new Map();
  nodes.forEach(({ role, fields }, index) => {
    if (!components.has(role)) components.set(role, { name: role, kind: fields.kind, asks: fields.asks ?? [], layer: LAYERS[fields.kind] ?? 0, places: [], depth: 0 });
    components.get(role).places.push(index);
  });
  // A callee comes after all its callers. One pass per component suffices, because cycles exist only through queues.
  for (let round = 0; round < components.size; round += 1) {
    for (const component of components.values()) for (const name of component.asks) if (components.has(name)) components.get(name).depth = Math.min(components.size, Math.max(components.get(name).depth, component.depth + 1));
  }
  const depths = [...new Set([...components.values()].map(({ depth }) => depth))].sort((a, b) => a - b);
  return [...components.values()].map((component) => ({ ...component, depth: depths.indexOf(component.depth) }));
}

function grouped(components, key) {
  const groups = new Map();
  for (const component of components) groups.set(key(component), [...(groups.get(key(component)) ?? []), component]);
  return groups;
}

/** Columns by depth and bands by layer. Components in the same cell are stacked. */
function layered(components, width, height) {
  const columns = Math.max(...components.map(({ depth }) => depth)) + 1;
  const cells = grouped(components, ({ layer, depth }) => `${layer}/${depth}`);
  const layers = [...new Set(components.map(({ layer }) => layer))].sort();
  const rows = layers.map((layer) => Math.max(...[...cells.values()].filter(([{ layer: of }]) => of === layer).map((cell) => cell.length)));
  const all = rows.reduce((sum, count) => sum + count, 0);
  const step = (width - 2 * EDGE + 2 * GAP) / columns;
  const each = (height - 2 * EDGE - GAP * (all + layers.length - 2)) / all;
  const frames = [];
  let from = EDGE;
  layers.forEach((layer, nth) => {
    const band = rows[nth] * (each + GAP) - GAP;
    for (const cell of cells.values()) {
      if (cell[0].layer !== layer) continue;
      const size = Math.min(130, (band - GAP * (cell.length - 1)) / cell.length);
      const first = from + (band - cell.length * (size + GAP) + GAP) / 2;
      const wide = Math.min(WIDEST, step - 2 * GAP);
      cell.forEach((component, index) => frames.push({ ...component, x: EDGE + component.depth * step + (step - 2 * GAP - wide) / 2, y: first + index * (size + GAP), width: wide, height: size, head: HEAD }));
    }
    from += band + 2 * GAP;
  });
  return frames;
}

/** The narrow layout: one row per depth. */
function downwards(components, width, height) {
  const lines = [...grouped(components, ({ depth }) => depth)].sort(([a], [b]) => a - b).map(([, line]) => line);
  const gap = 8;
  const size = Math.min(110, (height - 2 * gap - gap * (lines.length - 1)) / lines.length);
  return lines.flatMap((line, nth) => {
    const wide = Math.min(150, (width - 2 * gap - gap * (line.length - 1)) / line.length);
    const first = (width - line.length * (wide + gap) + gap) / 2;
    return line.map((component, index) => ({ ...component, x: first + index * (wide + gap), y: gap + nth * (size + gap), width: wide, height: size, head: Math.min(HEAD, size / 2.4) }));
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
  const { gap } = TILE;
  let best = null;
  for (let columns = 1; columns <= places.length; columns += 1) {
    const lines = Math.ceil(places.length / columns);
    const size = [Math.min(TILE.widest, (area.width - gap * (columns - 1)) / columns), Math.min(TILE.tallest, (area.height - gap * (lines - 1)) / lines)];
    const worth = Math.min(size[0], size[1] * 1.8);
    if (!best || worth > best.worth) best = { columns, lines, size, worth };
  }
  const [wide, high] = best.size.map((size) => Math.max(2, size));
  places.forEach((place, nth) => {
    const line = Math.floor(nth / best.columns);
    const inThis = Math.min(best.columns, places.length - line * best.columns);
    const left = area.x + (area.width - inThis * (wide + gap) + gap) / 2;
    const top = area.y + (area.height - best.lines * (high + gap) + gap) / 2;
    boxes[place] = { x: left + (nth % best.columns) * (wide + gap), y: top + line * (high + gap), width: wide, height: high };
  });
}
