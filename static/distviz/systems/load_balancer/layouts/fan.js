// The fan: clients, the balancers, and a wire to each row of servers, with room for the
// queues to the right.

import { pointOn, sCurve } from "../../../lib/bezier.js";

const SIDE_BY_SIDE = 470; // in a narrower picture the clients are above the balancer
const THINNEST_ROW = 7; // if rows would be thinner, each holds several servers
const THINNEST_POD = 14; // its phase is a sign, which needs more height than a colour
const NAMED_BOX = { width: 44, height: 14 }; // the least room for a sign and a part of a name
const TO_HUB = 0.2; // with several balancers: the share of the way to a server that leads to the hub

/**
 * The layout of `count` servers behind `balancers` balancers.
 *
 *   +------------------------ figures -------------------------+
 *   |                                 .-- server               |
 *   |  clients --- balancer --- hub --+-- server     yard      |
 *   |       under                     '-- server               |
 *   +----------------------------------------------------------+
 *
 * It is built from left to right, and the yard gets the width that is left.
 *
 *   figures, clients     rectangles {x, y, width, height}, like balancer, yard and under
 *   balancer             the only one, or the title of several
 *   front                the rack of several balancers, or null
 *   hub                  the point at which the fan opens
 *   servers              their rack
 *   yard                 where queues and notes go
 *   under                the free space below the balancers
 *   scale                how much a large picture enlarges its marks
 *
 * `seating`: the places of pods, see `seatPods`. Without it, server n has the rack's n-th place.
 * `longestName`: the characters of the longest name that the user has for a server.
 */
export function fan(count, width, height, balancers = 1, seating = null, longestName = 0) {
  const figures = { x: 0, y: 0, width, height: figuresHeight(width, height) };
  const margin = height >= 300 ? 9 : 5;
  const area = {
    y: figures.height + margin,
    height: Math.max(20, height - figures.height - 2 * margin),
  };
  const scale = Math.max(1, Math.min(1.3, width / 700, height / 360));

  const left =
    width >= SIDE_BY_SIDE ? beside(width, area, scale, balancers) : stacked(width, area, balancers);
  const right = left.balancer.x + left.balancer.width;
  const toHub = left.front ? Math.min(18, width * 0.03) : 0;
  const hub = { x: right + toHub, y: area.y + area.height / 2 };

  const x = hub.x + width * (width > 700 ? 0.12 : 0.1);
  const boxWidth = scale * (seating ? podWidth(width) : serverWidth(width));
  const places = seating?.occupants.length ?? count;
  const thinnest = seating ? THINNEST_POD : THINNEST_ROW;
  const needsColumns = area.height / places < thinnest;
  const gridShare = seating && width >= 300 ? 0.36 : 0.22;
  const rackWidth = needsColumns ? Math.max(boxWidth, width * gridShare) : boxWidth;
  const room = { ...area, x, width: rackWidth };
  const forNames = { ...room, width: Math.max(boxWidth, namedWidth(width, longestName)) };
  const named = longestName > 0 && namedRack(places, forNames, 44 * scale);
  const servers = { ...(named || rack(places, room, 44 * scale, thinnest)), ...seating };

  const yardX = x + servers.width + 7;
  const foot = left.front
    ? left.front.y + left.front.rows * left.front.pitch
    : left.balancer.y + left.balancer.height;
  return {
    ...left,
    figures,
    hub,
    servers,
    scale,
    count,
    balancers,
    stacked: width < SIDE_BY_SIDE,
    yard: { ...area, x: yardX, width: width - yardX - 6 },
    under: { x: 5, y: foot + 6, width: right + 2, height: area.y + area.height - foot - 6 },
  };
}

function figuresHeight(width, height) {
  if (height >= 380 && width >= SIDE_BY_SIDE) return 62;
  return height >= 230 ? 42 : 34;
}

function serverWidth(pictureWidth) {
  if (pictureWidth >= 420) return 122;
  if (pictureWidth >= 300) return 76;
  return pictureWidth >= 220 ? 40 : 24;
}

/** The width for a name beside a sign and a rate, as far as the yard can spare it. */
function namedWidth(pictureWidth, characters) {
  return Math.min(64 + 8 * characters, 0.28 * pictureWidth);
}

/** A pod's box also has its version, and its phase if there is room. */
function podWidth(pictureWidth) {
  if (pictureWidth >= 700) return 220;
  if (pictureWidth >= 300) return pictureWidth >= 420 ? 140 : 108;
  return pictureWidth >= 220 ? 62 : 48;
}

function beside(width, area, scale, balancers) {
  const middle = area.y + area.height / 2;
  const clients = { x: 10 * scale, y: middle - 24 * scale, width: 64 * scale, height: 48 * scale };
  return {
    clients,
    ...front(clients.x + clients.width + width * 0.05, 66 * scale, area, balancers, 0.6),
  };
}

function stacked(width, area, balancers) {
  const side = width >= 220 ? 60 : 54;
  const x = balancers > 1 ? 12 : width >= 220 ? 6 : 2;
  const clients = { x, y: area.y, width: side, height: Math.min(34, area.height * 0.2) };
  return { clients, ...front(x, side, area, balancers, 0.36) };
}

/**
 * One balancer as a circle, or several in a rack that takes at most `share` of the height,
 * below their title.
 */
function front(x, side, area, balancers, share) {
  const middle = area.y + area.height / 2;
  const height = balancers > 1 ? area.height * share : Math.min(side, area.height * 0.45);
  const box = { x, y: middle - height / 2, width: side, height };
  if (balancers === 1) return { balancer: box, front: null };
  const found = rack(balancers, box, 36);
  return { balancer: { ...box, y: found.y - 16, height: 14 }, front: found };
}

/** `count` equal boxes in one column if they fit, else in rows of roughly square cells. */
function rack(count, room, tallest, thinnest = THINNEST_ROW) {
  const { width, height } = room;
  const columns =
    height / count >= thinnest
      ? 1
      : Math.min(count, Math.ceil(Math.sqrt((count * width) / height)));
  return inColumns(count, room, tallest, columns);
}

/** The rack with the fewest columns in which every box can show a name, or null. */
function namedRack(count, room, tallest) {
  const columns = Math.ceil(count / Math.floor(room.height / NAMED_BOX.height));
  return room.width / columns >= NAMED_BOX.width ? inColumns(count, room, tallest, columns) : null;
}

function inColumns(count, { x, y, width, height }, tallest, columns) {
  const rows = Math.ceil(count / columns);
  const pitch = Math.min(tallest, height / rows);
  return { count, columns, rows, pitch, x, width, y: y + (height - rows * pitch) / 2 };
}

/** The rectangle of box `index` in a rack. */
export function boxAt({ columns, pitch, x, y, width, places }, index) {
  const place = places?.[index] ?? index;
  const gap = Math.min(6, pitch * (pitch < 20 ? 0.12 : 0.16));
  const step = width / columns;
  return {
    x: x + (place % columns) * step,
    y: y + Math.floor(place / columns) * pitch + gap / 2,
    width: columns > 1 ? step - Math.min(gap, step * 0.2) : step,
    height: pitch - gap,
  };
}

/** The y of the middle of a rack's row. */
export function rowY({ y, pitch }, row) {
  return y + (row + 0.5) * pitch;
}

/** The row of box `index` in a rack. */
export function rowOf({ columns, places }, index) {
  return Math.floor((places?.[index] ?? index) / columns);
}

/** The indices of the servers in a row of their rack. A row need not be full. */
export function membersOf({ columns, count, occupants }, row) {
  const first = row * columns;
  const places = Array.from({ length: Math.min(columns, count - first) }, (_, at) => first + at);
  return places.map((place) => occupants?.[place] ?? place).filter((index) => index >= 0);
}

/** The rectangle of balancer `index`. */
export function frontAt(layout, index) {
  return layout.front ? boxAt(layout.front, index) : layout.balancer;
}

/**
 * The node at a point: "clients", "balancer" (the only one, or the title of several),
 * {balancer: index}, {server: index}, or null.
 */
export function nodeAt(layout, x, y) {
  const balancer = layout.front ? indexAt(layout.front, x, y) : -1;
  if (balancer >= 0) return { balancer };
  const server = indexAt(layout.servers, x, y);
  if (server >= 0) return { server };
  if (contains(layout.clients, x, y)) return "clients";
  return contains(layout.balancer, x, y) ? "balancer" : null;
}

function contains(box, x, y) {
  return x >= box.x && y >= box.y && x <= box.x + box.width && y <= box.y + box.height;
}

/** The index of a rack's box at a point, or -1. The gaps count, so thin boxes are easier to hit. */
function indexAt({ x: left, y: top, width, columns, pitch, count, occupants }, x, y) {
  const column = Math.floor(((x - left) / width) * columns);
  const row = Math.floor((y - top) / pitch);
  const place = row * columns + column;
  const isInside = column >= 0 && column < columns && place >= 0 && place < count;
  return isInside ? (occupants?.[place] ?? place) : -1;
}

/** The wire from the clients to balancer `index`, as the four points of a Bézier curve. */
export function wireIn(layout, index) {
  const { clients, front: several } = layout;
  const box = frontAt(layout, index);
  const end = { x: layout.balancer.x, y: box.y + box.height / 2 };
  if (!layout.stacked)
    return sCurve({ x: clients.x + clients.width, y: clients.y + clients.height / 2 }, end);
  if (!several)
    return sCurve(
      { x: box.x + box.width / 2, y: clients.y + clients.height },
      { x: box.x + box.width / 2, y: box.y },
    );
  const start = { x: clients.x, y: clients.y + clients.height / 2 };
  return [start, { x: 0, y: start.y }, { x: 0, y: end.y }, end];
}

/** The wire from balancer `index` of several to the point at which the fan opens. */
export function wireToHub(layout, index) {
  return sCurve(
    { x: layout.front.x + layout.front.width, y: rowY(layout.front, rowOf(layout.front, index)) },
    layout.hub,
  );
}

/** The wire to a row of servers. */
export function wireOut({ hub, servers }, row) {
  return sCurve(hub, { x: servers.x, y: rowY(servers, row) });
}

/**
 * The point at `progress` (0 at the clients, 0.5 at the balancer, 1 at the server) on the
 * way of a request.
 */
export function along(layout, balancer, server, progress) {
  if (progress <= 0.5) return pointOn(wireIn(layout, balancer), 2 * progress);
  const share = 2 * progress - 1; // of the way from the balancer to the server
  const toHub = layout.front ? TO_HUB : 0;
  if (share < toHub) return pointOn(wireToHub(layout, balancer), share / toHub);
  const wire = wireOut(layout, rowOf(layout.servers, server));
  return pointOn(wire, (share - toHub) / (1 - toHub));
}
