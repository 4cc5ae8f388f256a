// Admin editor for a scenario: the site's setup form plus texts and story. It writes the document into the textarea of the admin form.

import { effect, html, render, useEffect } from "../lib/html.js";
import { ask } from "../lib/rest.js";
import { same } from "../lib/schema.js";
import { t } from "../lib/text.js";
import { Busy } from "../controls/progress_button.js";
import { useAttempt } from "../controls/submit.js";
import { drawSketches } from "../gallery/thumbnail.js";
import { formOf } from "../setup/adapters.js";
import { Changes } from "../setup/changes.js";
import { FormState } from "../setup/form_state.js";
import { documentProblems, inOrder, whole } from "../setup/scenario_document.js";
import { Sheet } from "../setup/sheet.js";
import { BeatsEditor, StoryWarning, beatProblems, closedBeats, openedBeats } from "./beats.js";
import { closedHints, openedHints } from "./hints.js";
import { BothTexts, both, isEmpty, single } from "./texts.js";

/** The form representation of a document, with texts in both languages. */
export function opened(document, system) {
  const { title = "", text = "", watch_for, beats, ...rest } = whole(document, system);
  return { ...rest, title: both(title), text: both(text), watch_for: openedHints(watch_for), beats: openedBeats(beats) };
}

/** The stored representation of the form's document. */
export function closed({ title, text, watch_for, beats, ...rest }) {
  return inOrder({ ...rest, title: single(title), text: single(text), watch_for: closedHints(watch_for), ...(beats.length && { beats: closedBeats(beats) }) });
}

function wrong(document, { system, card }) {
  const untitled = isEmpty(document.title) ? [{ path: "title", sentence: t("This must not be empty.") }] : [];
  return [...untitled, ...documentProblems(document, system, card.nodes), ...beatProblems(document)];
}

function Editor({ data, form, sheet }) {
  const { system, card, editable } = data;
  const tools = useAttempt(form);
  useEffect(() => {
    const submit = (event) => {
      event.preventDefault();
      save(event.submitter?.name || "_save");
    };
    sheet.addEventListener("submit", submit);
    return () => sheet.removeEventListener("submit", submit);
  });
  const save = (deed) => tools.attempt(t("Saving"), async ({ signal }) => {
    await ask("POST", data.urls.check, { document: { ...closed(form.document.value), keep_beats: true } }, { signal });
    sheet.append(Object.assign(document.createElement("input"), { type: "hidden", name: deed, value: "1" }));
    sheet.submit();
  });
  const schedule = formOf(system).schedule(system, form.get("config"), card.nodes);
  return html`<fieldset class="setup-sheet bare" disabled=${!editable}>
    <section class="group wide" aria-label=${t("Text")}>
      <${BothTexts} form=${form} path="title" title=${t("Title")} most=${200} />
      <${BothTexts} form=${form} path="text" title=${t("Text")} most=${5000} rows=${4} />
      <${BothTexts} form=${form} path="watch_for" title=${t("What to look for (one item per line)")} most=${5000} rows=${3} />
    </section>
    <${BeatsEditor} form=${form} system=${system} schedule=${schedule} lanes=${data.lanes} />
    <${Sheet} form=${form} system=${system} scenario=${card} />
    ${editable && html`<div class="setup-bar">
      ${tools.refusal && html`<p class="note error" role="alert">${tools.refusal}</p>`}
      <${StoryWarning} form=${form} />
      <${Busy} task=${tools.task} />
      <div class="setup-do"><div class="row">
        <button type="submit" class="button primary" name="_save" disabled=${Boolean(tools.task)}>${t("Save")}</button>
        <button type="submit" class="button" name="_run" disabled=${Boolean(tools.task)}>${t("Save and run")}</button>
      </div><${formOf(system).Load} config=${form.get("config")} recordings=${form.recordings} /></div>
      <div class="compared">
        ${data.origin && html`<p class="small quiet-text">${t("Compared with “{title}”:", { title: data.origin.title })}</p>`}
        <${Changes} form=${form} system=${system} />
      </div>
    </div>`}
  </fieldset>`;
}

/** Loads edits of the JSON textarea into the form if they are a scenario of this system. */
function followText(text, form, system) {
  text.addEventListener("change", () => {
    const typed = readable(text.value);
    text.setCustomValidity(typed?.system === system.key ? "" : t("This is not a scenario for {system}.", { system: system.title }));
    if (text.reportValidity()) form.replace(opened(typed, system));
  });
}

function readable(text) {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) return null; // reported at the field
    throw error;
  }
}

export function start(root, data) {
  const { system, card, origin } = data;
  const text = root.querySelector("#id_document");
  const began = opened(JSON.parse(text.value), system);
  const base = origin?.document.system === system.key ? opened(origin.document, system) : began;
  const form = new FormState({ root: system.schema, document: began, base, recordings: data.recordings, check: (now) => wrong(now, data) });
  root.querySelector(".plain-save")?.remove();
  const place = root.querySelector("#form");
  render(html`<${Editor} data=${data} form=${form} sheet=${root.querySelector("#scenario_form")} />`, place);
  effect(() => {
    const now = closed(form.document.value);
    if (!same(readable(text.value), now)) text.value = JSON.stringify(now, null, 2);
    drawSketches(root, [{ ...card, ...now, key: card.key, kernel: system.kernel, nodes: formOf(system).cast(now.config, card.nodes) }]);
  });
  followText(text, form, system);
}
