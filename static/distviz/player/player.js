// Plays a playback in a loop, with its lanes side by side under one clock.
// It makes no server requests.

import { onThemeChange, readTheme, sizeCanvas } from "../lib/canvas.js";
import { number, span } from "../lib/format.js";
import { effect, html, render, signal, useEffect, useRef } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { seriesColours } from "../lib/series_colours.js";
import { t } from "../lib/text.js";
import { useWidth } from "../lib/width.js";
import { runLoop } from "./loop.js";
import { draw, layOut } from "./queues.js";

const HEIGHT = 300;
const STILL_FRAME = 0.9; // fraction of the run that is shown with reduced motion

/**
 * Shows `playback` (see playback.js) in `root`.
 * `about`: a caption; `from_ns`: where the first pass starts; `onServer(id, at_ns)`:
 * called when a server is clicked; if it resolves to false, the click is undone.
 * Returns the writable signals {at: time in ns, playing}.
 */
export function show(root, playback, { about = "", from_ns = 0, onServer } = {}) {
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
  const [at, playing, theme] = [signal(from_ns), signal(!reducedMotion), signal(readTheme())];
  if (reducedMotion) at.value = STILL_FRAME * playback.until_ns;
  const chosen = signal("");
  const choose =
    onServer &&
    (async (id) => {
      chosen.value = id;
      playing.value = false;
      if ((await onServer(id, at.peek())) === false) chosen.value = "";
    });
  addEventListener("pageshow", () => (chosen.value = "")); // reset after navigating back
  render(html`<${Player} ...${{ playback, at, playing, theme, about, chosen, choose }} />`, root);
  onThemeChange(() => (theme.value = readTheme()));
  runLoop(root, playback, { at, playing });
  return { at, playing };
}

function Player({ playback: { lanes, until_ns }, at, playing, theme, about, chosen, choose }) {
  const colours = seriesColours(lanes.map(strategyIn));
  return html`<div class="player">
    <div class="player-lanes">
      ${lanes.map(
        (lane, index) =>
          html`<${Lane}
            key=${index}
            ...${{ lane, at, theme, chosen, choose }}
            colour=${colours[index]}
            first=${index === 0}
          />`,
      )}
    </div>
    <div class="player-foot">
      <p role="status">
        ${
          chosen.value ? t("Crashing {name}. Opening the live run…", { name: chosen.value }) : about
        }
      </p>
      <button
        type="button"
        class="button icon quiet"
        aria-label=${playing.value ? t("Pause") : t("Play")}
        onClick=${() => (playing.value = !playing.value)}
      >
        ${icon(playing.value ? "pause" : "play")}
      </button>
      <${Scrubber} ...${{ at, until_ns }} />
    </div>
  </div>`;
}

function Scrubber({ at, until_ns }) {
  const seconds = Math.round(at.value / 1e9);
  return html`
    <input
      type="range"
      min="0"
      max=${until_ns / 1e9}
      step="0.1"
      value=${at.value / 1e9}
      aria-label=${t("Time")}
      aria-valuetext=${span(seconds * 1e9)}
      onInput=${({ target }) => (at.value = target.value * 1e9)}
    />
    <span class="player-time">${span(seconds * 1e9)}</span>
  `;
}

function Lane({ lane, at, theme, chosen, choose, colour, first }) {
  const [place, width] = useWidth(160, 440);
  const canvas = useRef(null);
  const summaryRef = useRef(null);
  const height = place.current?.clientHeight || HEIGHT; // the stylesheet sets the height
  const servers = lane.trace.segment(0).keyframe.servers;
  useEffect(() => {
    const context = sizeCanvas(canvas.current, width, height);
    return effect(() => {
      const now = draw(context, {
        trace: lane.trace,
        at_ns: at.value,
        width,
        height,
        theme: theme.value,
      });
      if (now) showSummary(summaryRef.current, lane.summary, Math.round(now.queued));
    });
  }, [width, height]);
  return html`<section class="player-lane" aria-label=${inLanguage(lane.title)}>
    <header>
      <h2 style=${{ color: `var(${colour})` }}>${inLanguage(lane.title)}</h2>
      <p ref=${summaryRef}></p>
    </header>
    <div class="player-picture" ref=${place}>
      <canvas ref=${canvas} aria-hidden="true"></canvas>
      ${
        choose &&
        layOut(servers.length, width, height).servers.map(
          (spot, index) =>
            html`<${Target}
              key=${index}
              ...${{ spot, chosen, choose, first }}
              id=${servers[index].id}
            />`,
        )
      }
    </div>
  </section>`;
}

/**
 * The click target of a server.
 * It does the same in every lane, so only the first is in the tab order.
 */
function Target({ spot, id, chosen, choose, first }) {
  const style = {
    left: `${spot.x}px`,
    top: `${spot.y}px`,
    width: `${spot.width}px`,
    height: `${spot.height}px`,
  };
  return html`<button
    type="button"
    class=${chosen.value === id ? "player-target chosen" : "player-target"}
    style=${style}
    tabIndex=${first ? 0 : -1}
    aria-label=${t("Crash {name}", { name: id })}
    title=${t("Crash {name}", { name: id })}
    onClick=${() => choose(id)}
  ></button>`;
}

/** Shows the lane's p99 latency if it is stable, otherwise its queue length. */
function showSummary(place, { stable, latency_ms: latency }, queued) {
  const text = stable
    ? t("p99 {time}", { time: span(latency.p99 * 1e6) })
    : t("{count} queued and rising", { count: number(queued) });
  if (place.textContent === text) return;
  place.textContent = text;
  place.className = stable ? "ok" : "failed";
}

/** A playback has no configuration, but its lanes are titled after their strategies. */
function strategyIn({ title }) {
  return (title.en ?? title).toLowerCase().replaceAll(" ", "_");
}

/** A possibly multilingual `text` in the page's language. */
function inLanguage(text) {
  return typeof text === "string"
    ? text
    : (text[document.documentElement.lang.toLowerCase()] ?? text.en);
}
