// The buttons that save a finding's chart as an image.

import { html, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { isLoneFigure } from "./finding_chart.js";

const FORMATS = ["PNG", "SVG"];

/** lanes: from `lanesOfReport`. */
export function SaveChart({ finding, report, lanes }) {
  const [error, setError] = useState("");
  const save = async (format) => {
    setError("");
    try {
      const { findingPicture, savePicture } = await import("./report_picture.js");
      await savePicture(findingPicture(finding, report, lanes), finding.title, format.toLowerCase());
    } catch (failure) {
      setError(t("The image could not be saved: {reason}", { reason: failure.message }));
    }
  };
  const button = (format) => {
    const name = t("Save this chart as {format}", { format });
    return html`<button type="button" key=${format} aria-label=${name} title=${name} onClick=${() => save(format)}>${format}</button>`;
  };
  return !isLoneFigure(finding.chart) && html`<div class="report-save">${icon("save")}${FORMATS.map(button)}</div>
    ${error && html`<p class="note error" role="alert">${error}</p>`}`;
}
