// How the lines of an Experiment are told apart: a hue, a shape at each point, and dashes once the shapes are used up.

import { html } from "../lib/html.js";
import { seriesColours } from "../lib/series_colours.js";
import { DASHES } from "../results/plot.js";

const SHAPES = [
  (x, y, r) => `M${x - r},${y}a${r},${r} 0 1 0 ${2 * r},0a${r},${r} 0 1 0 ${-2 * r},0`,
  (x, y, r) => `M${x - r},${y - r}h${2 * r}v${2 * r}h${-2 * r}z`,
  (x, y, r) => `M${x},${y - 1.2 * r}L${x + 1.15 * r},${y + 0.9 * r}H${x - 1.15 * r}z`,
  (x, y, r) => `M${x},${y - 1.3 * r}L${x + 1.3 * r},${y}L${x},${y + 1.3 * r}L${x - 1.3 * r},${y}z`,
  (x, y, r) => `M${x},${y + 1.2 * r}L${x + 1.15 * r},${y - 0.9 * r}H${x - 1.15 * r}z`,
  (x, y, r) => `M${x - 0.4 * r},${y - 1.2 * r}h${0.8 * r}v${0.8 * r}h${0.8 * r}v${0.8 * r}h${-0.8 * r}v${0.8 * r}h${-0.8 * r}v${-0.8 * r}h${-0.8 * r}v${-0.8 * r}h${0.8 * r}z`,
  (x, y, r) => `M${x - 1.2 * r},${y}l${0.6 * r},${-r}h${1.2 * r}l${0.6 * r},${r}l${-0.6 * r},${r}h${-1.2 * r}z`,
  (x, y, r) => `M${x - 1.3 * r},${y - 0.5 * r}h${2.6 * r}v${r}h${-2.6 * r}z`,
];

/** {colour (token), shape, dash} of each line, given its strategy: see lib/series_colours.js. */
export function marksOf(strategies) {
  return seriesColours(strategies)
    .map((colour, place) => ({ colour, shape: place % SHAPES.length, dash: DASHES[Math.floor(place / SHAPES.length) % DASHES.length] }));
}

/** One point of a line. */
export function Point({ mark, x, y, size = 3.4, hollow = false }) {
  const colour = `var(${mark.colour})`;
  return html`<path d=${SHAPES[mark.shape](x, y, size)} fill=${hollow ? "var(--surface)" : colour} stroke=${hollow ? colour : "var(--surface)"} stroke-width=${hollow ? 2 : 0.8} />`;
}

/** A short piece of the line as it is drawn. */
export function LineSample({ mark }) {
  return html`<svg class="chart-sample" width="30" height="12" viewBox="0 0 30 12" aria-hidden="true">
    <line x1="1" y1="6" x2="29" y2="6" stroke-width="2.2" stroke=${`var(${mark.colour})`} stroke-dasharray=${mark.dash.join(" ") || "none"} />
    <${Point} mark=${mark} x=${15} y=${6} size=${3.6} />
  </svg>`;
}

/** Up to this many lines, all are drawn in full. */
export const UNCROWDED = 8;
const FEATURED = 5;

/** The keys of the lines to draw in full: both extremes and evenly spaced ranks between them. A line ranks by its number of unstable
 *  points, then by the mean of its values. */
export function featuredKeys(lines) {
  if (lines.length <= UNCROWDED) return new Set(lines.map(({ key }) => key));
  const ranked = lines.map(({ key, points }) => {
    const values = points.map(({ y }) => y).filter((y) => y !== null);
    return { key, unstable: points.filter(({ unstable }) => unstable).length, mean: values.reduce((sum, y) => sum + y, 0) / (values.length || 1) };
  }).sort((a, b) => a.unstable - b.unstable || a.mean - b.mean);
  return new Set(Array.from({ length: FEATURED }, (_, place) => ranked[Math.round((place * (ranked.length - 1)) / (FEATURED - 1))].key));
}
