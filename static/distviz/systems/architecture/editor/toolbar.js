// The bar below the canvas: undo, layout, zoom, and the legend of the live picture.

import { percent } from "../../../lib/format.js";
import { html } from "../../../lib/html.js";
import { icon } from "./icons.js";
import { t } from "../../../lib/text.js";
import { zoomed } from "./gestures.js";

const ZOOM_STEP = 1.25;

export function Toolbar({ editor, legend, children }) {
  const { transform, width, height } = editor.geometry.value;
  const { parts } = editor.diagram.value;
  const zoom = (factor) => () =>
    (editor.viewport.value = zoomed(transform, factor, [width / 2, height / 2]));
  const toggleLayers = () => {
    editor.layers.value = !editor.layers.value;
    editor.viewport.value = null;
  };
  const tool = (name, label, press, more = {}) =>
    html`<button
      type="button"
      class="button quiet icon small"
      aria-label=${label}
      title=${label}
      onClick=${press}
      ...${more}
    >
      ${icon(name)}
    </button>`;
  return html`<div class="diagram-toolbar" role="group" aria-label=${t("Diagram tools")}>
    ${tool("undo", t("Undo"), () => editor.undo(), { disabled: !editor.history.past.length })}
    ${tool("redo", t("Redo"), () => editor.redo(), { disabled: !editor.history.future.length })}
    <i></i>
    <button
      type="button"
      class="button quiet small"
      disabled=${!parts.length}
      onClick=${() => editor.tidy()}
    >
      ${icon("tidy")}
      ${t("Tidy up")}
    </button>
    ${tool("layers", t("Show layers: application, middleware, infrastructure"), toggleLayers, {
      "aria-pressed": editor.layers.value,
      disabled: !parts.length,
    })}
    <i></i>
    ${tool("minus", t("Zoom out of the diagram"), zoom(1 / ZOOM_STEP))}
    <button
      type="button"
      class="button quiet small diagram-zoom"
      title=${t("Actual size")}
      onClick=${zoom(1 / transform.zoom)}
    >
      ${percent(transform.zoom)}
    </button>
    ${tool("plus", t("Zoom into the diagram"), zoom(ZOOM_STEP))}
    ${tool("fit", t("Show the whole diagram"), () => (editor.viewport.value = null))}
    ${children}
    ${legend && html`<${Legend} attack=${parts.some(({ hostile }) => hostile)} />`}
  </div>`;
}

function Legend({ attack }) {
  const mark = (shape) => html`<svg viewBox="0 0 24 12" aria-hidden="true">${shape}</svg>`;
  const arrow = (tone, text) =>
    html`<span class=${tone}>
      ${mark(html`<path d="M2 3h12v6H2z" opacity=".35" /><path d="M13 0l10 6-10 6z" />`)}
      ${text}
    </span>`;
  const dot = (tone, shape, text) =>
    html`<span class=${`dot ${tone}`}>
      <svg viewBox="0 0 12 12" aria-hidden="true">${shape}</svg>
      ${text}
    </span>`;
  const disc = html`<circle cx="6" cy="6" r="3.5" />`;
  return html`<div class="diagram-legend">
    <p>
      <span class="ok">
        ${mark(html`<path d="M0 5.5L24 1v10L0 6.5z" opacity=".35" />`)}
        ${t("width: req/s")}
      </span>
      <span>${t("failed:")}</span>
      ${arrow("ok", `< ${percent(0.01)}`)}
      ${arrow("unknown", `1–${percent(0.1)}`)}
      ${arrow("failed", `> ${percent(0.1)}`)}
    </p>
    <p>
      ${dot("ok", disc, t("succeeded"))}
      ${dot("failed", disc, t("failed"))}
      ${dot("unknown hollow", html`<path d="M6 2l4 4-4 4-4-4z" />`, t("retries"))}
      ${dot("failed hollow", html`<path d="M3 3l6 6M9 3l-6 6" />`, t("failed (rejected)"))}
      ${
        attack &&
        html`<span class="attack">
          ${mark(html`<path d="M3 2l4 4-4 4M10 2l4 4-4 4M17 2l4 4-4 4" />`)}
          ${t("attack")}
        </span>`
      }
    </p>
  </div>`;
}
