// The dialog that a teacher projects: the lesson's link in large type and as a QR code.

import { Copy } from "../controls/copy_button.js";
import { html, useLayoutEffect, useMemo, useRef } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { correction, generate } from "../../vendor/lean-qr.js";
import { followerCountText, linkOf, formatCode } from "./code.js";

const QUIET_ZONE = 4; // quiet zone around the QR code, in modules

export function LessonDialog({ desk }) {
  const state = desk.lesson.state.value;
  return desk.dialog.value === "lesson" && state?.lesson
    ? html`<${Dialog} desk=${desk} state=${state} />`
    : null;
}

function Dialog({ desk, state: { lesson, followers } }) {
  const dialog = useRef(null);
  useLayoutEffect(() => dialog.current.showModal(), []);
  const close = () => (desk.dialog.value = null);
  const link = linkOf(lesson);
  const joinUrl = `${location.host}/follow`;
  return html`<dialog
    class="help lesson-dialog"
    ref=${dialog}
    onClose=${close}
    onClick=${(event) => event.target === dialog.current && close()}
    aria-labelledby="lesson-title"
  >
    <header class="row apart">
      <h2 id="lesson-title">${t("Follow me")}</h2>
      <button type="button" class="button quiet icon" aria-label=${t("Close")} onClick=${close}>
        ${icon("close")}
      </button>
    </header>
    <div class="lesson-way">
      <${QrCode} text=${link} />
      <div>
        <p class="quiet-text">${t("Scan the QR code, or open")}</p>
        <p class="lesson-link" translate="no">${joinUrl}</p>
        <p class="quiet-text">${t("and enter")}</p>
        <p class="lesson-large" translate="no">${formatCode(lesson)}</p>
        <div class="row">
          <${Copy} text=${() => link} label=${t("Copy link")} />
          <span class="quiet-text">${followerCountText(followers)}</span>
        </div>
      </div>
    </div>
    ${
      desk.loopback &&
      html`<p class="note warning">
        ${t(
          "This address only works on this machine. To teach a class, open distviz at a hostname that your students can reach.",
        )}
      </p>`
    }
    <p class="small">
      ${t(
        "Anyone with the link can see what you show in this window until you end the presentation. The runs you show also become viewable through their own links.",
      )}
    </p>
  </dialog>`;
}

/** The link as a QR code. It is black on white in every theme, because scanners fail otherwise. */
function QrCode({ text }) {
  const { size, path } = useMemo(() => {
    const code = generate(text, { minCorrectionLevel: correction.M });
    const rows = Array.from({ length: code.size }, (_, y) =>
      Array.from({ length: code.size }, (_cell, x) =>
        code.get(x, y) ? `M${x} ${y}h1v1h-1z` : "",
      ).join(""),
    );
    return { size: code.size, path: rows.join("") };
  }, [text]);
  return html`<svg
    class="lesson-picture"
    role="img"
    aria-label=${t("The link as a QR code")}
    viewBox=${`${-QUIET_ZONE} ${-QUIET_ZONE} ${size + 2 * QUIET_ZONE} ${size + 2 * QUIET_ZONE}`}
    shape-rendering="crispEdges"
  >
    <path
      fill="#fff"
      d=${`M${-QUIET_ZONE} ${-QUIET_ZONE}h${size + 2 * QUIET_ZONE}v${size + 2 * QUIET_ZONE}h${-size - 2 * QUIET_ZONE}z`}
    />
    <path fill="#000" d=${path} />
  </svg>`;
}
