// Where things go. The partitions take the middle, controllers and brokers a strip above them, and
// the clients a column on each side or, in a narrow picture, a strip below.

const WIDE_FROM = 620;
const HEADINGS_FROM = 330; // px of height
const GAP = 5;
const LINE = 13; // the lowest row that has text
const MANY_CLIENTS = 12;
const NARROW_PANEL = 480; // px of width
const FOCUS_GAP = 4; // px that an expanded panel among lines needs beside its own height
// The px of an expanded panel's head, axis and foot, and the least and most for a replica's row.
const ROOMY = { head: 24, axis: 16, foot: 28, least: 17, most: 36 };
const TIGHT = { head: 18, axis: 0, foot: 19, least: 13, most: 22 };

export const middleOf = ({ x, y, width, height }) => [x + width / 2, y + height / 2];
export const contains = ({ x, y, width, height }, px, py) =>
  px >= x && px < x + width && py >= y && py < y + height;
export const isWide = (width) => width >= WIDE_FROM;

/**
 * {wide, headings, body: below the strip, area: of the partitions, gutter: beside it, bus: the y of
 * the links below the strip, labels, boxes: node id -> box, panels}.
 * `quorum`: whether the controllers get full cards.
 * `chosen`: the partition that the user has expanded.
 */
export function layoutOf(scene, width, height, { quorum, chosen, measure }) {
  const wide = isWide(width);
  const margin = wide ? 10 : 6;
  const boxes = new Map();
  const place = (cards, found) => cards.forEach(({ node }, nth) => boxes.set(node.id, found[nth]));
  const strip = stripOf(
    scene,
    { x: margin, y: 5, width: width - 2 * margin },
    { wide, large: quorum && height >= 260, measure },
  );
  place([...scene.controllers, ...scene.brokers], strip.boxes);
  const headings = wide && height >= HEADINGS_FROM;
  const top = strip.bottom + (headings ? 36 : 15);
  const body = {
    x: margin,
    y: top,
    width: width - 2 * margin,
    height: Math.max(LINE, height - top),
  };
  const { area, gutter, producers, consumers } = wide
    ? withColumns(scene, body)
    : withClientStrip(scene, body);
  place(scene.producers, producers);
  place(scene.consumers, consumers);
  return {
    wide,
    headings,
    body,
    area,
    gutter,
    bus: strip.bottom + 8,
    labels: strip.labels,
    boxes,
    panels: panelsOf(scene.partitions, area, chosen),
  };
}

/**
 * `count` equal boxes in `area`, row by row, in as few columns as keep them `least` px high (or
 * square, if that is less).
 */
function grid(count, { x, y, width, height }, { least, most, gap }) {
  let columns = 1;
  while (columns < count && height / Math.ceil(count / columns) < Math.min(least, width / columns))
    columns += 1;
  const [across, down] = [width / columns, Math.min(most, height / Math.ceil(count / columns))];
  const [dx, dy] = [columns > 1 ? Math.min(3, across / 6) : 0, Math.min(gap, down / 8)];
  return Array.from({ length: count }, (_, nth) => ({
    x: x + (nth % columns) * across,
    y: y + Math.floor(nth / columns) * down,
    width: across - dx,
    height: down - dy,
  }));
}

/**
 * Chips with names if they fit, else with numbers after a label.
 * Their widths do not depend on the nodes' states.
 */
function stripOf({ controllers, brokers }, { x, y, width }, { wide, large, measure }) {
  const count = controllers.length + brokers.length;
  const named = width / count >= 96;
  const labelWidths = named ? [0, 14] : [measure("controller") + 5, measure("broker") + 13];
  const room = width - labelWidths[0] - labelWidths[1];
  const rows = Math.min(4, Math.ceil((count * 9) / room));
  const columns = [controllers, brokers].map(({ length }) => Math.ceil(length / rows));
  const step = Math.min(named ? 156 : 44, room / (columns[0] + columns[1]));
  const down = rows > 1 ? 9 : wide ? 22 : 20;
  const tall = large && named ? 72 : rows * down;
  const starts = [x + labelWidths[0], x + labelWidths[0] + columns[0] * step + labelWidths[1]];
  const boxes = [controllers, brokers].flatMap((cards, side) =>
    cards.map((_, nth) => {
      const height = side === 0 && large && named ? tall : down - (rows > 1 ? 1 : 0);
      return {
        x: starts[side] + (nth % columns[side]) * step,
        y: y + tall - Math.floor(nth / columns[side]) * down - height,
        width: step - Math.min(GAP, step / 7),
        height,
      };
    }),
  );
  const labels = named
    ? []
    : ["controller", "broker"].map((role, side) => ({
        role,
        x: starts[side] - 5,
        y: y + tall / 2,
      }));
  return { boxes, labels, bottom: y + tall };
}

function withColumns({ producers, consumers }, body) {
  const roomy = body.width >= 860;
  const left = producers.length ? (roomy ? 142 : 118) : 0;
  const right = consumers.length ? (roomy ? 188 : 124) : 0;
  const gutter = roomy ? 34 : 20;
  const area = {
    ...body,
    x: body.x + left + (left && gutter),
    width: body.width - left - right - (left && gutter) - (right && gutter),
  };
  const column = { ...body, x: body.x + body.width - right, width: right };
  return {
    area,
    gutter,
    producers: centred(
      grid(producers.length, { ...body, width: left }, { least: 20, most: 122, gap: 8 }),
      body,
    ),
    consumers: centred(
      withHeaps(grid(consumers.length, column, { least: 20, most: 80, gap: 8 }), consumers, column),
      body,
    ),
  };
}

function centred(boxes, { y, height }) {
  const last = boxes.at(-1);
  return boxes.map((box) => ({ ...box, y: box.y + (y + height - last.y - last.height) / 2 }));
}

/** Lagging consumers share the column's spare height, for their heaps. */
function withHeaps(boxes, consumers, column) {
  const lagging = consumers.filter((card) => card.lagging).length;
  if (!lagging || boxes[0].width < column.width) return boxes;
  const extra = Math.min(
    170,
    (column.y + column.height - boxes.at(-1).y - boxes.at(-1).height) / lagging,
  );
  let shift = 0;
  return boxes.map((box, nth) => {
    const heap = consumers[nth].lagging && extra >= 64 ? extra : 0;
    shift += heap;
    return { ...box, y: box.y + shift - heap, height: box.height + heap, heap };
  });
}

/** The px from one row of the clients' strip to the next. */
function clientRowPitch(count, rows, bodyHeight) {
  if (count > MANY_CLIENTS) return 10;
  if (bodyHeight >= 330) return 48;
  return rows > 1 || bodyHeight < 150 ? 20 : 33;
}

function withClientStrip({ producers, consumers }, body) {
  const count = producers.length + consumers.length;
  const mostRows = count > MANY_CLIENTS ? 4 : 2;
  const rows = Math.min(mostRows, Math.ceil((count * 82) / body.width));
  const down = clientRowPitch(count, rows, body.height);
  const columns = Math.ceil(count / rows);
  const across = (body.width + 3) / columns;
  const top = body.y + body.height - rows * down;
  const boxes = Array.from({ length: count }, (_, nth) => ({
    x: body.x + Math.floor(nth / rows) * across,
    y: top + (nth % rows) * down,
    width: across - Math.min(3, across / 4),
    height: down - 2,
  }));
  const area = {
    x: body.x + 7,
    y: body.y,
    width: body.width - 14,
    height: Math.max(LINE, body.height - rows * down - (count && 13)),
  };
  return {
    area,
    producers: boxes.slice(0, producers.length),
    consumers: boxes.slice(producers.length),
  };
}

/**
 * A panel for every partition: {partition, box, rows: a box per replica if it is expanded, sizes}.
 * If they cannot all be expanded, only the focus is: the chosen or else the least healthy one. The
 * others get a line each, or if even that is too much, a tile.
 */
function panelsOf(partitions, area, chosen) {
  if (!partitions.length) return [];
  const replicas = Math.max(...partitions.map(({ copies }) => copies.length));
  const consumed = partitions[0].groups.length > 0;
  const sizesIn = (height) => sizesFor(height, replicas, consumed, area.width);
  const all = expandAll(partitions, area, sizesIn);
  if (all) return all;
  const focus = partitions.find(({ name }) => name === chosen) ?? leastHealthy(partitions);
  return (
    expandAmongLines(partitions, focus, area, sizesIn) ??
    expandAboveTiles(partitions, focus, area, sizesIn, replicas)
  );
}

/** Equal expanded panels, centred in `area`; null if they do not fit. */
function expandAll(partitions, area, sizesIn) {
  const sizes = sizesIn((area.height + GAP) / partitions.length - GAP);
  if (!sizes) return null;
  const pitch = sizes.height + GAP;
  const top = area.y + (area.height + GAP - partitions.length * pitch) / 2;
  return partitions.map((partition, nth) => expand(partition, area, top + nth * pitch, sizes));
}

/** A list of lines in which the focus is expanded in place; null if it does not fit. */
function expandAmongLines(partitions, focus, area, sizesIn) {
  const others = partitions.length - 1;
  // The lines shrink only as far as the focus needs it, and then share what it leaves.
  const roomBeside = (linePitch) => Math.min(164, area.height - others * linePitch - FOCUS_GAP);
  const sizes = [24, 20, 16, LINE].map(roomBeside).map(sizesIn).find(Boolean);
  if (!sizes) return null;
  const pitch = Math.min(34, (area.height - sizes.height - FOCUS_GAP) / others);
  const lineHeight = pitch - Math.min(2, pitch - LINE + 0.5);
  const focusIndex = partitions.indexOf(focus);
  return partitions.map((partition, nth) => {
    const y = area.y + nth * pitch;
    if (nth === focusIndex) return expand(partition, area, y + 1, sizes);
    const shift = nth > focusIndex ? sizes.height + FOCUS_GAP - pitch : 0;
    return { partition, box: { ...area, y: y + shift, height: lineHeight } };
  });
}

/** A tile for every partition. The focus is also expanded above them, if it fits. */
function expandAboveTiles(partitions, focus, area, sizesIn, replicas) {
  const comfortable = Math.min(0.45 * area.height, 130 + LINE * replicas);
  const tight = Math.min(0.85 * area.height, TIGHT.head + TIGHT.foot + LINE * replicas);
  const sizes = sizesIn(comfortable) ?? sizesIn(tight);
  const used = sizes ? sizes.height + GAP : 0;
  const below = { ...area, y: area.y + used, height: area.height - used };
  const boxes = grid(partitions.length, below, { least: LINE, most: 26, gap: 1 });
  const tiles = partitions.map((partition, nth) => ({ partition, box: boxes[nth], tile: true }));
  return sizes ? [expand(focus, area, area.y, sizes), ...tiles] : tiles;
}

function leastHealthy(partitions) {
  return (
    partitions.find(({ problems }) => problems[0]?.tone === "bad") ??
    partitions.find(({ problems }) => problems.length) ??
    partitions[0]
  );
}

/**
 * The heights within an expanded panel of at most `height`; null if it does not fit.
 * A narrow panel has a line of its own for its problem.
 */
function sizesFor(height, replicas, consumed, width) {
  const narrow = width < NARROW_PANEL;
  const withNote = [
    { ...ROOMY, note: 28 },
    { ...TIGHT, note: 13 },
  ];
  const withoutNote = [
    { ...ROOMY, note: 0 },
    { ...TIGHT, note: 0 },
  ];
  for (const sizes of narrow ? [...withNote, ...withoutNote] : withoutNote) {
    const foot = consumed ? sizes.foot : sizes.foot / 4;
    const fixed = sizes.head + sizes.note + sizes.axis + foot;
    const row = Math.min(narrow ? 28 : sizes.most, (height - fixed) / replicas);
    if (row >= sizes.least) return { ...sizes, foot, row, height: fixed + replicas * row };
  }
  return null;
}

/** The expanded panel that begins at `y` and is as wide as `area`. */
function expand(partition, area, y, sizes) {
  const box = { ...area, y, height: sizes.height };
  const top = box.y + sizes.head + sizes.note + sizes.axis;
  // The indent is for the links between the leader and its followers.
  const indent = box.width < NARROW_PANEL ? 22 : 30;
  return {
    partition,
    box,
    sizes,
    rows: partition.copies.map((_, nth) => ({
      x: box.x + indent,
      y: top + nth * sizes.row,
      width: box.width - indent - 6,
      height: sizes.row,
    })),
  };
}
