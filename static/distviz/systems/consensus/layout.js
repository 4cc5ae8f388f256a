// The layout of a protocol: tiers of cards, as columns or as rows, whichever allows
// the larger text.

import { STEPS, way } from "../../layouts/ways.js";

/** The height of a line of text and the vertical padding of a card, in font sizes. */
export const LINE = 1.32;
export const PADDING = 0.9;
const FONT = { least: 11, most: 20, minor: 0.8 };
const LEAST = { width: 26, height: 18 };
const APART = 10;
/** The share of the space between two tiers that the links within the first may take. */
const ARC_SHARE = 0.6;

const sum = (values) => values.reduce((total, value) => total + value, 0);

/**
 * Places `tiers`: [{places: of its nodes, width: of a card in font sizes, lines: of text in a card,
 * minor: drawn smaller, peers: whether the last tier gets room for links between its nodes}].
 * `prefer`: "rows" or "columns".
 * Returns {boxes: [{x, y, width, height, font, tier}], rows, arcs: px for the links between peers},
 * or null if the nodes do not fit.
 */
export function arrangeTiers(tiers, width, height, prefer) {
  const plans = [true, false]
    .map((rows) =>
      planOf(
        tiers.filter(({ places }) => places.length),
        width,
        height,
        rows,
      ),
    )
    .filter(Boolean);
  const score = ({ font, rows }) =>
    Math.min(font, FONT.most) * (rows === (prefer === "rows") ? 1.3 : 1);
  return plans.sort((a, b) => score(b) - score(a))[0] ?? null;
}

/**
 * The tiers as `rows` or as columns, with the largest font at which all cards fit.
 * `main` is the axis from tier to tier, and `cross` the axis along a tier.
 */
function planOf(tiers, width, height, rows) {
  const margin = Math.min(width, height) < 380 ? 8 : 16;
  const main = (rows ? height : width) - 2 * margin;
  const cross = (rows ? width : height) - 2 * margin;
  const arcShare = rows ? 0.17 : 0.06;
  const arcs = tiers.at(-1)?.peers ? Math.min(130, main * arcShare) : 0;
  const gapCount = tiers.length - 1;
  const leastGaps = gapCount * main * (rows ? 0.15 : 0.135);

  const sized = tiers.map((tier) => measureTier(tier, cross, rows));
  const fontForMain = (main - arcs - leastGaps) / sum(sized.map(({ along }) => along));
  // A minor tier limits the font less: its cards shrink to their slots instead.
  const fontsForCross = sized.map(({ slot, across, minor }) => (slot / across) * (minor ? 1.5 : 1));
  const font = Math.min(fontForMain, ...fontsForCross);
  const cards = sized.map((tier) => cardSize(tier, font, fontForMain, rows));
  const isTooSmall = (card) => card.width < LEAST.width || card.height < LEAST.height;
  if (!cards.length || cards.some(isTooSmall)) return null;

  const extents = cards.map((card) => (rows ? card.height : card.width));
  const spare = main - arcs - sum(extents);
  const widestGap = rows ? 190 : 300;
  const gap = gapCount ? Math.min(widestGap, spare / gapCount) : 0;
  let from = margin + (spare - gap * gapCount) / 2;
  const boxes = [];
  cards.forEach((card, tier) => {
    const { places } = tiers[tier];
    const breadth = rows ? card.width : card.height;
    spreadCards(places.length, breadth, margin, cross).forEach((at, nth) => {
      const [x, y] = rows ? [at, from] : [from, at];
      boxes[places[nth]] = { ...card, tier, x: Math.round(x), y: Math.round(y) };
    });
    from += extents[tier] + gap;
  });
  // The arcs also get a share of what is left behind the last tier.
  const unused = main - from + gap + margin - arcs;
  return { boxes, rows, font, arcs: arcs + unused * ARC_SHARE };
}

/**
 * A tier with the size of its cards in font sizes, `along` the main axis and `across` it, and the
 * `slot`: the px that each card may take on the cross axis.
 */
function measureTier(tier, cross, rows) {
  const share = tier.minor ? FONT.minor : 1;
  const height = (tier.lines * LINE + PADDING) * share;
  const width = tier.width * share;
  const [along, across] = rows ? [height, width] : [width, height];
  return { ...tier, along, across, slot: (cross + APART) / tier.places.length - APART };
}

/** Where each of `count` cards starts on the cross axis. They are centred, and not far apart. */
function spreadCards(count, breadth, margin, cross) {
  const fillingStep = count > 1 ? (cross - breadth) / (count - 1) : 0;
  const step = Math.min(breadth * 1.7, fillingStep);
  const centred = margin + (cross - breadth) / 2;
  return Array.from({ length: count }, (_, nth) => centred + (nth - (count - 1) / 2) * step);
}

/**
 * Below the least font size a card shrinks and shows fewer lines.
 * A narrow card gets more height if there is any, for wrapped lines.
 */
function cardSize({ along, across, slot, minor }, wanted, fitting, rows) {
  const share = minor ? FONT.minor : 1;
  const font = Math.floor(Math.max(FONT.least, Math.min(FONT.most, wanted) * share));
  const extent = Math.floor(
    along * Math.min(fitting, (font / share) * (rows && wanted >= FONT.least ? 1.02 : 1.3)),
  );
  const breadth = Math.floor(
    Math.min(slot, across * (font / share) * (rows || wanted < FONT.least ? 1.3 : 1.02)),
  );
  return rows ? { width: breadth, height: extent, font } : { width: extent, height: breadth, font };
}

/**
 * The link between the places `a` < `b`, as in layouts/ways.js: straight between the facing sides
 * of neighbouring tiers, and an arc between the nodes of one tier. `area`: [width, height].
 */
export function tierWay(plan, a, b, area) {
  const { boxes, rows } = plan;
  const [from, to] = [boxes[a], boxes[b]];
  const arcRoom = roomForArcs(plan, from);
  const isArc = from.tier === to.tier && arcRoom > 4;
  const joinsNeighbours = Math.abs(from.tier - to.tier) === 1;
  if (!isArc && !joinsNeighbours) return way(boxes, a, b, area);

  const tierLength = rows ? area[0] : area[1];
  const start = port(from, to, rows, tierLength);
  const end = port(to, from, rows, tierLength);
  // Peers that are further apart get a deeper arc, which passes around the shorter ones.
  const apart = Math.min(1, Math.abs(end.cross - start.cross) / (0.7 * tierLength));
  const depth = isArc ? arcRoom * (0.35 + 0.65 * apart) : 0;
  const points = new Float32Array(2 * (STEPS + 1));
  for (let step = 0; step <= STEPS; step += 1) {
    const share = step / STEPS;
    const bulge = depth * Math.sin(Math.PI * share) ** 0.8;
    const main = start.main + (end.main - start.main) * share + bulge;
    const cross = start.cross + (end.cross - start.cross) * share;
    points.set(rows ? [cross, main] : [main, cross], 2 * step);
  }
  return { a, b, points };
}

/** The px by which an arc may bulge from the tier of `box` towards the next tier or the edge. */
function roomForArcs({ boxes, rows, arcs }, box) {
  const next = boxes.find(({ tier }) => tier === box.tier + 1);
  if (!next) return arcs - 4;
  const gap = rows ? next.y - box.y - box.height : next.x - box.x - box.width;
  return gap * ARC_SHARE;
}

/**
 * The point {main, cross} at which the link to `other` leaves `box`. It is shifted along the card's
 * side towards `other`, so that the links of one card do not all meet in one point.
 */
function port(box, other, rows, tierLength) {
  const own = alongAxes(box, rows);
  const towards = (alongAxes(other, rows).middle - own.middle) / tierLength;
  return {
    main: other.tier < box.tier ? own.start - 1 : own.start + own.extent + 1,
    cross: own.middle + towards * own.breadth * 0.5,
  };
}

/** A box as its start and extent on the main axis, and its middle and breadth on the cross axis. */
function alongAxes({ x, y, width, height }, rows) {
  if (rows) return { start: y, extent: height, middle: x + width / 2, breadth: width };
  return { start: x, extent: width, middle: y + height / 2, breadth: height };
}
