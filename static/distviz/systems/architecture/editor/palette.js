// The palette of component kinds.
// A click adds one in a free place; it can also be dragged onto the canvas.

import { html } from "../../../lib/html.js";
import { t } from "../../../lib/text.js";
import { KINDS } from "../picture/icons.js";
import { paletteKinds } from "./defaults.js";

export const DRAG_TYPE = "application/x-distviz-component";

export function Palette({ editor }) {
  return html`<div class="diagram-palette" role="group" aria-label=${t("Component palette")}>
    ${paletteKinds().map(
      ({ kind, title }) => html`<button
        type="button"
        key=${kind}
        draggable="true"
        aria-label=${t("Add: {title}", { title })}
        onDragStart=${(event) => event.dataTransfer.setData(DRAG_TYPE, kind)}
        onClick=${() => editor.add(kind)}
      >
        <${Tile} kind=${kind} />
        ${title}
      </button>`,
    )}
  </div>`;
}

/** The icon of a kind on its coloured tile. */
export function Tile({ kind }) {
  const { path, colour, soft } = KINDS[kind];
  return html`<span
    class="diagram-tile"
    style=${{ color: `var(${colour})`, background: `var(${soft})` }}
  >
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d=${path} /></svg>
  </span>`;
}
