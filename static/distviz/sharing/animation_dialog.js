// The dialog that asks for a time range, speed and size, and shows progress while the
// GIF is rendered.

import { NumberBox } from "../lib/number_box.js";
import { saveBlob } from "../controls/file_transfer.js";
import { Busy, useTask } from "../controls/progress_button.js";
import { moment, number, speed as speedText, urlSeconds } from "../lib/format.js";
import { html, useLayoutEffect, useRef, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { SPEEDS } from "../trace/clock.js";
import { animate, animationOf, MAX_SECONDS, WIDTHS } from "./animated_picture.js";
import { fileName } from "./file_name.js";

const DEFAULT_S = 8;
const S = 1e9;

export function AnimationDialog({ desk }) {
  return desk.dialog.value === "animation" ? html`<${Dialog} desk=${desk} />` : null;
}

/** The defaults: a few seconds from the cursor, at the current playback speed. */
function defaults(desk) {
  const pace = desk.clock.pace_ns / S;
  const speed = SPEEDS.findLast((choice) => choice <= pace * 1.01) ?? SPEEDS[0];
  const loaded_ns = desk.heldUntil();
  // whole milliseconds are readable
  const from_ns =
    1e6 * Math.max(0, Math.floor(Math.min(desk.cursor.peek(), loaded_ns - S * speed) / 1e6));
  return {
    from: urlSeconds(from_ns),
    until: urlSeconds(Math.min(loaded_ns, from_ns + DEFAULT_S * speed * S)),
    speed,
    width: 800,
  };
}

function Dialog({ desk }) {
  const dialog = useRef(null);
  const [inputs, setInputs] = useState(() => defaults(desk));
  const [refused, setRefused] = useState("");
  const [task, start] = useTask();
  useLayoutEffect(() => dialog.current.showModal(), []);
  const close = () => (desk.dialog.value = null);
  const wanted = {
    from_ns: Number(inputs.from) * S,
    until_ns: Math.min(Number(inputs.until) * S, desk.duration_ns),
    speed: inputs.speed,
    width: inputs.width,
  };
  const set = (name) => (value) => setInputs({ ...inputs, [name]: value });
  const choose = (name) => (event) => set(name)(Number(event.target.value));
  const make = (event) => {
    event.preventDefault();
    setRefused("");
    start(t("Rendering the clip…"), async (progressHooks) => {
      try {
        saveBlob(
          fileName(desk, wanted.from_ns, "gif"),
          await animate(desk, { ...wanted, ...progressHooks }),
        );
        close();
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
        setRefused(error.message);
      }
    });
  };
  return html`<dialog
    class="help animation"
    ref=${dialog}
    onClose=${close}
    aria-labelledby="animation-title"
  >
    <header class="row apart">
      <h2 id="animation-title">${t("Export a clip")}</h2>
      <button type="button" class="button quiet icon" aria-label=${t("Close")} onClick=${close}>
        ${icon("close")}
      </button>
    </header>
    <form class="stack" onSubmit=${make}>
      <div class="animation-fields">
        <${Seconds}
          label=${t("From (s)")}
          value=${inputs.from}
          desk=${desk}
          change=${set("from")}
        />
        <${Seconds}
          label=${t("To (s)")}
          value=${inputs.until}
          desk=${desk}
          change=${set("until")}
        />
        <label>
          ${t("Speed")}
          <select class="select" value=${String(inputs.speed)} onChange=${choose("speed")}>
            ${SPEEDS.map(
              (choice) =>
                html`<option key=${choice} value=${String(choice)}>${speedText(choice)}</option>`,
            )}
          </select>
        </label>
        <label>
          ${t("Width")}
          <select class="select" value=${String(inputs.width)} onChange=${choose("width")}>
            ${WIDTHS.map(
              (choice) =>
                html`<option key=${choice} value=${String(choice)}>
                  ${t("{number} px", { number: choice })}
                </option>`,
            )}
          </select>
        </label>
      </div>
      <${Length} wanted=${wanted} desk=${desk} />
      ${refused && html`<p class="field-error" role="alert">${refused}</p>`}
      <p class="row">
        <button class="button primary" disabled=${task !== null}>${t("Save as GIF")}</button>
      </p>
      <${Busy} task=${task} />
    </form>
  </dialog>`;
}

function Seconds({ label, value, desk, change }) {
  return html`<label>
    ${label}
    <${NumberBox}
      required
      node=${{ minimum: 0, maximum: desk.duration_ns / S }}
      value=${value}
      change=${change}
    />
  </label>`;
}

function Length({ wanted, desk }) {
  const { seconds, frames } = animationOf(wanted);
  if (!(seconds > 0))
    return html`<p class="quiet-text small">${t("The end time must be after the start time.")}</p>`;
  const facts = {
    seconds: number(seconds, 1),
    frames: number(frames),
    from: moment(wanted.from_ns, desk.duration_ns),
    until: moment(wanted.until_ns, desk.duration_ns),
    most: MAX_SECONDS,
  };
  return html`<p class="quiet-text small">
    ${
      seconds > MAX_SECONDS
        ? t("The clip would last {seconds} s; the limit is {most} s.", facts)
        : t("{from} to {until}: {seconds} s, {frames} frames.", facts)
    }
  </p>`;
}
