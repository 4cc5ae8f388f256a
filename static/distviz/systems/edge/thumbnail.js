// The thumbnail of an edge scenario: cloud, region, sites and devices from left to right.
// Devices behind a failing uplink are drawn as stale.

import { html } from "../../lib/html.js";
import { Timeline, dice, toneOf } from "../../gallery/thumbnail_actors.js";

const [WIDTH, HEIGHT] = [320, 120];
const [CLOUD, REGION, SITES, DEVICES] = [30, 84, 168, 200];
const [TOP, DOWN, ACROSS] = [8, 96, 106];
const SITES_SHOWN = 6;
const MAX_DOTS = 420;

/** `card`: {key, nodes: [{id, role}], config, actions, duration_s}. */
export function Sketch({ card }) {
  const random = dice(card.key ?? "");
  const all = (card.nodes ?? []).filter(({ role }) => role === "site");
  const sites = all.slice(0, SITES_SHOWN);
  const each = Math.min(
    Math.ceil(card.config.devices.count / all.length),
    Math.floor(MAX_DOTS / sites.length),
  );
  const faults = new Map(
    (card.actions ?? [])
      .filter(({ kind }) => toneOf(kind) === "failed")
      .map(({ target, kind }) => [target, kind]),
  );
  const [middle, room] = [TOP + DOWN / 2, DOWN / sites.length];
  return html`<svg viewBox="0 0 ${WIDTH} ${HEIGHT}" focusable="false">
    <path class="sketch-uplink" d="M${CLOUD} ${middle}H${REGION}" />
    ${sites.map(
      ({ id }, nth) =>
        html`<${Site}
          y=${TOP + (nth + 0.5) * room}
          middle=${middle}
          room=${room}
          devices=${each}
          fault=${faults.get(id)}
          delay=${random()}
        />`,
    )}
    <g class="sketch-node">
      <circle class="role-3" cx=${CLOUD} cy=${middle} r="11" />
      <circle class="role-1" cx=${REGION} cy=${middle} r="9" />
    </g>
    ${card.actions?.length > 0 && html`<${Timeline} card=${card} />`}
  </svg>`;
}

function Site({ y, middle, room, devices, fault, delay }) {
  const bend = (REGION + SITES) / 2;
  const uplink = `M${SITES} ${y}C${bend} ${y} ${bend} ${middle} ${REGION} ${middle}`;
  return html`
    <path class=${`sketch-uplink ${fault ? "failed" : ""}`} d=${uplink} />
    <path class="sketch-road" d="M${SITES} ${y}H${DEVICES - 3}" />
    ${
      !fault &&
      html`<g class="sketch-moving">
        <circle class="sketch-request" r="2.6">
          <animateMotion
            path=${uplink}
            dur="1.8s"
            begin="-${(1.8 * delay).toFixed(2)}s"
            repeatCount="indefinite"
          />
        </circle>
      </g>`
    }
    <g class=${`sketch-node ${fault && fault !== "cut_uplink" ? "failed" : ""}`}>
      <circle cx=${SITES} cy=${y} r=${Math.min(7, room * 0.38)} />
    </g>
    <${Field} y=${y} height=${room - 5} devices=${devices} old=${Boolean(fault)} />
  `;
}

/** Each row of dots is one dotted line. */
function Field({ y, height, devices, old }) {
  const rows = Math.max(1, Math.min(devices, Math.round(Math.sqrt((devices * height) / ACROSS))));
  const columns = Math.ceil(devices / rows);
  const pitch = Math.min(18, height / rows, ACROSS / columns);
  const lines = Array.from({ length: Math.ceil(devices / columns) }, (_, row) => {
    const dots = Math.min(columns, devices - row * columns);
    return html`<path
      d="M${DEVICES + pitch / 2} ${(y + (row - (rows - 1) / 2) * pitch).toFixed(1)}h${(
        pitch *
        (dots - 0.9)
      ).toFixed(1)}"
    />`;
  });
  return html`<g
    class=${`sketch-devices ${old ? "failed" : ""}`}
    stroke-width=${(pitch * 0.66).toFixed(1)}
    stroke-dasharray="0.01 ${(pitch - 0.01).toFixed(2)}"
  >
    ${lines}
  </g>`;
}
