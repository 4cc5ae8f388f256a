// Shows the engine's progress while it loads, or why it failed.

import { html, render } from "../lib/html.js";
import { t } from "../lib/text.js";

/** The progress, or the failure with a Retry button. Nothing while the engine is idle or ready. */
export function EngineStatus({ engine }) {
  const { phase, loaded, total, error } = engine.state.value;
  if (phase === "idle" || phase === "ready") return null;
  if (phase === "failed") {
    return html`<div class="busy engine-status" role="alert">${error}
      <button type="button" class="button small" onClick=${() => engine.start().catch(() => {})}>${t("Retry")}</button></div>`;
  }
  return html`<div class="busy engine-status" role="status">${t("Loading the simulator…")}
    <progress class="progress" max=${total || 1} value=${loaded}></progress></div>`;
}

/** Mounts the status as a fixed notice. */
export function showStatus(engine) {
  const holder = document.body.appendChild(document.createElement("div"));
  holder.style.cssText = "position: fixed; top: 8px; left: 40%; z-index: 59; background: var(--raised)";
  render(html`<${EngineStatus} engine=${engine} />`, holder);
}
