// The transport bar: play, step, speed, the time, and the scrubber above them.

import { moment, speed as speedText } from "../lib/format.js";
import { computed, html, signal, useMemo } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { AUTO, MAX, SPEEDS } from "../trace/clock.js";
import { StoryMarks } from "../story/marks.js";
import { isGoing } from "./run_progress.js";
import { CutSlider } from "./partition_slider.js";
import { KeyValue } from "./key_measure.js";
import { Timeline, TimelineLegend } from "./timeline.js";
import { ZoomButtons } from "./timeline_span.js";

export function Transport({ desk, acting }) {
  const legend = useMemo(() => ({ drawn: signal([]), marked: signal([]) }), []);
  return html`<section class="transport" inert=${desk.blank} aria-label=${t("Playback")}>
    <${StoryMarks} desk=${desk} />
    <${Timeline} desk=${desk} legend=${legend} />
    <div class="transport-bar">
      <${Buttons} desk=${desk} />
      <${Time} desk=${desk} acting=${acting} />
      <${KeyValue} desk=${desk} />
      <${TimelineLegend} legend=${legend} />
      <${ZoomButtons} desk=${desk} />
      <${CutSlider} desk=${desk} acting=${acting} />
      <${Speed} desk=${desk} />
      <${Connection} desk=${desk} />
    </div>
  </section>`;
}

function Buttons({ desk }) {
  const playing = desk.playing.value;
  return html`<div class="transport-buttons" role="group" aria-label=${t("Play and step")}>
    <${Press} name="start" label=${t("Go to the start")} hint="Home" press=${() => desk.seek(0)} />
    <${Press} name="back" label=${t("Previous sample")} hint="←" press=${() => desk.step(-1)} />
    <button type="button" class="button primary transport-play" onClick=${() => desk.toggle()} aria-keyshortcuts="Space"
      aria-label=${playing ? t("Pause") : t("Play")} title=${`${playing ? t("Pause") : t("Play")} (${t("Space")})`}>${icon(playing ? "pause" : "play")}</button>
    <${Press} name="forward" label=${t("Next sample")} hint="→" press=${() => desk.step(1)} />
  </div>`;
}

function Press({ name, label, hint, press }) {
  return html`<button type="button" class="button quiet icon" aria-label=${label} title=${`${label} (${hint})`} onClick=${press}>${icon(name)}</button>`;
}

function Time({ desk, acting }) {
  desk.lanes.value; // an edit on a workbench may change the duration
  const now = useMemo(() => computed(() => moment(desk.readout.value, desk.duration_ns)), [desk.duration_ns]);
  const note = useMemo(() => computed(() => {
    const lanes = desk.lanes.value;
    if (desk.acting.value) return desk.acting.value.queued ? t("queued for a worker…") : t("branching…");
    if (desk.end_ns < desk.duration_ns && desk.readout.value >= desk.end_ns) return t("stopped");
    if (!desk.waiting.value && !lanes.some((lane) => desk.isAheadOf(lane))) return "";
    const isQueued = lanes.some(({ run }) => run.state === "queued" && !run.unattended && run.progress_ns <= desk.readout.value + run.window_ns);
    return isQueued ? t("queued for a worker…") : t("waiting for the simulation…");
  }), []);
  return html`<div class="transport-time">
    <output class="transport-now" aria-label=${t("Playback position")}>${now}</output>
    <span class="quiet-text">/ ${moment(desk.duration_ns, desk.duration_ns)}</span>
    <span class="transport-waiting" role="status">${note}</span>
    ${desk.acting.value && html`<button type="button" class="button small transport-cancel" onClick=${() => acting.cancel()}>${t("Cancel")}</button>`}
  </div>`;
}

function Speed({ desk }) {
  const current = desk.speed.value;
  const choose = (event) => desk.setSpeed({ max: MAX, [AUTO]: AUTO }[event.target.value] ?? Number(event.target.value));
  return html`<div class="transport-speed" role="group" aria-label=${t("Speed")}>
    <${Press} name="minus" label=${t("Slower")} hint="[" press=${() => desk.slower()} />
    <select class="select" aria-label=${t("Speed")} value=${current === MAX ? "max" : String(current)} onChange=${choose}>
      <option value=${AUTO}>${t("auto")}</option>
      ${SPEEDS.map((one) => html`<option key=${one} value=${String(one)}>${speedText(one)}</option>`)}
      <option value="max">${t("max")}</option>
    </select>
    <${Press} name="plus" label=${t("Faster")} hint="]" press=${() => desk.faster()} />
  </div>`;
}

function Connection({ desk }) {
  const { state } = desk.connection.value;
  const over = state === "live" && !desk.lanes.value.some(({ run }) => isGoing(run)); // nothing more is to come
  const words = {
    connecting: t("connecting"), live: t("live"), reconnecting: t("reconnecting"), polling: t("no live connection, polling every second"),
  };
  const tone = { connecting: "unknown", live: "ok", reconnecting: "failed", polling: "unknown" };
  return html`<span class=${over ? "transport-connection" : `tag ${tone[state]} transport-connection`} role="status" data-state=${state}>${over ? "" : words[state]}</span>`;
}
