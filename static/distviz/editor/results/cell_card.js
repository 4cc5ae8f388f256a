// The card below the table: the selected cell's cause, and one of its runs in both versions.

import { span } from "../../lib/format.js";
import { html, useLayoutEffect, useRef, useState } from "../../lib/html.js";
import { markOutdated } from "../../lib/outdated.js";
import { t } from "../../lib/text.js";
import { keepUnits } from "../../stress/text.js";
import { findPosition, findTime, STEPS, useClock } from "./clock.js";
import { Controls } from "./controls.js";
import { Lanes } from "./lanes.js";
import { usePlayback } from "./request.js";

const AS_TESTED = { actions: [], load: 1 };
const MAX_FAULTS = 100;

export function CellCard({ result, isStale, selected, connection, onOpenStage, stageHint }) {
  const { row, column, cell } = selected;
  const [changes, change] = useChanges(`${row.key}/${column.key}`);
  const request = { pool: row.key, test: column.key, ...changes };
  const { body, playback, error, isCurrent } = usePlayback(connection, result, selected, request);
  const [menu, setMenu] = useState(null);
  const element = useRef(null);
  const isShown = Boolean(playback) && cell.state !== "none";
  const clock = useClock(element, !isShown || !isCurrent || menu !== null);
  useLayoutEffect(() => {
    if (playback)
      clock.position.value = Math.min(STEPS - 1, findPosition(playback, playback.at_ns));
    setMenu(null);
  }, [body?.pool, body?.test]);
  const findCursor = (offset) => findTime(playback, clock.step.peek() + offset);
  const addFault = (server, fault) =>
    change({
      actions: [...changes.actions, { at_ns: findCursor(0), server, fault }].slice(-MAX_FAULTS),
    });
  const isSameCell = body?.pool === row.key && body.test === column.key;
  const openStage = () =>
    !isStale &&
    onOpenStage({ ...request, ...(isSameCell && { seed: playback.seed, at_ns: findCursor(1) }) });
  const isChanged = changes.actions.length > 0 || changes.load !== 1;
  return html`<section
    class="stress-card edit-cell"
    ref=${element}
    ...${markOutdated(isStale)}
    aria-label=${t("Selected cell")}
  >
    <header>
      <h2>${keepUnits([row.title, column.title, cell.size].filter(Boolean).join(" · "))}</h2>
      ${isShown && html`<${Moment} playback=${playback} step=${clock.step} />`}
      ${
        isShown &&
        onOpenStage &&
        html`<button
          type="button"
          class="stress-more"
          title=${stageHint}
          aria-disabled=${isStale}
          onClick=${openStage}
        >
          ${t("Open the stage")}
        </button>`
      }
    </header>
    <${Cause} ...${{ column, cell, isChanged }} />
    <div
      class="edit-playback"
      aria-busy=${!isCurrent}
      inert=${isShown && !isSameCell}
      ...${markOutdated(isShown && !isCurrent)}
    >
      ${
        isShown &&
        html`<${Lanes}
          load=${body.load}
          ...${{ playback, clock, menu, setMenu, addFault }}
        />`
      }
      ${error && isCurrent && html`<p class="field-error" role="alert">${error}</p>`}
    </div>
    ${
      cell.state !== "none" &&
      html`<${Controls}
        ...${{ playback, clock, changes, change }}
        reset=${isChanged ? () => change(AS_TESTED) : null}
      />`
    }
  </section>`;
}

/** The user's faults and load belong to one cell. They outlast an edit, which may be their fix. */
function useChanges(cellKey) {
  const [kept, setKept] = useState({ cellKey, changes: AS_TESTED });
  const changes = kept.cellKey === cellKey ? kept.changes : AS_TESTED;
  useLayoutEffect(() => setKept({ cellKey, changes }), [cellKey]);
  return [changes, (fields) => setKept({ cellKey, changes: { ...changes, ...fields } })];
}

function Moment({ playback, step }) {
  const time = span(findTime(playback, step.value + 1));
  return html`<p>
    ${
      playback.lanes.length > 1
        ? t("The same requests, at {time}", { time })
        : t("One run, at {time}", { time })
    }
  </p>`;
}

function Cause({ column, cell, isChanged }) {
  if (cell.state === "none") {
    return html`<p class="edit-cause">${t("This test does not apply here")}</p>`;
  }
  if (isChanged) {
    return html`<p class="edit-cause">
      ${t("Your faults and load apply only to this run, not to the table.")}
    </p>`;
  }
  return html`<p class="edit-cause">
    ${cell.cause && html`<b>${keepUnits(cell.cause)}</b>`}${" "}
    ${keepUnits(cell.detail || column.reason)}
  </p>`;
}
