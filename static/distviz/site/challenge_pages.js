// The list of challenges and the page of one on an interactive site, where the progress is in the
// browser and no server takes the form.

import { refreshOnReturn } from "../course/marks.js";
import { openProgress } from "../course/progress.js";
import { Refusal, ask } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { readField } from "../lib/typed_numbers.js";
import { visit } from "../lib/visit.js";
import { useEngine } from "./backend.js";

/** `challenge`: {key, system, options}, except on the list. */
export function start(root, { challenge }) {
  const mark = ({ challenges }) => {
    for (const part of root.querySelectorAll("[data-solved]"))
      part.hidden = !challenges.includes(part.dataset.solved);
    if (!challenge) countSolved(root);
  };
  mark(openProgress(null));
  refreshOnReturn(mark);
  if (challenge) startForm(root.querySelector("form"), challenge);
  else filter(root, new URLSearchParams(location.search).get("system"));
}

function countSolved(root) {
  const cards = [...root.querySelectorAll(".card")];
  const solved = cards.filter((card) =>
    card.classList.toggle("solved", !card.querySelector("[data-solved]").hidden),
  ).length;
  root.querySelector(".challenge-progress progress").value = solved;
  root.querySelector(".challenge-progress span").textContent = t("{solved} of {count} solved", {
    solved,
    count: cards.length,
  });
}

function filter(root, system) {
  const [all, ...links] = root.querySelectorAll(".challenge-systems a");
  const chosen = links.find((link) => link.search === `?system=${system}`);
  if (!chosen) return;
  all.removeAttribute("aria-current");
  chosen.setAttribute("aria-current", "true");
  for (const card of root.querySelectorAll(".card")) card.hidden = card.dataset.system !== system;
  for (const level of root.querySelectorAll(".challenge-level"))
    level.hidden = !level.querySelector(".card:not([hidden])");
}

function startForm(form, { key, system, options }) {
  const engine = useEngine(system);
  const [button, alert] = [form.querySelector("button"), form.querySelector("[role=alert]")];
  const label = button.textContent;
  const setBusy = (isBusy) =>
    Object.assign(button, { disabled: isBusy, textContent: isBusy ? t("Starting…") : label });
  fill(form, options, new URLSearchParams(location.hash.slice(1)));
  engine.resume();
  form.addEventListener("input", () => engine.expect(), { once: true });
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    alert.hidden = true;
    setBusy(true);
    try {
      await visit(
        (await ask("POST", `/api/challenges/${key}/runs/`, { options: changed(form, options) }))
          .url,
      );
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      Object.assign(alert, { hidden: false, textContent: error.message });
    } finally {
      setBusy(false);
    }
  });
  setBusy(false);
}

/** Shows the options of the attempt that the reader comes from. */
function fill(form, options, earlier) {
  for (const { path, choices } of options.filter((option) => earlier.has(option.path))) {
    const text = earlier.get(path);
    const index = choices.findIndex(({ value }) => String(value) === text);
    if (!choices.length) form.elements[path].value = text;
    else if (index >= 0) form.elements[path].selectedIndex = index;
  }
}

/** The values that differ from the challenge's own, by path. */
function changed(form, options) {
  const valueOf = ({ path, choices }) =>
    choices.length
      ? choices[form.elements[path].selectedIndex].value
      : readField(form.elements[path].value);
  return Object.fromEntries(
    options
      .filter((option) => valueOf(option) !== option.value)
      .map((option) => [option.path, valueOf(option)]),
  );
}
