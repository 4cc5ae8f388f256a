// The course's first page: shows the learner's progress and where to continue.

import { t } from "../lib/text.js";
import { markProgress, refreshOnReturn } from "./marks.js";
import { openProgress, resetProgress } from "./progress.js";

const STEP = ":not(.studied) > .chapter-steps :is([data-lesson-step], [data-concept]):not(.done)";
const CHALLENGE = ".chapter-steps [data-challenge]:not(.done)";

/**
 * Assigned work comes first. Elsewhere, an unsolved challenge does not hold up the later lessons.
 */
const NEXT = [`[data-chapter]:has([data-assigned]) :is(${STEP}, ${CHALLENGE})`, STEP, CHALLENGE];

export function start(root, data) {
  show(root, openProgress(data.progress));
  refreshOnReturn((progress) => show(root, progress));
  const note = root.querySelector("[data-kept]");
  note.textContent = data.progress
    ? t("Your progress is saved as you go.")
    : t("Your progress is saved in this browser only.");
  root.querySelector("[data-reset]").addEventListener("click", async () => {
    if (!confirm(t("Delete your answers and the list of scenarios you have watched?"))) return;
    if (await resetProgress()) location.reload();
    else note.textContent = t("Your progress could not be reset. Try again.");
  });
}

function show(root, progress) {
  markProgress(progress);
  root.querySelectorAll("[data-open-lesson]").forEach(offerLesson);
  const begun = Object.keys(progress.answers).length + progress.scenarios.length > 0;
  root.querySelector("[data-reset]").hidden = !begun;
  const next = NEXT.map((selector) => root.querySelector(selector)).find(Boolean);
  const button = root.querySelector("[data-continue]");
  button.href = next?.href ?? root.querySelector(".course-project a").href;
  if (!next) button.textContent = t("Draw your system");
  else if (next.dataset.challenge) button.textContent = next.firstChild.textContent;
  else if (Object.keys(progress.answers).length)
    button.textContent = t("Continue: {title}", { title: next.firstChild.textContent });
}

function offerLesson(button) {
  const steps = button.closest("[data-chapter]").querySelector(".chapter-steps");
  const next = steps.querySelector("[data-lesson-step]:not(.done)");
  const underWay = Boolean(next && steps.querySelector("[data-lesson-step].done"));
  button.href = next?.href ?? button.dataset.openLesson;
  button.classList.toggle("primary", underWay);
  if (underWay) button.textContent = t("Continue the lesson");
  else button.textContent = next ? t("Start the lesson") : t("Read it again");
}
