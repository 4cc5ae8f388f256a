// Fetches a run or a report as one HTML file and gives it to the person.

import { t } from "../lib/text.js";
import { saveText } from "../controls/file_transfer.js";

const NAME = /filename="([^"]+)"/;

/** Resolves to "" or to a sentence that says why there is no file. Where the server names something to know before, the person may say no. */
export async function savePage(url, sure = "") {
  const answer = await fetch(url + sure).catch(() => null);
  if (!answer) return t("The server could not be reached.");
  if (answer.ok) {
    saveText(NAME.exec(answer.headers.get("Content-Disposition"))[1], await answer.text(), "text/html");
    return "";
  }
  const { error, field } = await answer.json().catch(() => ({})); // a page of HTML from a proxy
  if (field !== "confirm" || sure) return error ?? t("The server answered with error {status}.", { status: answer.status });
  return window.confirm(error) ? savePage(url, "?confirm=true") : "";
}
