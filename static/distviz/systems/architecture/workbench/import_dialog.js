// Imports a file that was dropped on the canvas, and opens its run.
// For traces, it first asks for what they do not record.

import { html, signal as stateSignal, useEffect, useRef, useState } from "../../../lib/html.js";
import { Refusal, ask, backend, upload } from "../../../lib/rest.js";
import { t } from "../../../lib/text.js";
import { readJson } from "../../../controls/file_transfer.js";
import { NO_FACTS, TraceFields, isAtTraceField } from "../../../recordings/trace_fields.js";
import { whole } from "../../../setup/scenario_document.js";
import { isUnfinished, keepForBlank, runnableDocument } from "./documents.js";

export function ImportDialog({ workbench, file }) {
  const dialog = useRef(null);
  const [aborter] = useState(() => new AbortController());
  const [facts] = useState(() => stateSignal(NO_FACTS));
  const [{ asking, busy, error }, setState] = useState({ busy: true });
  const attempt = async (work) => {
    setState({ asking, busy: true });
    try {
      setState(await work(aborter.signal));
    } catch (failure) {
      if (failure instanceof Refusal) setState({ asking, error: failure });
      else if (failure.name !== "AbortError") throw failure;
    }
  };
  useEffect(() => {
    dialog.current.showModal();
    attempt((signal) => begin(file, workbench.desk.system, signal));
  }, []);
  const close = () => {
    aborter.abort();
    workbench.file.value = null;
  };
  const submit = (event) => {
    event.preventDefault();
    attempt((signal) => importAndOpen(file, facts.peek(), signal));
  };
  return html`<dialog
    class="dialog"
    ref=${dialog}
    onClose=${close}
    aria-labelledby="import-heading"
  >
    <form class="stack" onSubmit=${submit}>
      <h2 id="import-heading">${t("Import {name}", { name: file.name })}</h2>
      ${
        asking &&
        html`
          <p>
            ${t(
              "Traces rarely record these values. What you leave empty is inferred from queueing where possible, and otherwise marked as unknown or guessed.",
            )}
          </p>
          <${TraceFields} facts=${facts} wrong=${error} />
        `
      }
      ${
        error &&
        !(asking && isAtTraceField(error)) &&
        html`<p class="note error" role="alert">${error.message}</p>`
      }
      ${busy && html`<p role="status">${t("Reading the file…")}</p>`}
      <div class="row">
        ${asking && html`<button class="button primary" disabled=${busy}>${t("Import")}</button>`}
        <button type="button" class="button" onClick=${() => dialog.current.close()}>
          ${error && !asking ? t("Close") : t("Cancel")}
        </button>
      </div>
    </form>
  </dialog>`;
}

/** Resolves to the dialog's next state. */
async function begin(file, system, signal) {
  const [document] = await readJson(file);
  if (document?.format === "distviz-scenario/1") {
    if (document.system !== system.key)
      throw new Refusal(t("This file is not a scenario for {system}.", { system: system.title }));
    const unfinished = readUnfinished(document, system);
    if (!unfinished) return open({ document }, signal);
    keepForBlank(unfinished);
    location.assign(backend.local ? "draw.html" : "/draw/");
    return { busy: true };
  }
  if (backend.local)
    throw new Refusal(
      t(
        "This file is not a scenario. Imports of traces, Compose and Kubernetes files need an installed distviz.",
      ),
    );
  const preview = await upload("/api/recordings/preview/", formOf({ file }), { signal }).catch(
    (error) => {
      // else the import says what is wrong with the file as an architecture
      if (!(error instanceof Refusal)) throw error;
    },
  );
  return preview?.format === "traces" ? { asking: true } : importAndOpen(file, {}, signal);
}

/**
 * A document with its defaults if it was drawn on a canvas and is unfinished, or else null.
 * As a scenario it would mean something else: clients without an arrow would call the first server.
 */
function readUnfinished(given, system) {
  try {
    const document = whole(given, system);
    const { config, actions, positions = {} } = document;
    const running = runnableDocument(document, { ...config, actions, positions });
    const isDrawn = config.parts.length > 0 && config.parts.every(({ name }) => positions[name]);
    return isDrawn && isUnfinished(document, running) ? document : null;
  } catch (error) {
    if (error instanceof TypeError) return null; // the server says what is malformed
    throw error;
  }
}

async function importAndOpen(file, fields, signal) {
  const { key } = await upload("/api/recordings/architecture/", formOf({ file, ...fields }), {
    signal,
  });
  return open({ scenario: key }, signal);
}

async function open(source, signal) {
  // From the empty canvas, it gets a row of its own in My work instead of joining that of
  // the open diagram.
  location.assign((await ask("POST", "/api/runs/", source, { signal, referrer: "/draw/" })).url);
  return { busy: true };
}

function formOf(fields) {
  const form = new FormData();
  for (const [name, value] of Object.entries(fields)) form.append(name, value);
  return form;
}
