// Layout of federated learning: charts at the top, and below them the server between two
// rows of clients.

import { STEPS, way } from "../../layouts/ways.js";

const USUAL = [840, 540]; // a larger picture is scaled up
const MARGIN = 12;
const CHART_GAP = 22;
const CARD = [124, 116]; // maximum size
const SIDE_BY_SIDE_FROM = 440;
const METERS_FROM = 700;
const NARROW = { rounds: 0.52, labels: 0.48 };

/**
 * {boxes: one per node, server: its index, charts: {rounds, labels, directions}, meters:
 * {traffic, privacy}}. Each box is {x, y, width, height, scale}. Charts and meters that do not
 * fit are omitted.
 */
export function arrangeFederation(nodes, fullWidth, fullHeight) {
  const scale = Math.max(1, Math.min(fullWidth / USUAL[0], fullHeight / USUAL[1]));
  const area = {
    x: MARGIN,
    y: 8,
    width: fullWidth / scale - 2 * MARGIN,
    height: fullHeight / scale - 16,
  };
  const { charts, rest } = chartsIn(area);
  const server = nodes.findIndex(({ role }) => role === "server");
  const { hub, meters, banks } = networkIn(rest);
  const upper = Math.ceil((nodes.length - 1) / 2);
  const grid = gridOf(upper, banks[0]);
  const boxes = [
    ...cardsIn(banks[0], upper, grid, true),
    ...cardsIn(banks[1], nodes.length - 1 - upper, grid, false),
  ];
  boxes.splice(server, 0, hub);
  const scaled = (box) => ({
    x: box.x * scale,
    y: box.y * scale,
    width: box.width * scale,
    height: box.height * scale,
    scale,
  });
  const allScaled = (named) =>
    Object.fromEntries(Object.entries(named).map(([name, box]) => [name, scaled(box)]));
  return { boxes: boxes.map(scaled), server, charts: allScaled(charts), meters: allScaled(meters) };
}

/**
 * {charts, rest: the remaining area}.
 * The charts are in one row, above and below in a tall picture, or on the right in a wide, low one.
 */
function chartsIn(area) {
  const { x, y, width, height } = area;
  const gap = height >= 480 ? 16 : 8;
  const below = (used) => ({ ...area, y: y + used + gap, height: height - used - gap });
  if (height < 260 && width > 2.6 * height) {
    const left = width * 0.45;
    return {
      charts: row({ ...area, x: x + left + CHART_GAP, width: width - left - CHART_GAP }, NARROW),
      rest: { ...area, width: left },
    };
  }
  if (width < SIDE_BY_SIDE_FROM && height >= 520) {
    const each = height * 0.2;
    const directions = { x, y: y + height - each, width, height: each };
    return {
      charts: { ...row({ ...area, height: each }, NARROW), directions },
      rest: { x, y: y + each + 8, width, height: height - 2 * each - 20 },
    };
  }
  const used = Math.min(250, height * (height < 260 ? 0.49 : 0.39));
  const shares =
    width < SIDE_BY_SIDE_FROM ? NARROW : { rounds: 0.43, labels: 0.33, directions: 0.24 };
  return { charts: row({ ...area, height: used }, shares), rest: below(used) };
}

function row(area, shares) {
  const gap = area.width < METERS_FROM ? CHART_GAP / 2 : CHART_GAP;
  const room = area.width - gap * (Object.keys(shares).length - 1);
  let { x } = area;
  return Object.fromEntries(
    Object.entries(shares).map(([name, share]) => {
      const box = { ...area, x, width: room * share };
      x += box.width + gap;
      return [name, box];
    }),
  );
}

function networkIn({ x, y, width, height }) {
  const tall = height >= 270 && width >= SIDE_BY_SIDE_FROM ? 56 : height >= 200 ? 40 : 24;
  const metered = width >= METERS_FROM && tall > 40;
  const wide = Math.min(width, metered ? 480 : 500);
  const hub = { x: x + (width - wide) / 2, y: y + (height - tall) / 2, width: wide, height: tall };
  const bank = (height - tall) / 2 - Math.max(6, Math.min(44, (height - 60) * 0.15));
  const side = Math.min(200, (width - wide) / 2 - 18);
  return {
    hub,
    meters: metered
      ? {
          traffic: { ...hub, x: hub.x - 18 - side, width: side },
          privacy: { ...hub, x: hub.x + wide + 18, width: side },
        }
      : {},
    banks: [
      { x, y, width, height: bank },
      { x, y: y + height - bank, width, height: bank },
    ],
  };
}

/** The grid that maximises the size of `count` cards. */
function gridOf(count, { width, height }) {
  const options = Array.from({ length: Math.max(1, Math.min(count, 24)) }, (_, more) => {
    const [rows, columns] = [more + 1, Math.max(1, Math.ceil(count / (more + 1)))];
    const gap = Math.min(6, width / columns / 10, height / rows / 8);
    return {
      columns,
      gap,
      width: Math.min(CARD[0], (width + gap) / columns - gap),
      height: Math.min(CARD[1], (height + gap) / rows - gap),
    };
  });
  const size = (grid) => Math.min(grid.width, 1.15 * grid.height);
  return options.reduce((best, grid) => (size(grid) > size(best) ? grid : best));
}

/** Places cards in centred rows, aligned to the server's side of the bank. */
function cardsIn(bank, count, { columns, gap, width, height }, upper) {
  const top = upper
    ? bank.y + bank.height + gap - Math.ceil(count / columns) * (height + gap)
    : bank.y;
  return Array.from({ length: count }, (_, index) => {
    const line = Math.floor(index / columns);
    const left =
      bank.x + (bank.width + gap - Math.min(columns, count - line * columns) * (width + gap)) / 2;
    return {
      x: left + (index % columns) * (width + gap),
      y: top + line * (height + gap),
      width,
      height,
    };
  });
}

/**
 * The path between the nodes a < b, as in layouts/ways.js.
 * It fans out from the server's edge to a client.
 */
export function federationWay({ boxes, server }, a, b) {
  if (a !== server && b !== server) return way(boxes, a, b);
  const startsAtServer = a === server;
  const hub = boxes[server];
  const card = boxes[startsAtServer ? b : a];
  const cardX = card.x + card.width / 2;
  const middle = hub.x + hub.width / 2;
  // The paths leave the server's edge in the order of their clients.
  const side = cardX / middle - 1; // -1 at the picture's left edge, 0 in line with the server
  const hubX = middle + 0.45 * hub.width * side;
  const isAbove = card.y < hub.y;
  const hubY = isAbove ? hub.y : hub.y + hub.height;
  const cardY = isAbove ? card.y + card.height : card.y;
  const points = new Float32Array(2 * (STEPS + 1));
  for (let step = 0; step <= STEPS; step += 1) {
    const share = step / STEPS;
    // Smoothstep, so that the path is vertical at both ends.
    const across = (cardX - hubX) * share * share * (3 - 2 * share);
    const down = (cardY - hubY) * share;
    const index = startsAtServer ? step : STEPS - step;
    points.set([hubX + across, hubY + down], 2 * index);
  }
  return { a, b, points };
}
