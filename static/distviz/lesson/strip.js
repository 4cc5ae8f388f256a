// The bar above the stage during a lesson: connection state or follower count, and buttons to
// rejoin or leave.

import { html } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { followerCountText, formatCode } from "./code.js";

export function LessonStrip({ desk }) {
  const state = desk.lesson.state.value;
  const shown = state !== null && (state.role === "follows" || state.lesson !== "");
  const [tone, text] = !shown
    ? ["", ""]
    : state.role === "leads"
      ? [state.error ? "warning" : "live", state.error]
      : followerStatus(state);
  // A screen reader announces changes only in a live region that already exists.
  return html`
    <p class="visually-hidden" role="status">${text}</p>
    ${
      shown &&
      html`<div
        class=${`lesson-strip ${tone}`}
        role="group"
        aria-label=${state.role === "leads" ? t("Your presentation") : t("The presentation you are following")}
      >
        <span class="lesson-sign" aria-hidden="true"></span>
        ${
          state.role === "leads"
            ? html`<${LeaderControls} desk=${desk} state=${state} />`
            : html`
                <p aria-hidden="true">${text}</p>
                <${FollowerControls} desk=${desk} state=${state} />
              `
        }
      </div>`
    }
  `;
}

function LeaderControls({ desk, state: { lesson, followers, error, elsewhere } }) {
  return html`
    <p><b>${followerCountText(followers)}</b> <span aria-hidden="true">${error}</span></p>
    ${
      elsewhere &&
      html`<button type="button" class="button small" onClick=${() => desk.lesson.take()}>
        ${t("Lead from this window")}
      </button>`
    }
    <button
      type="button"
      class="button small lesson-code"
      title=${t("Show the link")}
      aria-label=${t("Show the link (presentation code {code})", { code: formatCode(lesson) })}
      onClick=${() => (desk.dialog.value = "lesson")}
    >
      ${formatCode(lesson)}
    </button>
    <button
      type="button"
      class="button small"
      aria-label=${t("End the presentation")}
      onClick=${() => desk.lesson.dismiss()}
    >
      ${t("End")}
    </button>
  `;
}

function FollowerControls({ desk, state: { state, alone } }) {
  const label = state === "over" ? t("Close") : t("Leave the presentation");
  return html`
    ${
      alone &&
      state !== "over" &&
      html`<button
        type="button"
        class="button primary small"
        onClick=${() => desk.lesson.end.back()}
      >
        ${t("Rejoin the teacher")}
      </button>`
    }
    <button
      type="button"
      class="button quiet icon small"
      aria-label=${label}
      title=${label}
      onClick=${() => desk.lesson.finish()}
    >
      ${icon("close")}
    </button>
  `;
}

/** [tone, sentence] for a follower. */
function followerStatus({ state, alone }) {
  if (state === "over")
    return ["", t("The presentation has ended. You can now explore on your own.")];
  if (alone) return ["", t("You are exploring on your own.")];
  return {
    joining: ["", t("Joining the presentation…")],
    led: ["live", t("You are following your teacher.")],
    away: ["warning", t("Your teacher is currently away.")],
    silent: [
      "warning",
      t("No updates from your teacher at the moment. The presentation will resume automatically."),
    ],
    lost: ["warning", t("Connection lost. You will rejoin your teacher as soon as you reconnect.")],
  }[state];
}
