// The challenge panel of the stage: goals and their status, hints, and the submission form.

import { html, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { markOutdated } from "../lib/outdated.js";
import { backend } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { HandIn } from "./hand_in.js";
import { useCourseProgress } from "./site_progress.js";
import { useVerdict } from "./verdict.js";
import { Linked } from "../stage/concepts.js";

const WIDE = "(min-width: 1100px)";

export function ChallengePanel({ desk }) {
  return desk.challenge && !desk.comparison.value
    ? html`<${Panel} desk=${desk} challenge=${desk.challenge} />`
    : null;
}

function Panel({ desk, challenge }) {
  const [answer, setAnswer] = useState(challenge.answer);
  const { verdict, refused, isChecking } = useVerdict(desk, challenge, answer);
  const goals = verdict?.findings.filter(({ about }) => about === "goal");
  const met = goals?.filter((goal) => goal.met).length ?? 0;
  const pending = isChecking
    ? t("Checking the goals…")
    : t("Goals are checked when the run finishes.");
  const open = useState(() => matchMedia(WIDE).matches)[0];
  return html`<section
    class=${`story challenge-panel ${verdict?.met ? "solved" : ""}`}
    aria-label=${t("Challenge")}
    ...${markOutdated(Boolean(desk.acting.value))}
  >
    <details open=${open}>
      <summary>
        ${challenge.title}${" "}
        <small>
          ${verdict ? t("{met} of {count} met", { met, count: goals.length }) : pending}
        </small>
      </summary>
      <p class="challenge-text"><${Linked} desk=${desk} text=${challenge.text} /></p>
      <${Findings} challenge=${challenge} verdict=${verdict} />
      ${
        challenge.answers.length > 0 &&
        html`<${Answer} challenge=${challenge} answer=${answer} setAnswer=${setAnswer} />`
      }
      ${!verdict?.met && html`<${Hints} desk=${desk} hints=${challenge.hints} />`}
    </details>
    ${refused && html`<p class="note error" role="alert">${refused}</p>`}
    <div role="status">
      ${
        verdict?.met &&
        html`
          <p class="challenge-won">${icon("check")} ${t("Solved!")}</p>
          <p class="challenge-text">${verdict.lesson}</p>
        `
      }
    </div>
    <${NextSteps} desk=${desk} challenge=${challenge} verdict=${verdict} answer=${answer} />
  </section>`;
}

/**
 * The goals, with their results once the run has been checked, followed by the
 * findings about rules.
 */
function Findings({ challenge, verdict }) {
  const goals = challenge.goals.map((wanted, index) => ({ wanted, ...verdict?.findings[index] }));
  const rules = verdict?.findings.slice(goals.length) ?? [];
  return html`<ul>
    ${goals.map(
      ({ wanted, met, sentence }) => html`<li class=${met ? "met" : ""}>
        <span class="challenge-mark" role="img" aria-label=${met ? t("met") : t("not met")}></span>
        <span>${wanted}${sentence && html`<br /><span class="quiet-text">${sentence}</span>`}</span>
      </li>`,
    )}
    ${rules.map(
      ({ met, sentence }) =>
        html`<li class=${met ? "rule" : "broken"}>
          <span class=${met ? "" : "challenge-mark"}></span>
          <span>${sentence}</span>
        </li>`,
    )}
  </ul>`;
}

function Answer({ challenge, answer, setAnswer }) {
  return html`<div class="field">
    <label for="challenge-answer">${t("Which rule is missing?")}</label>
    <select
      class="select"
      id="challenge-answer"
      value=${answer}
      onChange=${(event) => setAnswer(event.target.value)}
    >
      <option value="">${t("Select a rule")}</option>
      ${challenge.answers.map(
        ({ key, sentence }) =>
          html`<option value=${key} selected=${key === answer}>${sentence}</option>`,
      )}
    </select>
  </div>`;
}

function Hints({ desk, hints }) {
  const [opened, setOpened] = useState(0);
  if (!hints.length) return null;
  return html`<div class="challenge-hints-open" aria-live="polite">
    ${hints
      .slice(0, opened)
      .map((hint) => html`<p class="challenge-hint"><${Linked} desk=${desk} text=${hint} /></p>`)}
    ${
      opened < hints.length &&
      html`<button type="button" class="button small" onClick=${() => setOpened(opened + 1)}>
        ${t("Hint {number} of {count}", { number: opened + 1, count: hints.length })}
      </button>`
    }
  </div>`;
}

/** The available next steps. */
function NextSteps({ desk, challenge, verdict, answer }) {
  const { run } = desk.lanes.value[0];
  const course = useCourseProgress(desk, challenge, verdict?.met);
  if (backend.local && !backend.installation) return null; // a saved file has no other pages
  const optionsUrl =
    challenge.options_url ??
    `${challenge.url}${challenge.url.includes("?") ? "&" : "?"}run=${run.id}`;
  const home = challenge.assignment?.url ?? challenge.list_url ?? "/challenges/";
  const own = challenge.own || run.id !== challenge.run; // a branch made here belongs to the user
  return html`<div class="challenge-do">
    ${
      challenge.assignment &&
      own &&
      verdict &&
      !verdict.untouched &&
      html`<${HandIn}
        key=${run.id}
        desk=${desk}
        challenge=${challenge}
        verdict=${verdict}
        answer=${answer}
      />`
    }
    ${
      challenge.options.length > 0 &&
      !verdict?.met &&
      html`<a class="button small" href=${optionsUrl}>${t("Change the options")}</a>`
    }
    ${
      verdict?.met &&
      html`
        ${course && html`<${CourseLink} course=${course} assignment=${challenge.assignment} />`}
        <a class="button small" href=${home}>${t("More challenges")}</a>
      `
    }
  </div>`;
}

/**
 * Leads to the next chapter or to the course's overview.
 * In an assignment, submitting remains the main step.
 */
function CourseLink({ course, assignment }) {
  return html`<a
    class=${`button small challenge-course ${course.chapter && !assignment ? "primary" : ""}`}
    href=${course.url}
  >
    ${
      course.chapter
        ? t("Next chapter: {title}", { title: course.chapter })
        : t("Back to the course")
    }
  </a>`;
}
