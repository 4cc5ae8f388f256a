// The story panel beside the picture: the beats, the text of the current one, and
// navigation buttons.

import { moment } from "../lib/format.js";
import { html, useState } from "../lib/html.js";
import { t } from "../lib/text.js";
import { Original } from "../sharing/reader_tools.js";
import { possible, perform } from "./call_to_action.js";
import { NextStep } from "./next_step.js";
import { lanesBefore } from "../stage/branching.js";
import { Linked } from "../stage/concepts.js";

export function StoryPanel({ desk, acting }) {
  const { story } = desk;
  if (!story.beats.length)
    return story.concept && html`<div class="story"><${NextStep} story=${story} /></div>`;
  const beats = story.applicable.value;
  const current = story.current.value;
  const diverged = beats.length < story.beats.length && !beats.at(-1)?.taken;
  // An action after the last beat leaves the story whole, but may outdate its text.
  const dated =
    diverged ||
    (!story.added.value.length &&
      desk.lanes.value[0].run.journal.length > 0 &&
      !beats.at(-1)?.taken);
  const absent = desk.end_ns < desk.duration_ns && beats.find(({ at_ns }) => at_ns > desk.end_ns);
  const intro = current < 0 && !diverged && opening(desk.scenario?.text ?? "");
  return html`<section class="story" aria-label=${t("What is happening")}>
    <h2>
      ${t("What is happening")}
      ${
        current >= 0 &&
        html`
          ${" "}<span class="story-count">
            ${t("{number} of {count}", {
              number: beats[current].number,
              count: story.beats.length,
            })}
          </span>
        `
      }
    </h2>
    ${intro && html`<p class="story-intro">${intro}</p>`}
    <ol aria-live="polite" aria-relevant="additions">
      ${beats.map(
        (beat, index) => html`<li
          key=${index}
          aria-current=${index === current ? "step" : undefined}
        >
          <button
            type="button"
            class="story-title"
            disabled=${beat.at_ns > desk.end_ns}
            onClick=${() => story.show(index)}
          >
            <span class="story-number">${beat.number}</span>
            ${beat.title}
          </button>
          ${
            index === current &&
            html`<p>
              ${
                dated &&
                html`<b>${t("At {time}:", { time: moment(beat.at_ns, desk.duration_ns) })}</b> `
              }
              ${
                beat.lane !== undefined &&
                html`<b>${t("In “{title}”:", desk.lanes.value[beat.lane])}</b> `
              }
              <${Linked} desk=${desk} text=${beat.text} />
            </p>`
          }
        </li>`,
      )}
    </ol>
    ${
      absent &&
      html`<p class="story-own">
        ${t("The run stopped at {time}, before beat {number}.", {
          time: moment(desk.end_ns, desk.duration_ns),
          number: absent.number,
        })}
      </p>`
    }
    ${
      diverged &&
      html`<p class="story-own">
        ${t("After the action, this branch no longer follows the story.")}
      </p>`
    }
    <${Steps}
      desk=${desk}
      acting=${acting}
      story=${story}
      beats=${beats}
      current=${current}
      diverged=${diverged}
    />
    <${NextStep} story=${story} />
  </section>`;
}

/** The first sentences of `text` that fit the panel. */
function opening(text) {
  return text.match(/^.{1,72}[。？！]|^.{1,160}[.?!](?!\S)/s)?.[0] ?? text;
}

function Steps({ desk, acting, story, beats, current, diverged }) {
  const turn = beats[current]?.turn;
  const last = current === beats.length - 1;
  const hasParent = !desk.readOnly && (desk.lanes.value[0].run.parent || lanesBefore(desk));
  const next = () =>
    last && diverged && hasParent
      ? html`<button key="original" type="button" class="button" onClick=${() => acting.toParent()}>
          ${t("Back to the original story")}
        </button>`
      : html`<button
          key="next"
          type="button"
          class="button primary"
          disabled=${last || beats[current + 1].at_ns > desk.end_ns}
          onClick=${() => story.next()}
        >
          ${story.until.value === null ? t("Next") : t("Skip")} ▸
        </button>`;
  return html`<div class="story-steps">
    <button
      type="button"
      class="button"
      disabled=${current < 1}
      aria-label=${t("Previous beat")}
      onClick=${() => story.back()}
    >
      ‹
    </button>
    ${
      turn && possible(desk, turn)
        ? html`<${CallToAction} key="turn" desk=${desk} acting=${acting} beat=${beats[current]} />`
        : turn && desk.readOnly
          ? html`<${Original}
              key="turn"
              desk=${desk}
              look="primary"
              words=${t("Try it in distviz")}
            />`
          : next()
    }
  </div>`;
}

/** The button of the last beat. Once its action has been applied, it becomes Undo. */
function CallToAction({ desk, acting, beat }) {
  const [busy, setBusy] = useState(false);
  const press = async () => {
    setBusy(true);
    try {
      await perform(desk, acting, beat);
    } catch (error) {
      if (error.field === undefined) throw error;
      desk.toast(error.message, { bad: true });
    } finally {
      setBusy(false);
    }
  };
  if (beat.done)
    return html`<button type="button" class="button" onClick=${() => acting.toParent()}>
      ${t("Undo")}
    </button>`;
  return html`<button
    type="button"
    class="button primary"
    disabled=${busy || Boolean(desk.acting.value)}
    onClick=${press}
  >
    ${beat.turn.label}
  </button>`;
}
