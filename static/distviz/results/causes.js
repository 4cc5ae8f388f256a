// "Causes": the alternatives that were simulated for a run with a problem
// (simulator/studies/causes/verdict.py). Each opens its comparison.

import { html, useEffect, useState } from "../lib/html.js";
import { Refusal, ask, backend } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { pageOf } from "../sharing/link.js";
import { unbroken } from "./report.js";
import { LaneName } from "./report_lanes.js";

const PROBLEMS = ["violation", "failure", "warning"];
const NOT_OFFERED = 409;

/** By the stage, then by URL: Results is rendered again whenever its tab is opened. */
const received = new WeakMap();

/**
 * Whether there can be causes to ask for.
 * A saved file has none, and in a challenge they would give away the solution.
 */
export function mayHaveCauses(desk, report) {
  const isOffered = !desk.reader && !desk.file && !desk.challenge && !desk.system.recorded;
  return isOffered && report.findings.some(({ severity }) => PROBLEMS.includes(severity));
}

/** source: {run: id} or {comparison: id}. names: the lanes, as `lanesOfReport` gives them. */
export function CausesCard({ desk, source, names }) {
  const id = source.comparison ?? source.run;
  const url = `/api/${source.comparison ? "comparisons" : "runs"}/${id}/causes/`;
  // A page that came with its report has not needed the engine yet, and that is a large download.
  const [attempt, setAttempt] = useState(backend.local && desk.reports.given[id] ? 0 : 1);
  const { causes, error } = useCauses(desk, url, attempt);
  if (error?.status === NOT_OFFERED || (causes && isEmpty(causes))) return null;
  const again = () => setAttempt(attempt + 1);
  return html`<section class="report-card causes" aria-label=${t("Causes")}>
    <h3>
      ${t("Causes")}
      ${
        causes &&
        source.comparison &&
        html`<span style=${{ color: names[causes.lane].colour }}>
          <${LaneName} lane=${names[causes.lane]} />
        </span>`
      }
    </h3>
    ${
      causes
        ? html`<${Found} desk=${desk} causes=${causes} />`
        : html`<${Pending} isAsked=${attempt > 0} error=${error} start=${again} />`
    }
  </section>`;
}

function isEmpty({ causes, notes, others, untried }) {
  return [causes, notes, others, untried].every((list) => list.length === 0);
}

/**
 * {causes}, {error} or {}. Nothing is requested while `attempt` is 0.
 * Leaving the tab cancels the request, and with it the server's job.
 */
function useCauses(desk, url, attempt) {
  if (!received.has(desk)) received.set(desk, new Map());
  const known = received.get(desk);
  const [state, setState] = useState({ causes: known.get(url) });
  useEffect(() => {
    if (!attempt || known.has(url)) return undefined;
    const request = new AbortController();
    setState({});
    ask("GET", url, undefined, { signal: request.signal }).then(
      (causes) => {
        known.set(url, causes);
        setState({ causes });
      },
      (error) => {
        if (error instanceof Refusal) setState({ error });
        else if (error.name !== "AbortError") throw error;
      },
    );
    return () => request.abort();
  }, [url, attempt]);
  return state;
}

function Pending({ isAsked, error, start }) {
  if (isAsked && !error)
    return html`<p role="status">${t("Simulating alternatives with the same seed…")}</p>`;
  const text = error
    ? t("The causes could not be loaded: {reason}", { reason: error.message })
    : t("Simulate this run again without each fault, and with single mechanisms changed.");
  return html`<div class="causes-row">
    <p role=${error ? "alert" : undefined}>${text}</p>
    <button type="button" class="button small" onClick=${start}>
      ${error ? t("Try again") : t("Find the causes")}
    </button>
  </div>`;
}

function Found({ desk, causes: { causes, notes, others, untried, basis, lane } }) {
  const [isBusy, setBusy] = useState(false);
  const compare = async (key) => {
    setBusy(true);
    try {
      const created = await ask(
        "POST",
        `/api/runs/${desk.lanes.peek()[lane].run.id}/causes/compare/`,
        { key },
      );
      location.assign(pageOf(null, created.id, "?tab=results"));
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      desk.toast(error.message, { bad: true });
    } finally {
      setBusy(false);
    }
  };
  const list = (rows, kind) =>
    rows.length > 0 &&
    html`<ul class=${`causes-${kind}`}>
      ${rows.map(
        ({ key, title, sentence }) => html`<li key=${key} class="causes-row">
          <${Sentence} title=${title} sentence=${sentence} />
          ${
            desk.who?.may_create &&
            html`<button
              type="button"
              class="report-link"
              disabled=${isBusy}
              aria-label=${t("Compare: {change}", { change: title })}
              onClick=${() => compare(key)}
            >
              ${t("Compare")}
            </button>`
          }
        </li>`,
      )}
    </ul>`;
  return html`
    ${list(causes, "found")}
    ${list(notes, "notes")}
    ${[basis, ...untried].map(
      (text) => text && html`<p key=${text} class="causes-basis">${unbroken(text)}</p>`,
    )}
    ${
      others.length > 0 &&
      html`<details>
        <summary>${t("Changes that did not help")}</summary>
        ${list(others, "notes")}
      </details>`
    }
  `;
}

function Sentence({ title, sentence }) {
  if (!sentence.startsWith(title)) return html`<span>${unbroken(sentence)}</span>`;
  return html`<span><b>${unbroken(title)}</b>${unbroken(sentence.slice(title.length))}</span>`;
}
