// Files out of the browser and into it.

import { t } from "../lib/text.js";

const AT_MOST = 512 * 1024;
const NAME = /filename="([^"]+)"/;

/** Gives `value` to the person as a JSON file called `name`. */
export function download(name, value) {
  saveText(name, JSON.stringify(value, null, 2), "application/json");
}

/** Gives `text` to the person as a file called `name`. */
export function saveText(name, text, type) {
  saveBlob(name, new Blob([text], { type }));
}

/** Gives `blob` to the person as a file called `name`. */
export function saveBlob(name, blob) {
  const url = URL.createObjectURL(blob);
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
}

/** [the JSON object in the file, ""], or [null, a sentence that says why there is none]. */
export async function readJson(file) {
  if (file.size > AT_MOST) return [null, t("{name} is too large to be a scenario.", { name: file.name })];
  try {
    const value = JSON.parse(await file.text());
    if (value && typeof value === "object" && !Array.isArray(value)) return [value, ""];
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error; // not JSON: said below
  }
  return [null, t("{name} is not a JSON object.", { name: file.name })];
}

/** Fetches an HTML file and saves it, after a confirmation if the server asks for one. Resolves to "" or to an error message. */
export async function savePage(url, sure = "") {
  const answer = await fetch(url + sure).catch(() => null);
  if (!answer) return t("The server could not be reached.");
  if (answer.ok) {
    saveText(NAME.exec(answer.headers.get("Content-Disposition"))[1], await answer.text(), "text/html");
    return "";
  }
  const { error, field } = await answer.json().catch(() => ({})); // a page of HTML from a proxy
  if (field !== "confirm" || sure) return error ?? t("The server returned error {status}.", { status: answer.status });
  return window.confirm(error) ? savePage(url, "?confirm=true") : "";
}
