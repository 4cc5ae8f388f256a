// The buttons that save a chart as an image.

import { html, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";

const FORMATS = ["PNG", "SVG"];

/**
 * title: names the file. draw(): a promise of the finished picture, so that its code loads only
 * when it is needed.
 */
export function SaveChart({ title, draw }) {
  const [error, setError] = useState("");
  const save = async (format) => {
    setError("");
    try {
      const [picture, { savePicture }] = await Promise.all([draw(), import("./picture.js")]);
      await savePicture(picture, title, format.toLowerCase());
    } catch (failure) {
      setError(t("The image could not be saved: {reason}", { reason: failure.message }));
    }
  };
  const button = (format) => {
    const name = t("Save this chart as {format}", { format });
    return html`<button
      type="button"
      key=${format}
      aria-label=${name}
      title=${name}
      onClick=${() => save(format)}
    >
      ${format}
    </button>`;
  };
  return html`
    <div class="report-save">${icon("save")}${FORMATS.map(button)}</div>
    ${error && html`<p class="note error" role="alert">${error}</p>`}
  `;
}
