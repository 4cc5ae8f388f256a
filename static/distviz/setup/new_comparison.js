// A new comparison: two to four lanes on the same scenario, each with what it does differently.

import { effect, html, render, signal } from "../lib/html.js";
import { t } from "../lib/text.js";
import { visit } from "../lib/visit.js";
import { ask } from "../lib/rest.js";
import { changes, choiceTitle, chosen, complete, effective, laid, problems, said, same, union, unwrap } from "../lib/schema.js";
import { seriesColours, strategyOf } from "../lib/series_colours.js";
import { useAttempt } from "../controls/submit.js";
import { Busy, Refusal } from "../controls/progress_button.js";
import { Field } from "../controls/fields.js";
import { applies } from "./applicable.js";
import { Options } from "./schema_form.js";
import { savedLanes, withLanes, withoutLanes } from "./carried_lanes.js";
import { Draft, DraftNote, dropDraft } from "./drafts.js";
import { findHandover, handBack } from "./handover.js";
import { isOwn, isStillStored, rememberRevision, saveOwn } from "./own_scenario.js";
import { FormState } from "./form_state.js";
import { icon } from "../lib/icons.js";
import { withStoryOf, withoutInherited } from "./inherited_texts.js";
import { ObjectiveFields, sloProblems } from "./objective.js";
import { FRAME, frameProblems, whole } from "./scenario_document.js";

const LEAST = 2;
const MAX_TITLE = 100;

/** A lane's title from what it does differently: "Power of two", "Random, 34 servers". */
function titleOf(lane, system, shared, base) {
  const differing = lane.differs.filter((key) => !same(lane.config[key], shared[key]));
  const parts = (differing.length > 0 ? differing : lane.differs).flatMap((key) => {
    const { node } = unwrap(system.schema.properties[key], system.schema);
    const both = union(node, system.schema);
    const edited = both ? [] : editsOf(node, system.schema, shared[key], lane.config[key]);
    if (edited.length > 0) return edited;
    if (!both) return [`${node.title}: ${said(node, system.schema, lane.config[key])}`];
    const choice = chosen(both, lane.config[key]);
    const options = changes(choice.node, system.schema, complete(choice.node, system.schema, {}), lane.config[key], "");
    return [[choiceTitle(choice), ...options.map((option) => `${option.titles.at(-1)} ${said(option.node, system.schema, option.after)}`)].join(t(", "))];
  });
  const letters = [...(parts.join(t("; ")) || base)];
  return letters.length > MAX_TITLE ? `${letters.slice(0, MAX_TITLE - 1).join("").trimEnd()}…` : letters.join("");
}

/** Only the changed fields of a group of options, or of each group in a list: "Servers 2: Count 4". Empty for other changes. */
function editsOf(node, root, before, after) {
  const edits = (title, item, old, now) => {
    const found = changes(item, root, old, now, "")
      .map((one) => [one.titles.at(-1), said(one.node, root, one.after)].filter(Boolean).join(" "));
    return found.length > 0 ? [`${title}: ${found.join(t(", "))}`] : [];
  };
  if (node.properties) return edits(node.title, node, before, after);
  if (!node.items || !unwrap(node.items, root).node.properties || !after || before?.length !== after.length) return [];
  const name = (index) => (after.length > 1 ? `${node.title} ${index + 1}` : node.title);
  return after.flatMap((item, index) => edits(name(index), node.items, before[index], item));
}

function lanesFrom(proposal, document, system) {
  return proposal.map((lane) => {
    const config = complete(system.schema, system.schema, laid(document.config, lane.config));
    return { title: lane.title, titled: lane.title ? config : null, differs: Object.keys(lane.config), config };
  });
}

/** A typed title stays. A proposed one describes the config in `titled`, so it goes when that is changed. */
function laneTitle(lane, index, system, shared) {
  const holds = lane.titled ? same(lane.titled, lane.config) : lane.title !== "";
  return holds ? lane.title : titleOf(lane, system, shared, t("Lane {number}", { number: index + 1 }));
}

/** The scenario that the form describes, with its lanes. */
function toDocument({ lanes, ...shared }, system) {
  return withLanes(shared, describeLanes(lanes, shared.config, system));
}

/** Saves the lanes, with the setup that they share, and opens the scenario. */
async function saveLanes({ data, form, handover }, signal) {
  const base = whole(data.document, data.system);
  const edit = { edited: withStoryOf(base, toDocument(form.document.value, data.system)), base, revision: form.revision.value };
  if (!(await saveOwn(edit, data, signal))) return;
  form.draft.markSaved();
  if (handover) {
    dropDraft(handover.id);
    handBack(handover.id, null);
  }
  window.location.assign(data.scenario.url);
}

function NewComparison({ data, form, handover }) {
  const { system, who, urls } = data;
  const { task, refusal, attempt } = useAttempt(form);
  const { lanes } = form.document.value;
  const colours = seriesColours(lanes.map(({ config }) => strategyOf(config)));
  const setLanes = (next) => form.set("lanes", next);
  const template = form.get("proxy") ? lanes[0] : lanes.at(-1); // the first lane has the proxy's current strategy
  const add = () => setLanes([...lanes, { ...template, title: "", titled: null }]);
  const submit = (event) => {
    event.preventDefault();
    attempt(t("Starting the comparison"), async ({ signal }) => {
      const made = await ask("POST", urls.comparisons, await asked(form.document.value, data), { signal });
      rememberRevision(made.id, form.revision.value);
      await visit(made.url);
    });
  };
  const save = () => attempt(t("Saving"), ({ signal }) => saveLanes({ data, form, handover }, signal));
  return html`<form class="stack" noValidate onSubmit=${submit}>
    <div class="lanes">
      ${lanes.map((lane, index) => html`<${Lane} key=${index} ...${{ form, system, lane, index }} colour=${colours[index]}
        remove=${lanes.length > LEAST ? () => setLanes(lanes.filter((other) => other !== lane)) : null} />`)}
      ${lanes.length < data.lanes_at_most && html`<div class="add-lane"><button type="button" class="button" onClick=${add}>${icon("plus")}${t("Add a lane")}</button></div>`}
    </div>
    <section class="panel" aria-labelledby="shared-title"><h2 id="shared-title">${t("Shared by all lanes")}</h2>
      <div class="fields">${Object.entries(FRAME).map(([key, node]) => html`<${Field} key=${key} form=${form} node=${node} path=${key} value=${form.get(key)} />`)}</div>
      ${system.objective && html`<${ObjectiveFields} form=${form} />`}
    </section>
    <div class="form-foot">
      <${Refusal} text=${refusal} />
      <${Busy} task=${task} />
      <div class="row"><button type="submit" class="button primary" disabled=${!who.may_create || Boolean(task)}>${icon("play")}${t("Start the comparison")}</button>
        ${isOwn(data.scenario) && html`<button type="button" class="button" disabled=${Boolean(task)} onClick=${save}>${t("Save to the scenario")}</button>`}
        ${!who.may_create && html`<a class="small" href="/accounts/login/?next=${encodeURIComponent(window.location.pathname + window.location.search)}">${t("Sign in to start a comparison")}</a>`}
      </div>
    </div>
  </form>`;
}

function Lane({ form, system, lane, index, colour, remove }) {
  const path = `lanes.${index}`;
  const title = laneTitle(lane, index, system, form.get("config"));
  const rest = Object.keys(system.schema.properties).filter((key) => !lane.differs.includes(key) && applies(form, system.schema.properties[key], `${path}.config`));
  const differ = (event) => form.set(`${path}.differs`, [...lane.differs, event.target.value]);
  const shared = form.get("config");
  const agree = (key) => form.set(path, { ...lane, differs: lane.differs.filter((other) => other !== key), config: { ...lane.config, ...Object.fromEntries(withDrawn(key, system, lane, shared).map((each) => [each, shared[each]])) } });
  return html`<section class="lane" style=${{ "--lane": `var(${colour})` }} aria-label=${t("Lane {number}", { number: index + 1 })} data-path=${path}>
    <div class="lane-head">
      <input class="input lane-name" id="field-lanes-${index}-title" aria-label=${t("Title of lane {number}", { number: index + 1 })} maxlength=${MAX_TITLE} value=${title}
        onInput=${(event) => form.set(path, { ...lane, title: event.target.value, titled: null })} />
      ${remove && html`<button type="button" class="button quiet icon" onClick=${remove} aria-label=${t("Remove lane {number}", { number: index + 1 })}>${icon("close")}</button>`}
    </div>
    ${form.errorAt(`${path}.title`) && html`<p class="field-error" role="alert">${form.errorAt(`${path}.title`)}</p>`}
    ${lane.differs.map((key) => html`<div class="differs" key=${key}>
      <${Options} form=${form} node=${system.schema} path="${path}.config" only=${[key]} always />
      ${lane.differs.length > 1 && html`<button type="button" class="link-button small" onClick=${() => agree(key)}>${t("Reset to the scenario's value: {title}", { title: unwrap(system.schema.properties[key], system.schema).node.title })}</button>`}
    </div>`)}
    ${rest.length > 0 && html`<label class="field"><span class="visually-hidden">${t("Change another option")}</span>
      <select class="select" value="" onChange=${differ}><option value="" selected>${t("Change another option…")}</option>
        ${rest.map((key) => html`<option value=${key}>${unwrap(system.schema.properties[key], system.schema).node.title}</option>`)}</select></label>`}
  </section>`;
}

/** What the server is asked: the scenario (the document where it was changed), and for each lane only what differs. */
async function asked({ lanes, ...document }, data) {
  const { system, scenario, based_on } = data;
  const [rest, known] = [document, whole(data.document, system)].map(withoutLanes);
  const isStored = same(rest, known) && (await isStillStored(data));
  return {
    ...(isStored ? { scenario: scenario.key } : { document: withoutInherited(rest, known, { system, scenario }), based_on }),
    lanes: describeLanes(lanes, document.config, system),
  };
}

/** The form's lanes as a document has them. */
function describeLanes(lanes, shared, system) {
  return lanes.map((lane, index) => ({
    title: laneTitle(lane, index, system, shared),
    config: Object.fromEntries(lane.differs.flatMap((key) => withDrawn(key, system, lane, shared))
      .map((key) => [key, toOverride(system.schema.properties[key], system.schema, shared[key], lane.config[key])])),
  }));
}

/** What must be laid over the `shared` value of an option to get `own`. It spells out the defaults that `own` omits and `shared` does not have. */
function toOverride(raw, root, shared, own) {
  const value = effective(raw, root, own);
  const { node } = unwrap(raw, root);
  const both = union(node, root);
  const { properties } = both ? chosen(both, value).node : node;
  if (!properties || !value || !shared || (both && value[both.tag] !== shared[both.tag])) return value;
  const inner = Object.keys(properties).filter((key) => key in shared).map((key) => [key, toOverride(properties[key], root, shared[key], value[key])]);
  return { ...value, ...Object.fromEntries(inner) };
}

/** An option, and those that are drawn in its picture or were changed from there, as threats are by the new name of a part. */
function withDrawn(key, { schema }, lane, shared) {
  const { draws } = schema.properties[key];
  if (!draws) return [key];
  return [key, ...draws, ...Object.keys(lane.config).filter((other) => !lane.differs.includes(other) && !same(lane.config[other], shared[other]))];
}

function check({ lanes, ...document }, system) {
  const inside = lanes.flatMap((lane, index) => problems(system.schema, system.schema, lane.config, `lanes.${index}.config`));
  const twins = lanes.findIndex((lane, index) => lanes.some((other, before) => before < index && same(other.config, lane.config)));
  const alike = twins < 0 ? [] : [{ path: `lanes.${twins}.title`, sentence: t("This lane is identical to another one. Change at least one option.") }];
  return [...frameProblems(document), ...sloProblems(document.objective, "objective"), ...inside, ...alike];
}

/** The lanes that the setup page handed over, else those of an uploaded document, else the proposed ones. */
function firstLanes(data, document, handover) {
  if (handover && savedLanes(document).length > 0) return savedLanes(document);
  const saved = whole(data.document, data.system);
  const isUploaded = document.compare?.length > 0 && !same(document.compare, saved.compare);
  const lanes = isUploaded ? document.compare.map(({ title, config }) => ({ title: title.en ?? title, config })) : withOwnChoice(data.lanes, document, saved);
  return lanes.slice(0, data.lanes_at_most);
}

/** The proposal was made for the `saved` document. If it varies a choice that has been changed since, the new choice comes first. */
function withOwnChoice(lanes, document, saved) {
  const [key, ...others] = new Set(lanes.flatMap(({ config }) => Object.keys(config)));
  const own = document.config[key];
  if (!key || others.length > 0 || same(own, saved.config[key])) return lanes;
  return [{ title: "", config: { [key]: own } }, ...lanes.filter(({ config }) => (config[key]?.name ?? config[key]) !== (own?.name ?? own))];
}

/** What the setup form takes over if the user returns to it: null while the form is as it was at `first`. */
function describeEdits(form, first, { system }) {
  if (same(form.document.value, first)) return null;
  const { lanes: _lanes, ...before } = first;
  const now = toDocument(form.document.value, system);
  const changed = Object.keys({ ...before, ...now }).filter((key) => !same(now[key], before[key]));
  return { fields: Object.fromEntries(changed.map((key) => [key, now[key] ?? null])), revision: form.revision.value };
}

export function start(root, data) {
  const place = root.querySelector("#form");
  if (!place) return; // no scenario chosen yet: the page is a list of links
  const handover = findHandover();
  const document = whole(handover?.document ?? data.document, data.system);
  const all = { ...document, lanes: lanesFrom(firstLanes(data, document, handover), document, data.system) };
  const form = new FormState({
    root: data.system.schema, document: all, recordings: data.recordings, check: (now) => check(now, data.system),
    base: { ...all, lanes: undefined },
  });
  form.revision = signal((handover ?? data.scenario)?.revision);
  form.draft = new Draft(`comparison/${data.scenario?.key}`, { document: form.document, revision: form.revision }, document);
  if (handover && savedLanes(document).length > 0) effect(() => handBack(handover.id, describeEdits(form, all, data)));
  render(html`<${DraftNote} draft=${form.draft} /><${NewComparison} data=${data} form=${form} handover=${handover} />`, place);
}
