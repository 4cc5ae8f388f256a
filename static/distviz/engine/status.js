// Shows the engine's progress while it loads, or why it failed.

import { fixed } from "../lib/format.js";
import { html, render, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";

// The styles are here so that playback does not download them, and so that they also
// reach a saved file.
const STYLE = `
.engine-status { display: grid; grid-template-columns: 1fr auto; gap: 6px var(--space-3); align-items: center; font-size: var(--text-s); }
.engine-status .progress { grid-column: 1 / -1; }
:is(.engine-status, [data-page=site_run] > .page) > .progress:indeterminate { background: linear-gradient(var(--accent) 0 0) 50% / 30% no-repeat var(--sunken); }
:is(.engine-status, [data-page=site_run] > .page) > .progress:indeterminate::-webkit-progress-bar { background: none; }
:is(.engine-status, [data-page=site_run] > .page) > .progress:indeterminate::-moz-progress-bar { background: none; }
.engine-status p { margin: 0; overflow-wrap: anywhere; color: var(--ink-2); }
.engine-status small { color: var(--ink-3); font-variant-numeric: tabular-nums; }
.engine-status .button { justify-self: end; }
.engine-notice { position: fixed; z-index: 59; top: 3px; left: 50%; transform: translateX(-50%); pointer-events: none; }
.engine-notice .engine-status {
  width: min(340px, 100vw - 16px); padding: 5px var(--space-3) var(--space-2); color: var(--ink); background: var(--raised);
  border: 1px solid var(--line-2); border-radius: var(--radius); box-shadow: var(--shadow-high);
}
.engine-notice [role=alert] { width: min(460px, 100vw - 16px); border-left: 3px solid var(--failed); pointer-events: auto; }
@media (min-width: 900px) { .engine-notice { left: auto; right: var(--space-2); transform: none; } }
@media (min-width: 1200px) { .engine-notice { right: 260px; } }
@media (min-width: 900px) { body:has(> #licences) .engine-notice { top: 56px; right: var(--space-2); } } /* a saved file has its tools there */
@media (max-width: 480px) {
  .engine-notice .engine-status:not([role]) { width: calc(100vw - 12px); padding-block: 1px 3px; row-gap: 0; box-shadow: none; }
}
@media (prefers-reduced-motion: no-preference) {
  :is(.engine-status, [data-page=site_run] > .page) > .progress:indeterminate { animation: engine-sweep 1s ease-in-out infinite alternate; }
}
@media print { .engine-notice { display: none; } }
@keyframes engine-sweep { from { background-position: 0; } to { background-position: 100%; } }`;

const notices = new WeakMap();
let sheet = null;

/** The progress, or the failure with a Retry button. Nothing while the engine is idle or ready. */
export function EngineStatus({ engine }) {
  const [dismissed, dismiss] = useState(null);
  const state = engine.state.value;
  if (state.phase === "idle" || state.phase === "ready" || state === dismissed) return null;
  addStyle();
  if (state.phase !== "failed") return html`<${Progress} ...${state} />`;
  return html`<div class="engine-status" role="alert">
    <strong>${t("The simulator is not running")}</strong>
    <button
      type="button"
      class="button quiet icon small"
      aria-label=${t("Dismiss")}
      onClick=${() => dismiss(state)}
    >
      ${icon("close")}
    </button>
    <p>${state.error}<br />${t("Recorded runs still play.")}</p>
    <button type="button" class="button small" onClick=${() => engine.start().catch(() => {})}>
      ${t("Retry")}
    </button>
  </div>`;
}

/**
 * Mounts the status as a fixed notice over the page's header.
 * Call it again after the body was replaced.
 */
export function showStatus(engine) {
  if (!notices.has(engine))
    notices.set(
      engine,
      Object.assign(document.createElement("div"), { className: "engine-notice" }),
    );
  render(
    html`<${EngineStatus} engine=${engine} />`,
    document.body.appendChild(notices.get(engine)),
  );
}

function Progress({ phase, loaded, total }) {
  const title =
    phase === "downloading" ? t("Loading the simulator…") : t("Starting the simulator…");
  const megabytes = (bytes) => fixed(bytes / 1e6, 1);
  return html`<div class="engine-status">
    <span role="status">${title}</span>
    ${
      phase === "downloading" && total > 0
        ? html`
            <small>
              ${t("{loaded} of {total} MB", { loaded: megabytes(loaded), total: megabytes(total) })}
            </small>
            <progress
              key="known"
              class="progress"
              aria-label=${title}
              max=${total}
              value=${loaded}
            ></progress>
          `
        : html`<progress key="unknown" class="progress" aria-label=${title}></progress>`
    }
  </div>`;
}

function addStyle() {
  sheet ??= document.head.appendChild(
    Object.assign(document.createElement("style"), { textContent: STYLE }),
  );
}
