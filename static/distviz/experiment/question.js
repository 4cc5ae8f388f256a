// The page of a question about an architecture: a recovery map, or the answer that the
// inspector shows.

import { html, render, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { ask, askSure } from "../lib/rest.js";
import { useFollowed } from "../lib/results.js";
import { isRunning } from "../lib/study_stream.js";
import { t } from "../lib/text.js";
import { Copy } from "../controls/copy_button.js";
import { Answer, Progress } from "./question_answer.js";
import { follow, QUESTIONS, useOpener } from "./question_api.js";
import { Recovery } from "./recovery.js";

function Page({ first, urls }) {
  const [question, setQuestion] = useFollowed(first, follow);
  const [refusal, setRefusal] = useState("");
  const opener = useOpener();
  const url = `${QUESTIONS}${question.id}/`;
  const experiment = `${urls.experiments}${question.id}/`;
  const refused = (error) => {
    if (error.field === undefined) throw error;
    setRefusal(error.message);
  };
  const refresh = () => ask("GET", url).then(setQuestion);
  const cancel = () => ask("POST", `${experiment}cancel/`).then(refresh);
  const share = () =>
    askSure("PATCH", experiment, { visibility: "unlisted" }).then(refresh).catch(refused);
  const component = question.component ?? (question.map?.fault ? "" : question.map?.component);
  async function askAgain(changes) {
    if (isRunning(question) && question.mine) await cancel().catch(refused);
    await opener.open(QUESTIONS, {
      like: question.id,
      question: "recovery",
      component,
      mitigation: question.map.mitigation,
      ...changes,
    });
  }
  return html`
    <header class="question-head">
      ${
        history.length > 1 &&
        html`<button
          type="button"
          class="button quiet icon question-back"
          aria-label=${t("Back")}
          onClick=${() => history.back()}
        >
          ${icon("down")}
        </button>`
      }
      <h1>${question.heading}</h1>
      <span class="quiet-text">${t("experiment on {title}", { title: question.title })}</span>
      ${
        question.map &&
        html`<${Choices}
          map=${question.map}
          component=${component}
          disabled=${opener.busy}
          change=${askAgain}
        />`
      }
      <span class="row question-tools">
        ${
          isRunning(question) &&
          question.mine &&
          html`<button type="button" class="button" onClick=${() => cancel().catch(refused)}>
            ${t("Cancel")}
          </button>`
        }
        <a class="button" href=${`${url}results.csv`} download>${t("Download CSV")}</a>
        ${
          question.visibility === "private"
            ? question.mine &&
              html`<button type="button" class="button" onClick=${share}>
                ${icon("link")}
                ${t("Share")}
              </button>`
            : html`<${Copy} text=${() => location.href} label=${t("Copy link")} />`
        }
      </span>
    </header>
    ${
      (refusal || opener.error) &&
      html`<p class="note warning" role="alert">${refusal || opener.error}</p>`
    }
    ${
      question.map
        ? html`<${Recovery} question=${question} url=${url} opener=${opener} />`
        : html`<section class="panel question-reply" role="status">
            ${
              question.answer &&
              html`<${Answer} question=${question} apply=${() => opener.open(`${url}apply/`)} />`
            }
            <${Progress} question=${question} />
          </section>`
    }
  `;
}

/** Another choice starts a new map. */
function Choices({ map, component, disabled, change }) {
  const titles = { retry_budget: t("Retry budget"), load_shedding: t("Load shedding") };
  return html`
    <label>
      ${t("Disturb")}${" "}
      <select
        name="component"
        value=${component}
        disabled=${disabled}
        onChange=${(event) => change({ component: event.target.value })}
      >
        ${map.fault && html`<option value="">${map.fault}</option>`}
        ${map.components.map((name) => html`<option value=${name}>${name}</option>`)}
      </select>
    </label>
    ${
      map.mitigations.length > 1 &&
      html`<label>
        ${t("Mitigation")}${" "}
        <select
          name="mitigation"
          value=${map.mitigation}
          disabled=${disabled}
          onChange=${(event) => change({ mitigation: event.target.value })}
        >
          ${map.mitigations.map((key) => html`<option value=${key}>${titles[key]}</option>`)}
        </select>
      </label>`
    }
  `;
}

export function start(root, data) {
  const place = root.querySelector("#question");
  place.replaceChildren();
  render(html`<${Page} first=${data.question} urls=${data.urls} />`, place);
}
