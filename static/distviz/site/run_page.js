// Opens the run or comparison in the URL's fragment, on an interactive site's run.html.

import { html, render } from "../lib/html.js";
import { Refusal, ask } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { addStylesheet, expect, startIn } from "../lib/visit.js";
import { linkedId, useEngine } from "./backend.js";
import { keepFragment, withEngine } from "./stage_page.js";

/** `systems`: by key, {kernel, stage, workbench}; the last two are {module, styles}. See simulator/web/site/stages.py. */
export async function start(root, { systems }) {
  const id = linkedId();
  const [key] = id.split(".");
  const reload = () => location.reload();
  keepFragment();
  addEventListener("hashchange", reload);
  if (!Object.hasOwn(systems, key)) return showRefusal(root, new Refusal(t("This link is incomplete or damaged. Check that all of it was copied.")));
  const system = systems[key];
  const engine = useEngine(key);
  expect("stage", { system, system_module: system.stage.module });
  let data;
  try {
    data = await ask("GET", `/api/stages/${id}/`);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    if (error.status === 503) engine.listeners.add(({ is }) => is === "ready" && reload()); // after Retry in the engine's notice
    return showRefusal(root, error);
  }
  const { module, styles } = data.editable ? system.workbench : system.stage;
  await Promise.all(styles.map(addStylesheet));
  removeEventListener("hashchange", reload); // the stage follows its own addresses
  await startIn(root, "stage", withEngine({ ...data, system_module: module }));
}

function showRefusal(root, { message }) {
  root.textContent = "";
  render(html`<div class="page stack">
    <h1>${t("This run cannot be opened")}</h1>
    <p class="note warning" role="alert">${message}</p>
    <p><a class="button" href="scenarios.html">${t("Choose a scenario")}</a></p>
  </div>`, root);
}
