// Shows the code of a shared link on an exercise's page that has no editor, as on a server.
// Nothing runs it.

import { saveText } from "../controls/file_transfer.js";
import { html, render } from "../lib/html.js";
import { t } from "../lib/text.js";
import { followLinks } from "./code_link.js";

export function start(root) {
  const holder = Object.assign(document.createElement("section"), {
    className: "exercise-check linked-code",
  });
  const tests = [...root.querySelectorAll(".exercise-check")].map(
    (check) => check.querySelector("h3")?.textContent,
  );
  followLinks(({ program, error }) => {
    render(
      program
        ? html`<${LinkedCode} ...${program} tests=${tests} />`
        : html`<p class="note warning" role="alert">${error}</p>`,
      holder,
    );
    root.querySelector("header").after(holder);
    root.scrollIntoView();
  });
}

function LinkedCode({ source, test, seed, flags, tests }) {
  const settings = [
    [t("Test"), tests[test] ?? t("Correctness")],
    [t("Seed"), seed ?? t("random")],
    [t("Additional flags"), flags],
  ];
  return html`
    <h2>${t("From the link")}</h2>
    <p class="note warning">
      ${t(
        "This code came with the link, and this page does not run it. Read it before you run it in the Python kit: there it has full access to your computer.",
      )}
    </p>
    <pre class="listing" tabindex="0" role="group" aria-label=${t("Python code")} translate="no">
      <code>${source}</code>
    </pre>
    <dl class="exercise-targets">
      ${settings.map(
        ([name, value]) => value !== "" && html`<div><dt>${name}</dt><dd>${value}</dd></div>`,
      )}
    </dl>
    <p>
      <button
        type="button"
        class="button"
        onClick=${() => saveText("node.py", source, "text/x-python")}
      >
        ${t("Download node.py")}
      </button>
    </p>
  `;
}
