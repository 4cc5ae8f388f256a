// Draws a scene of a lesson (simulator/course/scenes.py) at any time.
//
// A kind of picture is a function (scene, {width, time, siblings}) that does the layout once and
// returns {height, draw(t_ms, concealed), describe(t_ms, concealed)}. Neither function may reveal
// anything later than t_ms.

import { html, render } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { bars } from "./bars.js";
import { cell, cellSize } from "./cells.js";
import { chart } from "./chart.js";
import { dots } from "./dots.js";
import { nodes } from "./nodes.js";
import { queues } from "./queues.js";
import { ring } from "./ring.js";
import { rows } from "./rows.js";
import { mark } from "./shapes.js";
import { timeline } from "./timeline.js";

const KINDS = { queues, nodes, rows, timeline, chart, bars, dots, ring };
const MIN_WIDTH = 260;

/**
 * Replaces the content of `host`.
 * `siblings` are this picture's scenes in all runs of the figure, which share their sizes.
 */
export function drawPicture(host, scene, { width: available, time, siblings = [] }) {
  const width = Math.max(MIN_WIDTH, Math.floor(available));
  const alike = [...new Set([...siblings, scene])].filter((other) => other.kind === scene.kind);
  const picture = KINDS[scene.kind](scene, { width, time, siblings: alike });
  const height = Math.ceil(picture.height);
  const root = Object.assign(document.createElement("div"), { className: "lp" });
  root.dataset.kind = scene.kind;
  host.replaceChildren(root);
  const legend =
    scene.legend.length > 0 && html`<ul class="lp-legend">${scene.legend.map(legendItem)}</ul>`;

  function show(t_ms, { concealed = false } = {}) {
    render(
      html`
        ${scene.title && html`<div class="lp-title">${scene.title}</div>`}
        <svg width=${width} height=${height} viewBox="0 0 ${width} ${height}" aria-hidden="true">
          ${picture.draw(t_ms, concealed)}
        </svg>
        ${legend}
      `,
      root,
    );
  }

  function describe(t_ms, { concealed = false } = {}) {
    return [scene.title, ...picture.describe(t_ms, concealed)].filter(Boolean).join(t("; "));
  }

  show(time.from_ms, { concealed: true });
  return { show, describe };
}

function legendItem(item) {
  const isDot = item.shape === "dot";
  const size = item.label || item.note ? cellSize([item], 160) : { w: 14, h: 14 };
  const sample = isDot
    ? mark({ x: size.w / 2, y: size.h / 2 }, { ...item, radius: item.label ? 9 : 5 })
    : cell(item, { x: 0, y: 0, ...size });
  return html`<li><svg width=${size.w} height=${size.h}>${sample}</svg>${item.text}</li>`;
}
