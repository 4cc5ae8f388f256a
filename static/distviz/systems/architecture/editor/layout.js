// Layout of the editor's components and connections: the stage's layers, as tall as needed.

import { arrangeComponents } from "../layout.js";
import { way } from "../../../layouts/ways.js";
import { calleesOf, usesDefaultTarget } from "./calls.js";

const [ROOMY, LINE, APART, LEAST] = [500, 84, 18, 240];
const SIDE = 8; // px for the layer names
const BELOW = 9; // px above and below a component for arrows, in the single-column layout
const HEAD = { long: 8, wide: 4.5 };

/** {height, bands, frames: [{name, x, y, width, height, ...}] in component order, links: [{from, to, implied, line, head}]}. `line` and
 *  `head` are SVG paths. */
export function layOut(components, width) {
  const nodes = components.map((component) => ({ role: component.name, fields: { kind: component.kind, asks: calleesOf(component, components) } }));
  const height = heightOf(arrangeComponents(nodes, width - SIDE, ROOMY), width - SIDE);
  const { frames, bands } = arrangeComponents(nodes, width - SIDE, height);
  const [aside, less] = bands.length ? [SIDE, 0] : [SIDE / 2, BELOW];
  const placed = components.map(({ name }) => frames.find((frame) => frame.name === name)).map((frame) => ({ ...frame, x: frame.x + aside, y: frame.y + less, height: frame.height - 2 * less }));
  const links = components.flatMap((component, from) => calleesOf(component, components).map((to) => {
    const { points } = way(placed, from, components.findIndex(({ name }) => name === to), [width, height]);
    return { from: component.name, to, implied: usesDefaultTarget(component), line: `M${pairs(points).join("L")}`, head: headOf(points) };
  }));
  return { height, bands, frames: placed, links };
}

/** The height at which every row of components is readable. */
function heightOf({ frames, bands }, width) {
  if (bands.length === 0) return Math.max(LEAST, new Set(frames.map(({ depth }) => depth)).size * LINE + APART);
  const cells = new Map();
  for (const { layer, depth } of frames) cells.set(`${layer}/${depth}`, (cells.get(`${layer}/${depth}`) ?? 0) + 1);
  const lines = bands.reduce((sum, { layer }) => sum + Math.max(...[...cells].filter(([key]) => key.startsWith(`${layer}/`)).map(([, count]) => count)), 0);
  return Math.min(width / 0.8, Math.max(LEAST, lines * (LINE + APART) + 2 * APART));
}

function pairs(points) {
  return Array.from({ length: points.length / 2 }, (_, index) => `${points[2 * index].toFixed(1)} ${points[2 * index + 1].toFixed(1)}`);
}

/** The arrowhead at the end of a path. */
function headOf(points) {
  const [x, y] = points.slice(-2);
  const [x0, y0] = points.slice(-6, -4);
  const length = Math.hypot(x - x0, y - y0) || 1;
  const [dx, dy] = [(x - x0) / length, (y - y0) / length];
  const corner = (side) => `${(x - HEAD.long * dx - side * HEAD.wide * dy).toFixed(1)} ${(y - HEAD.long * dy + side * HEAD.wide * dx).toFixed(1)}`;
  return `M${x.toFixed(1)} ${y.toFixed(1)}L${corner(1)}L${corner(-1)}Z`;
}
