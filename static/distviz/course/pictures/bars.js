// Quantities as horizontal bars. On a narrow screen, long names and values go above their bars.

import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { valueText } from "./axes.js";
import { largest, marginFor } from "./geometry.js";
import { LINE, mostLines, paragraphs, STRONG, widest } from "./labels.js";
import { concealment, rectangle } from "./shapes.js";
import { detailed, frameAt } from "./states.js";

const BAR = 22,
  GAP = 10;

export function bars(scene, { width, siblings }) {
  const printed = (bar) =>
    bar.text || (bar.value === null ? "–" : valueText(bar.value, scene.unit));
  const frames = siblings.flatMap((other) => other.frames),
    all = frames.flatMap((frame) => frame.bars);
  const labels = all.map((bar) => bar.label),
    texts = all.map(printed),
    margin = marginFor(width),
    room = width - 2 * margin;
  const values = Math.min(room / 2, widest(texts, STRONG)),
    above = widest(labels, STRONG) + values > room * 0.55;
  const names = above ? room - values - GAP : widest(labels, STRONG);
  const heading = above
    ? LINE * Math.max(mostLines(labels, names, STRONG), mostLines(texts, values, STRONG)) + 4
    : 0;
  const pitch = heading + BAR + GAP,
    [x, w] = above ? [margin, room] : [margin + names + GAP, room - names - values - 2 * GAP];

  function drawBar(bar, index, concealed) {
    const box = { x, y: 14 + index * pitch + heading, w, h: BAR },
      y = above ? box.y - heading / 2 - 1 : box.y + BAR / 2;
    const style = { font: STRONG, tone: bar.tone, anchor: above ? "end" : "start" };
    return html`<g>
      ${paragraphs([[bar.label, { font: STRONG, tone: "plain" }]], margin, y, names)}
      ${
        concealed
          ? concealment(box, scene.unit)
          : [
              rectangle(box, "lp-track", "muted", 5),
              bar.value > 0 &&
                rectangle(
                  { ...box, w: Math.max(2, (w * bar.value) / scene.max) },
                  "lp-solid lp-bar",
                  bar.tone,
                  5,
                ),
              paragraphs([[printed(bar), style]], above ? x + w : x + w + GAP, y, values),
            ]
      }
    </g>`;
  }

  const describeBar = (bar, concealed) =>
    detailed(bar.label, [concealed ? t("hidden until you answer") : printed(bar)]);
  return {
    height: 20 + pitch * largest(frames.map((frame) => frame.bars.length)),
    draw: (t_ms, concealed) =>
      frameAt(scene, t_ms).bars.map((bar, index) => drawBar(bar, index, concealed)),
    describe: (t_ms, concealed) =>
      frameAt(scene, t_ms).bars.map((bar) => describeBar(bar, concealed)),
  };
}
