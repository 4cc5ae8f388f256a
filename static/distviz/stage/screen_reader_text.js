// What the picture shows, in words, for a screen reader. Told anew when the picture comes to rest.

import { computed, html, useEffect, useMemo, useState } from "../lib/html.js";
import { sentences } from "../lib/status.js";
import { t } from "../lib/text.js";
import { statusAt } from "./status_line.js";

const REST_MS = 350;

export function Mirror({ desk, index }) {
  const frame = useRest(desk, index);
  if (!frame) return null;
  const lane = desk.lanes.value[index];
  const status = statusAt([lane], frame.t_ns, desk);
  const playing = desk.playing.value; // the text is that of the last pause, and would contradict the picture
  return html`${playing && html`<p class="visually-hidden">${t("Pause playback to get a text description of the stage.")}</p>`}<div class="visually-hidden" hidden=${playing}><${desk.kernel.Told} desk=${desk} title=${lane.title} store=${lane.store} frame=${frame} status=${sentences(status?.words, status?.more)} /></div>`;
}

/** The state at the cursor, once the cursor has come to rest and what is there has come in, and again when the past has. */
function useRest(desk, index) {
  const [told, setTold] = useState(null);
  const settled = desk.settled.value;
  const { store } = desk.lanes.value[index];
  const held = useMemo(() => computed(() => {
    store.revision.value;
    desk.settled.value;
    const number = store.shownAt(desk.cursor.peek());
    return store.has(number) + (store.contiguous >= number);
  }), [store]).value;
  useEffect(() => {
    const timer = setTimeout(() => setTold(desk.frame(index)), REST_MS);
    return () => clearTimeout(timer);
  }, [settled, held, store]);
  return told;
}
