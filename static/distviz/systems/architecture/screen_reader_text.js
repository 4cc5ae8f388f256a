// What the picture shows of connection pools and of the origin of imported values, in words; see
// stage/screen_reader_text.js.

import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { importedComponents, originTexts, originsOf } from "./origins.js";
import { connectionsText, poolTexts } from "./picture/pools.js";
import { readingsAt } from "./readings.js";

/** The adapter's `Told`, followed by a list of the limits. */
export const withLimits = (Told) => (props) =>
  html`<${Told} ...${props} /><${Limits} ...${props} />`;

function Limits({ desk, store, frame }) {
  const readings = readingsAt(store, frame.t_ns);
  const { parts = [], links = [] } = store.config ?? {};
  const imported =
    desk.workbench?.editor.imported ??
    importedComponents(desk.lanes.value.find((lane) => lane.store === store)?.run);
  const ends = ({ source, target }) => t("{from} calls {to}", { from: source, to: target });
  const lines = [
    ...(readings?.links ?? []).map((link) => [
      ends(link),
      link.pool ? poolTexts(link.pool, link.source) : [],
    ]),
    ...[...(readings?.components ?? [])].map(([name, { connections }]) => [
      name,
      connections ? [connectionsText(connections)] : [],
    ]),
    ...parts.map((part) => [part.name, originTexts(originsOf(part, imported.get(part.name)))]),
    ...links.map((link) => [ends(link), originTexts(originsOf(link))]),
  ].filter(([, texts]) => texts.length);
  return (
    lines.length > 0 &&
    html`<ul aria-label=${t("Limits")}>
      ${lines.map(([name, texts]) => html`<li>${[name, ...texts].join(t("; "))}</li>`)}
    </ul>`
  );
}
