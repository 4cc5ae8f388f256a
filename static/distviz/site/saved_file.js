// Starts the stage in an interactive HTML file (browser_engine/interactive_file.py). It plays its
// recording, and unpacks the engine for what the reader does. Its addresses are those of run.html,
// with the language as the fragment's last field.

import { html, render } from "../lib/html.js";
import { Refusal, ask, backend } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { loadWith } from "../lib/visit.js";
import { saveText } from "../controls/file_transfer.js";
import { linkedId, useEngine } from "./backend.js";
import { withEngine } from "./stage_page.js";

const reload = () => location.reload();

/** See sharing/opened_file.js. */
export async function open(start, own) {
  const file = globalThis.distvizFile;
  const {
    runs: [recorded],
    reports,
    system,
  } = file.page_data;
  const root = document.getElementById("stage");
  moveTimeToQuery();
  const id = linkedId() || recorded.id;
  const pageOf = addresses(recorded.id);
  const engine = useEngine(system.key, embeddedFiles);
  addEventListener("hashchange", reload);
  let data;
  try {
    if (!id.startsWith(`${system.key}.`))
      throw new Refusal(t("This link is incomplete or damaged. Check that all of it was copied."));
    data =
      id === recorded.id
        ? { ...file.page_data, t_ns: file.at_ns }
        : await ask("GET", `/api/stages/${id}/`);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    // after Retry in the engine's notice
    if (error.status === 503) engine.listeners.add(({ is }) => is === "ready" && reload());
    return showRefusal(root, error, pageOf(recorded.id));
  }
  removeEventListener("hashchange", reload); // the stage follows its own addresses
  addEventListener("popstate", () => moveTimeToQuery() && reload());
  const { text, watch_for } = data.scenario; // without its pages, which a file does not have
  const page = withEngine(
    { ...data, reports, system, scenario: { text, watch_for }, challenge: null },
    file,
  );
  backend.pageOf = pageOf;
  // the stage knows each run by one address
  history.replaceState(
    {},
    "",
    pageOf(id).replace(/#|$/, (end) => location.search + end),
  );
  loadWith(loadPictures);
  const onStart = (desk, acting) => {
    desk.file = {
      languages: file.languages,
      language: file.language,
      commands: [{ title: t("Save the licences"), about: t("This file"), run: saveLicences }],
    };
    page.onStart(desk, acting);
  };
  start(root, { ...page, onStart }, own);
}

/**
 * A plain file has its time in the fragment, and that works here too.
 * Returns whether there was one.
 */
function moveTimeToQuery() {
  const fields = new URLSearchParams(location.hash.slice(1));
  if (!fields.has("t")) return false;
  const query = new URLSearchParams({ t: fields.get("t") });
  fields.delete("t");
  history.replaceState({}, "", `?${query}#${fields}`);
  return true;
}

function addresses(recordedId) {
  const lang = new URLSearchParams(location.hash.slice(1)).get("lang");
  return (run, comparison) => {
    const id = comparison ?? run;
    const fragment = String(
      new URLSearchParams({ ...(id !== recordedId && { run: id }), ...(lang && { lang }) }),
    );
    return location.pathname + (fragment && `#${fragment}`);
  };
}

/**
 * Like `siteFiles` of engine/files.js.
 * They come last in the file, so that playback does not wait for the parser.
 */
async function embeddedFiles() {
  if (document.readyState === "loading")
    await new Promise((done) => document.addEventListener("DOMContentLoaded", done));
  const manifest = async () => JSON.parse(new TextDecoder().decode(embedded("manifest.json")));
  return { manifest, read: async (name) => embedded(name, (await manifest()).files[name]) };
}

function embedded(name, expected = null) {
  try {
    const text = atob(document.querySelector(`script[data-engine="${name}"]`).textContent);
    const bytes = new Uint8Array(text.length);
    for (let at = 0; at < text.length; at += 1) bytes[at] = text.charCodeAt(at);
    if (!expected || [expected.size, expected.unpacked_size].includes(bytes.length)) return bytes;
  } catch {
    // The block is missing or cut off.
  }
  throw new Error(t("The simulator in this file is incomplete. Save or download the file again."));
}

/** The only part that a stage loads by name; see main.js. */
async function loadPictures(_name, data) {
  const { start } = await import("../sharing/pictures.js");
  return (root) => start(root, data);
}

function saveLicences() {
  saveText("distviz-licences.txt", document.getElementById("licences").textContent, "text/plain");
}

function showRefusal(root, { message }, address) {
  root.textContent = "";
  render(
    html`<div class="page stack">
      <h1>${t("This run cannot be opened")}</h1>
      <p class="note warning" role="alert">${message}</p>
      <p><a class="button" href=${address}>${t("Play the saved run")}</a></p>
    </div>`,
    root,
  );
}
