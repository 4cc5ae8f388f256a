// Requests on their way from the clients through a balancer and the servers' queues, and the
// responses on their way back.

import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { cardFrame } from "./cards.js";
import { cellGrid } from "./cells.js";
import { along, centre, clamp, curve, isNarrow, largest, marginFor, sum } from "./geometry.js";
import {
  LINE,
  mostLines,
  NAME,
  NOTE,
  paragraphs,
  shortened,
  SMALL,
  STRONG,
  TAG,
  text,
  widest,
  widthOf,
} from "./labels.js";
import { failed, heldBy, travelling, tripsOf } from "./requests.js";
import { cross, mark, rectangle, stroke } from "./shapes.js";
import {
  describeNode,
  detailed,
  healthTone,
  healthWord,
  lingering,
  presentAt,
  stateAt,
} from "./states.js";

const LANE = 9,
  FEW_SERVERS = 4;
const radiusOf = ({ big, label }) =>
  label ? clamp(widthOf(label, TAG) / 2 + 3, big ? 14 : 9.5, 16) : big ? 10 : 5.5;
const lookOf = (request) => ({
  tone: request.tone,
  label: shortened(request.label, 30, TAG),
  radius: radiusOf(request),
});

export function queues(scene, { width, time, siblings }) {
  const layout = layOut(scene, siblings, width),
    trips = tripsOf(scene);
  const balancerAt = (t_ms) => stateAt({ states: scene.balancer_states }, t_ms);
  const finished = (t_ms) =>
    scene.requests.filter(
      ({ done_ms }) => done_ms !== null && time.from_ms <= done_ms && done_ms <= t_ms,
    );

  function draw(t_ms) {
    const servers = presentAt(scene.nodes, t_ms).map((node) => {
      const place = layout.servers.get(node.id),
        held = heldBy(scene, node.id, t_ms);
      return {
        node,
        ...place,
        ...held,
        queue: lineUp(held.queued, place.box.x - 3, layout.queueRoom),
      };
    });
    const paths = new Set(
      [...servers, ...(scene.balancer ? [layout.front] : [])].flatMap(({ forth, back }) => [
        forth,
        back,
      ]),
    );
    const failure = largest(
      finished(t_ms)
        .filter(failed)
        .map((request) => lingering(t_ms, request.done_ms, time)),
    );
    return [
      [...paths].map((path) => stroke(path, "lp-wire")),
      travelling(trips, t_ms)
        .reverse()
        .map((trip) => {
          const server =
            servers.find(({ node }) => node.id === trip.request.server) ??
            (!scene.balancer && servers[0]);
          return drawTrip(trip, trip.leg === "front" ? layout.front : server);
        }),
      failure > 0 && cross({ x: layout.front.back[0].x + 8, y: layout.front.back[0].y }, failure),
      drawClients(scene, layout),
      scene.balancer && drawBalancer(layout.balancer, scene.tone, balancerAt(t_ms)),
      servers.map((server) => drawServer(server, stateAt(server.node, t_ms), layout)),
    ];
  }

  function describe(t_ms) {
    const done = finished(t_ms),
      health = scene.balancer && healthWord(balancerAt(t_ms));
    const servers = presentAt(scene.nodes, t_ms).map((node) => {
      const { queued, serving } = heldBy(scene, node.id, t_ms);
      const counts = [
        t("{count} in service", { count: serving.length }),
        t("{count} queued", { count: queued.length }),
      ];
      return describeNode(node, t_ms, scene.legend, counts);
    });
    const counts = {
      answered: done.filter((request) => request.outcome === "ok").length,
      failed: done.filter(failed).length,
    };
    const clients = detailed(t("Clients"), [
      scene.clients,
      t("{answered} answered, {failed} failed", counts),
    ]);
    return [clients, health && detailed(t("Balancer"), [health]), ...servers];
  }

  return { height: layout.height, draw, describe };
}

/** A server's card, and its note: beside the card if there is room, else below it. */
function serverSize(siblings, width) {
  const nodes = siblings.flatMap((other) => other.nodes),
    states = nodes.flatMap((node) => node.states);
  const name = Math.min(
      width / 4,
      widest(
        nodes.map((node) => node.label),
        NAME,
      ),
    ),
    slot = isNarrow(width) ? 32 : width < 640 ? 40 : 56;
  const w = name + slot + 20,
    beside = width >= 640,
    texts = states.map((state) => state.text),
    room = beside ? 150 : w + 16;
  const grid = cellGrid(states, room - 16),
    lines = mostLines(texts, room, NOTE),
    h = lines * LINE + grid.h;
  const note = {
    beside,
    room,
    grid,
    lines,
    h,
    w: beside && h ? Math.min(room, Math.max(widest(texts, NOTE), grid.w)) + 12 : 0,
  };
  const [card, gap] = siblings.some((other) => other.nodes.length > FEW_SERVERS)
    ? [30, 9]
    : [40, 14];
  return {
    w,
    h: card,
    name,
    slot,
    note,
    pitch: (beside ? Math.max(card, h) : card + (h && h + 4)) + gap,
  };
}

function layOut(scene, siblings, width) {
  const size = serverSize(siblings, width),
    margin = width < 640 ? marginFor(width) : 40;
  const height = Math.max(
    scene.balancer ? 124 : 100,
    largest(siblings.map((other) => other.nodes.length)) * size.pitch + 26,
  );
  const y = (height - (size.note.beside ? 0 : size.note.h)) / 2 + 3,
    x = width - margin - size.note.w - size.w;
  const notes = siblings.map((other) => other.clients),
    w = clamp(widest(notes, STRONG) + 16, 70, Math.max(76, width / 6));
  const h = 31 + LINE * Math.max(1, mostLines(notes, w - 8, STRONG));
  const clients = scene.balancer && isNarrow(width) ? null : { x: margin, y: y - h / 2, w, h },
    start = clients ? margin + w : 0;
  const r = isNarrow(width) ? 29 : 32,
    balancer = { x: start + r + (x - start - 2 * r) * (width < 640 ? 0.22 : 0.3), y, r };
  const fork = scene.balancer ? balancer.x + r : start,
    queueRoom = (x - fork) * 0.58;
  const lane = !scene.balancer && scene.nodes.length === 1 ? LANE : 0;
  const servers = new Map(
    scene.nodes.map((node, index) => {
      const level = y + (index - (scene.nodes.length - 1) / 2) * size.pitch;
      const wire = (dy) => [
        ...curve({ x: fork, y: y + dy }, { x: x - queueRoom, y: level + dy }),
        { x, y: level + dy },
      ];
      const forth = wire(-lane);
      return [
        node.id,
        {
          box: { x, y: level - size.h / 2, w: size.w, h: size.h },
          forth,
          back: lane ? wire(lane) : forth,
        },
      ];
    }),
  );
  const front = (dy) => [
    { x: start, y: y + dy },
    { x: balancer.x - r + 2, y: y + dy },
  ];
  return {
    height,
    size,
    clients,
    balancer,
    servers,
    queueRoom,
    front: { forth: front(-LANE), back: front(scene.balancer ? LANE : lane) },
  };
}

/**
 * As many requests as fit into `room`, leftwards from `right`.
 * If some do not, 16 px are kept for a sign of them.
 */
function lineUp(requests, right, room) {
  const collapsed = sum(requests.map((request) => 2 * radiusOf(request) + 1)) > room + 1,
    shown = [];
  let tail = right;
  for (const request of requests) {
    const radius = radiusOf(request);
    if (collapsed && right - tail + 2 * radius > room - 16) break;
    shown.push({ request, x: tail - radius });
    tail -= 2 * radius + 1;
  }
  return { shown, collapsed, tail: collapsed ? tail - 16 : tail };
}

function drawTrip({ request, leg, returning, share }, wires) {
  if (!wires) return null;
  if (returning) {
    const point = along(wires.back, share, 7),
      mayStillArrive = request.outcome === "timeout" && leg === "back";
    return request.start_ms === null || (failed(request) && !mayStillArrive)
      ? cross(point)
      : mark(point, { tone: "response", radius: 5 });
  }
  const look = lookOf(request),
    point = along(wires.forth, share, look.radius);
  return mark(
    { x: Math.min(point.x, (wires.queue?.tail ?? Infinity) - look.radius), y: point.y },
    look,
  );
}

function drawClients(scene, { clients, balancer }) {
  const note = [scene.clients, { font: STRONG, tone: "request" }],
    centred = { anchor: "middle" };
  if (!clients)
    return paragraphs(
      [note],
      balancer.x - 8,
      balancer.y - balancer.r - 16,
      2 * balancer.x - 24,
      centred,
    );
  const { x, y } = centre(clients),
    name = [t("Clients"), { font: NAME, tone: "plain" }];
  return [
    rectangle(clients, "lp-card", "plain"),
    paragraphs([name, note], x, y, clients.w - 8, centred),
  ];
}

function drawBalancer({ x, y, r }, tone, state) {
  const word = healthWord(state);
  return html`<g>
    <circle
      class="lp-card lp-balancer ${word && "lp-unwell"}"
      data-tone=${word ? healthTone(state) : tone}
      cx=${x}
      cy=${y}
      r=${r}
    />
    ${text(t("Balancer"), x, y, { font: r < 32 ? SMALL : NOTE, tone: "plain", anchor: "middle" })}
    ${text(word, x, y + r + 11, { font: TAG, tone: healthTone(state), anchor: "middle" })}
  </g>`;
}

function drawServer({ node, box, forth, queue, queued, serving }, state, { size }) {
  const { y } = centre(box),
    right = box.x + box.w - 6,
    wireY = forth.at(-1).y,
    unwell = healthWord(state);
  const tone = unwell ? "muted" : state.tone === "plain" ? "server" : state.tone,
    inside = lineUp(serving, right, size.slot);
  const served = inside.collapsed
    ? mark(
        { x: right - 14, y },
        { tone: "request", label: `×${serving.length}`, radius: 15, stage: "serving" },
      )
    : inside.shown.map(({ request, x }) =>
        mark({ x: x - 2, y }, { ...lookOf(request), stage: "serving" }),
      );
  const waiting = ({ request, x }) => {
    return mark(
      { x, y: wireY },
      {
        ...lookOf(request),
        tone: request.tone === "request" ? "queue" : request.tone,
        stage: "queued",
      },
    );
  };
  const countY = wireY - 10 - largest(queued.map(radiusOf), 7),
    style = { font: STRONG, tone: "queue", anchor: "end", look: "halo" };
  return html`<g data-node=${node.id}>
    ${cardFrame(box, { ...state, tone }, serving.length ? "lp-tinted" : "")}
    ${paragraphs([[node.label, { font: NAME, tone }]], box.x + 10, y, size.name)}
    ${served}
    ${
      !serving.length &&
      !unwell &&
      !state.text &&
      text(t("idle"), right - 3, y, { font: SMALL, anchor: "end" })
    }
    ${queue.shown.map(waiting)}
    ${queue.collapsed && text("···", queue.tail + 15, wireY, style)}
    ${
      queued.length > 0 &&
      text(t("{count} queued", { count: queued.length }), box.x - 6, countY, style)
    }
    ${drawNote(state, box, size.note)}
  </g>`;
}

function drawNote(state, box, { beside, room, grid, lines, h }) {
  const [x, top] = beside
    ? [box.x + box.w + 12, centre(box).y - h / 2]
    : [centre(box).x, box.y + box.h + 3];
  const style = {
    tone: state.tone === "plain" ? "muted" : state.tone,
    anchor: beside ? "start" : "middle",
  };
  const cells = grid.draw(state.cells, beside ? x : box.x, top + lines * LINE);
  return [paragraphs([[state.text, style]], x, top + (lines * LINE) / 2, room), cells];
}
