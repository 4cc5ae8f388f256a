// Starts the stage in the page of `distviz maelstrom --open`.
// As in a saved HTML file, the moment is in the URL fragment: #test=2&t=4.5.

import { setConceptUrl } from "../lib/concept_links.js";
import { urlSeconds } from "../lib/format.js";
import { effect, html, render } from "../lib/html.js";
import { t } from "../lib/text.js";
import { LocalFeed } from "./feed.js";
import { LocalTests, runIdOf } from "./tests.js";

setConceptUrl(null); // there is no course beside it

/** `start`: the entry point of the kernel's stage; `own`: the system's module. */
export async function open(start, own) {
  const { language, languages } = globalThis.distvizFile;
  const root = document.getElementById("stage");
  const asked = new URLSearchParams(location.hash.slice(1));
  const feed = new LocalFeed(language);
  const test = await firstTest(
    feed,
    Number(asked.get("test")),
    root.querySelector(".page").appendChild(document.createElement("div")),
  );
  const data = await feed.data(runIdOf(test));
  const [run] = data.runs;
  const at_s = Number(asked.get("t") ?? NaN);
  const t_ns = Number.isFinite(at_s)
    ? Math.max(0, Math.min(run.duration_ns, Math.round(at_s * 1e9)))
    : (run.summary?.breaches?.[0]?.at_ns ?? null);
  const local = new LocalTests(feed, test);
  const address = (at_ns, more) => {
    const lang = new URLSearchParams(location.hash.slice(1)).get("lang");
    // reloading a live page stays live
    const moment = local.following.peek() ? {} : { t: urlSeconds(at_ns) };
    return new URL(
      `#${new URLSearchParams({ ...(lang && { lang }), test: local.test.peek().number, ...moment, ...more })}`,
      location.href,
    );
  };
  const system = test.deterministic ? data.system : withoutMessageFaults(data.system);
  start(
    root,
    { ...data, system, t_ns, asked, address, language, languages, local, feed: () => feed },
    own,
  );
  local.begin(t_ns === null);
  addEventListener("hashchange", () => location.reload());
}

/**
 * Resolves to test `number`, or else the latest, once it can be shown.
 * Until then `place` says why not.
 */
function firstTest(feed, number, place) {
  return new Promise((resolve) => {
    const stop = effect(() => {
      const tests = feed.tests.value;
      const test =
        tests.find((other) => other.number === number && other.view) ??
        tests.findLast(({ view }) => view);
      const text = feed.ended
        ? t("The command has exited.")
        : tests.at(-1)?.error || t("The test is running…");
      render(html`<p class="note" role="status">${text}</p>`, place);
      if (!test) return;
      queueMicrotask(() => stop());
      resolve(test);
    });
  });
}

function withoutMessageFaults(system) {
  const reason = t(
    "In real time, a single message has arrived before a click can reach it. Act on its link instead.",
  );
  const messages = system.actions
    .filter(({ role }) => role === "message")
    .map(({ kind }) => [kind, reason]);
  return { ...system, refuses: { ...system.refuses, ...Object.fromEntries(messages) } };
}
