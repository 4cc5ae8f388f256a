// A concept's live picture: the lanes of its question, with a scrubber that ends where the learner
// may not look yet.

import { moment } from "../lib/format.js";
import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { Lane } from "../stage/lane.js";
import { Verdict } from "./question.js";

const STEPS = 200;

/** `load()` downloads the traces again after a failure. */
export function LivePicture({ prediction, acting, pictures, load }) {
  const { desk } = prediction;
  const state = prediction.picture.value;
  const lanes = desk.lanes.value;
  const View = desk.kernel.panels?.Lane ?? Lane;
  return html`
    <div class="live-lanes only-shows" data-lanes=${lanes.length}>
      ${lanes.map(
        (_, index) =>
          html`<${View}
            key=${index}
            desk=${desk}
            acting=${acting}
            index=${index}
            pictures=${pictures}
          />`,
      )}
      ${
        state !== "ready" &&
        html`<div class="live-waiting" role="status">
          ${
            state === "loading"
              ? t("Simulating…")
              : html`
                  <p>${state}</p>
                  <button type="button" class="button" onClick=${load}>${t("Try again")}</button>
                `
          }
        </div>`
      }
    </div>
    ${desk.kernel.Legend && html`<${desk.kernel.Legend} desk=${desk} />`}
    <${Scrubber} prediction=${prediction} />
    ${
      prediction.revealed.value &&
      html`<a class="live-verdict" href="#question">
        <${Verdict} prediction=${prediction} /> ${t("Read the explanation")} ↓
      </a>`
    }
  `;
}

function Scrubber({ prediction }) {
  const { desk, question, end_ns } = prediction;
  const { from_ns, pause_ns, until_ns } = question;
  const t_ns = desk.readout.value;
  const share = (at_ns) => (at_ns - from_ns) / (until_ns - from_ns);
  const playing = desk.playing.value;
  const label = playing ? t("Pause") : t_ns >= end_ns ? t("Replay") : t("Play");
  const seek = ({ currentTarget: slider }) => {
    desk.pause();
    desk.seek(from_ns + (slider.value / STEPS) * (until_ns - from_ns));
    slider.value = STEPS * share(desk.cursor.peek());
  };
  const time = moment(t_ns, desk.duration_ns);
  return html`<div class="live-transport" inert=${prediction.picture.value !== "ready"}>
    <button
      type="button"
      class="button icon"
      aria-label=${label}
      title=${label}
      onClick=${() => prediction.toggle()}
    >
      ${icon(playing ? "pause" : t_ns >= end_ns ? "start" : "play")}
    </button>
    <b class="live-time">${time}</b>
    <div
      class=${`live-track ${end_ns < until_ns ? "hides" : ""}`}
      style=${{ "--at": share(t_ns), "--pause": share(pause_ns) }}
    >
      <input
        type="range"
        min="0"
        max=${STEPS}
        step="1"
        value=${STEPS * share(t_ns)}
        aria-label=${t("Time")}
        aria-valuetext=${time}
        onInput=${seek}
      />
      <p>
        ${
          end_ns < until_ns
            ? t("What happens next is hidden until you run it.")
            : t("Drag to look at any moment again.")
        }
      </p>
    </div>
  </div>`;
}
