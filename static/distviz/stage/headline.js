// What matters most of a lane, in a line over its picture.

import { computed, html, useMemo } from "../lib/html.js";
import { t } from "../lib/text.js";

export function Headline({ desk, index }) {
  const now_ns = desk.readout;
  const rows = useMemo(() => computed(() => {
    const { store } = desk.lanes.value[index];
    const frame = now_ns.value !== null && store.revision.value !== null ? desk.frame(index) : null;
    return frame ? desk.kernel.headline(frame, store) : [];
  }), [index]).value;
  if (!rows.length) return null;
  return html`<dl class="lane-headline" aria-label=${t("Overall status")}>${rows.map(({ key, title, value, tone = "", hint }) => html`<div key=${key} class=${tone} title=${hint}>
    <dt>${title}</dt><dd>${value}</dd></div>`)}</dl>`;
}
