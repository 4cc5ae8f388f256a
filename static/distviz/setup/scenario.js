// The set-up of a scenario: its form, its Actions, and what can be made of it: a run, a comparison, a scenario, a file.

import { effect, html, render, signal, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { visit } from "../lib/visit.js";
import { ask, openWithPost } from "../lib/rest.js";
import { laid, same } from "../lib/schema.js";
import { icon } from "../lib/icons.js";
import { useAttempt } from "../controls/submit.js";
import { Busy, Refusal } from "../controls/progress_button.js";
import { Changes } from "./changes.js";
import { CarriedLanes, savedLanes, variedOptions, withLanes, withoutLanes } from "./carried_lanes.js";
import { withStoryOf, withoutInherited } from "./inherited_texts.js";
import { documentProblems, inOrder, whole } from "./scenario_document.js";
import { download, readJson } from "../controls/file_transfer.js";
import { Draft, DraftNote } from "./drafts.js";
import { handOver, takeBack } from "./handover.js";
import { findRevision, identifyVersion, isOwn, isStillStored, rememberRevision, saveOwn } from "./own_scenario.js";
import { FormState } from "./form_state.js";
import { formOf } from "./adapters.js";
import { OwnScenario } from "./scenario_settings.js";
import { SaveDialog } from "./save_dialog.js";
import { ScenarioFields } from "./scenario_fields.js";
import { SetupWarnings } from "./setup_warnings.js";
import { drawSketches } from "../gallery/thumbnail.js";
import { bindStressButton } from "../stress/start.js";

/** Whether Save has nothing to do. */
function isSaved(form) {
  return same(form.document.value, form.base.value);
}

/** The form's document as it is run, saved under another title, downloaded or handed to another form. */
function submitted(form, data) {
  return withoutInherited(inOrder(form.document.value), form.base.value, data);
}

/** What a request says in order to get the setup on the screen: the scenario's key if that stands for it, or else the document. */
async function describeSource(form, data) {
  const document = submitted(form, data);
  const isUnchanged = same(withoutLanes(form.document.value), withoutLanes(form.base.value));
  if (isUnchanged && (await isStillStored(data))) return { scenario: data.scenario.key };
  return { document: savedLanes(document).length ? withoutLanes(document) : document, based_on: data.based_on };
}

/** The address at which the form of a comparison or an experiment, at `url`, starts from this one. */
function handTo(url, form, data) {
  return handOver(url, { id: form.draft.id, document: submitted(form, data), revision: form.revision.value });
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
      const lanes = savedLanes(form.document.value);
      const source = await describeSource(form, data);
      const made = await (lanes.length ? ask("POST", urls.comparisons, { ...source, lanes }, { signal }) : ask("POST", urls.runs, source, { signal }));
      rememberRevision(made.id, form.revision.value);
      await visit(made.url);
    }),
    compare: () => ready(t("Opening the comparison"), async () => window.location.assign(handTo(scenario.compare_url, form, data))),
    experiment: () => ready(t("Opening the experiment"), async () => window.location.assign(handTo(scenario.experiment_url, form, data))),
    size: () => ready(t("Opening the experiment"), async () => window.location.assign(handTo(`${scenario.experiment_url}&kind=sizing`, form, data))),
    hunt: () => ready(t("Opening the hunt"), async ({ signal }) => {
      const { document } = await describeSource(form, data);
      if (!document) return window.location.assign(scenario.hunt_url);
      await ask("POST", urls.check, { document }, { signal }); // an error belongs at its field, not on the next page
      openWithPost(scenario.hunt_url, { document: JSON.stringify(document) });
    }),
    keep: () => ready(t("Saving"), async ({ signal }) => {
      const edit = { edited: form.document.value, base: form.base.value, revision: form.revision.value };
      const saved = await saveOwn(edit, data, signal);
      if (!saved) return;
      form.revision.value = scenario.revision = saved.revision;
      form.base.value = form.document.value = saved.document;
      form.draft.markSaved(identifyVersion(scenario));
      history.replaceState(history.state, "", scenario.url); // the address may name a run, whose values a reload would bring back
      if (!same(saved.document, edit.edited)) window.location.reload(); // the page around the form still shows the texts that it lost
    }),
    upload: async (file) => {
      const [document, sentence] = await readJson(file);
      const other = document && document.system !== system.key && t("This file is not a scenario for {system}.", { system: system.title });
      tools.setRefusal(sentence || other || "");
      if (!document || other) return;
      form.replace(whole(document, system));
    },
  };
}

function Setup({ data, form }) {
  const { system } = data;
  const tools = useAttempt(form);
  const [saving, setSaving] = useState(false);
  const [hasOwnFaults] = useState(() => Boolean(data.edited) && !same(data.edited.actions, form.base.value.actions));
  const does = deeds({ data, form, tools });
  const submit = (event) => {
    event.preventDefault();
    does.run();
  };
  const lanes = savedLanes(form.document.value);
  const keepOnly = ({ config }) => {
    const single = withLanes(form.document.value, []);
    form.replace(whole({ ...single, config: laid(single.config, config) }, system));
  };
  return html`<form class="setup-sheet" noValidate onSubmit=${submit}>
    ${lanes.length > 0 && html`<${CarriedLanes} lanes=${lanes} config=${form.get("config")} system=${system} edit=${data.scenario.compare_url && does.compare} keepOnly=${keepOnly} />`}
    <${ScenarioFields} form=${form} system=${system} scenario=${data.scenario} omitted=${variedOptions(lanes)} actionsFirst=${hasOwnFaults} />
    <div class="setup-bar">
      <${SetupWarnings} form=${form} initial=${data.scenario.warnings} url=${data.urls.check} />
      <${Refusal} text=${tools.refusal} />
      <${Busy} task=${tools.task} />
      <div class="setup-do"><${Buttons} ...${{ data, form, does, tools }} save=${() => setSaving(true)} />
        <${formOf(system).Load} config=${form.get("config")} recordings=${form.recordings} /></div>
      <${Changes} form=${form} system=${system} />
    </div>
    ${saving && html`<${SaveDialog} url=${data.urls.scenarios} document=${submitted(form, data)} isCopy=${!data.scenario.unsaved && same(submitted(form, data).title, form.base.value.title)} saved=${() => form.draft.discard()} close=${() => setSaving(false)} fail=${tools.refuse} />`}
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
    ${data.scenario.hunt_url && html`<button type="button" class="button" disabled=${!may} onClick=${does.hunt} title=${t("Run this scenario with many seeds and random faults to find an invariant violation")}>${t("Hunt…")}</button>`}
    ${isOwn(data.scenario) && html`<button type="button" class="button" disabled=${isSaved(form)} onClick=${does.keep}>${t("Save")}</button>`}
    ${data.urls.scenarios && html`<button type="button" class="button" disabled=${!may} onClick=${save}>${t("Save as scenario…")}</button>`}
    <button type="button" class="button quiet" onClick=${() => download(`${data.scenario.key}.json`, submitted(form, data))}>${t("Download JSON")}</button>
    <label class="button quiet">${t("Upload JSON")}<input class="visually-hidden" type="file" accept=".json,application/json" onChange=${pick} /></label>
    ${!may && html`<a class="small" href="/accounts/login/?next=${encodeURIComponent(window.location.pathname)}">${t("Sign in to run and save")}</a>`}
  </div>`;
}

/** Takes over what was typed under "Edit the lanes…". */
function takeEditedLanes(form) {
  const edits = takeBack(form.draft.id);
  if (!edits) return;
  for (const [key, value] of Object.entries(edits.fields)) form.set(key, value ?? undefined);
  if (!isSaved(form)) form.revision.value = edits.revision;
}

/** The document with which the form opens: the scenario's, or that of the run or comparison that the address names. */
function findFirstDocument(stored, { edited, edited_lanes, system }) {
  const { compare, keep_beats, pools } = stored; // no run has these, which is not the user's change
  const document = edited ? withStoryOf(stored, whole({ compare, keep_beats, pools, ...edited }, system)) : stored;
  return edited_lanes ? withLanes(document, edited_lanes) : document;
}

/** Only an interactive site sets `based_on`, the built-in scenario to which links refer: see site/form_page.js. */
export function start(root, data) {
  const { scenario } = data;
  const stored = whole(scenario.document, data.system);
  const first = findFirstDocument(stored, data);
  const form = new FormState({
    root: data.system.schema, document: first, base: scenario.unsaved ? first : stored, recordings: data.recordings,
    check: (now) => documentProblems(now, data.system, scenario.nodes),
  });
  form.revision = signal(findRevision(data)); // the one that the edit began with
  effect(() => {
    if (isSaved(form)) form.revision.value = scenario.revision; // "Undo all" takes the newer version
  });
  form.draft = new Draft(`setup/${scenario.key}`, { document: form.document, revision: form.revision }, identifyVersion(scenario));
  takeEditedLanes(form);
  addEventListener("pageshow", () => root.isConnected && takeEditedLanes(form)); // Back may show this page without starting it again
  const own = root.querySelector("#own");
  if (own) render(html`<${OwnScenario} scenario=${data.scenario} url=${`${data.urls.scenarios}${data.scenario.key}/`} />`, own);
  const place = root.querySelector("#form");
  place.replaceChildren();
  render(html`<${DraftNote} draft=${form.draft} /><${Setup} data=${data} form=${form} />`, place);
  root.querySelector("#run-now button")?.removeAttribute("disabled");
  root.querySelector("#run-now")?.addEventListener("submit", (event) => {
    event.preventDefault(); // it runs what the form below holds
    place.querySelector("form").requestSubmit();
  });
  for (const link of root.querySelectorAll(".next-steps a")) link.addEventListener("click", () => (link.href = handTo(link.href, form, data)));
  const stress = root.querySelector("[data-stress]");
  if (stress) bindStressButton(stress, () => describeSource(form, data));
  effect(() => drawSketches(root, [{
    ...data.scenario, ...form.document.value, key: data.scenario.key, kernel: data.system.kernel, nodes: formOf(data.system).cast(form.get("config"), data.scenario.nodes),
  }]));
}
