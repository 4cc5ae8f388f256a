// Submits a run to an assignment. Anonymous users enter a name first.

import { html, useState } from "../lib/html.js";
import { ask } from "../lib/rest.js";
import { t } from "../lib/text.js";

export function HandIn({ desk, challenge, verdict, answer }) {
  const { assignment } = challenge;
  const [name, setName] = useState(assignment.name);
  const [state, setState] = useState({});
  const { run } = desk.lanes.value[0];
  const send = async (event) => {
    event.preventDefault();
    setState({ busy: true });
    try {
      await ask("POST", `/api/assignments/${assignment.id}/hand-ins/`, {
        challenge: challenge.key,
        run: run.id,
        name,
        answer,
      });
      assignment.name = name;
      setState({ done: true });
    } catch (error) {
      if (error.field === undefined) throw error;
      setState({ refused: error.message });
    }
  };
  if (state.done)
    return html`<p role="status">
      <strong>${t("Submitted: {assignment}", { assignment: assignment.title })}</strong>
    </p>`;
  return html`<form class="challenge-do" onSubmit=${send}>
    ${
      !desk.who.signed_in &&
      html`<div class="field">
        <label for="student-name">${t("Your name")}</label>
        <input
          class="input"
          id="student-name"
          autocomplete="name"
          required
          maxlength="80"
          value=${name}
          onInput=${(event) => setName(event.target.value)}
        />
      </div>`
    }
    <button class=${`button ${verdict.met ? "primary" : ""}`} disabled=${Boolean(state.busy)}>
      ${verdict.met ? t("Submit") : t("Submit unsolved")}
    </button>
    ${state.refused && html`<p class="field-error" role="alert">${state.refused}</p>`}
  </form>`;
}
