// A dependency cycle: transactions on a ring, with an arrow to each transaction that
// must come later.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";

const NODE = 24;
const GAP = 5;
const HEAD = 9;
const BEND = 0.28; // fraction of the distance; separates the two arrows between a pair
const PAIR = { width: 340, reach: 118, above: 82, below: 88, alone: 34 };

/** `transactions`: ids in order; `steps`: [{source, target, kind, key}]. */
export function CycleDiagram({ transactions, steps }) {
  const layout = layOut(transactions, steps.length > 1);
  const { width, height } = layout;
  const names = [...transactions, ...(steps.length > 1 ? [transactions[0]] : [])]
    .map(nameOf)
    .join(" → ");
  return html`<svg
    class="cycle"
    viewBox="0 0 ${width} ${height}"
    role="img"
    aria-label=${t("Dependency order: {names}", { names })}
  >
    ${steps.map(
      (step, number) =>
        html`<${Arrow}
          key=${number}
          step=${step}
          from=${layout.of.get(step.source)}
          to=${layout.of.get(step.target)}
        />`,
    )}
    ${transactions.map((id) => {
      const { x, y } = layout.of.get(id);
      return html`<g key=${id} class="cycle-node">
        <circle cx=${x} cy=${y} r=${NODE} />
        <text x=${x} y=${y} dy="0.35em">${nameOf(id)}</text>
      </g>`;
    })}
  </svg>`;
}

/** A transaction's name, as in the checker's messages. */
export function nameOf(id) {
  return `T${id}`;
}

/**
 * {width, height, of: Map from id to position}. Two transactions are side by side, with space for
 * an arrow above and a return arrow below; more form a ring.
 */
function layOut(ids, back) {
  const ring = ids.length > 2;
  const reach = ring ? Math.max(92, ids.length * 26) : PAIR.reach;
  const width = ring ? 2 * reach + 140 : PAIR.width;
  const height = ring ? 2 * reach + 2 * NODE + 30 : PAIR.above + (back ? PAIR.below : PAIR.alone);
  const turn = ring ? -Math.PI / 2 : Math.PI;
  const of = new Map(
    ids.map((id, index) => {
      const angle = turn + (2 * Math.PI * index) / ids.length;
      return [
        id,
        {
          x: width / 2 + reach * Math.cos(angle),
          y: ring ? height / 2 + reach * Math.sin(angle) : PAIR.above,
        },
      ];
    }),
  );
  return { width, height, of };
}

function Arrow({ step, from, to }) {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy);
  const [nx, ny] = [dy / length, -dx / length]; // left normal, which points out of a clockwise ring
  const bend = {
    x: (from.x + to.x) / 2 + nx * length * BEND,
    y: (from.y + to.y) / 2 + ny * length * BEND,
  };
  const start = towards(from, bend, NODE + GAP);
  const tip = towards(to, bend, NODE + GAP);
  const neck = towards(tip, bend, HEAD);
  const [ux, uy] = [(tip.x - neck.x) / HEAD, (tip.y - neck.y) / HEAD];
  const wing = (side) => `${neck.x - uy * side * HEAD * 0.5},${neck.y + ux * side * HEAD * 0.5}`;
  const label = { x: (start.x + 2 * bend.x + neck.x) / 4, y: (start.y + 2 * bend.y + neck.y) / 4 };
  return html`<g class="cycle-step ${step.kind}">
    <path d=${`M${start.x},${start.y}Q${bend.x},${bend.y} ${neck.x},${neck.y}`} />
    <polygon points=${`${tip.x},${tip.y} ${wing(1)} ${wing(-1)}`} />
    <text x=${label.x} y=${label.y} dy="0.35em">${stepText(step)}</text>
  </g>`;
}

function towards(from, to, distance) {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  return {
    x: from.x + ((to.x - from.x) * distance) / length,
    y: from.y + ((to.y - from.y) * distance) / length,
  };
}

/** A short label for a dependency. */
function stepText({ kind, key }) {
  return {
    ww: t("{key} overwritten", { key }),
    wr: t("{key} read", { key }),
    rw: t("{key} not seen", { key }),
    rt: t("started later"),
  }[kind];
}
