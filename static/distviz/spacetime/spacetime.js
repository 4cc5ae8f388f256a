// The space-time diagram of a Run: one lane a process, an arrow from each send to its receipt.

import { html, signal, useLayoutEffect, useMemo, useRef, useState } from "../lib/html.js";
import { number } from "../lib/format.js";
import { t } from "../lib/text.js";
import { CursorLine } from "./cursor_line.js";
import { Diagram } from "./diagram.js";
import { useHands } from "./pan_and_zoom.js";
import { Heads } from "./lane_headings.js";
import { stateOf } from "./state.js";
import { selectionLines, Tip } from "./tooltip.js";
import { Tools } from "./toolbar.js";

export { shownSvg } from "./svg_export.js";

/** The view beside the topology; it shares cursor and selection with all others through `desk`. */
export function Spacetime({ desk }) {
  const state = stateOf(desk);
  const box = useRef(null);
  const seen = useMemo(() => signal(0), []); // grows when what stands around the picture may have changed
  const tip = useMemo(() => signal(null), []);
  const [failure, setFailure] = useState(null);
  if (failure) throw failure; // to the Guard around this view: it was drawn outside of its rendering
  const diagram = useMemo(() => new Diagram(desk, state, () => seen.value += 1, setFailure), []);
  useLayoutEffect(() => diagram.attach(box.current), []);
  const hands = useHands({ desk, surface: diagram, box, tip: (hit, x, y) => (tip.value = hit && { hit, x, y }) });
  const { vertical } = state.options.value;
  return html`<section class="spacetime" aria-label=${t("Space-time diagram")} data-time=${vertical ? "down" : "right"}>
    <${Tools} desk=${desk} state=${state} diagram=${diagram} seen=${seen} />
    <div class="spacetime-paper">
      <${Heads} desk=${desk} view=${state.view} seen=${seen} />
      <div class="spacetime-canvas" ref=${box} role="application" tabindex="0" ...${hands}
        aria-label=${t("Space-time diagram. Arrow keys: move through time. Plus and minus: zoom. Comma and full stop: select the previous or next message. Enter: open the message's menu.")}>
        <canvas aria-hidden="true"></canvas><canvas aria-hidden="true"></canvas><${CursorLine} />
        <${Tip} tip=${tip} desk=${desk} diagram=${diagram} box=${box} />
        <${Count} desk=${desk} diagram=${diagram} seen=${seen} />
      </div>
    </div>
    <${Chosen} desk=${desk} diagram=${diagram} seen=${seen} />
  </section>`;
}

/** Says so where messages are drawn as densities, or the trace has only a sample of them. */
function Count({ desk, diagram, seen }) {
  seen.value; // drawn anew
  const { scene, look } = diagram;
  if (!look || look.model.parts.length === 0) return html`<p class="lane-hint" role="status">${t("Waiting for the run's first data…")}</p>`;
  const stride = Math.max(1, ...desk.lanes.value.flatMap(({ store }) => store.segments().map(desk.kernel.stride)));
  const notes = [
    stride > 1 && desk.kernel.thinned(stride),
    scene.dense && t("{count} messages in view, shown as density bands: sent messages on one side of each process line, received messages on the other. Zoom in to see individual messages.", { count: number(scene.messages) }),
  ].filter(Boolean);
  return notes.length > 0 && html`<p class="spacetime-count">${notes.join(" · ")}</p>`;
}

/** What is chosen, in words, for those who do not see the picture. */
function Chosen({ desk, diagram, seen }) {
  seen.value; // drawn anew
  const lines = diagram.look ? selectionLines(desk.selection.value, diagram.look.model, desk) : [];
  return html`<p class="visually-hidden" role="status">${lines.join(". ")}</p>`;
}
