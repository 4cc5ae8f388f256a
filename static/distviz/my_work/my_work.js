// My work: search, expanding a row, and the buttons and dialogs that change it.

import { say } from "../controls/page_note.js";
import { copy } from "../lib/clipboard.js";
import { Refusal, ask, askSure } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { offerImport } from "./run_import.js";
import { Rows } from "./rows.js";

const TYPING_MS = 250;

export function start(root, data) {
  offerImport(root.querySelector("[data-import]"), say);
  if (!root.querySelector("[data-part=rows]")) return;
  const rows = new Rows(root, data.cards);
  searchAsTyped(root.querySelector("[role=search]"), rows);
  root.addEventListener("click", (event) => clicked(event, rows));
  root.addEventListener("keydown", (event) => {
    if (event.key !== " " || !event.target.matches("a[role=button]")) return;
    event.preventDefault();
    event.target.click();
  });
  rows.list.addEventListener("submit", (event) => {
    event.preventDefault();
    submitted(event.target, rows);
  });
}

/** This page's address with other query parameters. An empty value removes one. */
function addressWith(changes) {
  const address = new URL(location.href);
  for (const [name, value] of Object.entries(changes)) {
    if (value) address.searchParams.set(name, value);
    else address.searchParams.delete(name);
  }
  return address.href;
}

function searchAsTyped(form, rows) {
  const search = (delay_ms) =>
    rows.showLater(addressWith({ q: form.elements.q.value.trim(), page: "", older: "" }), delay_ms);
  form.addEventListener("input", () => search(TYPING_MS));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    search(0);
  });
}

async function clicked(event, rows) {
  const control = event.target.closest(
    "[data-in-place], [data-dialog], [data-close], [data-cancel], [data-delete], [data-keep]",
  );
  if (!control || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  const { dataset } = control;
  const row = control.closest("article");
  if ("inPlace" in dataset) return rows.show(control.href);
  if ("close" in dataset) return control.closest("dialog").close();
  if (dataset.dialog)
    return row.querySelector(`[data-change=${dataset.dialog}]`).closest("dialog").showModal();
  await refusable(control, say, async () => {
    if (dataset.cancel) await Promise.all(dataset.cancel.split(" ").map((url) => ask("POST", url)));
    else if ("keep" in dataset) await ask("PATCH", row.dataset.api, { kept: true });
    else if (
      confirm(
        t("Permanently delete “{title}”? Links to it will stop working.", { title: dataset.name }),
      )
    )
      await askSure("DELETE", dataset.delete);
    await rows.show();
  });
}

async function submitted(form, rows) {
  const note = form.querySelector("[role=alert]");
  const refused = (sentence) => Object.assign(note, { hidden: false, textContent: sentence });
  note.hidden = true;
  await refusable(form.querySelector("button"), refused, async () => {
    const query = await CHANGES[form.dataset.change](form, form.closest("article").dataset.api);
    form.closest("dialog").close();
    await rows.show(addressWith(query ?? {}));
  });
}

/** By dialog. Each resolves to the query parameters that change with it. */
const CHANGES = {
  async rename(form, url) {
    return { open: (await ask("PATCH", url, { title: form.elements.title.value })).key };
  },
  async share(form, url) {
    const visibility = form.elements.visibility.value;
    if (!(await askSure("PATCH", url, { visibility })) || visibility === "private") return;
    const link = new URL(form.dataset.link, location.href).href;
    say(await copy(link, t("Copied the link {link}", { link })), "info");
  },
  async delete(form, url) {
    const status = form.querySelector("[data-remaining]");
    for (let remaining = 1; remaining && form.closest("dialog").open;) {
      ({ remaining } = await ask("DELETE", url));
      Object.assign(status, {
        hidden: !remaining,
        textContent: t("Deleting ({count} to go)…", { count: remaining }),
      });
    }
    return { older: "" };
  },
};

/** Runs `change` with its button disabled, and passes the server's refusal to `refused`. */
async function refusable(button, refused, change) {
  button.disabled = true;
  try {
    await change();
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    refused(error.message);
  } finally {
    button.disabled = false;
  }
}
