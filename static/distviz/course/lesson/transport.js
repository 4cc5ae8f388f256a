// A figure's playback buttons, scrubber and time.

import { fixed } from "../../lib/format.js";
import { html } from "../../lib/html.js";
import { icon } from "../../lib/icons.js";
import { t } from "../../lib/text.js";

const REPLAY = html`<path d="M4.2 7.5A6.3 6.3 0 1 1 4 12M3.5 3.2v4.6h4.6" />`;

export function Transport({ step }) {
  const { playback } = step;
  const { time } = step.run.value;
  const t_ms = playback.t_ms.value;
  const ended = t_ms >= playback.limit_ms.value;
  const locked = playback.limit_ms.value === time.from_ms;
  const [label, shape] = playback.playing.value
    ? [t("Pause"), icon("pause")]
    : ended && !locked
      ? [t("Replay"), icon("replay", REPLAY)]
      : [t("Play"), icon("play")];
  const position = () =>
    (100 * playback.pace.secondsAt(playback.t_ms.peek())) / playback.pace.seconds;
  const scrub = ({ target }) => {
    playback.seek(playback.pace.timeAt((target.value / 100) * playback.pace.seconds));
    // at the limit nothing changes, so no render would take the thumb back
    target.value = position();
  };
  const jump = (to_ms) => {
    playback.seek(to_ms);
    step.announcement.value = `${clock(to_ms, time)} ${step.caption.peek()?.text ?? ""}`;
  };
  const captioned = step.runs.value.some((run) => run.captions.length);
  return html`<div class="figure-transport">
    ${
      captioned &&
      html`<${Button}
        label=${t("Previous caption")}
        aria-disabled=${t_ms <= time.from_ms}
        onClick=${() => jump(playback.previous_ms)}
      >
        ${icon("back")}
      <//>`
    }
    <${Button}
      label=${label}
      class="figure-play"
      aria-disabled=${locked}
      onClick=${() => playback.toggle()}
    >
      ${shape}
    <//>
    ${
      captioned &&
      html`<${Button}
        label=${t("Next caption")}
        aria-disabled=${ended}
        onClick=${() => jump(playback.next_ms)}
      >
        ${icon("forward")}
      <//>`
    }
    <input
      type="range"
      min="0"
      max="100"
      step="any"
      value=${position()}
      style=${{ "--at": `${position()}%` }}
      onInput=${scrub}
      aria-label=${t("Time")}
      aria-valuetext=${playback.playing.value ? t("Playing") : clock(t_ms, time)}
    />
    <span class="figure-time" aria-hidden="true">${clock(t_ms, time)}</span>
  </div>`;
}

function Button({ label, ...rest }) {
  return html`<button type="button" aria-label=${label} title=${label} ...${rest} />`;
}

/** One unit and precision for the whole run, so that the text does not flicker. */
export function clock(t_ms, { from_ms, until_ms }) {
  const length_ms = until_ms - from_ms;
  if (until_ms <= 2000) return `${fixed(t_ms, length_ms < 20 ? 1 : 0)} ms`;
  return `${fixed(t_ms / 1000, length_ms < 500 ? 3 : length_ms < 5000 ? 2 : length_ms < 100_000 ? 1 : 0)} s`;
}
