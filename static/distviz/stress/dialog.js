// The frame of the dialogs of a stress test.

import { html, useLayoutEffect, useRef } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";

/** A modal dialog that is open while it is rendered. size: "", "wide" or "widest". */
export function Dialog({ title, size = "", close, children }) {
  const dialog = useRef(null);
  useLayoutEffect(() => {
    const element = dialog.current;
    const opener = document.activeElement;
    element.showModal();
    return () => {
      element.close();
      opener.focus();
    };
  }, []);
  const cancel = (event) => {
    event.preventDefault();
    close();
  };
  return html`<dialog
    class=${`dialog stress-dialog ${size}`}
    ref=${dialog}
    onCancel=${cancel}
    aria-labelledby="stress-dialog-title"
  >
    <h2 id="stress-dialog-title">${title}</h2>
    ${children}
    <button
      type="button"
      class="button quiet icon stress-close"
      aria-label=${t("Close")}
      onClick=${close}
    >
      ${icon("close")}
    </button>
  </dialog>`;
}
