// Saves the stage as a picture: the current moment at once, or an animation after a dialog.

import { saveText } from "../controls/file_transfer.js";
import { html, render } from "../lib/html.js";
import { AnimationDialog } from "./animation_dialog.js";
import { fileName } from "./file_name.js";
import { momentSvg } from "./moment_picture.js";

/** `wanted`: "moment" or "animation". The dialog is rendered into `root`. */
export function start(root, { desk, wanted }) {
  if (wanted === "moment")
    return saveText(fileName(desk, desk.cursor.peek(), "svg"), momentSvg(desk), "image/svg+xml");
  desk.dialog.value = "animation";
  return render(html`<${AnimationDialog} desk=${desk} />`, root);
}
