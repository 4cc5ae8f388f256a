// Computes the stress test in the URL's fragment, on an interactive site's stress.html. `run` is
// the link of a run or comparison, and `stress` the request; see
// simulator/browser_engine/studies/links.py. Without a request, the page starts the default one.

import { html, render } from "../lib/html.js";
import { Refusal, ask } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { mount } from "../stress/page.js";
import { linkedId, useEngine } from "./backend.js";
import { keepFragment } from "./fragment.js";
import { restoreResults } from "./stress_results.js";
import { STRESS_TESTS, createTransport } from "./stress_transport.js";

export async function start(root) {
  const place = root.querySelector("#stress");
  const reload = () => root.isConnected && location.reload();
  let shownLink = readLink();
  const show = (test) => {
    shownLink = readLink();
    document.title = `${test.stress.title} · distviz`;
    mount(place, test, createTransport(place, show));
  };
  keepFragment();
  addEventListener("hashchange", () => readLink() !== shownLink && reload());
  if (!linkedId())
    return showRefusal(
      place,
      t("This link is incomplete or damaged. Check that all of it was copied."),
    );
  afterRetry(useEngine(linkedId().split(".")[0]), reload);
  try {
    show(await restoreResults(await openLinked()));
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    showRefusal(place, error.message);
  }
}

/** Calls `action` when an engine that has failed is ready again, after Retry in its notice. */
function afterRetry({ listeners }, action) {
  let hasFailed = false;
  listeners.add(({ is }) => {
    hasFailed ||= is === "failed";
    if (hasFailed && is === "ready") action();
  });
}

function readRequest() {
  return new URLSearchParams(location.hash.slice(1)).get("stress")?.match(/^[\w-]*/)[0] ?? null;
}

/** The part of the fragment that names the stress test. The rest is the view. */
function readLink() {
  return `${linkedId()}.${readRequest() ?? ""}`;
}

async function openLinked() {
  if (readRequest() !== null) return ask("GET", `${STRESS_TESTS}${readLink()}/`);
  const test = await ask("POST", STRESS_TESTS, { run: linkedId() });
  history.replaceState(history.state, "", test.url);
  return test;
}

function showRefusal(place, message) {
  place.replaceChildren();
  render(
    html`<div class="stack">
      <h1>${t("This stress test cannot be opened")}</h1>
      <p class="note warning" role="alert">${message}</p>
      <p><a class="button" href="home.html#stress-test">${t("Start a new stress test")}</a></p>
    </div>`,
    place,
  );
}
