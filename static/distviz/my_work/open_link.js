// The server's page /open/: shows what a link from an interactive site holds, and opens
// it on a click.

import { moment } from "../lib/format.js";
import { html, render, useState } from "../lib/html.js";
import { ask } from "../lib/rest.js";
import { useResult } from "../lib/results.js";
import { t } from "../lib/text.js";
import { createRuns } from "./linked_runs.js";

const PENDING = "distviz-pending-link";
const EXAMPLE = "https://…/run.html#run=…";
const PROGRAM = /#(code=|run=maelstrom\.)/;
const TYPING_MS = 200;
const STAGE_PARAMETERS = ["t", "tab", "why", "flag", "speed", "play"];

export function start(root) {
  const place = root.querySelector("[data-form]");
  const show = () => {
    // Signing in and switching the language drop the fragment.
    if (parsed(location.href)) tabStorage((storage) => storage.setItem(PENDING, location.href));
    const given = parsed(location.href)
      ? location.href
      : (tabStorage((storage) => storage.getItem(PENDING)) ?? "");
    if (place) render(html`<${Form} key=${given} given=${given} />`, place);
  };
  addEventListener("hashchange", show);
  show();
}

/**
 * {link, search} of a pasted URL, which is never requested; null if it holds no run.
 * Mail programs insert line breaks.
 */
function parsed(text) {
  const [address, fragment] = text.replace(/\s/g, "").split("#");
  const parameters = new URLSearchParams(`${fragment ?? ""}&${address.split("?")[1] ?? ""}`);
  const link = parameters.get("run")?.match(/^[\w.-]*[\w-]/)?.[0];
  const search = String(
    new URLSearchParams([...parameters].filter(([name]) => STAGE_PARAMETERS.includes(name))),
  );
  return link ? { link, search: search && `?${search}` } : null;
}

function Form({ given }) {
  const [text, setText] = useState(given);
  const [failure, setFailure] = useState(null);
  const [status, setStatus] = useState("");
  const isProgram = PROGRAM.test(text);
  const { link, search } = (!isProgram && parsed(text)) || {};
  const check = (signal) => ask("POST", "/open/preview/", { link }, { signal });
  const checked = useResult(link, link ? check : null, { delay_ms: TYPING_MS });
  const preview = !checked.isOutdated && checked.value;
  const error = failure && failure.link === link ? failure.message : checked.error?.message;
  const open = async (event) => {
    event.preventDefault();
    setStatus(t("Opening…"));
    try {
      const { url } = await createRuns(link, "", (reason) =>
        setStatus(t("Waiting to continue. {reason}", { reason })),
      );
      tabStorage((storage) => storage.removeItem(PENDING));
      location.replace(url + search);
    } catch ({ message }) {
      setFailure({ link, message });
      setStatus("");
    }
  };
  const problem =
    text.trim() && !link
      ? isProgram
        ? t(
            "This link is to a program, which a server does not run. Choose “Download run.json” in the editor, and import that file under My work.",
          )
        : t("This link holds no run. Copy the link from the Share menu: it contains “#run=”.")
      : error;
  return html`<form class="panel stack" onSubmit=${open}>
    <div class="field">
      <label for="link">${t("Link to the run")}</label>
      <input
        class="input"
        id="link"
        value=${text}
        placeholder=${EXAMPLE}
        autocomplete="off"
        spellcheck=${false}
        readonly=${Boolean(status)}
        onInput=${({ target }) => setText(target.value)}
        onFocus=${({ target }) => target.select()}
      />
    </div>
    ${preview && html`<${Preview} ...${preview} />`}
    ${problem && html`<p class="note error" role="alert">${problem}</p>`}
    <div class="row">
      <button class="button primary" disabled=${!preview || Boolean(status)}>
        ${t("Open on this server")}
      </button>
      <span class="quiet-text small" role="status">${status}</span>
    </div>
  </form>`;
}

function Preview({ title, seed, duration_ns, lanes, actions, notice }) {
  const facts = [
    [t("Duration"), [moment(duration_ns, duration_ns)]],
    [t("Seed"), [seed]],
    [t("Lanes"), lanes],
    [t("Actions"), actions],
  ];
  return html`
    <h2>${title}</h2>
    <dl>
      ${facts.map(
        ([name, values]) =>
          values.length > 0 &&
          html`<dt>${name}</dt>${values.map((value) => html`<dd>${value}</dd>`)}`,
      )}
    </dl>
    ${notice && html`<p class="note warning">${notice}</p>`}
  `;
}

function tabStorage(use) {
  try {
    return use(sessionStorage);
  } catch {
    return null; // then cookies are blocked too, and nobody can sign in
  }
}
