// What differs from the scenario as it was, each with a way back.

import { html } from "../lib/html.js";
import { t } from "../lib/text.js";
import { number } from "../lib/format.js";
import { sloText } from "../lib/slo.js";
import { changes, said, same } from "../lib/schema.js";
import { savedLanes } from "./carried_lanes.js";
import { FRAME } from "./scenario_document.js";
import { focusField } from "../controls/fields.js";

/** What is told of a scenario beside its set-up. */
const WORDS = { title: t("Title"), summary: t("One-line summary"), text: t("Text"), watch_for: t("What to look for") };

/** Where the document `now` differs from the one `before`: [{path, titles, before, after, node}]. */
export function differences(before, now, system) {
  const frame = Object.entries(FRAME).filter(([key]) => !same(before[key], now[key])).map(([key, node]) => ({ path: key, titles: [node.title], node, before: before[key], after: now[key] }));
  const actions = same(before.actions, now.actions) ? [] : [{ path: "actions", titles: [t("Actions")], before: before.actions, after: now.actions }];
  const promised = same(before.objective, now.objective) ? [] : [{ path: "objective", titles: [t("SLO")], before: before.objective, after: now.objective }];
  const words = Object.entries(WORDS).filter(([key]) => !same(before[key], now[key])).map(([key, title]) => ({ path: key, titles: [title], before: before[key], after: now[key] }));
  const lanes = same(savedLanes(before), savedLanes(now)) ? [] : [{ path: "lanes", titles: [t("Lanes")], before: savedLanes(before), after: savedLanes(now) }];
  return [...words, ...toldOtherwise(before.beats ?? [], now.beats ?? []), ...frame, ...promised, ...changes(system.schema, system.schema, before.config, now.config, "config"), ...actions, ...lanes];
}

function told(change, system, value) {
  if (change.path in WORDS || change.path.startsWith("beats.")) return short(value);
  if (change.path === "lanes") return short(value.map(({ title }) => title).join(t(", ")));
  if (change.path === "objective") return value ? sloText(value) : t("none");
  if (change.path !== "actions") return said(change.node, system.schema, value);
  return value.length === 1 ? t("1 action") : t("{count} actions", { count: value.length });
}

/** The moments of the story that differ, each by the first thing in which it does. */
function toldOtherwise(before, now) {
  const said = { text: ({ text }) => text, title: ({ title }) => title, at_ns: ({ at_ns }) => `${number(at_ns / 1e9, 6)} s`, turn: ({ turn }) => turn && `${short(turn.label)} (${deed(turn)})` };
  return Array.from({ length: Math.max(before.length, now.length) }, (ignored, index) => {
    const [old, own] = [before[index], now[index]];
    const key = Object.keys(said).find((each) => !same(old?.[each], own?.[each]));
    return key && { path: `beats.${index}`, titles: [t("Story"), t("beat {number}", { number: index + 1 })], before: old && said[key](old), after: own && said[key](own) };
  }).filter(Boolean);
}

/** What a beat asks the viewer for. */
function deed({ action, compare }) {
  if (compare) return t("a comparison");
  return action ? t("an action") : t("another view");
}

/** A text in the reader's language, cut to a glance. */
function short(text) {
  const own = typeof text === "object" && text && !Array.isArray(text) ? text[document.documentElement.lang] || text.en : text;
  const line = Array.isArray(own) ? own.join(" ") : own;
  return !line ? t("none") : line.length > 60 ? `${line.slice(0, 60)}…` : line;
}

/** What differs, a line each. `name(change)`: its first words. */
export function ChangeList({ list, system, name = ({ titles }) => titles.join(" › ") }) {
  return html`<ul>${list.map((change) => html`<li key=${change.path}>
      ${name(change)}
      <span>${told(change, system, change.before)} → <strong>${told(change, system, change.after)}</strong></span>
    </li>`)}</ul>`;
}

/** A line that opens into the list of changes. */
export function Changes({ form, system }) {
  const list = differences(form.base.value, form.document.value, system);
  const undo = () => form.replace(form.base.value);
  const link = ({ path, titles }) => html`<button type="button" class="link-button" onClick=${() => focusField(path)}>${titles.join(" › ")}</button>`;
  if (!list.length) return html`<p class="small quiet-text changes-none">${t("No changes.")}</p>`;
  return html`<div class="changes"><details>
    <summary>${list.length === 1 ? t("1 change") : t("{count} changes", { count: list.length })}</summary>
    <${ChangeList} list=${list} system=${system} name=${link} />
  </details><button type="button" class="link-button small" onClick=${undo}>${t("Undo all")}</button></div>`;
}
