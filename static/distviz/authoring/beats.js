// Editor for a scenario's story: up to five beats, the last of which may offer the
// viewer an action.

import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { idOf } from "../controls/fields.js";
import { ActionRow, TimeField, fresh } from "../setup/actions_editor.js";
import { BilingualField, toBilingual, isEmpty, toStoredText } from "./texts.js";

const MAX_BEATS = 5;
const SECOND = 1e9;
const VIEWS = {
  actors: {
    history: t("Open the history"),
    spacetime: t("Open the space-time diagram"),
    results: t("Open the results"),
    hunt: t("Start a hunt"),
  },
  traffic: { results: t("Open the results") },
};

/** Converts a document's beats to their form representation. */
export function beatsToForm(beats = []) {
  return beats.map((beat) => ({
    ...beat,
    title: toBilingual(beat.title),
    text: toBilingual(beat.text),
    ...(beat.turn && { turn: { ...beat.turn, label: toBilingual(beat.turn.label) } }),
  }));
}

/**
 * Converts form beats to their document representation: sorted by time, with the call to action
 * on the last one.
 */
export function beatsToDocument(beats) {
  const turn = beats.find((beat) => beat.turn)?.turn;
  const rows = [...beats]
    .sort((a, b) => a.at_ns - b.at_ns)
    .map(({ turn: _turn, ...beat }) => ({
      ...beat,
      title: toStoredText(beat.title),
      text: toStoredText(beat.text),
    }));
  if (turn && rows.length) rows.at(-1).turn = { ...turn, label: toStoredText(turn.label) };
  return rows;
}

/** Validation errors, [{path, sentence}], for empty texts and for times outside the run. */
export function beatProblems({ beats, duration_s }, ignored = []) {
  return beats.flatMap((beat, index) => {
    if (ignored.includes(beat)) return [];
    const path = `beats.${index}`;
    const empty = [
      ["title", beat.title],
      ["text", beat.text],
      ...(beat.turn ? [["turn.label", beat.turn.label]] : []),
    ]
      .filter(([, text]) => isEmpty(text))
      .map(([key]) => ({ path: `${path}.${key}`, sentence: t("This must not be empty.") }));
    if (beat.turn && beats.slice(index + 1).some(({ turn }) => turn))
      empty.push({
        path: `${path}.turn.label`,
        sentence: t("Only the last beat can have a button."),
      });
    const within =
      typeof beat.at_ns === "number" && beat.at_ns >= 0 && beat.at_ns < duration_s * SECOND;
    return within
      ? empty
      : [
          {
            path: `${path}.at_ns`,
            sentence: t("This must be at least 0 and before the end of the run."),
          },
          ...empty,
        ];
  });
}

/** Appends an empty beat. It takes over the button, which only the last beat may have. */
export function withNewBeat(beats, duration_s) {
  const turn = beats.find((beat) => beat.turn)?.turn;
  return [
    ...beats.map(({ turn: _turn, ...beat }) => beat),
    {
      at_ns: nextBeatTime(beats, duration_s),
      title: toBilingual(""),
      text: toBilingual(""),
      ...(turn && { turn }),
    },
  ];
}

/**
 * `schedule`: {specs, targets}, see setup/adapters.js.
 * `lanes`: the lanes of a comparison that the last beat may offer.
 */
export function BeatsEditor({ form, system, schedule, lanes }) {
  const beats = form.get("beats");
  const setBeats = (next) => form.set("beats", next);
  const add = () => setBeats(withNewBeat(beats, form.get("duration_s")));
  return html`<section class="group wide" data-path="beats" aria-labelledby="beats-title">
    <div class="group-head">
      <h2 id="beats-title">${t("Story")}</h2>
      <button
        type="button"
        class="button small push"
        id=${idOf("beats")}
        onClick=${add}
        disabled=${beats.length >= MAX_BEATS}
      >
        ${icon("plus")}
        ${t("Add a beat")}
      </button>
    </div>
    <p class="field-help">
      ${t(
        "Up to five beats (story steps), shown in order during playback. Watch the run first to make sure that the beats match what happens.",
      )}
    </p>
    ${
      form.errorAt("beats") &&
      html`<p class="field-error" role="alert">${form.errorAt("beats")}</p>`
    }
    <ol class="beat-rows">
      ${beats.map(
        (beat, index) => html`<li key=${index} class="beat-row" data-path=${`beats.${index}`}>
          <${TimeField}
            form=${form}
            path=${`beats.${index}.at_ns`}
            value=${beat.at_ns}
            label=${t("Time of beat {number}", { number: index + 1 })}
          />
          <div class="beat-texts">
            <${BilingualField}
              form=${form}
              path=${`beats.${index}.title`}
              title=${t("Title of beat {number}", { number: index + 1 })}
              most=${40}
            />
            <${BilingualField}
              form=${form}
              path=${`beats.${index}.text`}
              title=${t("Text of beat {number}", { number: index + 1 })}
              most=${400}
              rows=${2}
            />
            ${
              (index === beats.length - 1 || beat.turn) &&
              html`<${CallToAction}
                ...${{ form, system, schedule, lanes, beat }}
                path=${`beats.${index}.turn`}
              />`
            }
          </div>
          <button
            type="button"
            class="button quiet icon"
            onClick=${() => setBeats(beats.filter((other) => other !== beat))}
            aria-label=${t("Remove beat {number}", { number: index + 1 })}
          >
            ${icon("close")}
          </button>
        </li>`,
      )}
    </ol>
  </section>`;
}

function nextBeatTime(beats, duration_s) {
  const last = Math.max(0, ...beats.map(({ at_ns }) => Number(at_ns) || 0));
  return Math.round((last + (Number(duration_s) * SECOND - last) / 4) / 1e8) * 1e8;
}

/** Fields for the call to action of the last beat. */
function CallToAction({ form, system, schedule, lanes, beat, path }) {
  const { turn } = beat;
  const views = VIEWS[system.kernel];
  const kind = !turn ? "" : turn.view ? `view ${turn.view}` : turn.action ? "action" : "compare";
  const offered = turn?.compare ?? lanes;
  const pick = (event) => {
    const choice = event.target.value;
    if (!choice) return form.set(path, undefined);
    const label = turn?.label ?? toBilingual("");
    if (choice === "action")
      return form.set(path, {
        label,
        action: fresh(schedule.specs[0], schedule.targets, beat.at_ns),
      });
    return form.set(
      path,
      choice === "compare" ? { label, compare: offered } : { label, view: choice.slice(5) },
    );
  };
  return html`<div class="turn">
    <div class="field">
      <label for=${idOf(path)}>${t("Next step for the viewer")}</label>
      <select class="select" id=${idOf(path)} value=${kind} onChange=${pick}>
        <option value="" selected=${!kind}>${t("nothing")}</option>
        ${
          schedule.specs.length > 0 &&
          html`<option value="action" selected=${kind === "action"}>
            ${t("Apply an action")}
          </option>`
        }
        ${
          offered.length > 1 &&
          html`<option value="compare" selected=${kind === "compare"}>
            ${t("Compare: {lanes}", {
              lanes: offered
                .map(({ title }) => title[document.documentElement.lang] ?? title.en ?? title)
                .join(t(", ")),
            })}
          </option>`
        }
        ${Object.entries(views).map(
          ([view, title]) =>
            html`<option value=${`view ${view}`} selected=${kind === `view ${view}`}>
              ${title}
            </option>`,
        )}
      </select>
    </div>
    ${
      turn &&
      html`<${BilingualField}
        form=${form}
        path=${`${path}.label`}
        title=${t("Button label")}
        most=${40}
      />`
    }
    ${
      turn?.action &&
      html`<ol class="action-rows">
        <${ActionRow}
          form=${form}
          ...${schedule}
          action=${{ at_ns: beat.at_ns, params: {}, target: "", ...turn.action }}
          index="turn"
          path=${`${path}.action`}
          say=${(title) => t("{title}, viewer's action", { title })}
          remove=${() => form.set(path, undefined)}
        />
      </ol>`
    }
  </div>`;
}
