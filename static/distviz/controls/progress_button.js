// Work that takes a while: shown after half a second, with a way to stop it.

import { html, useEffect, useRef, useState } from "../lib/html.js";
import { t } from "../lib/text.js";

const PATIENCE_MS = 500;

/** [task, start]: start(label, work) runs `await work({signal, progress})`; a second start while busy is ignored,
 *  or with `latestWins` stops the first.
 *  task is null or {label, share (0..1, or null where it cannot be told), late, cancel}. */
export function useTask({ latestWins = false } = {}) {
  const [task, setTask] = useState(null);
  const running = useRef(null);
  useEffect(() => () => running.current?.abort(), []);
  const start = async (label, work) => {
    if (running.current && !latestWins) return;
    running.current?.abort();
    const controller = new AbortController();
    running.current = controller;
    const show = (changes) => running.current === controller && setTask((now) => ({ ...now, ...changes }));
    show({ label, share: null, late: false, cancel: () => controller.abort() });
    const timer = setTimeout(() => show({ late: true }), PATIENCE_MS);
    try {
      await work({ signal: controller.signal, progress: (share) => show({ share: share < 1 ? share : null }) });
    } catch (error) {
      if (error.name !== "AbortError") throw error; // stopped by the person: nothing to say
    } finally {
      clearTimeout(timer);
      if (running.current === controller) {
        running.current = null;
        setTask(null);
      }
    }
  };
  return [task, start];
}

/** The line that says what is going on, once it takes longer than people wait without asking. */
export function Busy({ task }) {
  if (!task?.late) return null;
  return html`<div class="busy" role="status">
    <span>${task.label}</span>
    ${task.share === null
      ? html`<span class="progress endless" role="progressbar" aria-label=${task.label}></span>`
      : html`<progress class="progress" max="1" value=${task.share} aria-label=${task.label}></progress>`}
    <button type="button" class="button small" onClick=${task.cancel}>${t("Cancel")}</button>
  </div>`;
}

/** Why the work failed. It scrolls into view, because the button that started the work may be far from it. */
export function Refusal({ text }) {
  const note = useRef(null);
  useEffect(() => void note.current?.scrollIntoView({ block: "nearest" }), [text]);
  return text && html`<p class="note error" role="alert" ref=${note}>${text}</p>`;
}
