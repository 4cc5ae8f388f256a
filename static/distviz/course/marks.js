// Marks what a learner has done on the course's pages, which the server renders without progress.

import { t } from "../lib/text.js";
import { loadProgress, openProgress, recordAnswer } from "./progress.js";

/** `progress`: see progress.js. */
export function markProgress({ answers, scenarios, challenges }) {
  const answered = Object.keys(answers);
  for (const [name, done] of Object.entries({
    concept: answered,
    "lesson-step": answered,
    scenario: scenarios,
    challenge: challenges,
  })) {
    for (const item of all(`[data-${name}]`))
      item.classList.toggle("done", done.includes(item.getAttribute(`data-${name}`)));
  }
  const chapters = all("[data-chapter][data-concepts]").map((chapter) =>
    markChapter(chapter, answered, challenges),
  );
  for (const total of all(".course-total")) markTotal(total, chapters);
  for (const counter of all("[data-scenarios-done]")) {
    counter.textContent = t("{done} of {total} done", {
      done: all("[data-scenario].done").length,
      total: all("[data-scenario]").length,
    });
    const next = document.querySelector("[data-scenario]:not(.done)");
    for (const item of all("[data-scenario]")) item.classList.toggle("next", item === next);
  }
}

/**
 * Calls `show(progress)` after Back or Forward, where browsers display the page as they cached it.
 */
export function refreshOnReturn(show) {
  const refresh = () => loadProgress().then((progress) => progress && show(progress));
  addEventListener("pageshow", ({ persisted }) => persisted && refresh());
  if (performance.getEntriesByType("navigation")[0]?.type === "back_forward") refresh();
}

/**
 * Shows the learner's progress on a page with a question, and passes their earlier answer, if
 * any, to `restore`.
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
  if (chapter)
    contents.scrollTop = chapter.offsetTop + chapter.offsetHeight / 2 - contents.clientHeight / 2;
}

/**
 * A chapter (ChapterView.attributes) is studied through its lesson or its concepts' questions,
 * whichever is further along.
 */
function markChapter(chapter, answered, challenges) {
  const steps = tally(chapter.dataset.steps, answered);
  const concepts = tally(chapter.dataset.concepts, answered);
  const byConcepts = concepts.share > steps.share;
  const { done, total, share } = byConcepts ? concepts : steps;
  const { endsIn } = chapter.dataset;
  chapter.classList.toggle("by-concepts", byConcepts);
  chapter.classList.toggle("studied", share === 1);
  chapter.classList.toggle("complete", share === 1 && (!endsIn || challenges.includes(endsIn)));
  const count = chapter.querySelector("[data-count]");
  const text =
    byConcepts && steps.total
      ? t("{done} of {total} terms", { done, total })
      : t("{done} of {total}", { done, total });
  if (count) count.textContent = done ? text : "";
  chapter.querySelector("[data-whole-lesson]")?.classList.toggle("done", steps.share === 1);
  return { steps, concepts, share };
}

function tally(list, answered) {
  const keys = list.split(" ").filter(Boolean);
  const done = keys.filter((key) => answered.includes(key)).length;
  return { done, total: keys.length, share: done && done / keys.length };
}

function markTotal(element, chapters) {
  const sum = (count) => chapters.reduce((total, chapter) => total + count(chapter), 0);
  const [steps, concepts] = ["steps", "concepts"].map((name) => ({
    done: sum((chapter) => chapter[name].done),
    total: sum((chapter) => chapter[name].total),
  }));
  element.querySelector("[data-steps-done]").textContent = steps.total
    ? t("{done} of {total} steps", steps)
    : "";
  const questions = element.querySelector("[data-done]");
  questions.textContent = t("{done} of {total} questions", concepts);
  questions.hidden = steps.total > 0 && !concepts.done;
  element.querySelector("progress").value = sum(
    (chapter) => chapter.share * chapter.concepts.total,
  );
}

function all(selector) {
  return [...document.querySelectorAll(selector)];
}
