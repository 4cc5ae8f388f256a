// A new Experiment: a grid of strategies, loads and other options times many seeds; or a sizing, which looks for the
// smallest number of servers. Before it starts, it says how much that is.

import { html, render, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { ask, keyOf } from "../lib/rest.js";
import { problems, same } from "../lib/schema.js";
import { icon } from "../lib/icons.js";
import { useAttempt } from "../controls/submit.js";
import { Busy, Refusal } from "../controls/progress_button.js";
import { FRAME, frameProblems, whole } from "../setup/scenario_document.js";
import { withoutInherited } from "../setup/inherited_texts.js";
import { Axis } from "./axis_editor.js";
import { axisFields } from "./action_fields.js";
import { AXES_AT_MOST, axisProblems, fieldTitle, isLoad, loadField, mainChoice, newAxis, valuesOf, withOwnLoad } from "./axes.js";
import { Amount } from "./workload.js";
import { twinProblems } from "./option_checklist.js";
import { Sizing, newSizing, soughtBy, sizingProblems } from "./sizing.js";
import { Field } from "../controls/fields.js";
import { ObjectiveFields, sloProblems } from "../setup/objective.js";
import { Options } from "../setup/schema_form.js";
import { findHandover } from "../setup/handover.js";
import { FormState } from "../setup/form_state.js";
import { formOf } from "../setup/adapters.js";

const SEEDS = {
  seeds: { type: "integer", title: t("Seeds"), unit: "", minimum: 2, maximum: 1000, default: 10, description: t("How many times each configuration is run, each time with different arrivals and service times. More seeds give narrower confidence intervals: quadrupling the number of seeds roughly halves their width.") },
  first_seed: { type: "integer", title: t("First seed"), unit: "", minimum: 0, maximum: 2 ** 53 - 1, default: 1, description: t("All configurations use the same seeds (common random numbers), which reduces the effect of random variation on the comparison.") },
};
const RUN_SEEDS = { ...SEEDS.seeds, description: t("How many times each configuration is run, each time with a different random seed. More seeds give narrower confidence intervals: quadrupling the number of seeds roughly halves their width.") };
const PROBE_SEEDS = { ...SEEDS.seeds, title: t("Maximum seeds"), default: 30, description: t("Each server count is run with more and more seeds until it is clear whether that number of servers is sufficient. If the result is still inconclusive after this many seeds, the server count is treated as insufficient.") };
const { duration_s: LENGTH } = FRAME;
const WARM_UP = { ...FRAME.warm_up_s, default: undefined, empty: t("automatic"), description: t("Requests sent before this time are excluded from the statistics. If empty, the warm-up period is estimated for each configuration from a pilot run (MSER-5).") };

const FIND = { servers: () => t("Find the number of servers"), instances: () => t("Find the number of instances"), load: () => t("Find the maximum load") };

function NewExperiment({ data, form }) {
  const { system, who, urls } = data;
  const { task, refusal, attempt } = useAttempt(form);
  const { kind } = form.document.value;
  const loaded = !isStudied(system);
  const submit = (event) => {
    event.preventDefault();
    attempt(t("Starting the experiment"), async ({ signal }) => {
      const body = asked(form.document.value, data);
      const made = await ask("POST", urls.experiments, body, { signal, key: keyOf(body) });
      window.location.assign(made.url);
    });
  };
  return html`<form class="experiment-form" noValidate onSubmit=${submit}>
    ${loaded && html`<${Kinds} form=${form} kind=${kind} />`}
    <div class="stack" ...${loaded ? { role: "tabpanel", id: "kind-panel", "aria-labelledby": `kind-${kind}` } : {}}>
      ${kind === "sizing" && html`<${Sizing} form=${form} schema=${system.schema} />`}
      <${Axes} form=${form} system=${system} sizing=${kind === "sizing"} />
      ${loaded && kind !== "sizing" && html`<section class="panel"><${ObjectiveFields} form=${form} /></section>`}
      <${SetUp} form=${form} system=${system} />
      <section class="panel" aria-labelledby="seeds-title"><h2 id="seeds-title">${t("Seeds and duration")}</h2>
        <div class="fields">
          ${Object.entries(seedsOf(kind, system)).map(([key, node]) => html`<${Field} key=${key} form=${form} node=${node} path=${key} value=${form.get(key)} />`)}
          <${Field} form=${form} node=${LENGTH} path="duration_s" value=${form.get("duration_s")} />
          ${loaded && html`<${Field} form=${form} node=${WARM_UP} path="warm_up" value=${form.get("warm_up")} nullable />`}
        </div>
      </section>
    </div>
    <div class="setup-bar">
      <${Refusal} text=${refusal} />
      <${Busy} task=${task} />
      <div class="setup-do">
        <button type="submit" class="button primary" disabled=${!who.may_create || Boolean(task)}>${icon("play")}${kind === "sizing" ? FIND[soughtBy(form.document.value.sizing)]() : t("Start the experiment")}</button>
        ${!who.may_create && html`<a class="small" href="/accounts/login/?next=${encodeURIComponent(window.location.pathname + window.location.search)}">${t("Sign in to run experiments")}</a>`}
        <${Amount} form=${form} system=${system} budget=${data.proposal?.budget} pace=${data.proposal?.pace} />
      </div>
    </div>
  </form>`;
}

/** Whether its own metrics are estimated: then there is no load to size for, no objective and no warm-up. */
function isStudied(system) {
  return system.studied?.length > 0;
}

function seedsOf(kind, system) {
  if (isStudied(system)) return { ...SEEDS, seeds: RUN_SEEDS };
  return kind === "sizing" ? { probe_seeds: PROBE_SEEDS, first_seed: SEEDS.first_seed } : SEEDS;
}

/** The two questions, as tabs. */
function Kinds({ form, kind }) {
  const kinds = [["grid", t("Parameter sweep")], ["sizing", t("Sizing")]];
  const walk = (event) => {
    if (!["ArrowLeft", "ArrowRight"].includes(event.key)) return;
    event.preventDefault();
    const [next] = kinds.find(([key]) => key !== kind);
    turn(form, next);
    requestAnimationFrame(() => document.getElementById(`kind-${next}`)?.focus());
  };
  return html`<div class="experiment-kinds" role="tablist" aria-label=${t("Question")} onKeyDown=${walk}>
    ${kinds.map(([key, title]) => html`<button type="button" role="tab" key=${key} id=${`kind-${key}`} aria-controls="kind-panel" aria-selected=${key === kind ? "true" : "false"}
      tabindex=${key === kind ? "0" : "-1"} onClick=${() => turn(form, key)}>${title}</button>`)}
  </div>`;
}

/** The other question, with axes of its own: a sizing takes longer and begins with fewer choices. */
function turn(form, kind) {
  const now = form.document.value;
  if (kind !== now.kind) form.replace({ ...now, kind, axes: now.others, others: now.axes });
}

/** The axes one after the other, and a choice of what else is varied. A sizing asks its question for every choice of the first one. */
function Axes({ form, system, sizing }) {
  const { axes, config } = form.document.value;
  const fields = axisFields(system, form.document.value);
  const rest = fields.filter((field) => !axes.some(({ path }) => path === field.path) && !(sizing && field.path === form.document.value.sizing.servers));
  const parts = Boolean(config.parts);
  const put = (next) => form.set("axes", next);
  const add = (event) => {
    const field = rest.find(({ path }) => path === event.target.value);
    event.target.value = "";
    if (field) put([...axes, newAxis(field, system.schema, config, form.recordings)]);
  };
  return html`${axes.map((axis, place) => {
    const field = fields.find(({ path }) => path === axis.path);
    if (!field || (sizing && place > 0)) return null;
    return html`<${Axis} key=${axis.path} ...${{ form, field, axis, place }} remove=${axes.length < (sizing ? 1 : 2) || (sizing && !parts) ? null : () => put(axes.filter((other) => other !== axis))} />`;
  })}
  ${axes.length < (sizing ? 1 : AXES_AT_MOST) && html`<label class="field experiment-add"><span>${t("Vary another option")}</span>
    <select class="select" value="" onChange=${add}><option value="" selected>${t("Choose an option…")}</option>
      ${rest.map((field) => html`<option key=${field.path} value=${field.path}>${fieldTitle(field)}</option>`)}</select></label>`}`;
}

/** All options of the Config, folded away: what is not varied is the same in every cell. */
function SetUp({ form, system }) {
  const [open, setOpen] = useState(false);
  const changed = !same(form.baseAt("config"), form.get("config"));
  return html`<details class="setup-section" onToggle=${(event) => event.target === event.currentTarget && setOpen(event.target.open)}>
    <summary>${t("Settings shared by all configurations")} ${changed && html`<span class="tag plain">${t("changed")}</span>`}</summary>
    ${open && html`<div class="setup-sheet-part setup-sheet"><p class="field-help experiment-wide">${t("Defaults come from the scenario. The options varied above are set separately for each configuration.")}</p>
      ${formOf(system).sections(system.schema, form.baseAt("config")).map((section) => html`<${Section} key=${section.title} form=${form} schema=${system.schema} ...${section} />`)}</div>`}
  </details>`;
}

function Section({ form, schema, title, keys, about = "" }) {
  const options = html`<${Options} form=${form} node=${schema} path="config" only=${keys} />`;
  return title ? html`<details class="setup-section"><summary>${title}${about && html` <span class="quiet-text small">${about}</span>`}</summary><div class="setup-sheet-part">${options}</div></details>` : options;
}

/** What the server is asked: the scenario (the document where it was changed), the axes, the seeds; or the sizing. */
export function asked({ kind, axes, others, seeds, probe_seeds, first_seed, warm_up, sizing, duration_s, ...rest }, { system, scenario, document: saved, handed }) {
  const known = whole(scenario?.document ?? saved, system);
  const document = { ...rest, duration_s: (handed ?? known).duration_s }; // its actions and warm-up fit that one
  const fields = axisFields(system, document);
  const wanted = (kind === "sizing" ? axes.slice(0, 1) : axes).map((axis) => ({ path: axis.path, values: valuesOf(axis, fields.find(({ path }) => path === axis.path)) }));
  return {
    ...(scenario && alike(document, known) ? { scenario: scenario.key } : { document: withoutInherited(document, known, { system, scenario }) }),
    kind, axes: wanted, seeds: kind === "sizing" ? probe_seeds : seeds, first_seed, duration_s, warm_up_s: warm_up, ...(kind === "sizing" ? { sizing } : {}),
  };
}

/** Whether two documents say the same, whatever the order of their fields. */
function alike(one, other) {
  return same(sorted(one), sorted(other));
}

function sorted(value) {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.keys(value).sort().map((key) => [key, sorted(value[key])]));
}

function check(now, data) {
  const { schema } = data.system;
  const { kind, axes, others, seeds, probe_seeds, first_seed, warm_up, sizing, ...document } = now;
  const fields = axisFields(data.system, document);
  const used = kind === "sizing" ? axes.slice(0, 1) : axes;
  return [
    ...used.flatMap((axis, place) => [...axisProblems(axis, fields.find(({ path }) => path === axis.path), place), ...twinProblems(axis, place)]),
    ...(kind === "sizing" ? sizingProblems(sizing) : []),
    ...Object.entries(seedsOf(kind, data.system)).flatMap(([key, node]) => problems(node, {}, now[key], key)),
    ...(warm_up === null ? [] : problems(WARM_UP, {}, warm_up, "warm_up")),
    ...(kind === "sizing" ? [] : sloProblems(document.objective, "objective")),
    ...frameProblems(document).filter(({ path }) => path === "duration_s"),
    ...problems(schema, schema, document.config, "config"),
  ];
}

/** The form as it is first offered: as the experiment before, else as the server proposes, else strategies against load. */
function offered(document, data) {
  const { before, proposal } = data;
  const fields = axisFields(data.system, document);
  const query = new URLSearchParams(window.location.search);
  const kind = (query.get("kind") ?? before?.kind) === "sizing" && !isStudied(data.system) ? "sizing" : "grid";
  const other = kind === "sizing" ? "grid" : "sizing";
  return {
    ...document, duration_s: before ? before.duration_ns / 1e9 : document.duration_s,
    kind, axes: firstAxes(fields, document, data, kind), others: firstAxes(fields, document, { ...data, before: null }, other),
    seeds: (Number(query.get("seeds")) || (before?.kind === "grid" ? before.seeds : null)) ?? proposal?.seeds ?? SEEDS.seeds.default, probe_seeds: before?.kind === "sizing" ? before.seeds : PROBE_SEEDS.default, first_seed: before?.first_seed ?? proposal?.first_seed ?? 1, warm_up: before?.warm_up_s ?? null,
    sizing: before?.sizing ?? newSizing(fields, document.config, data.recordings, proposal?.sizing, document.objective, document.actions),
  };
}

function firstAxes(fields, { config }, { system: { schema }, before, proposal, recordings }, kind) {
  const axis = (field, values = null) => newAxis(field, schema, config, recordings, values);
  const offeredAxes = before?.axes ?? (kind === "sizing" ? proposal?.sizing_axes : null) ?? proposal?.axes;
  const known = offeredAxes?.map(({ path, values }) => [fields.find((field) => field.path === path), values]).filter(([field]) => field) ?? [];
  if (before) return known.map(([field, values]) => axis(field, values.map(({ value }) => value)));
  const load = loadField(fields);
  const missing = load && !known.some(([field]) => isLoad(field.path)) ? [withOwnLoad(axis(load), load, config)] : [];
  if (known.length) return [...known.map(([field, values]) => axis(field, isLoad(field.path) ? null : values)), ...missing];
  const choice = mainChoice(fields, schema);
  if (kind === "sizing" && !choice && load) return []; // one answer, for the load as it is
  const usual = [choice, load].filter(Boolean);
  return (usual.length ? usual : fields.slice(0, 1)).map((field) => axis(field));
}

export function start(root, data) {
  const place = root.querySelector("#form");
  if (!place) return; // no scenario chosen yet: the page is a list of links
  const handed = findHandover()?.document;
  const document = whole(handed ?? data.document, data.system);
  const form = new FormState({
    root: data.system.schema, document: offered(document, data), recordings: data.recordings,
    check: (now) => check(now, data), base: { config: document.config },
  });
  place.replaceChildren();
  render(html`<${NewExperiment} data=${{ ...data, handed }} form=${form} />`, place);
}
