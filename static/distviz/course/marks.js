// Marks what a learner has done on the course's pages, which the server renders without progress.

import { t } from "../lib/text.js";
import { loadProgress, openProgress, recordAnswer } from "./progress.js";

/** `progress`: see progress.js. */
export function markProgress({ answers, scenarios, challenges }) {
  for (const [name, done] of Object.entries({ concept: Object.keys(answers), scenario: scenarios, challenge: challenges })) {
    for (const item of all(`[data-${name}]`)) item.classList.toggle("done", done.includes(item.dataset[name]));
  }
  for (const chapter of all("[data-chapter]")) markChapter(chapter);
  const done = all(".chapter-steps [data-concept].done").length;
  for (const total of all("[data-total]")) {
    total.querySelector("[data-done]").textContent = t("{done} of {total} questions", { done, total: total.dataset.total });
    total.querySelector("progress").value = done;
  }
  for (const counter of all("[data-scenarios-done]")) {
    counter.textContent = t("{done} of {total} done", { done: all("[data-scenario].done").length, total: all("[data-scenario]").length });
    const next = document.querySelector("[data-scenario]:not(.done)");
    for (const item of all("[data-scenario]")) item.classList.toggle("next", item === next);
  }
}

/** Calls `show(progress)` after Back or Forward, where browsers display the page as they cached it. */
export function refreshOnReturn(show) {
  const refresh = () => loadProgress().then((progress) => progress && show(progress));
  addEventListener("pageshow", ({ persisted }) => persisted && refresh());
  if (performance.getEntriesByType("navigation")[0]?.type === "back_forward") refresh();
}

/**
 * Shows the learner's progress on a page with a question, and passes their earlier answer, if any, to `restore`.
 * Returns the function that stores their first answer and resolves to whether it could.
 */
export function trackProgress(data, restore) {
  let progress;
  const show = (latest) => {
    progress = latest;
    markProgress(progress);
    restore(progress.answers[data.concept]);
  };
  show(openProgress(data.progress));
  refreshOnReturn(show);
  let first;
  return async (choice) => {
    first ??= choice;
    if (!(await recordAnswer(data.concept, first))) return false;
    progress.answers[data.concept] ??= first;
    markProgress(progress);
    return true;
  };
}

/** Scrolls the sidebar, but not the page. */
export function showCurrentChapter() {
  const contents = document.getElementById("contents");
  const chapter = contents.querySelector(".current");
  if (chapter) contents.scrollTop = chapter.offsetTop + chapter.offsetHeight / 2 - contents.clientHeight / 2;
}

function markChapter(chapter) {
  const total = chapter.querySelectorAll(".chapter-steps [data-concept]").length;
  const done = chapter.querySelectorAll(".chapter-steps [data-concept].done").length;
  chapter.classList.toggle("complete", done === total && !chapter.querySelector("[data-challenge]:not(.done)"));
  chapter.querySelector("[data-count]").textContent = done ? t("{done} of {total}", { done, total }) : "";
}

function all(selector) {
  return [...document.querySelectorAll(selector)];
}
