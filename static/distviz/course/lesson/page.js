// A lesson's page: adds the figures and the learner's progress to the prose that the
// server rendered.

import { effect, html, render } from "../../lib/html.js";
import { markProgress, refreshOnReturn, showCurrentChapter } from "../marks.js";
import { openProgress, recordAnswer } from "../progress.js";
import { countSteps, startContents } from "./contents.js";
import { Figure } from "./figure.js";
import { loadLateSteps } from "./late_steps.js";
import { Step } from "./step.js";

export function start(root, data) {
  const nav = document.getElementById("contents");
  let progress;
  const show = (latest) => {
    progress = latest;
    markProgress(progress);
    countSteps(nav);
    for (const step of steps) step.restore(progress.answers[step.progress_key]);
  };
  const record = oneAtATime(async (key, choice) => {
    const stored = await recordAnswer(key, choice);
    if (stored) show({ ...progress, answers: { [key]: choice, ...progress.answers } });
    return stored;
  });
  const steps = [];
  const retry = () => loadInOrder(steps.filter((step) => step.error.peek()));
  const add = (stepData) => {
    const step = new Step(stepData, record);
    steps.push(step);
    step.restore(progress.answers[step.progress_key]);
    mount(step, data, retry);
    return step;
  };
  show(openProgress(data.progress));
  refreshOnReturn(show);
  if (data.pending) loadLateSteps(data.steps, (stepData) => add(stepData).load());
  else loadInOrder(data.steps.map(add));
  const sections = data.steps.map((step) => document.getElementById(step.anchor));
  startContents(nav, sections);
  showCurrentChapter();
  holdDeepLink(root, sections);
}

/** A figure that appeared late would move the buttons below it away from a click. */
function loadInOrder(steps) {
  let turn;
  for (const step of steps) turn = step.load(turn);
}

/**
 * A new visitor's first answer creates their session; two at once would create two, and one answer
 * would be lost.
 */
function oneAtATime(send) {
  let last = Promise.resolve();
  return (...request) => (last = last.then(() => send(...request)));
}

function mount(step, data, retry) {
  const section = document.getElementById(step.anchor);
  const place = section.querySelector("[data-figure]");
  place.textContent = "";
  render(html`<${Figure} step=${step} page=${data} retry=${retry} />`, place);
  effect(() => {
    section.querySelector("[data-after]").hidden = step.concealed.value;
    const run = step.run.value;
    if (run)
      for (const fact of section.querySelectorAll("[data-fact]"))
        fact.textContent = run.facts[fact.dataset.fact];
  });
}

/**
 * Keeps the linked step in place while the figures above it get their heights, until the learner
 * does anything.
 */
function holdDeepLink(root, sections) {
  const linked = sections.find((section) => `#${section.id}` === location.hash);
  if (!linked || performance.getEntriesByType("navigation")[0]?.type !== "navigate") return;
  const observer = new ResizeObserver(() => {
    linked.scrollIntoView();
    if (!root.querySelector(".figure-pending")) observer.disconnect();
  });
  observer.observe(root);
  for (const type of ["wheel", "pointerdown", "keydown"])
    addEventListener(type, () => observer.disconnect(), { once: true, passive: true });
}
