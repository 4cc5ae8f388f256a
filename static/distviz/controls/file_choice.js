// Choosing or dropping files and folders, on the import page and for a patch.

import { useDrop } from "./file_drop.js";
import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { listChosen, listDropped } from "../lib/folder.js";

/** {over, zone}, as of `useDrop`. choose([{path, file}]). */
export function useFolderDrop(choose) {
  const { over, zone } = useDrop(() => {});
  const onDrop = (event) => {
    zone.onDrop(event);
    listDropped(event.dataTransfer).then(choose);
  };
  return { over, zone: { ...zone, onDrop } };
}

/** A button for files, whose input has this id, and one for a folder. */
export function FileButtons({ id, label, isPrimary, disabled, choose }) {
  const pick = ({ target }) => {
    choose(listChosen(target.files));
    target.value = ""; // the same files can be chosen again after a change
  };
  const input = { class: "visually-hidden", type: "file", disabled, onChange: pick };
  return html`<div class="row file-buttons">
    <label class=${`button ${isPrimary ? "primary" : ""}`}>
      ${label}<input id=${id} multiple ...${input} />
    </label>
    <label class="button">${t("Choose a folder")}<input webkitdirectory ...${input} /></label>
  </div>`;
}
