// The editor on an exercise's page of an interactive site: the code, the settings of a
// test, and Run.

import { saveText } from "../controls/file_transfer.js";
import { NumberBox } from "../lib/number_box.js";
import { copy } from "../lib/clipboard.js";
import { html, render, useLayoutEffect, useRef } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { numberProblem } from "../lib/typed_numbers.js";
import { MAX_FLAGS, followLinks, linkTo } from "./code_link.js";
import { Outcome } from "./outcome.js";
import { TIME_LIMIT_S } from "./tester.js";
import { Workspace } from "./workspace.js";

const SEED = { type: "integer", minimum: 0, maximum: 10 ** 15 - 1 };

export function start(root, exercise) {
  const holder = root.querySelector("#editor");
  const workspace = new Workspace(exercise);
  const show = (name) => {
    workspace.shown.value = name;
    holder.scrollIntoView();
    holder.focus({ preventScroll: true });
  };
  holder.textContent = "";
  render(html`<${Panel} workspace=${workspace} /><${Outcome} workspace=${workspace} />`, holder);
  const openBug = root.querySelector("[data-open-bug]");
  openBug.addEventListener("click", () => show("bug"));
  openBug.disabled = false;
  followLinks(({ program, error = "" }) => {
    if (program) workspace.add("link", program);
    workspace.notice.value = error;
    show(program ? "link" : "draft");
  });
}

function Panel({ workspace }) {
  const { file, shown, isSaved } = workspace;
  const code = useRef();
  useLayoutEffect(() => code.current.replaceChildren(file.editor.element), [file]);
  const keys = { outdent: t("Outdent"), indent: t("Indent"), undo: t("Undo") };
  return html`<div class="editor-panel">
    <${Toolbar} workspace=${workspace} />
    <p class="editor-notice" role="status">${workspace.notice.value || null}</p>
    ${
      shown.value !== "draft" &&
      html`<div class=${`editor-origin is-${shown.value}`}>
        <p>
          ${
            shown.value === "bug"
              ? t(
                  "This node has one planted bug. Run it, and try to fix it. Changes here are not saved.",
                )
              : t(
                  "This code came with the link. It runs only when you choose Run, without access to the network or your stored work. Changes here are not saved.",
                )
          }
        </p>
        <button
          type="button"
          class="button small"
          onClick=${() => workspace.replaceDraft(file.program.value)}
        >
          ${t("Use as my code")}
        </button>
      </div>`
    }
    <div class="editor-code" ref=${code}></div>
    <div class="editor-hints">
      <span id="editor-keys">
        ${t("Tab indents. Esc and then Tab leaves the editor. Ctrl+Enter or ⌘+Enter runs.")}
      </span>
      <span class="editor-touch">
        ${Object.entries(keys).map(
          ([key, title]) => html`<button
            type="button"
            class="button small"
            key=${key}
            onClick=${() => file.editor.press(key)}
          >
            ${title}
          </button>`,
        )}
      </span>
      ${
        shown.value === "draft" &&
        isSaved.value !== null &&
        (isSaved.value
          ? html`<span>${t("Saved in this browser")}</span>`
          : html`<span class="field-error" role="alert">
              ${t("This browser cannot save your code. Download it to keep it.")}
            </span>`)
      }
    </div>
    <${Settings} workspace=${workspace} />
  </div>`;
}

function Toolbar({ workspace }) {
  const { file, files, shown } = workspace;
  const titles = { draft: t("My code"), bug: t("Planted bug"), link: t("From the link") };
  const share = async () => {
    // with the seed that gave the verdict
    const program = workspace.isTested ? file.outcome.value.program : file.program.value;
    workspace.notice.value = await linkTo(location.pathname, program).then(
      (link) => copy(link, t("A link to this code and its settings has been copied.")),
      (error) => error.message,
    );
  };
  return html`<div class="editor-toolbar">
    <div class="switch" role="group" aria-label=${t("Program")}>
      ${Object.keys(files.value).map(
        (name) => html`<button
          type="button"
          key=${name}
          aria-current=${name === shown.value ? "true" : null}
          onClick=${() => (shown.value = name)}
        >
          ${titles[name]}
        </button>`,
      )}
    </div>
    <div>
      ${
        shown.value === "draft" &&
        html`<button
          type="button"
          class="button small quiet"
          onClick=${() => workspace.replaceDraft()}
        >
          ${icon("undo")}
          ${t("Reset")}
        </button>`
      }
      <button
        type="button"
        class="button small quiet"
        onClick=${() => saveText("node.py", file.editor.source, "text/x-python")}
      >
        ${icon("save")}
        ${t("Download node.py")}
      </button>
      <button type="button" class="button small quiet" onClick=${share}>
        ${icon("link")}
        ${t("Share")}
      </button>
    </div>
  </div>`;
}

function Settings({ workspace }) {
  const {
    tester,
    exercise: { tests },
  } = workspace;
  const { test, seed, flags } = workspace.file.program.value;
  const progress = tester.progress.value;
  const submit = (event) => {
    event.preventDefault();
    workspace.run();
  };
  const stop = (event) => {
    event.preventDefault(); // the button may be Run again before the click is over
    tester.stop();
  };
  const setSeed = (value) => workspace.change({ seed: numberProblem(SEED, value) ? null : value });
  return html`<form class="editor-settings" onSubmit=${submit} autocomplete="off">
    <button
      type=${progress ? "button" : "submit"}
      class=${`button editor-run ${progress ? "" : "primary"}`}
      onClick=${progress && stop}
    >
      ${icon(progress ? "stop" : "play")}
      ${progress ? t("Stop") : t("Run the test")}
    </button>
    ${
      tests.length > 1 &&
      html`<div class="field">
        <label for="editor-test">${t("Test")}</label>
        <select
          id="editor-test"
          class="select"
          value=${test}
          onChange=${({ target }) => workspace.change({ test: Number(target.value) })}
        >
          ${tests.map(
            ({ title }, index) =>
              html`<option key=${index} value=${index}>${title || t("Correctness")}</option>`,
          )}
        </select>
      </div>`
    }
    <div class="field editor-seed">
      <label for="editor-seed">${t("Seed")}</label>
      <${NumberBox}
        id="editor-seed"
        placeholder=${t("random")}
        node=${SEED}
        value=${seed}
        change=${setSeed}
      />
    </div>
    <div class="field">
      <label for="editor-flags">${t("Additional flags")}</label>
      <input
        id="editor-flags"
        class="input"
        maxlength=${MAX_FLAGS}
        autocapitalize="off"
        spellcheck=${false}
        value=${flags}
        placeholder=${t("for example {flags}", {
          flags: tests[test].flags.includes("--nemesis ") ? "--nemesis none" : "--nemesis kill",
        })}
        onInput=${({ target }) => workspace.change({ flags: target.value })}
      />
    </div>
    ${
      progress
        ? html`<${Progress} ...${progress} />`
        : html`<p class="editor-flags" translate="no">
            ${tests[test].flags.split(/ (?=--)/).map((flag) => html`<span>${flag}</span>${" "}`)}
          </p>`
    }
  </form>`;
}

function Progress({ step, share }) {
  const [title, done] = {
    starting: [t("Starting Python…"), 0],
    running: [t("Running the workload…"), 0.05 + 0.35 * share],
    repeating: [t("Running it again, to check that it repeats…"), 0.4 + 0.35 * share],
    checking: [t("Checking the history…"), 0.8],
  }[step];
  return html`<div class="editor-progress" data-step=${step}>
    <span role="status">${title}</span>
    <progress class="progress" aria-label=${title} value=${done}></progress>
    <span>${t("Time limit: {seconds} s", { seconds: TIME_LIMIT_S })}</span>
  </div>`;
}
