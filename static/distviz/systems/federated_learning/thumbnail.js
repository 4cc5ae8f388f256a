// The thumbnail of a federated learning scenario: clients with their label distributions on both
// sides of the server, and scheduled faults.

import { html } from "../../lib/html.js";
import { Timeline, dice, toneOf } from "../../gallery/thumbnail_actors.js";

const WIDTH = 320;
const HEIGHT = 120;
const SHOWN = 20;
const CARD = [26, 24];
const PITCH = 30;
const SERVER = { x: WIDTH / 2, y: 56, width: 64, height: 16 };
const DIGITS = Array.from({ length: 10 }, (_, digit) => digit);

/** `card`: {key, nodes: [{id, role}], config, actions, duration_s}. */
export function Sketch({ card }) {
  const random = dice(card.key ?? "");
  const faults = new Map(
    (card.actions ?? []).map(({ target, kind }) => [
      target,
      { attack: "poisoning", pace: "slow" }[kind] ?? toneOf(kind),
    ]),
  );
  const clients = clientsOf(card, faults);
  const links = clients.map(({ x, y }) => linkPath(x, y));
  return html`<svg viewBox="0 0 ${WIDTH} ${HEIGHT}" focusable="false">
    ${links.map((link) => html`<path class="sketch-road" d=${link} />`)}
    <g class="sketch-moving">
      ${links
        .filter((_, index) => index % 3 === 0)
        .map(
          (link) => html`<circle class="sketch-request" r="2.6">
            <animateMotion
              path=${link}
              dur="1.8s"
              begin="-${(1.8 * random()).toFixed(2)}s"
              repeatCount="indefinite"
            />
          </circle>`,
        )}
    </g>
    <g class="sketch-server ${faults.get("server-0") ?? ""}">
      <rect
        x=${SERVER.x - SERVER.width / 2}
        y=${SERVER.y - SERVER.height / 2}
        width=${SERVER.width}
        height=${SERVER.height}
        rx="5"
      />
      <text x=${SERVER.x} y=${SERVER.y + 3} text-anchor="middle">${DIGITS.join("")}</text>
    </g>
    ${clients.map(
      (client) =>
        html`<${Client} ...${client} shares=${sharesOf(card.config.data ?? {}, client, random)} />`,
    )}
    ${card.actions?.length > 0 && html`<${Timeline} card=${card} />`}
  </svg>`;
}

/**
 * Poisoning clients are first and stragglers last, so if there are too many clients, both
 * ends are shown.
 */
function clientsOf({ nodes = [], config: { attack, devices } }, faults) {
  const all = nodes
    .filter(({ role }) => role === "client")
    .map(({ id }, index, { length }) => {
      const straggles = index >= length - (devices?.stragglers ?? 0);
      return {
        straggles,
        tone: faults.get(id) ?? (index < attack?.attackers ? "poisoning" : straggles ? "slow" : ""),
      };
    });
  const shown = all.length > SHOWN ? [...all.slice(0, SHOWN / 2), ...all.slice(-SHOWN / 2)] : all;
  const upper = Math.ceil(shown.length / 2);
  return shown.map((client, index) => {
    const [at, count, y] =
      index < upper ? [index, upper, 19] : [index - upper, shown.length - upper, 93];
    return { ...client, x: WIDTH / 2 + (at - (count - 1) / 2) * PITCH, y };
  });
}

function linkPath(x, y) {
  const side = Math.sign(y - SERVER.y);
  const [fromX, fromY, untilY] = [
    SERVER.x + (x - SERVER.x) / 5,
    SERVER.y + (side * SERVER.height) / 2,
    y - (side * CARD[1]) / 2,
  ];
  return `M${fromX} ${fromY}C${fromX} ${(fromY + untilY) / 2} ${x} ${(fromY + untilY) / 2} ${x} ${untilY}`;
}

/**
 * Bar heights from 0 to 1 that are typical of the split.
 * The actual ones are unknown before the run.
 */
function sharesOf({ split, shards = 2, digit: rare = 9 }, { straggles }, random) {
  if (split === "dirichlet") return DIGITS.map(() => random() ** 3);
  if (split === "late_label")
    return DIGITS.map((digit) => (digit === rare ? Number(straggles) : 0.3 + 0.2 * random()));
  if (split !== "shards") return DIGITS.map(() => 0.45 + 0.25 * random());
  const held = Array.from({ length: shards }, () => Math.floor(10 * random()));
  return DIGITS.map((digit) => Number(held.includes(digit)));
}

function Client({ x, y, tone, shares }) {
  const [left, floor] = [x - 9, y + CARD[1] / 2 - 3];
  return html`<g class="sketch-server ${tone === "poisoning" ? "failed" : tone}">
    <rect x=${x - CARD[0] / 2} y=${y - CARD[1] / 2} width=${CARD[0]} height=${CARD[1]} rx="4" />
    ${shares.map(
      (share, digit) =>
        share > 0.02 &&
        html`<line
          x1=${left + 2 * digit}
          x2=${left + 2 * digit}
          y1=${floor}
          y2=${(floor - 17 * share).toFixed(1)}
          stroke="var(--hue-${digit % 8})"
          stroke-width="1.8"
        />`,
    )}
  </g>`;
}
