// One recording: what it holds, and the scenarios that replay it.

import { html, render, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { askSure } from "../lib/rest.js";
import { Doubts, RecordingFacts } from "./contents.js";
import { Reading } from "./reading.js";
import { dressCards } from "../gallery/gallery.js";
import { bindStressButton } from "../stress/start.js";

function OneRecording({ recording }) {
  const [wrong, setWrong] = useState("");
  const remove = async () => {
    if (!window.confirm(t("Permanently delete “{title}”?", { title: recording.name }))) return;
    try {
      if (await askSure("DELETE", `/api/recordings/${recording.key}/`)) window.location.assign("/recordings/");
    } catch (error) {
      if (error.field === undefined) throw error;
      setWrong(error.message);
    }
  };
  return html`<div class="stack">
    ${wrong && html`<p class="note error" role="alert">${wrong}</p>`}
    ${recording.preview.reading?.format && html`<${Reading} reading=${recording.preview.reading} warned />`}
    <${Doubts} warnings=${recording.warnings.filter((sentence) => sentence !== recording.preview.reading?.work)} refused=${recording.preview.refused} refused_total=${recording.refused_total} />
    <${RecordingFacts} look=${recording.preview} rows=${recording.rows} />
    ${recording.mine && html`<div class="row"><button type="button" class="button danger" onClick=${remove}>${t("Delete this recording")}</button></div>`}
  </div>`;
}

export function start(root, data) {
  render(html`<${OneRecording} recording=${data.recording} />`, root.querySelector("#recording"));
  const button = root.querySelector("[data-stress]");
  if (button) bindStressButton(button, () => Object.fromEntries(new URLSearchParams(button.dataset.stress)));
  dressCards(root, data.scenarios ?? []);
}
