// Opens the run or comparison in the URL's fragment, on an interactive site's run.html.

import { html, render } from "../lib/html.js";
import { Refusal, ask } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { addStylesheet, expect, startIn } from "../lib/visit.js";
import { linkedId, useEngine } from "./backend.js";
import { dataFile } from "./data_file.js";
import { keepFragment } from "./fragment.js";
import { withEngine } from "./stage_page.js";

/**
 * `systems`: by key, {kernel, stage, workbench}; the last two are {module, styles}.
 * See simulator/web/site/stages.py.
 */
export async function start(root, { systems }) {
  const id = linkedId();
  const [key] = id.split(".");
  const reload = () => location.reload();
  keepFragment();
  addEventListener("hashchange", reload);
  if (!Object.hasOwn(systems, key))
    return showRefusal(
      root,
      new Refusal(t("This link is incomplete or damaged. Check that all of it was copied.")),
    );
  const system = systems[key];
  const engine = useEngine(key);
  expect("stage", { system, system_module: system.stage.module });
  // the stage works without them
  const stories = dataFile(`stories-${key}.json`).catch(() => ({ offers: {}, lessons: [] }));
  let data;
  try {
    if (key === "maelstrom") await (await import("../programs/recordings.js")).restoreRecording(id);
    data = await ask("GET", `/api/stages/${id}/`);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    // after Retry in the engine's notice
    if (error.status === 503) engine.listeners.add(({ is }) => is === "ready" && reload());
    return showRefusal(root, error, key === "maelstrom");
  }
  if (key === "maelstrom") markSection("index.html");
  else if (key === "architecture" && data.editable && !data.scenario.key) markSection("draw.html");
  const { module, styles } = data.editable ? system.workbench : system.stage;
  if (key === "architecture" && data.editable)
    data.diagram = (await import("./unfinished_diagram.js")).openDiagram(data.runs[0].id);
  await Promise.all(styles.map(addStylesheet));
  removeEventListener("hashchange", reload); // the stage follows its own addresses
  await startIn(
    root,
    "stage",
    withEngine({ ...data, ...offerOf(await stories, data.story_of), system_module: module }),
  );
}

/** One file shows every run, so its navigation cannot know where a program or a diagram belongs. */
function markSection(file) {
  const link = document.querySelector(`nav > a[href="${file}"]`);
  link.parentElement.querySelector("[aria-current]")?.removeAttribute("aria-current");
  link.setAttribute("aria-current", "true");
}

/**
 * The story's next step, and the way back to the concept or lesson in the query.
 * See simulator/web/site/contents.py.
 */
function offerOf({ offers, lessons }, scenario) {
  const from = new URLSearchParams(location.search).get("concept");
  const own = offers[scenario];
  return own
    ? own[Object.hasOwn(own, from) ? from : ""]
    : { concept: lessons.find(({ key }) => key === from) };
}

function showRefusal(root, { message }, isProgram = false) {
  root.textContent = "";
  render(
    html`<div class="page stack">
      <h1>${t("This run cannot be opened")}</h1>
      <p class="note warning" role="alert">${message}</p>
      <p>
        <a class="button" href=${isProgram ? "index.html" : "home.html#find"}>
          ${isProgram ? t("Go to the course") : t("Choose a scenario")}
        </a>
      </p>
    </div>`,
    root,
  );
}
