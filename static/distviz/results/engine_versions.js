// Reports which engine version computed a run, and compares its results with those of an
// earlier version.

import { html, useState } from "../lib/html.js";
import { ask } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { MeasureTable } from "./measure_table.js";

/**
 * {short, words, tone} about the engine versions and whether they agree; null if only the current
 * engine has computed the run.
 */
export function enginesOf({ older, outdated, engine_version: version }) {
  if (outdated && version.includes("+")) {
    // the suffix is a hash of a custom system's code
    return {
      tone: "plain",
      short: t("older code"),
      words: t(
        "This system's code has changed since the run was computed. Playback shows the original result; branches use the current code.",
      ),
    };
  }
  if (outdated) {
    return {
      tone: "plain",
      short: t("engine {version}", { version }),
      words: t(
        "This run was computed with engine version {version}. Playback shows the original results and digest. A newer engine version is used to compute branches and to export individual requests or messages.",
        { version },
      ),
    };
  }
  if (!older) return null;
  const engines = { older: older.engine_version, version };
  if (!older.digest) {
    return {
      tone: "plain",
      short: t("recomputed"),
      words: t(
        "The parent run was computed with engine version {older}. This branch was recomputed from the start with version {version}, so events before the branch point may differ from the parent's.",
        engines,
      ),
    };
  }
  const both = t(
    "This run was first computed with engine version {older} and has been recomputed from the start with version {version}.",
    engines,
  );
  if (older.same === null) return { tone: "plain", short: t("recomputed"), words: both };
  return older.same
    ? {
        tone: "ok",
        short: t("matches engine {older}", engines),
        words: `${both} ${t("The traces match event for event. The digests differ only because each includes its engine version.")}`,
      }
    : {
        tone: "unknown",
        short: t("differs from engine {older}", engines),
        words: `${both} ${t("The traces differ. The new results supersede the old ones.")}`,
      };
}

/** The engine section of the results, if there is anything to report. */
export function Engines({ run }) {
  const engines = enginesOf(run);
  if (!engines) return null;
  const { older, engine_version: version } = run;
  return html`<section class="results-engines" id="engines" tabindex="-1">
    <h3>${t("Engines")}</h3>
    <p>${engines.words}</p>
    ${run.outdated && run.can_act && html`<${Recompute} run=${run} />`}
    ${
      older?.digest &&
      html`<p class="results-digest">
        <span>${t("Digest from engine {older}", { older: older.engine_version })}</span>${" "}
        <code>${older.digest}</code>
      </p>`
    }
    ${
      older?.measures.length > 0 &&
      html`<${MeasureTable}
        rows=${older.measures}
        caption=${t("Results by engine")}
        before=${t("engine {version}", { version: older.engine_version })}
        after=${t("engine {version}", { version })}
      />`
    }
  </section>`;
}

/** Recomputes a stored run with the current engine. */
function Recompute({ run }) {
  const [failure, setFailure] = useState("");
  const recompute = () =>
    ask("POST", `/api/runs/${run.id}/anew/`).then(
      (created) => location.assign(created.url),
      (error) => setFailure(error.message),
    );
  return html`<p>
    <button type="button" class="button small" onClick=${recompute}>
      ${t("Recompute and compare")}
    </button>
    ${failure && html`<span class="field-error" role="alert">${failure}</span>`}
  </p>`;
}
