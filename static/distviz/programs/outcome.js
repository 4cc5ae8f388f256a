// What a test in the editor gave: the report, the way to its stage, and the program's output.

import { saveText } from "../controls/file_transfer.js";
import { number } from "../lib/format.js";
import { html, useLayoutEffect, useRef, useState } from "../lib/html.js";
import { markOutdated } from "../lib/outdated.js";
import { ask } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { Findings, Tables, VerdictCard } from "../results/report.js";

const FRAME = /^(.*)(File "node\.py", line (\d{1,6}))(.*)$/;
const NOT_COMPILED = /^(Syntax|Indentation|Tab)Error\b/;

export function Outcome({ workspace }) {
  const {
    file: { editor, outcome },
    tester,
  } = workspace;
  const isRunning = Boolean(tester.progress.value);
  const { result, failure, output } = isRunning
    ? { output: tester.output.value }
    : (outcome.value ?? {});
  const hasRun = result && !NOT_COMPILED.test(result.error?.message ?? "");
  const summary = useRef();
  useLayoutEffect(() => {
    if ((result || failure) && document.activeElement.matches(".editor-run"))
      summary.current.scrollIntoView({ block: "nearest" });
  }, [result, failure]);
  const isOutdated = Boolean(result || failure) && !workspace.isTested;
  return html`<div class="report editor-outcome" ...${markOutdated(isOutdated)}>
    ${
      isOutdated &&
      html`<p class="note not-outdated" role="status">
        ${t("The code or its settings have changed since this test.")}
      </p>`
    }
    <div class="exercise-part" aria-live="polite" ref=${summary}>
      ${failure && html`<p class="note warning editor-failure">${failure}</p>`}
      ${
        result?.error &&
        html`<p class="note error editor-error">
          <button type="button" class="link-button" onClick=${() => editor.goTo(result.error.line)}>
            ${t("Line {line}", result.error)}
          </button>${" "}
          <samp>${result.error.message}</samp>
        </p>`
      }
      ${
        hasRun &&
        html`
          <${VerdictCard} report=${result.report} />
          <${NextSteps} workspace=${workspace} ...${outcome.value} />
        `
      }
    </div>
    ${output?.lines.length > 0 && html`<${Output} ...${output} editor=${editor} />`}
    ${
      hasRun &&
      html`<${Findings} report=${result.report} /><${Tables} tables=${result.report.tables} />`
    }
  </div>`;
}

function NextSteps({ workspace, program, result }) {
  const { run, violation, request, isKept, printed } = result;
  const [failure, setFailure] = useState("");
  const query = violation
    ? `?${new URLSearchParams({ t: violation.at_ns / 1e9, why: violation.event })}`
    : "";
  const download = () =>
    ask("POST", "/api/programs/export/", request).then(
      (exported) => saveText("run.json", JSON.stringify(exported), "application/json"),
      (error) => setFailure(error.message),
    );
  return html`<div class="editor-next">
    ${
      isKept &&
      html`<a
        class=${`button ${violation?.has_counterexample ? "primary" : ""}`}
        href=${`run.html${query}#run=${run}`}
        target="_blank"
      >
        ${violation?.has_counterexample ? t("See the counterexample") : t("See the run")}
        <span aria-hidden="true">↗</span>
      </a>`
    }
    <button type="button" class="button" onClick=${download}>${t("Download run.json")}</button>
    ${
      workspace.file.program.value.seed === null &&
      html`<button
        type="button"
        class="button"
        onClick=${() => workspace.change({ seed: program.seed })}
      >
        ${t("Keep seed {seed}", program)}
      </button>`
    }
    <ul class="exercise-note">
      <li>
        ${t(
          "Only seed {seed} was tested. A hunt over many seeds, and tests with real processes, need an installed distviz.",
          program,
        )}
      </li>
      ${
        result.report.outcome === "yes" &&
        html`<li>
          ${t(
            "Both runs shared one interpreter, so a dependence on the order of a set of strings would go unnoticed.",
          )}
        </li>`
      }
      ${
        workspace.exercise.tests.length > 1 &&
        html`<li>${t("Only the selected test of this exercise was run.")}</li>`
      }
      ${
        program.flags.trim() &&
        html`<li>${t("These flags changed the exercise's test: {flags}", program)}</li>`
      }
      ${
        printed &&
        html`<li>
          ${t(
            "Here, print() writes to the log. An installed distviz reserves standard output for messages and would fail this test, so use node.log() there.",
          )}
        </li>`
      }
      ${
        !isKept &&
        html`<li>
          ${t(
            "This browser cannot store the recording, which the stage needs. An installed distviz can open run.json.",
          )}
        </li>`
      }
      ${failure && html`<li class="field-error">${failure}</li>`}
    </ul>
  </div>`;
}

/** A traceback's frames in the program lead to their lines. */
function Output({ lines, total, editor }) {
  const box = useRef();
  useLayoutEffect(() => void (box.current.scrollTop = box.current.scrollHeight), [lines]);
  const linked = (line) => {
    const [, before, frame, at, after] = line.match(FRAME) ?? [];
    return frame
      ? html`
          ${before}
          <button type="button" class="link-button" onClick=${() => editor.goTo(Number(at))}>
            ${frame}
          </button>
          ${after}
        `
      : line;
  };
  return html`<div class="report-card editor-output">
    <h3>${t("Program output")}</h3>
    ${
      total > lines.length &&
      html`<p>
        ${t("The last {count} of {total} lines.", { count: lines.length, total: number(total) })}
      </p>`
    }
    <pre ref=${box} tabindex="0" role="group" aria-label=${t("Program output")} translate="no">
      ${lines.map((line) => html`<div>${linked(line)}</div>`)}
    </pre>
  </div>`;
}
