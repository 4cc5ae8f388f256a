// The icons of the diagram editor, which other pages need not load.

import { html } from "../../../lib/html.js";
import { icon as sharedIcon } from "../../../lib/icons.js";

const SHAPES = {
  redo: html`<path d="M13 4l3.5 3.5L13 11M16.5 7.5H8a4.3 4.3 0 0 0 0 8.6h4" />`,
  pencil: html`<path d="M3.5 16.5l.9-3.7 9-9a1.9 1.9 0 0 1 2.8 2.8l-9 9zM12 5.2L14.8 8" />`,
  trash: html`<path d="M4 6h12M8 6V3.8h4V6M5.5 6l.7 10.5h7.6L14.5 6" />`,
  tidy: html`<path d="M2.5 7.8h4.4v4.4H2.5zM12.5 3h5v4.4h-5zM12.5 12.6h5V17h-5zM7 10h2.7M12.5 5.2H9.7v9.6h2.8" />`,
  layers: html`<path d="M10 3l7.5 3.8L10 10.6 2.5 6.8zM2.5 10.2L10 14l7.5-3.8M2.5 13.6l7.5 3.8 7.5-3.8" />`,
};

/** One of these icons, or a shared one. */
export const icon = (name) => sharedIcon(name, SHAPES[name]);
