// Admin editor for a scenario: the site's setup form plus texts and story.
// It writes the document into the textarea of the admin form.

import { effect, html, render, signal, useEffect } from "../lib/html.js";
import { ask } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { Busy, Refusal } from "../controls/progress_button.js";
import { useAttempt } from "../controls/submit.js";
import { drawSketches } from "../gallery/thumbnail.js";
import { formOf } from "../setup/adapters.js";
import { Changes } from "../setup/changes.js";
import { DraftNote } from "../setup/drafts.js";
import { FormState } from "../setup/form_state.js";
import { documentProblems, inOrder, whole } from "../setup/scenario_document.js";
import { ScenarioFields } from "../setup/scenario_fields.js";
import { BeatsEditor, beatProblems, beatsToDocument, beatsToForm } from "./beats.js";
import { OutdatedTexts, findOutdated, findOutdatedBeats, toSaved } from "./copied_texts.js";
import { keepFields } from "./field_draft.js";
import { hintsToDocument, hintsToForm } from "./hints.js";
import { BilingualField, toBilingual, isEmpty, toStoredText } from "./texts.js";

/** The form representation of a document, with texts in both languages. */
export function toForm(document, system) {
  const {
    title = "",
    summary = "",
    text = "",
    watch_for,
    beats,
    ...rest
  } = whole(document, system);
  return {
    ...rest,
    title: toBilingual(title),
    summary: toBilingual(summary),
    text: toBilingual(text),
    watch_for: hintsToForm(watch_for),
    beats: beatsToForm(beats),
  };
}

/** The stored representation of the form's document. */
export function toDocument({ format, system, title, summary, text, watch_for, beats, ...rest }) {
  return inOrder({
    format,
    system,
    title: toStoredText(title),
    ...rest,
    ...(!isEmpty(summary) && { summary: toStoredText(summary) }),
    text: toStoredText(text),
    watch_for: hintsToDocument(watch_for),
    ...(beats.length && { beats: beatsToDocument(beats) }),
  });
}

function validate(document, { system, card }, { original, isKept }) {
  const dropped = isKept.value ? [] : findOutdatedBeats(document, original);
  const untitled = isEmpty(document.title)
    ? [{ path: "title", sentence: t("This must not be empty.") }]
    : [];
  return [
    ...untitled,
    ...documentProblems(document, system, card.nodes),
    ...beatProblems(document, dropped),
  ];
}

function Editor({ data, form, formElement, texts, draft }) {
  const { system, card, editable } = data;
  const tools = useAttempt(form);
  useEffect(() => {
    const submit = (event) => {
      event.preventDefault();
      save(event.submitter?.name || "_save");
    };
    formElement.addEventListener("submit", submit);
    return () => formElement.removeEventListener("submit", submit);
  });
  const save = (buttonName) =>
    tools.attempt(t("Saving"), async ({ signal }) => {
      const saved = toSaved(form.document.value, texts);
      await ask("POST", data.urls.check, { document: toDocument(saved) }, { signal });
      form.replace(saved);
      draft.markSaved();
      formElement.append(
        Object.assign(document.createElement("input"), {
          type: "hidden",
          name: buttonName,
          value: "1",
        }),
      );
      formElement.submit();
    });
  const schedule = formOf(system).schedule(system, form.get("config"), card.nodes);
  return html`<fieldset class="setup-sheet bare" disabled=${!editable}>
    <section class="group wide" aria-label=${t("Text")}>
      <${BilingualField} form=${form} path="title" title=${t("Title")} most=${200} />
      <${BilingualField} form=${form} path="summary" title=${t("One-line summary")} most=${200} />
      <${BilingualField} form=${form} path="text" title=${t("Text")} most=${5000} rows=${4} />
      <${BilingualField}
        form=${form}
        path="watch_for"
        title=${t("What to look for (one item per line)")}
        most=${5000}
        rows=${3}
      />
    </section>
    <${BeatsEditor} form=${form} system=${system} schedule=${schedule} lanes=${data.lanes} />
    <${ScenarioFields} form=${form} system=${system} scenario=${card} />
    ${
      editable &&
      html`<div class="setup-bar">
        <${Refusal} text=${tools.refusal} />
        <${OutdatedTexts} copy=${form.document.value} ...${texts} />
        <${Busy} task=${tools.task} />
        <div class="setup-do">
          <div class="row">
            <button
              type="submit"
              class="button primary"
              name="_save"
              disabled=${Boolean(tools.task)}
            >
              ${t("Save")}
            </button>
            <button type="submit" class="button" name="_run" disabled=${Boolean(tools.task)}>
              ${t("Save and run")}
            </button>
          </div>
          <${formOf(system).Load} config=${form.get("config")} recordings=${form.recordings} />
        </div>
        <div class="compared">
          ${
            data.origin &&
            html`<p class="small quiet-text">
              ${t("Compared with “{title}”:", { title: data.origin.title })}
            </p>`
          }
          <${Changes} form=${form} system=${system} />
        </div>
      </div>`
    }
  </fieldset>`;
}

/** Loads edits of the JSON textarea into the form if they are a scenario of this system. */
function syncFromTextarea(text, form, system) {
  text.addEventListener("change", () => {
    const typed = parseJson(text.value);
    text.setCustomValidity(
      typed?.system === system.key
        ? ""
        : t("This is not a scenario for {system}.", { system: system.title }),
    );
    if (text.reportValidity()) form.replace(toForm(typed, system));
  });
}

function parseJson(text) {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) return null; // reported at the field
    throw error;
  }
}

/** Returns the state of the setup form, which keeps the textarea `text` up to date. */
function bindForm(root, data, text) {
  const { system, card, origin } = data;
  const initial = toForm(JSON.parse(text.value), system);
  const original = origin?.document.system === system.key ? toForm(origin.document, system) : null;
  // texts that were saved with another setup have been kept on purpose
  const isKept = signal(findOutdated(initial, original).length > 0);
  const form = new FormState({
    root: system.schema,
    document: initial,
    base: original ?? initial,
    recordings: data.recordings,
    check: (now) => validate(now, data, { original, isKept }),
  });
  effect(() => {
    const now = toDocument(form.document.value);
    text.value = JSON.stringify(now, null, 2);
    text.dispatchEvent(new Event("input"));
    drawSketches(root, [
      {
        ...card,
        ...now,
        key: card.key,
        kernel: system.kernel,
        nodes: formOf(system).cast(now.config, card.nodes),
      },
    ]);
  });
  syncFromTextarea(text, form, system);
  return { form, texts: { original, isKept } };
}

export function start(root, data) {
  const formElement = root.querySelector("#scenario_form");
  // Without a valid scenario to start from, the page has only the textarea.
  const editor = data.card && bindForm(root, data, root.querySelector("#id_document"));
  const draft = keepFields(formElement, editor ? { isKept: editor.texts.isKept } : {});
  render(html`<${DraftNote} draft=${draft} />`, root.querySelector("#draft"));
  if (!editor) {
    formElement.addEventListener("submit", () => draft.markSaved());
    return;
  }
  root.querySelector(".plain-save")?.remove();
  render(
    html`<${Editor} data=${data} formElement=${formElement} draft=${draft} ...${editor} />`,
    root.querySelector("#form"),
  );
}
