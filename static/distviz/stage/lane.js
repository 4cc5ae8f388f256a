// One lane of the stage: its picture, the hands on it, and the same in words for those who do not see it.

import { onThemeChange, readTheme } from "../lib/canvas.js";
import { percent, span } from "../lib/format.js";
import { html, signal, useLayoutEffect, useMemo, useRef, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { CutChip, Stroke } from "./partition_drawing.js";
import { useHands } from "./pointer_input.js";
import { Headline } from "./headline.js";
import { unattended } from "../lib/unattended.js";
import { isGoing } from "./run_progress.js";
import { Mirror } from "./screen_reader_text.js";

/** `pictures`: the array into which the lane puts {picture, stale, shown, drawn, lane} for the loop to draw. */
export function Lane({ desk, acting, index, pictures }) {
  const wrap = useRef(null);
  const lane = desk.lanes.value[index];
  const [tip, setTip] = useState(null);
  const drawn = useMemo(() => signal(1), []);
  const stroke = useMemo(() => signal(null), []);
  usePicture(wrap, pictures, index, drawn, desk);
  const hands = useHands({ desk, acting, index, pictures, wrap, setTip, stroke });
  const { LaneTitle } = desk.kernel;
  const many = desk.lanes.value.length > 1;
  return html`<article class="lane" aria-label=${lane.title}>
    ${many && html`<header class="lane-head">
      <span class=${`lane-swatch lane-${index + 1}`} aria-hidden="true"></span>
      <h2>${LaneTitle ? html`<${LaneTitle} desk=${desk} index=${index} />` : lane.title}</h2><${LaneState} run=${lane.run} />
    </header>`}
    ${lane.run.error && (lane.run.state !== "failed" || lane.run.segments > 0) && html`<p class="note warning lane-error" role="status">${lane.run.error}</p>`}
    <${Headline} desk=${desk} index=${index} />
    <div class=${`lane-canvas ${desk.cutting.value ? "cutting" : ""}`} ref=${wrap} role="application" tabindex="0" ...${hands}
      aria-label=${desk.readOnly ? t("Topology: {lane}. N and Shift+N select the next and previous node.", { lane: lane.title })
        : t("Topology: {lane}. N and Shift+N select the next and previous node; Enter opens its menu.", { lane: lane.title })}>
      <canvas aria-hidden="true"></canvas><canvas aria-hidden="true"></canvas><canvas aria-hidden="true"></canvas>
      ${tip && html`<div class="lane-tip" style=${{ left: `${tip.x}px`, top: `${tip.y}px`, translate: `min(0px, ${tip.room}px - 100%)` }} aria-hidden="true">${tip.text}</div>`}
      <${Hint} desk=${desk} index=${index} /><${Ahead} desk=${desk} index=${index} />
      <${Thinned} drawn=${drawn} kernel=${desk.kernel} />
      <${Stroke} stroke=${stroke} />
    </div>
    <${CutChip} desk=${desk} acting=${acting} index=${index} />
    <${Mirror} desk=${desk} index=${index} />
  </article>`;
}

function LaneState({ run }) {
  if (!isGoing(run)) return null;
  const words = run.state === "queued" ? t("waiting for a worker") : percent(run.progress_ns / run.duration_ns);
  return html`<span class="lane-state">${words}</span>`;
}

/** Says so where not everything is drawn. */
function Thinned({ drawn, kernel }) {
  if (drawn.value <= 1) return null;
  return html`<p class="lane-thinned">${kernel.thinned(drawn.value)}</p>`;
}

/** What is in the way of a picture, said in its place. */
function Hint({ desk, index }) {
  const { store, run } = desk.lanes.value[index];
  store.revision.value;
  if ((store.segments().length > 0 && (desk.pictured.value || desk.isAheadOf({ store }))) || (run.state === "budget" && !run.segments)) return null;
  const words = run.state === "failed" ? run.error || t("The run failed.") : run.unattended ? unattended() : t("Waiting for the run's first data…");
  return html`<p class="lane-hint" role="status">${words}</p>`;
}

/** Covers a picture that is older than the clock. */
export function Ahead({ desk, index }) {
  const lane = desk.lanes.value[index];
  if (!desk.isAheadOf(lane)) return null;
  const { progress_ns } = lane.run;
  return html`<p class="lane-hint lane-ahead" role="status">${progress_ns < desk.readout.value
    ? t("No picture of this moment yet: the simulation has reached {time}.", { time: span(progress_ns) }) : t("Loading the run up to this moment…")}</p>`;
}

function usePicture(wrap, pictures, index, drawn, { kernel }) {
  useLayoutEffect(() => {
    const picture = new kernel.Picture([...wrap.current.querySelectorAll("canvas")]);
    const entry = { picture, stale: true, shown: null, drawn, lane: index };
    pictures[index] = entry;
    const fit = () => {
      picture.resize(wrap.current.clientWidth, wrap.current.clientHeight);
      entry.stale = true;
    };
    const paint = () => {
      picture.setTheme(readTheme());
      entry.stale = true;
    };
    paint();
    fit();
    const watcher = new ResizeObserver(fit);
    watcher.observe(wrap.current);
    const stop = onThemeChange(paint);
    return () => {
      watcher.disconnect();
      stop();
      pictures[index] = undefined;
    };
  }, []);
}
