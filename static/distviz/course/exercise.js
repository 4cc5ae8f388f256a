// An exercise's page: the choice of programming language, the commands to copy, and the question
// about the planted bug.

import { copied } from "../lib/clipboard.js";
import { ignoreSecondClick } from "../lib/double_click.js";
import { t } from "../lib/text.js";
import { showCurrentChapter, trackProgress } from "./marks.js";

const LANGUAGE_KEY = "distviz.kit-language";

export function start(root, data) {
  showCurrentChapter();
  root.addEventListener("click", ignoreSecondClick);
  offerLanguages(root);
  for (const button of root.querySelectorAll("[data-copy]"))
    button.addEventListener("click", () => copyCommand(button.parentElement));
  askQuestion(root, data);
  if (data.editor)
    import("../programs/editor_panel.js").then((editor) => editor.start(root, data.editor));
  else awaitLinkedCode(root);
}

function awaitLinkedCode(root) {
  if (location.hash.startsWith("#code="))
    import("../programs/linked_code.js").then((linked) => linked.start(root));
  else addEventListener("hashchange", () => awaitLinkedCode(root), { once: true });
}

function offerLanguages(root) {
  const buttons = [...root.querySelectorAll("[data-choose-language]")];
  const show = (language) => {
    if (!buttons.some((button) => button.value === language)) return;
    for (const button of buttons) button.ariaCurrent = button.value === language ? "true" : null;
    for (const part of root.querySelectorAll("[data-language]"))
      part.hidden = part.dataset.language !== language;
  };
  for (const button of buttons) {
    button.addEventListener("click", () => {
      show(button.value);
      withStorage((storage) => storage.setItem(LANGUAGE_KEY, button.value));
    });
  }
  show(withStorage((storage) => storage.getItem(LANGUAGE_KEY)));
}

/** A browser may block storage. The choice then lasts only for this page. */
function withStorage(use) {
  try {
    return use(localStorage);
  } catch {
    return null;
  }
}

async function copyCommand(command) {
  const code = command.querySelector("code");
  const done = await copied(code.textContent);
  if (!done) document.getSelection().selectAllChildren(code);
  for (const status of document.querySelectorAll(".command-status")) status.textContent = "";
  command.querySelector(".command-status").textContent = done
    ? t("Copied.")
    : t("The browser blocked clipboard access. Copy the selected text.");
}

function askQuestion(root, data) {
  const form = root.querySelector("[data-question]");
  const unsaved = form.querySelector("[data-unsaved]");
  const keys = [...form.elements.choice].map((input) => input.value);
  let shown = null;
  const show = (choice) => {
    shown = choice;
    showAnswer(root, form, choice, data.answer);
  };
  show(null);
  const record = trackProgress(data, (choice) => keys.includes(choice) && show(choice));
  const save = async () => {
    unsaved.hidden = true;
    unsaved.hidden = await record(shown);
  };
  form.addEventListener("change", () => highlight(root, form.elements.choice.value));
  unsaved.querySelector("button").addEventListener("click", save);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    if (shown !== null) return show(null);
    // a disabled choice would lose the focus
    form.querySelector("[type=submit]").focus({ preventScroll: true });
    show(form.elements.choice.value);
    save();
  });
}

/** Shows the result of `choice`, or the open question if it is null. */
function showAnswer(root, form, choice, answer) {
  const answered = choice !== null;
  form.querySelector("fieldset").disabled = answered;
  for (const input of form.elements.choice) {
    input.checked = input.value === choice;
    const grade = input.value === answer ? "right" : input.checked ? "wrong" : "other";
    input.parentElement.className = `predict-choice ${answered ? grade : ""}`;
  }
  const verdict = form.querySelector(".predict-verdict");
  verdict.className = `predict-verdict ${choice === answer ? "right" : "wrong"}`;
  verdict.textContent = choice === answer ? t("Correct.") : t("That is not the cause.");
  for (const part of root.querySelectorAll("[data-revealed]")) part.hidden = !answered;
  form.querySelector(".predict-context").hidden = answered;
  const button = form.querySelector("[type=submit]");
  button.disabled = false;
  button.classList.toggle("primary", !answered);
  button.textContent = answered ? t("Ask me again") : t("Check my answer");
  highlight(root, answered ? answer : null);
}

/** Marks the lines that a choice blames. It scrolls the listing to them, but not the page. */
function highlight(root, choice) {
  for (const line of root.querySelectorAll("[data-blamed]"))
    line.classList.toggle("blamed", line.dataset.blamed.split(" ").includes(choice));
  const first = root.querySelector(".blamed");
  const listing = first?.closest(".listing");
  if (listing) listing.scrollTop = first.offsetTop - listing.clientHeight / 2;
}
