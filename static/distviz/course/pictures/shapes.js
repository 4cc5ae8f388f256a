// The shapes that all pictures share.
// A request is a circle, a response a diamond and a failure a cross.

import { html } from "../../lib/html.js";
import { pathData } from "./geometry.js";
import { NAME, TAG, text } from "./labels.js";

export const stroke = (path, name, tone = "muted") =>
  html`<path class=${name} data-tone=${tone} d=${pathData(path)} />`;
export const rule = (x1, y1, x2, y2, name, tone) =>
  stroke(
    [
      { x: x1, y: y1 },
      { x: x2, y: y2 },
    ],
    name,
    tone,
  );

export function rectangle({ x, y, w, h }, name, tone, radius = 8) {
  return html`<rect
    class=${name}
    data-tone=${tone}
    x=${x}
    y=${y}
    width=${Math.max(0, w)}
    height=${h}
    rx=${radius}
  />`;
}

/**
 * A request or message; `stage` says where it is.
 * Background traffic is hollow, so that it differs by more than colour.
 */
export function mark(
  { x, y },
  { tone, label = "", radius = 5.5, filled = tone !== "muted", stage = "moving" },
) {
  const reach = radius + 1;
  return html`<g class="lp-mark ${filled ? "" : "lp-hollow"}" data-tone=${tone} data-stage=${stage}>
    ${
      tone === "response"
        ? html`<path
            d="M${x} ${y - reach}L${x + reach} ${y}L${x} ${y + reach}L${x - reach} ${y}Z"
          />`
        : html`<circle cx=${x} cy=${y} r=${radius} />`
    }
    ${text(label, x, y, { font: TAG, tone, anchor: "middle", look: filled ? "inverse" : "plain" })}
  </g>`;
}

/** Shows the direction of a message while playback rests. */
export function tail({ x, y, angle }, tone) {
  return html`<path
    class="lp-solid"
    opacity="0.35"
    data-tone=${tone}
    transform="translate(${x} ${y}) rotate(${angle})"
    d="M0 -5v10l-17 -5z"
  />`;
}

export function cross({ x, y }, opacity = 1) {
  return html`<path
    class="lp-cross"
    opacity=${opacity}
    d="M${x - 4.5} ${y - 4.5}l9 9m0 -9l-9 9"
  />`;
}

export function arrowhead({ x, y, angle }, tone) {
  return html`<path
    class="lp-solid"
    data-tone=${tone}
    transform="translate(${x} ${y}) rotate(${angle})"
    d="M0 0l-8 -3.5v7z"
  />`;
}

/** Diagonal lines in a box. An SVG pattern would need an id that is unique in the page. */
export function hatching({ x, y, w, h }, tone = "muted") {
  let d = "";
  for (let at = 7; at < w + h; at += 7) {
    d += `M${x + Math.max(0, at - h)} ${y + Math.min(at, h)}L${x + Math.min(at, w)} ${y + Math.max(0, at - w)}`;
  }
  return html`<path class="lp-hatching" data-tone=${tone} d=${d} />`;
}

/** Stands in for a value until the learner has answered. */
export function concealment(box, unit = "") {
  const question = text(`? ${unit}`.trim(), box.x + box.w / 2, box.y + box.h / 2, {
    font: NAME,
    tone: "plain",
    anchor: "middle",
  });
  return [rectangle(box, "lp-concealed", "muted", 6), hatching(box), question];
}
