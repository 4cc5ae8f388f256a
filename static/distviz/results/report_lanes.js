// The colour and the shape of each lane of a report.

import { html } from "../lib/html.js";

const SHAPES = [
  "M-3-4.5h6a1.5 1.5 0 0 1 1.5 1.5v6a1.5 1.5 0 0 1-1.5 1.5h-6a1.5 1.5 0 0 1-1.5-1.5v-6a1.5 1.5 0 0 1 1.5-1.5z",
  "M-4.7 0a4.7 4.7 0 1 0 9.4 0a4.7 4.7 0 1 0-9.4 0z",
  "M0-5.5l5.5 5.5-5.5 5.5-5.5-5.5z",
  "M0-5l5.5 9.5h-11z",
];

/**
 * [{title, colour, shape}], with at least one lane.
 * `colours`: names of CSS variables; by default those of the stage.
 */
export function lanesOfReport({ lanes }, colours) {
  const titles = lanes.length ? lanes : [""];
  const usual = (index) =>
    titles.length > 1 ? `--lane-${(index % SHAPES.length) + 1}` : "--hue-0";
  return titles.map((title, index) => ({
    title,
    colour: `var(${colours?.[index] ?? usual(index)})`,
    shape: SHAPES[index % SHAPES.length],
  }));
}

/** A lane's title after its shape. */
export function LaneName({ lane }) {
  return html`<span class="report-lane">
    <svg width="12" height="12" viewBox="-6 -6 12 12" aria-hidden="true">
      <path d=${lane.shape} fill=${lane.colour} />
    </svg>
    ${lane.title}
  </span>`;
}
