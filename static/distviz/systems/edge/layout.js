// Layout of an edge system: the cloud above the region, the sites in one row below it, and each
// site's devices in a field below the site.

import { STEPS } from "../../layouts/ways.js";
import { dotsIn } from "./devices.js";

const MARGIN = 10;
const GUTTER = 78;
const FOOT = 4;
const KEY_LINE = 18;
const SITE_WIDEST = 250;
const SEAT_WIDEST = 104;
const LONE_SEAT_WIDEST = 200; // the only device of a system is the subject of its picture
const FIELD_WIDEST = 760;
const LINE_BESIDE_FROM = 230;
const NARROW_COLUMN = 100; // px per site
const LOW_MAP = 300; // px of height

/**
 * The layout for `sites` sites, each with `seats` slots for nodes of up to `size` devices:
 * {roomy: whether panels and tier names fit, key: the legend's box, panel: the second panel's box
 * or null, bands: [{y, height}] per tier, cloud, region, sites: [box], fields: [box], column: the
 * width per site, grid: the slots of a field, scale: the text scale}.
 */
export function arrangeMap({ sites, seats, size }, width, height) {
  const roomy = width >= 820 && height >= 440;
  const enlargement = Math.min(width / 960, height / 540);
  const scale = roomy ? Math.min(1.5, Math.max(1, enlargement)) : 1;
  // A roomy map names the tiers in a gutter on the left. Any other has its legend at the top.
  const left = roomy ? GUTTER * scale : MARGIN - 4;
  const rightMargin = roomy ? MARGIN : MARGIN - 4;
  const keyLines = width < 700 && height >= 260 ? 2 : 1;
  const top = roomy ? MARGIN : 6 + KEY_LINE * keyLines;
  const column = (width - left - rightMargin) / sites;
  const middle = left + (column * sites) / 2;
  const stacked = roomy || height >= 500;
  const lone = sites * seats * size === 1;
  const devices = seats * size;
  const rows = heightsOf({ column, stacked, scale, lone, devices }, height - top - FOOT);
  const regionY = stacked ? top + rows.hub + rows.backbone : top;
  const siteY = regionY + rows.hub + rows.uplink;
  const fieldY = siteY + rows.site + rows.radio;

  const hubs = placeHubs({ width, middle, stacked, scale });
  const cloud = centredBox(hubs.cloudX, top, hubs.width, rows.hub);
  const region = centredBox(hubs.regionX, regionY, hubs.width, rows.hub);

  const centres = Array.from({ length: sites }, (_, nth) => left + (nth + 0.5) * column);
  const gap = Math.min(14, Math.max(1, Math.round(column * 0.07)));
  const widest = (lone ? LONE_SEAT_WIDEST : SEAT_WIDEST) * scale;
  const siteWidth = Math.min(column - gap, SITE_WIDEST * scale);
  const fieldWidth = Math.min(column - gap, FIELD_WIDEST * scale, devices * widest + 90 * scale);
  const cards = centres.map((x) => centredBox(x, siteY, siteWidth, rows.site));
  const fields = centres.map((x) => centredBox(x, fieldY, fieldWidth, rows.field));

  const plan = { roomy, scale, width, column, cloud, region, fields, sites: cards };
  const grid = gridOf(fields[0], seats, size, { scale, widest });
  return { ...plan, ...bandsAndLegends(plan, left, height), grid };
}

/** A box on whole pixels, given the middle of its upper edge. */
function centredBox(x, y, width, height) {
  return {
    x: Math.round(x - width / 2),
    y: Math.round(y),
    width: Math.floor(width),
    height: Math.floor(height),
  };
}

/**
 * The width and the middles of the cloud's and the region's cards. Unless they are `stacked`, the
 * cloud is at the right edge, and the region is as near to `middle` as that allows.
 */
function placeHubs({ width: mapWidth, middle, stacked, scale }) {
  const room = mapWidth - 2 * MARGIN;
  const width = Math.min(214 * scale, stacked ? room : room * 0.44);
  if (stacked) return { width, cloudX: middle, regionX: middle };
  const cloudX = mapWidth - MARGIN - width / 2;
  return { width, cloudX, regionX: Math.min(middle, cloudX - width - 0.1 * mapWidth) };
}

/**
 * The heights from top to bottom: {hub: the card of the cloud or the region, backbone: the gap
 * between those two, uplink: the gap below the region, site: its card, radio: the gap below it,
 * field}. The cards have fixed heights, and the gaps and the field share the rest by weight.
 */
function heightsOf({ column, stacked, scale, lone, devices }, height) {
  const hub = hubHeight(height) * scale;
  const site = siteHeight(column, height) * scale;
  const rest = height - hub * (stacked ? 2 : 1) - site;
  const { backbone, uplink, radio, field } = weighRows({ column, stacked, lone, devices });
  const unit = Math.max(2, rest / (backbone + uplink + radio + field));
  return {
    hub,
    site,
    backbone: backbone * unit,
    uplink: uplink * unit,
    radio: radio * unit,
    field: field * unit,
  };
}

function hubHeight(mapHeight) {
  if (mapHeight < 230) return 24;
  return mapHeight < LOW_MAP ? 38 : 48;
}

function siteHeight(column, mapHeight) {
  const isLow = mapHeight < LOW_MAP;
  if (column >= NARROW_COLUMN) return isLow ? 44 : 76;
  return isLow || column < 18 ? 36 : 48;
}

/** More `devices` at a site get a larger field. A cloud beside the region needs no backbone gap. */
function weighRows({ column, stacked, lone, devices }) {
  if (lone) return { backbone: stacked ? 0.5 : 0, uplink: 1.3, radio: 2.3, field: 4.6 };
  const upper = { backbone: stacked ? 0.9 : 0, uplink: 2 };
  if (devices <= 4) return { ...upper, radio: 2.4, field: 2.8 };
  const radio = column < NARROW_COLUMN ? 0.6 : 1.4;
  if (devices <= 60) return { ...upper, radio, field: 4.6 };
  return { ...upper, radio, field: devices < 500 ? 6 : 8 };
}

function bandsAndLegends(
  { roomy, scale, width, cloud, region, sites: [site], fields: [field] },
  left,
  height,
) {
  const edges = [
    0,
    (cloud.y + cloud.height + region.y) / 2,
    (region.y + region.height + site.y) / 2 + 10,
    (site.y + site.height + field.y) / 2,
    height,
  ];
  const bands = edges.slice(1).map((until, tier) => ({
    y: Math.round(edges[tier]),
    height: Math.round(until) - Math.round(edges[tier]),
  }));
  if (!roomy)
    return {
      bands,
      key: { x: MARGIN, y: 3, width: width - 2 * MARGIN, height: cloud.y - 6 },
      panel: null,
    };
  const size = {
    y: MARGIN,
    width: Math.min(270 * scale, cloud.x - left - 20),
    height: Math.min(136 * scale, region.y + region.height - MARGIN + 8),
  };
  return {
    bands,
    key: { ...size, x: width - MARGIN - size.width },
    panel: { ...size, x: left + 4 },
  };
}

/**
 * The grid of slots in a field that maximises the dot size: {columns, width, height: of a slot,
 * x, y: offset of the first slot, caption: height reserved for the caption, inset: margin
 * inside a slot}.
 */
function gridOf(field, seats, size, { scale, widest }) {
  const hasCaption = field.width >= 34 && field.height >= 64;
  const caption = hasCaption ? Math.round(20 * scale) : 0;
  const padding = Math.min(6, Math.floor(field.width * 0.03), Math.floor(field.height * 0.05));
  const across = field.width - 2 * padding;
  // A caption takes the place of the lower padding.
  const down = field.height - caption - (hasCaption ? 1 : 2) * padding;
  const inset = insetOf(size, across, down);
  const longestSide = size === 1 ? widest : Infinity;

  let best = null;
  for (let columns = 1; columns <= seats; columns += 1) {
    const grid = rateGrid(columns, { seats, size, across, down, inset, longestSide });
    if (!best || grid.score > best.score) best = grid;
  }
  const { columns, rows } = best;
  const { width, height } = shrunk(best.width, best.height, inset, size);
  const x = Math.floor((field.width - columns * width) / 2);
  const y = padding + Math.floor((down - rows * height) / 2);
  return { columns, width, height, caption, inset, x, y };
}

/** The px between a slot's edge and the dots of its batch. A single device has none. */
function insetOf(size, across, down) {
  if (size <= 1) return 0;
  const wanted = size < 100 ? 2 : 1;
  return Math.min(wanted, Math.floor(across / 24), Math.floor(down / 50));
}

/**
 * The grid with `columns` columns: {columns, rows, width, height: of a slot, score}. The score is
 * the pitch of its dots, with a small preference for full rows and square slots.
 */
function rateGrid(columns, { seats, size, across, down, inset, longestSide }) {
  const rows = Math.ceil(seats / columns);
  const sideFor = (room) => Math.max(1, Math.floor(Math.min(room, longestSide)));
  const [width, height] = [sideFor(across / columns), sideFor(down / rows)];
  const { pitch } = dotsIn(width - 2 * inset, height - 2 * inset, size);
  const fullRowsBonus = seats % columns === 0 ? 1.12 : 1;
  const squareness = Math.min(width / height, height / width);
  const preference = fullRowsBonus * squareness ** 0.05;
  const isBelowOnePixel = rows > down || columns > across;
  return { columns, rows, width, height, score: isBelowOnePixel ? 0 : pitch * preference };
}

/** Shrinks a slot to little more than its dots need. */
function shrunk(width, height, inset, size) {
  const { columns, rows, pitch } = dotsIn(width - 2 * inset, height - 2 * inset, size);
  const needed = (dots) => Math.ceil((dots + 0.6) * (pitch + 1)) + 2 * inset;
  return { width: Math.min(width, needed(columns)), height: Math.min(height, needed(rows)) };
}

/**
 * The area for the CONNECT queue of the broker in `card`: beside it if `beside` px suffice, else in
 * the gap above the box `below`.
 */
export function connectQueueArea(card, beside, below) {
  if (beside >= LINE_BESIDE_FROM)
    return { x: card.x + card.width + 12, y: card.y, width: beside - 24, height: card.height + 18 };
  const y = card.y + card.height + 3;
  return { x: below.x, y, width: below.width, height: below.y - y };
}

/** The box of a slot at a site; both are indices. */
export function seatBox({ fields, grid }, site, seat) {
  const { x, y } = fields[site];
  return {
    x: x + grid.x + (seat % grid.columns) * grid.width,
    y: y + grid.y + Math.floor(seat / grid.columns) * grid.height,
    width: grid.width,
    height: grid.height,
  };
}

/**
 * Assigns each device one of the `seats` slots of its site. `homes`, `sites`: each device's initial
 * and current site. A device at its initial site has a fixed slot; a visitor takes a free one,
 * preferably one that no device owns.
 */
export function seatsOf(homes, sites, seats) {
  const residents = new Map();
  const own = homes.map(
    (home) => residents.set(home, (residents.get(home) ?? 0) + 1).get(home) - 1,
  );
  const isHome = (nth) => sites[nth] === homes[nth] && own[nth] < seats;
  const taken = new Set(own.flatMap((seat, nth) => (isHome(nth) ? [`${sites[nth]} ${seat}`] : [])));
  return sites.map((site, nth) => {
    if (isHome(nth)) return own[nth];
    const first = Math.min(seats, residents.get(site) ?? 0);
    const spare = Array.from(
      { length: seats - first },
      (_, step) => first + ((nth + step) % (seats - first)),
    );
    const seat =
      [...spare, ...Array(first).keys()].find((candidate) => !taken.has(`${site} ${candidate}`)) ??
      0;
    taken.add(`${site} ${seat}`);
    return seat;
  });
}

/**
 * The points of a link from the bottom of `upper`, at `share` of its width, down to [x, y]. It
 * leaves and arrives vertically: a cubic Bézier curve whose control points are halfway down.
 */
export function descent(upper, share, [x, y]) {
  const [x0, y0] = [upper.x + upper.width * share, upper.y + upper.height];
  const [dx, dy] = [x - x0, y - y0];
  const points = new Float32Array(2 * (STEPS + 1));
  for (let step = 0; step <= STEPS; step += 1) {
    const s = step / STEPS;
    const across = dx * s * s * (3 - 2 * s);
    const down = dy * (1.5 * s * (1 - s) + s * s * s);
    points.set([x0 + across, y0 + down], 2 * step);
  }
  return points;
}
