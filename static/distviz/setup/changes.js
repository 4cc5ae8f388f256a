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

/** The fields that the list has its own words for, in its order. */
const DESCRIBED = [...Object.keys(WORDS), "beats", ...Object.keys(FRAME), "objective", "config", "actions", "compare", "compare_by_default"];
const TITLES = { ...WORDS, objective: t("SLO"), actions: t("Actions"), concepts: t("Concepts"), compare: t("Lanes") };

/** Where the document `now` differs from the one `before`, in any field: [{path, titles, before, after, node}]. */
export function differences(before, now, system) {
  const keys = new Set([...DESCRIBED, ...Object.keys(before), ...Object.keys(now)]);
  const lanes = { path: "lanes", titles: [t("Lanes")], before: savedLanes(before), after: savedLanes(now) };
  const haveOtherLanes = !same(lanes.before, lanes.after);
  return [...keys].flatMap((key) => {
    const change = { path: key, titles: [FRAME[key]?.title ?? TITLES[key] ?? key], node: FRAME[key], before: before[key] ?? null, after: now[key] ?? null };
    if (haveOtherLanes && key === "compare") return [lanes];
    if (same(change.before, change.after) || (haveOtherLanes && key === "compare_by_default")) return [];
    if (key === "config") return changes(system.schema, system.schema, before.config, now.config, "config");
    if (key in WORDS || key in FRAME || key === "objective" || key === "actions") return [change];
    const story = key === "beats" ? toldOtherwise(before.beats ?? [], now.beats ?? []) : [];
    return story.length ? story : findInnermost(change);
  });
}

/** The innermost values that differ, for a field that the list has no words for. They are shown as JSON. */
function findInnermost({ path, titles, before, after }) {
  if (same(before, after)) return [];
  const isObject = (value) => typeof value === "object" && value !== null;
  const isNested = (value) => isObject(value) && (!Array.isArray(value) || value.some(isObject));
  if (!isNested(before) || !isNested(after)) return [{ path, titles, before, after, isJson: true }];
  return Object.keys({ ...before, ...after }).flatMap((key) =>
    findInnermost({ path: `${path}.${key}`, titles: [...titles, key], before: before[key] ?? null, after: after[key] ?? null }));
}

function told(change, system, value) {
  if (change.isJson) return short(value === null ? null : JSON.stringify(value));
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
