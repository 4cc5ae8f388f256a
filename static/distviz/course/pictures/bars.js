// Quantities as horizontal bars. On a narrow screen, long names and values go above their bars.

import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { valueText } from "./axes.js";
import { largest, marginFor } from "./geometry.js";
import { LINE, mostLines, paragraphs, STRONG, widest } from "./labels.js";
import { concealment, rectangle } from "./shapes.js";
import { detailed, frameAt } from "./states.js";

const BAR = 22; // px of height
const GAP = 10;

export function bars(scene, { width, siblings }) {
  const format = (bar) => formatBar(bar, scene.unit);
  const frames = siblings.flatMap((other) => other.frames);
  const allBars = frames.flatMap((frame) => frame.bars);
  const labels = allBars.map((bar) => bar.label);
  const layout = layOutRow(labels, allBars.map(format), width);
  const mostBars = largest(frames.map((frame) => frame.bars.length));

  function draw(t_ms, concealed) {
    const { bars: shown } = frameAt(scene, t_ms);
    return shown.map((bar, index) => drawRow(bar, index, scene, layout, concealed));
  }

  function describe(t_ms, concealed) {
    const describeValue = concealed ? () => t("hidden until you answer") : format;
    return frameAt(scene, t_ms).bars.map((bar) => detailed(bar.label, [describeValue(bar)]));
  }

  return { height: 20 + layout.pitch * mostBars, draw, describe };
}

function formatBar({ text, value }, unit) {
  if (text) return text;
  return value === null ? "–" : valueText(value, unit);
}

/**
 * What all rows share: {margin, x, w: of the bar's track, nameRoom, valueRoom: the widths for the
 * texts, above: whether these are above the bar, heading: their height there, pitch}.
 */
function layOutRow(labels, values, width) {
  const margin = marginFor(width);
  const room = width - 2 * margin;
  const widestName = widest(labels, STRONG);
  const valueRoom = Math.min(room / 2, widest(values, STRONG));
  const above = widestName + valueRoom > room * 0.55;
  if (!above) {
    const x = margin + widestName + GAP;
    const w = room - widestName - valueRoom - 2 * GAP;
    return { margin, x, w, nameRoom: widestName, valueRoom, above, heading: 0, pitch: BAR + GAP };
  }
  const nameRoom = room - valueRoom - GAP;
  const lines = Math.max(mostLines(labels, nameRoom, STRONG), mostLines(values, valueRoom, STRONG));
  const heading = LINE * lines + 4;
  const pitch = heading + BAR + GAP;
  return { margin, x: margin, w: room, nameRoom, valueRoom, above, heading, pitch };
}

function drawRow(bar, index, { unit, max }, layout, concealed) {
  const { margin, x, w, nameRoom, valueRoom, above, heading, pitch } = layout;
  const track = { x, y: 14 + index * pitch + heading, w, h: BAR };
  const textY = above ? track.y - heading / 2 - 1 : track.y + BAR / 2;
  const name = paragraphs([[bar.label, { font: STRONG, tone: "plain" }]], margin, textY, nameRoom);
  if (concealed) return html`<g>${name}${concealment(track, unit)}</g>`;

  const filled = { ...track, w: Math.max(2, (w * bar.value) / max) };
  const valueX = above ? x + w : x + w + GAP;
  const style = { font: STRONG, tone: bar.tone, anchor: above ? "end" : "start" };
  const revealed = [
    rectangle(track, "lp-track", "muted", 5),
    bar.value > 0 && rectangle(filled, "lp-solid lp-bar", bar.tone, 5),
    paragraphs([[formatBar(bar, unit), style]], valueX, textY, valueRoom),
  ];
  return html`<g>${name}${revealed}</g>`;
}
