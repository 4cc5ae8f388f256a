// The set-up of a scenario: its form, its Actions, and what can be made of it: a run, a comparison, a scenario, a file.

import { effect, html, render, signal, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { visit } from "../lib/visit.js";
import { ask } from "../lib/rest.js";
import { same } from "../lib/schema.js";
import { icon } from "../lib/icons.js";
import { useAttempt } from "../controls/submit.js";
import { Busy, Refusal } from "../controls/progress_button.js";
import { Changes } from "./changes.js";
import { CarriedLanes, savedLanes, variedOptions, withLanes } from "./carried_lanes.js";
import { withStoryOf, withoutInherited } from "./inherited_texts.js";
import { documentProblems, inOrder, whole } from "./scenario_document.js";
import { download, readJson } from "../controls/file_transfer.js";
import { EarlierDraft, keepDraft, keepNewDraft, keyOfVisit } from "./drafts.js";
import { handOver, takeBack } from "./handover.js";
import { findRevision, isOwn, rememberRevision, saveOwn } from "./own_scenario.js";
import { FormState } from "./form_state.js";
import { formOf } from "./adapters.js";
import { OwnScenario } from "./scenario_settings.js";
import { SaveDialog } from "./save_dialog.js";
import { ScenarioFields } from "./scenario_fields.js";
import { SetupWarnings } from "./setup_warnings.js";
import { drawSketches } from "../gallery/thumbnail.js";
import { bindStressButton } from "../stress/start.js";

function unchanged(form) {
  return same(form.document.value, form.base.value);
}

/** Whether Save has nothing to do. */
function isSaved(form) {
  return unchanged(form) && same(form.lanes.value, savedLanes(form.base.value));
}

/** The form's document as it is saved or downloaded. */
function stored(form, data) {
  return withLanes(submitted(form, data), form.lanes.value);
}

/** The form's document as it is run. */
function submitted(form, data) {
  return withoutInherited(inOrder(form.document.value), form.base.value, data);
}

/** Hands the setup to the form of a comparison or an experiment. */
function storeDraft(form, data) {
  const lanes = form.lanes.value;
  handOver(submitted(form, data), lanes, { form: form.draftKey, scenario: data.scenario.key, revision: form.revision.value, hasLanes: lanes.length > 0 });
}

/** What the buttons do, each with the form as it stands. */
function deeds({ data, form, tools }) {
  const { scenario, system, urls } = data;
  const ready = (label, work) => {
    form.document.value = inOrder(form.document.value);
    return tools.attempt(label, work);
  };
  return {
    run: () => ready(t("Starting the run"), async ({ signal }) => {
      const source = unchanged(form) && !scenario.unsaved ? { scenario: scenario.key } : { document: submitted(form, data), based_on: data.based_on };
      const lanes = form.lanes.value;
      const made = await (lanes.length ? ask("POST", urls.comparisons, { ...source, lanes }, { signal }) : ask("POST", urls.runs, source, { signal }));
      rememberRevision(made.id, form.revision.value);
      await visit(made.url);
    }),
    compare: () => ready(t("Opening the comparison"), async () => {
      storeDraft(form, data);
      window.location.assign(`${scenario.compare_url}${scenario.compare_url.includes("?") ? "&" : "?"}draft=1`);
    }),
    experiment: () => ready(t("Opening the experiment"), async () => {
      storeDraft(form, data);
      window.location.assign(`${scenario.experiment_url}&draft=1`);
    }),
    size: () => ready(t("Opening the experiment"), async () => {
      storeDraft(form, data);
      window.location.assign(`${scenario.experiment_url}&draft=1&kind=sizing`);
    }),
    keep: () => ready(t("Saving"), async ({ signal }) => {
      const edit = { edited: form.document.value, lanes: form.lanes.value, base: form.base.value, revision: form.revision.value };
      const saved = await saveOwn(edit, data, signal);
      if (!saved) return;
      const hasLostTexts = !same(saved.document, withLanes(edit.edited, edit.lanes));
      form.revision.value = scenario.revision = saved.revision;
      form.base.value = form.document.value = saved.document;
      if (hasLostTexts) window.location.assign(scenario.url); // the page around the form still shows them
    }),
    upload: async (file) => {
      const [document, sentence] = await readJson(file);
      const other = document && document.system !== system.key && t("This file is not a scenario for {system}.", { system: system.title });
      tools.setRefusal(sentence || other || "");
      if (!document || other) return;
      form.replace(whole(document, system));
      if (savedLanes(document).length) form.lanes.value = savedLanes(document);
    },
  };
}

function Setup({ data, form, earlier }) {
  const { system } = data;
  const tools = useAttempt(form);
  const [saving, setSaving] = useState(false);
  const [hasOwnFaults] = useState(() => Boolean(data.edited) && !same(data.edited.actions, form.base.value.actions));
  const does = deeds({ data, form, tools });
  const submit = (event) => {
    event.preventDefault();
    does.run();
  };
  const lanes = form.lanes.value;
  const keepOnly = ({ config }) => {
    form.set("config", { ...form.get("config"), ...config });
    form.lanes.value = [];
  };
  return html`<form class="setup-sheet" noValidate onSubmit=${submit}>
    <${EarlierDraft} ...${earlier} />
    ${lanes.length > 0 && html`<${CarriedLanes} lanes=${lanes} config=${form.get("config")} system=${system} edit=${data.scenario.compare_url && does.compare} keepOnly=${keepOnly} />`}
    <${ScenarioFields} form=${form} system=${system} scenario=${data.scenario} omitted=${variedOptions(lanes)} actionsFirst=${hasOwnFaults} />
    <div class="setup-bar">
      <${SetupWarnings} form=${form} initial=${data.scenario.warnings} url=${data.urls.check} />
      <${Refusal} text=${tools.refusal} />
      <${Busy} task=${tools.task} />
      <div class="setup-do"><${Buttons} ...${{ data, form, does, tools }} save=${() => setSaving(true)} />
        <${formOf(system).Load} config=${form.get("config")} recordings=${form.recordings} /></div>
      <${Changes} form=${form} system=${system} baseLanes=${!data.scenario.unsaved && savedLanes(form.base.value)} />
    </div>
    ${saving && html`<${SaveDialog} url=${data.urls.scenarios} document=${stored(form, data)} isCopy=${!data.scenario.unsaved && same(submitted(form, data).title, form.base.value.title)} close=${() => setSaving(false)} fail=${tools.refuse} />`}
  </form>`;
}

function Buttons({ data, form, does, tools, save }) {
  const may = data.who.may_create;
  const pick = (event) => {
    const [file] = event.target.files;
    event.target.value = ""; // the same file can be chosen again after it was changed
    if (file) does.upload(file);
  };
  return html`<div class="row">
    <button type="submit" class="button primary" disabled=${!may || Boolean(tools.task)}>${icon("play")}${t("Run")}</button>
    ${data.scenario.compare_url && html`<button type="button" class="button" disabled=${!may} onClick=${does.compare}>${t("Compare…")}</button>`}
    ${data.scenario.experiment_url && html`<button type="button" class="button" disabled=${!may} onClick=${does.experiment} title=${t("Compare many configurations over many seeds, with confidence intervals")}>${t("Experiment…")}</button>`}
    ${data.scenario.experiment_url && !data.system.studied?.length && html`<button type="button" class="button" disabled=${!may} onClick=${does.size} title=${t("How many servers are needed?")}>${t("Sizing…")}</button>`}
    ${data.scenario.hunt_url && html`<a class="button" href=${huntOf(data, form)} title=${t("Run this scenario with many seeds and random faults to find an invariant violation")}>${t("Hunt…")}</a>`}
    ${isOwn(data.scenario) && html`<button type="button" class="button" disabled=${isSaved(form)} onClick=${does.keep}>${t("Save")}</button>`}
    ${data.urls.scenarios && html`<button type="button" class="button" disabled=${!may} onClick=${save}>${t("Save as scenario…")}</button>`}
    <button type="button" class="button quiet" onClick=${() => download(`${data.scenario.key}.json`, stored(form, data))}>${t("Download JSON")}</button>
    <label class="button quiet">${t("Upload JSON")}<input class="visually-hidden" type="file" accept=".json,application/json" onChange=${pick} /></label>
    ${!may && html`<a class="small" href="/accounts/login/?next=${encodeURIComponent(window.location.pathname)}">${t("Sign in to run and save")}</a>`}
  </div>`;
}

/** Where a hunt for the bug that is chosen here begins. */
function huntOf({ scenario }, form) {
  const { faulty = "none" } = form.document.value.config;
  return faulty === (form.base.value.config.faulty ?? "none") ? scenario.hunt_url : `${scenario.hunt_url}&faulty=${encodeURIComponent(faulty)}`;
}

/** Returns the properties of an EarlierDraft, if the form is for a new scenario. */
function keepSetup(form, { scenario, urls, edited_lanes }) {
  const key = `setup/${scenario.key}${location.search}${urls.scenarios ? "" : location.hash}`;
  const parts = { document: form.document, lanes: form.lanes, revision: form.revision };
  form.draftKey = scenario.unsaved ? keyOfVisit(key) : key;
  if (scenario.unsaved) return keepNewDraft(parts, key);
  keepDraft(parts, key, () => ({ document: form.base.value, lanes: edited_lanes ?? savedLanes(form.base.value), revision: scenario.revision }));
  effect(() => {
    if (isSaved(form)) form.revision.value = scenario.revision; // "Undo all" takes the newer version
  });
}

/** Takes over what was typed under "Edit the lanes…". */
function takeEditedLanes(form) {
  const edits = takeBack(form.draftKey);
  if (!edits) return;
  form.lanes.value = edits.lanes;
  for (const [key, value] of Object.entries(edits.shared)) form.set(key, value ?? undefined);
  if (!isSaved(form)) form.revision.value = edits.revision;
}

/** Makes a link to a comparison or an experiment start from the form's unsaved changes. */
function carryChanges(link, form, data) {
  storeDraft(form, data);
  link.search = `${link.search.replace("&draft=1", "")}${unchanged(form) && !data.scenario.unsaved && !form.lanes.value.length ? "" : "&draft=1"}`;
}

/** Only an interactive site sets `based_on`, the built-in scenario to which links refer: see site/form_page.js. */
export function start(root, data) {
  const form = new FormState({
    root: data.system.schema, document: whole(data.scenario.document, data.system), recordings: data.recordings,
    check: (now) => documentProblems(now, data.system, data.scenario.nodes),
  });
  form.lanes = signal(data.edited_lanes ?? savedLanes(form.base.value));
  form.revision = signal(findRevision(data)); // the one that the edit began with
  if (data.edited) form.document.value = withStoryOf(form.base.value, whole(data.edited, data.system));
  const earlier = keepSetup(form, data);
  takeEditedLanes(form);
  addEventListener("pageshow", () => root.isConnected && takeEditedLanes(form)); // Back may show this page without starting it again
  const own = root.querySelector("#own");
  if (own) render(html`<${OwnScenario} scenario=${data.scenario} url=${`${data.urls.scenarios}${data.scenario.key}/`} />`, own);
  const place = root.querySelector("#form");
  place.replaceChildren();
  render(html`<${Setup} data=${data} form=${form} earlier=${earlier} />`, place);
  root.querySelector("#run-now button")?.removeAttribute("disabled");
  root.querySelector("#run-now")?.addEventListener("submit", (event) => {
    event.preventDefault(); // it runs what the form below holds
    place.querySelector("form").requestSubmit();
  });
  for (const link of root.querySelectorAll(".next-steps a")) link.addEventListener("click", () => carryChanges(link, form, data));
  const stress = root.querySelector("[data-stress]");
  if (stress) bindStressButton(stress, () => (unchanged(form) && !data.scenario.unsaved ? { scenario: data.scenario.key } : { document: submitted(form, data) }));
  effect(() => drawSketches(root, [{
    ...data.scenario, ...form.document.value, key: data.scenario.key, kernel: data.system.kernel, nodes: formOf(data.system).cast(form.get("config"), data.scenario.nodes),
  }]));
}
