// Saves the run on a site's stage as an interactive HTML file, which the engine writes
// (browser_engine/file_routes.py).

import { ask, backend } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { saveBlob } from "../controls/file_transfer.js";

const SOURCES = "../static/file-sources.bin";

/** Resolves to "" or to an error message. */
export async function saveInteractive(run) {
  try {
    const files = await backend.local.files();
    const manifest = JSON.stringify(await files.manifest());
    const engine = { "manifest.json": await base64(manifest) };
    for (const name of await ask("POST", `/api/runs/${run.id}/needed-files/`, { manifest }))
      engine[name] = await base64(await files.read(name));
    const sources = await fetch(SOURCES, { cache: "no-cache" }).catch(() => null);
    if (!sources?.ok)
      return t("The download of {file} failed. Check your connection.", {
        file: SOURCES.split("/").at(-1),
      });
    const body = JSON.stringify({ engine, sources: await base64(await sources.blob()) });
    const answer = await backend.fetch(`/api/runs/${run.id}/file.html`, { method: "POST", body });
    if (!answer.ok) return (await answer.json()).error;
    saveBlob(`distviz-${run.system}-interactive.html`, await answer.blob());
    return "";
  } catch (error) {
    return error.message; // the engine and its files fail with a sentence for the reader
  }
}

function base64(content) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result.slice(reader.result.indexOf(",") + 1));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(new Blob([content]));
  });
}
