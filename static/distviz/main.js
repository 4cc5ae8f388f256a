// The one entry: loads the module of the page that is named in [data-page], and starts it with the data that the server put beside it.

import { addSystemPart, byKernel } from "./lib/kernel.js";
import { watchLengths } from "./lib/length_notice.js";
import { keepMenus } from "./lib/menu.js";
import { loadWith, prepare } from "./lib/visit.js";

// Each path stands in full: the server's hashed names are put in place of what is written here.
const STAGES = { actors: () => import("./stage/stage_actors.js"), traffic: () => import("./systems/load_balancer/stage.js") };
const PAGES = {
  admin_course: () => import("./authoring/course_editor.js"),
  admin_home: () => import("./authoring/home_choice.js"),
  admin_scenario: () => import("./authoring/scenario.js"),
  admin_versions: () => import("./authoring/versions.js"),
  assignment: () => import("./challenge/assignment.js"),
  choose: () => import("./home/choose.js"),
  class_form: () => import("./authoring/class_form.js"),
  compare_new: () => import("./setup/new_comparison.js"),
  concept: async ({ system }) => (await import("./course/concept.js")).starter(await byKernel(system, STAGES)()),
  course: () => import("./course/overview.js"),
  course_lesson: () => import("./course/lesson/page.js"),
  course_list: () => import("./course/filter.js"),
  editor: () => import("./editor/page.js"),
  exercise: () => import("./course/exercise.js"),
  experiment: () => import("./experiment/experiment.js"),
  experiment_new: () => import("./experiment/new_experiment.js"),
  fix: () => import("./fix/page.js"),
  home: () => import("./home/home.js"),
  hunt: () => import("./hunt/hunt.js"),
  judge: () => import("./history/judge.js"),
  my_work: () => import("./my_work/my_work.js"),
  open_link: () => import("./my_work/open_link.js"),
  pictures: () => import("./sharing/pictures.js"), // no page: the stage asks for it
  question: () => import("./experiment/question.js"),
  recording: () => import("./recordings/recording.js"),
  recordings: () => import("./recordings/recordings.js"),
  repeats: () => import("./experiment/repeats.js"),
  runs: () => import("./results/run_list.js"),
  scenario: () => import("./setup/scenario.js"),
  site_choose: () => import("./site/choice_page.js"),
  site_compare_new: async () => (await import("./site/form_page.js")).starter(await PAGES.compare_new()),
  site_home: () => import("./site/home_page.js"),
  site_draw: () => import("./site/draw_page.js"),
  site_editor: () => import("./site/editor_page.js"),
  site_challenges: () => import("./site/challenge_pages.js"),
  site_recorded: async ({ system }) => (await import("./site/recorded_page.js")).starter(await byKernel(system, STAGES)()),
  site_run: () => import("./site/run_page.js"),
  site_setup: async () => (await import("./site/form_page.js")).starter(await PAGES.scenario()),
  site_stage: async ({ system }) => (await import("./course/site_stage.js")).starter(await byKernel(system, STAGES)()),
  site_stress: () => import("./site/stress_page.js"),
  site_work: () => import("./site/work_page.js"),
  stage: ({ system }) => byKernel(system, STAGES)(),
  stress: () => import("./stress/page.js"),
  system: () => import("./gallery/gallery.js"),
};

let path = location.pathname;

/** See lib/visit.js. The server gives the addresses of a system's modules: `data.system_module` for the stage, `parts` for other pages. */
async function load(name, data, parts = []) {
  const [{ start }, own] = await Promise.all([
    PAGES[name](data), data.system_module ? import(new URL(data.system_module, location.href)) : undefined,
    ...parts.map(async ({ system, part, url }) => addSystemPart(system, part, await import(new URL(url, location.href)))),
  ]);
  return (root) => {
    path = location.pathname;
    start(root, data, own);
  };
}

/** Back or forward to an address whose page was put in place: the stage knows its own runs, all else is loaded anew. */
function popped() {
  const onStage = document.querySelector("#stage > .stage") !== null;
  if (!onStage && location.pathname !== path) location.reload();
}

keepMenus();
watchLengths();
loadWith(load);
addEventListener("popstate", popped);
(await prepare(document))();
