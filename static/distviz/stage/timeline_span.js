// Zooming and panning of the timeline. Its visible range is a span, {from_ns, until_ns}.

import { html, useEffect, useRef } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";

const MAX_ZOOM = 100; // maximum zoom factor: about twenty samples
const STEP = 2;
const WHEEL = 0.0022;
const LINE_PX = 16;
const MIN_PINCH_PX = 12; // minimum distance between two fingers
const AHEAD = 0.1; // position of the cursor in the next span, as a fraction

export function wholeOf(duration_ns) {
  return { from_ns: 0, until_ns: duration_ns };
}

/** The position of a time in a span: 0 at its start, 1 at its end. */
export function shareOf({ from_ns, until_ns }, t_ns) {
  return (t_ns - from_ns) / (until_ns - from_ns);
}

export function momentAt({ from_ns, until_ns }, share) {
  return from_ns + share * (until_ns - from_ns);
}

/** The span zoomed in by `factor` around `t_ns`. */
export function zoomed(span, factor, t_ns, duration_ns) {
  const length = Math.max(
    duration_ns / MAX_ZOOM,
    Math.min(duration_ns, (span.until_ns - span.from_ns) / factor),
  );
  return placed(t_ns - shareOf(span, t_ns) * length, length, duration_ns);
}

/** The span shifted later by `share` of its length. */
export function panned({ from_ns, until_ns }, share, duration_ns) {
  return placed(from_ns + share * (until_ns - from_ns), until_ns - from_ns, duration_ns);
}

/** The span itself if it contains `t_ns`, otherwise a span of the same length that does. */
export function following(span, t_ns, duration_ns) {
  const share = shareOf(span, t_ns);
  if (share >= 0 && share <= 1) return span;
  const length = span.until_ns - span.from_ns;
  return placed(t_ns - (share < 0 ? 1 - AHEAD : AHEAD) * length, length, duration_ns);
}

function placed(from_ns, length, duration_ns) {
  const from = Math.max(0, Math.min(duration_ns - length, from_ns));
  return { from_ns: from, until_ns: from + length };
}

/**
 * Zooms in by `factor` (out if below 1) around the cursor or `t_ns`.
 * During playback the cursor stays in view.
 */
export function zoom(desk, factor, t_ns = undefined) {
  const now = desk.cursor.peek();
  const span = following(desk.span.peek(), t_ns ?? now, desk.duration_ns);
  const wanted = zoomed(span, factor, t_ns ?? now, desk.duration_ns);
  desk.span.value = desk.playing.peek() ? following(wanted, now, desk.duration_ns) : wanted;
}

export function showWhole(desk) {
  desk.span.value = wholeOf(desk.duration_ns);
}

function isWhole({ span, duration_ns }) {
  return span.value.until_ns - span.value.from_ns >= duration_ns;
}

/** Commands in the format of commands.js: [key, keys, title, run]. */
export function zoomCommands(desk) {
  return [
    ["zoom-in", ["M"], t("Zoom in on the timeline"), () => zoom(desk, STEP)],
    ["zoom-out", ["Shift+M"], t("Zoom out of the timeline"), () => zoom(desk, 1 / STEP)],
    ["zoom-whole", ["0"], t("Timeline: show the whole run"), () => showWhole(desk)],
  ];
}

/** Handles the usual zoom keys while the timeline has the focus. */
export function zoomKeys(desk, event) {
  const handler = {
    "+": () => zoom(desk, STEP),
    "=": () => zoom(desk, STEP),
    "-": () => zoom(desk, 1 / STEP),
  }[event.key];
  if (!handler || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault(); // some systems bind actions to these keys
  handler();
}

export function ZoomButtons({ desk }) {
  const whole = isWhole(desk);
  const closest =
    (desk.span.value.until_ns - desk.span.value.from_ns) * MAX_ZOOM <= desk.duration_ns * 1.001;
  const press = (name, label, hint, act, disabled) => html`<button
    type="button"
    class="button quiet icon"
    aria-label=${label}
    title=${`${label} (${hint})`}
    aria-disabled=${disabled ? "true" : undefined}
    onClick=${() => !disabled && act()}
  >
    ${icon(name)}
  </button>`;
  return html`<div class="transport-zoom" role="group" aria-label=${t("Timeline")}>
    ${press("less", t("Zoom out of the timeline"), "Shift+M", () => zoom(desk, 1 / STEP), whole)}
    ${press("closer", t("Zoom in on the timeline"), "M", () => zoom(desk, STEP), closest)}
    ${
      !whole &&
      html`<button
        type="button"
        class="button small"
        title=${`${t("Timeline: show the whole run")} (0)`}
        onClick=${() => showWhole(desk)}
      >
        ${icon("fit")}
        <span>${t("Whole run")}</span>
      </button>`
    }
  </div>`;
}

/** A bar under the timeline that shows which part of the run is visible. */
export function SpanBar({ desk }) {
  if (isWhole(desk)) return null;
  const { from_ns, until_ns } = desk.span.value;
  const left = `${(100 * from_ns) / desk.duration_ns}%`;
  return html`<div class="timeline-part" aria-hidden="true">
    <span style=${{ left, width: `${(100 * (until_ns - from_ns)) / desk.duration_ns}%` }}></span>
  </div>`;
}

/**
 * Keeps the cursor in view.
 * The wheel over `area` zooms at the pointer, and pans with Shift or horizontal scrolling.
 */
export function useSpan(desk, area) {
  useEffect(
    () =>
      desk.cursor.subscribe((t_ns) => {
        desk.span.value = following(desk.span.peek(), t_ns, desk.duration_ns);
      }),
    [],
  );
  useEffect(() => {
    const wheel = (event) => {
      event.preventDefault();
      const { left, width } = area.current.getBoundingClientRect();
      const px = event.deltaMode === 1 ? LINE_PX : event.deltaMode === 2 ? width : 1;
      const aside = event.deltaX || (event.shiftKey ? event.deltaY : 0);
      if (Math.abs(aside) >= Math.abs(event.deltaY) && aside)
        desk.span.value = panned(desk.span.peek(), (aside * px) / width, desk.duration_ns);
      else
        zoom(
          desk,
          Math.exp(-event.deltaY * px * WHEEL * (event.ctrlKey ? 4 : 1)),
          momentAt(desk.span.peek(), (event.clientX - left) / width),
        );
    };
    const element = area.current;
    // the page must not scroll or zoom here
    element.addEventListener("wheel", wheel, { passive: false });
    return () => element.removeEventListener("wheel", wheel);
  }, []);
}

/**
 * Pinch to zoom. down(event), move(event) and up(event) return whether they consumed the event,
 * which they do until both fingers are lifted.
 */
export function usePinch(desk, area) {
  const fingers = useRef(new Map()).current;
  const pinching = useRef(false);
  const shareAt = (x) => {
    const { left, width } = area.current.getBoundingClientRect();
    return (x - left) / width;
  };
  const moved = (id, x) => {
    const [, still] = [...fingers].find(([other]) => other !== id);
    const before = fingers.get(id);
    const distance = (from) => Math.max(MIN_PINCH_PX, Math.abs(from - still));
    fingers.set(id, x);
    zoom(
      desk,
      distance(x) / distance(before),
      momentAt(desk.span.peek(), shareAt((before + still) / 2)),
    );
    desk.span.value = panned(
      desk.span.peek(),
      (shareAt(before) - shareAt(x)) / 2,
      desk.duration_ns,
    );
  };
  return {
    down({ pointerType, pointerId, clientX }) {
      if (pointerType === "touch") fingers.set(pointerId, clientX);
      pinching.current ||= fingers.size > 1;
      return pinching.current;
    },
    move({ pointerId, clientX }) {
      if (fingers.size > 1 && fingers.has(pointerId)) moved(pointerId, clientX);
      return pinching.current;
    },
    up({ pointerId }) {
      fingers.delete(pointerId);
      pinching.current &&= fingers.size > 0;
      return pinching.current;
    },
  };
}
