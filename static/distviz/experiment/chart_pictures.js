// The charts of an experiment as self-contained images, each above the report's conditions.

import { t } from "../lib/text.js";
import { BODY, MARGIN, Picture, SMALL, TITLE } from "../results/picture.js";

const [NAMES, TRACK, VALUES, GAP] = [250, 330, 280, 12];
const TRACK_LEFT = MARGIN + NAMES + GAP;
const BAR_HEIGHT = 14;
const LEADING = ["best", "leads", "trade_off"];
const SAMPLE_WIDTH = 38;

/**
 * rows: [{title, estimate, rank, value, notes}], best first. share(value): its position in the
 * track, from 0 to 1.
 */
export function rankingPicture(title, rows, share, report) {
  const width = NAMES + TRACK + VALUES + 2 * GAP;
  const picture = new Picture(width, title);
  let y = picture.text(title, TITLE, MARGIN, MARGIN, width) + 6;
  for (const row of rows) {
    if (row.estimate) drawBar(picture, row, (value) => TRACK_LEFT + TRACK * share(value), y + 2);
    const label = [row.value, ...row.notes].filter(Boolean).join(" · ");
    const belowName = picture.text(row.title, BODY, MARGIN, y, NAMES);
    y = Math.max(belowName, picture.text(label, BODY, TRACK_LEFT + TRACK + GAP, y, VALUES)) + 2;
  }
  return finish(picture, y, t("Error bars show 95 % confidence intervals across seeds."), report);
}

/** An ideal baseline is a bound, so its bar is only an outline. */
function drawBar(picture, { estimate: { mean, half }, rank }, x, top) {
  const { ok, line2, ink, ink2 } = picture.theme;
  const outline = { fill: "none", stroke: ink2, "stroke-dasharray": "4 3" };
  const look =
    rank?.value === "baseline" ? outline : { fill: LEADING.includes(rank?.value) ? ok : line2 };
  picture.shape("rect", { x: x(0), y: top, width: x(mean) - x(0), height: BAR_HEIGHT, ...look });
  if (!half) return;
  const [low, high, middle] = [x(mean - half), x(mean + half), top + BAR_HEIGHT / 2];
  picture.shape("path", {
    d: `M${low} ${middle - 4}v8m0 -4H${high}m0 -4v8`,
    fill: "none",
    stroke: ink,
    "stroke-width": 1.5,
  });
}

/** chart: the element of line_chart.js. The picture has the lines that it shows in full. */
export function linePicture(title, chart, explanation, report) {
  const plot = chart.querySelector(".experiment-plot svg");
  const width = Number(plot.getAttribute("width"));
  const picture = new Picture(width, title);
  let y = picture.drawing(plot, MARGIN, picture.text(title, TITLE, MARGIN, MARGIN, width)) + 6;
  for (const entry of chart.querySelectorAll(".experiment-legend [aria-pressed=true]")) {
    picture.drawing(entry.querySelector("svg"), MARGIN, y + 3);
    y = picture.text(
      entry.textContent.trim(),
      BODY,
      MARGIN + SAMPLE_WIDTH,
      y,
      width - SAMPLE_WIDTH,
    );
  }
  return finish(picture, y, explanation, report);
}

function finish(picture, top, explanation, report) {
  const notes = [explanation, report?.conditions, report?.basis, ...(report?.warnings ?? [])];
  let y = top + 6;
  for (const note of notes) y = picture.text(note, SMALL, MARGIN, y, picture.width);
  return picture.finish(y);
}
