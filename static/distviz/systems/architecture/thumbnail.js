// The picture on the card of an architecture: its components in columns by call depth, with those
// that an action hits marked.

import { toneOf } from "../../gallery/thumbnail_actors.js";
import { html } from "../../lib/html.js";

const [WIDTH, HEIGHT, MARGIN] = [320, 120, 14];
const MAX_COMPONENTS = 40;

export function Sketch({ card }) {
  const parts = card.config.parts.slice(0, MAX_COMPONENTS);
  const calls = callsOf(parts);
  const boxes = placed(parts, calls);
  const hits = (name) =>
    (card.actions ?? []).filter(
      ({ target }) => target === name || target.replace(/-\d+$/, "") === name,
    );
  const road = (from, to) => {
    const [left, right] = [from.x + from.width, to.x];
    return `M${left} ${from.y}C${(left + right) / 2} ${from.y} ${(left + right) / 2} ${to.y} ${right} ${to.y}`;
  };
  return html`<svg viewBox="0 0 ${WIDTH} ${HEIGHT}" focusable="false">
    ${[...calls].flatMap(([name, targets]) =>
      targets.map(
        (target) =>
          html`<path class="sketch-road" d=${road(boxes.get(name), boxes.get(target))} />`,
      ),
    )}
    ${[...boxes].map(
      ([name, { x, y, width, height }]) => html`<g
        class=${`sketch-server ${
          hits(name)
            .map(({ kind }) => toneOf(kind))
            .at(-1) ?? ""
        }`}
      >
        <rect x=${x} y=${y - height / 2} width=${width} height=${height} rx="4" />
      </g>`,
    )}
  </svg>`;
}

/**
 * Map of each component's name to those that it calls.
 * Clients without request types call the first server.
 */
function callsOf(parts) {
  const names = new Set(parts.map(({ name }) => name));
  const named = (value, key) => {
    if (typeof value === "string")
      return ["target", "part", "cache", "store", "queue"].includes(key) && names.has(value)
        ? [value]
        : [];
    return Object.entries(value ?? {}).flatMap(([inner, item]) => named(item, inner));
  };
  const first = parts
    .filter(({ kind }) => kind !== "clients")
    .slice(0, 1)
    .map(({ name }) => name);
  return new Map(
    parts.map((part) => {
      const targets = [...new Set(named(part))].filter((name) => name !== part.name);
      return [part.name, targets.length || part.kind !== "clients" ? targets : first];
    }),
  );
}

function placed(parts, calls) {
  const depths = new Map();
  const roots = parts
    .map(({ name }) => name)
    .sort((a, b) => isCalled(calls, a) - isCalled(calls, b));
  for (const root of roots) {
    if (!depths.has(root)) depths.set(root, 0);
    for (const [name, depth] of depths)
      for (const target of calls.get(name)) if (!depths.has(target)) depths.set(target, depth + 1);
  }
  const columns = Math.max(...depths.values()) + 1;
  const step = (WIDTH - 2 * MARGIN) / Math.max(columns, 3);
  return new Map(
    [...depths].map(([name, depth]) => {
      const column = [...depths.keys()].filter((other) => depths.get(other) === depth);
      const gap = (HEIGHT - MARGIN) / Math.max(column.length, 2);
      const x = WIDTH / 2 + (depth - columns / 2 + 0.2) * step;
      return [
        name,
        {
          x,
          y: HEIGHT / 2 + (column.indexOf(name) - (column.length - 1) / 2) * gap,
          width: step * 0.6,
          height: Math.min(26, gap * 0.7),
        },
      ];
    }),
  );
}

function isCalled(calls, name) {
  return [...calls.values()].some((targets) => targets.includes(name));
}
