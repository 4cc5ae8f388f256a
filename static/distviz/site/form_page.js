// Starts a scenario's setup or comparison form on an interactive site
// (simulator/web/site/forms.py).

import { html, render } from "../lib/html.js";
import { Refusal, ask } from "../lib/rest.js";
import { same } from "../lib/schema.js";
import { t } from "../lib/text.js";
import { linkedId, useEngine } from "./backend.js";
import { dataFile } from "./data_file.js";
import { keepFragment } from "./fragment.js";

/** The page's entry point for `form`, the module that a server's page starts. */
export function starter(form) {
  return { start: (root, page) => start(root, page, form) };
}

async function start(root, { system, files }, form) {
  const engine = useEngine(system.key);
  const place = root.querySelector("#form");
  const reload = () => root.isConnected && location.reload();
  const id = root.dataset.page === "site_setup" ? linkedId() : "";
  keepFragment();
  addEventListener("hashchange", reload);
  const texts = root.querySelectorAll("h1, .setup-text");
  // they may not describe the run
  for (const text of id ? texts : []) text.style.visibility = "hidden";
  if (id) render(html`<p class="note" role="status">${t("Reading the run's options…")}</p>`, place);
  try {
    const data = Object.assign({}, ...(await Promise.all(files.map(dataFile))));
    const linked = id && (await fromRun(root, data, id));
    render(null, place);
    form.start(root, {
      ...data,
      document: data.scenario.document,
      based_on: data.scenario.unsaved ? undefined : data.scenario.key,
      ...linked,
    });
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    // after Retry in the engine's notice
    if (error.status === 503) engine.listeners.add(({ is }) => is === "ready" && reload());
    return render(
      html`<p class="note warning" role="alert">
        ${error.message}
        ${" "}
        ${id && html`<a href=${location.pathname}>${t("Use the scenario's own options")}</a>`}
      </p>`,
      place,
    );
  } finally {
    for (const text of texts) text.style.visibility = "";
  }
  place.addEventListener("input", () => engine.expect(), { once: true });
}

/** The part of the page data that fills the form in from the run or comparison `id`. */
async function fromRun(root, { scenario, system }, id) {
  const { setup, runs } = await ask("GET", `/api/stages/${id}/`);
  if (setup?.document.system !== system.key)
    throw new Refusal(
      t("This link is not a run or comparison of {system}.", { system: system.title }),
    );
  const { document: edited, lanes: edited_lanes } = setup;
  if (!scenario.unsaved && same(edited.title, scenario.document.title))
    return { edited, edited_lanes };
  // A run with its own title, such as a playground's, only borrows this form.
  // The scenario's texts do not describe it.
  // without the values of the playground's controls, which the form may change
  [edited.title] = runs[0].title.split(" · ");
  root.querySelector("h1").textContent = edited.title;
  document.title = `${edited.title} · distviz`;
  for (const text of root.querySelectorAll(".setup-text > :has(~ .sketch)")) text.remove();
  return { scenario: { ...scenario, document: edited, warnings: [], unsaved: true }, edited_lanes };
}
