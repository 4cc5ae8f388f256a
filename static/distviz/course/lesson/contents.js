// A lesson's navigation: the step being read, the count of finished steps, and the disclosure on
// narrow screens.

import { t } from "../../lib/text.js";

const READING_LINE = 0.35; // of the window's height

export function startContents(nav, sections) {
  const toggle = nav.querySelector(".contents-toggle");
  const isOpen = () => toggle.getAttribute("aria-expanded") === "true";
  const setOpen = (open) => toggle.setAttribute("aria-expanded", open);
  toggle.addEventListener("click", () => {
    setOpen(!isOpen());
    nav.querySelector("#contents_list").scrollTop = nav.querySelector(".current").offsetTop - 60;
  });
  document.addEventListener("click", ({ target }) => toggle.contains(target) || setOpen(false));
  nav.addEventListener(
    "focusout",
    ({ relatedTarget }) => relatedTarget && !nav.contains(relatedTarget) && setOpen(false),
  );
  nav.addEventListener("keydown", ({ key }) => {
    if (key !== "Escape" || !isOpen()) return;
    setOpen(false);
    toggle.focus();
  });
  addEventListener("scroll", () => markCurrent(nav, sections), { passive: true });
  markCurrent(nav, sections);
}

/** Counts the ticks that marks.js has set. */
export function countSteps(nav) {
  const [done, total] = [".done", "[data-lesson-step]"].map(
    (which) => nav.querySelectorAll(`.contents-step${which}`).length,
  );
  for (const counter of nav.querySelectorAll("[data-steps-done]"))
    counter.textContent = t("{done} of {total}", { done, total });
}

function markCurrent(nav, sections) {
  const current =
    sections.findLast(
      (section) => section.getBoundingClientRect().top <= READING_LINE * innerHeight,
    ) ?? sections[0];
  if (current.classList.contains("current")) return;
  for (const section of sections) section.classList.toggle("current", section === current);
  nav.querySelector("[aria-current=step]")?.removeAttribute("aria-current");
  nav.querySelector(`[href="#${current.id}"]`).setAttribute("aria-current", "step");
  nav.querySelector("[data-current-step]").textContent = current.querySelector("h2 a").textContent;
}
