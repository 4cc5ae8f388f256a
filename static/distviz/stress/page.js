// The page of a stress test. It renders a StressResult (simulator/reports/stress/model.py) and decides nothing.

import { Guard } from "../controls/error_boundary.js";
import { LazyModule } from "../controls/lazy.js";
import { html, render, useEffect, useRef, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { t } from "../lib/text.js";
import { CellPanel } from "./cell_panel.js";
import { ShareDialog } from "./share_dialog.js";
import { TableCard } from "./table.js";
import { isRunning, server } from "./transport.js";
import { Notes, Verdict } from "./verdict.js";
import { encodeView, findCell, useView } from "./view.js";

const editors = new LazyModule(() => import("./editors.js"));
const Editor = editors.component("Editor");
const PENCIL = html`<path d="M3.5 16.5l1-4 9-9 3 3-9 9zM11.5 5.5l3 3" />`;

/** {attempt(place, work), busy, refusal}: one request at a time. `busy` and `refusal.place` name the button that made it. */
function useRequests() {
  const [busy, setBusy] = useState("");
  const [refusal, setRefusal] = useState(null);
  async function attempt(place, work) {
    if (busy) return;
    setBusy(place);
    setRefusal(null);
    try {
      await work();
    } catch (error) {
      if (error.field === undefined) throw error;
      setRefusal({ place, text: error.message });
    } finally {
      setBusy(""); // also after leaving: the browser's Back button may restore this page
    }
  }
  return { attempt, busy, refusalAt: (place) => (refusal?.place === place ? refusal.text : "") };
}

/** [the latest state of the stress test, a function that replaces it]. */
function useFollowed(first, transport) {
  const [test, setTest] = useState(first);
  // A poll that was sent before a cancellation may arrive after it.
  const show = (next) => setTest((now) => (isRunning(next) && !isRunning(now) ? now : next));
  useEffect(() => {
    transport.follow(first, show).catch((error) => {
      if (error.field === undefined) throw error;
      setTest((now) => ({ ...now, state: "failed", error: error.message }));
    });
  }, []);
  return [test, show];
}

function Page({ first, transport }) {
  const [test, show] = useFollowed(first, transport);
  const [view, changeView] = useView();
  const [dialog, setDialog] = useState("");
  const requests = useRequests();
  const panel = useRef(null);
  const { stress } = test;
  const selected = findCell(stress, view.row, view.test) ?? (stress.focus && findCell(stress, ...stress.focus));
  const colourOf = (key) => test.colours?.[key] && `var(${test.colours[key]})`;
  const startAgain = (change, options = {}) => transport.startAgain(test, { ...stress.request, ...change }, {
    view: encodeView({ measure: view.measure, rows: view.rows }), ...options,
  });
  const actions = {
    ...requests,
    cancel: () => requests.attempt("verdict", async () => show(await transport.cancel(test))),
    accept: (change) => requests.attempt("verdict", () => startAgain(change)),
    computeMore: () => requests.attempt("more", () => startAgain(stress.more.change, { view: encodeView({ ...view, rows: "all" }) })),
    watch: (place, { row, column }) => requests.attempt(place, () => transport.watch(test, row.key, column.key)),
  };
  const close = () => setDialog("");
  return html`<${Head} stress=${stress} open=${setDialog} />
    <div class="stress-cards">
      <${Verdict} test=${test} colourOf=${colourOf} actions=${actions} />
      <${TableCard} ...${{ stress, view, changeView, selected, colourOf, actions }} isRunning=${isRunning(test)} reveal=${() => reveal(panel.current)} />
      <${CellPanel} ...${{ stress, selected, colourOf, actions }} isRunning=${isRunning(test)} element=${panel} />
      ${stress.report && html`<${Notes} report=${stress.report} />`}
    </div>
    ${dialog === "share" && html`<${ShareDialog} ...${{ test, transport, show, close }} requests=${requests} />`}
    ${dialog && dialog !== "share" && html`<${Guard} key=${dialog} View=${Editor} title=${t("Configure")}
      given=${{ name: dialog, test, transport, startAgain, close, open: setDialog }} />`}`;
}

/** Scrolls to the panel where it is below the table, once it shows the new cell. */
function reveal(panel) {
  const isBelow = panel.offsetLeft === panel.previousElementSibling.offsetLeft;
  if (isBelow) requestAnimationFrame(() => panel.scrollIntoView({ block: "nearest" }));
}

function Head({ stress, open }) {
  const button = (name, label) => html`<button type="button" class="button" aria-haspopup="dialog" onClick=${() => open(name)}>${label}</button>`;
  return html`<header class="stress-head" onPointerEnter=${Editor.load}>
    <h1>${stress.title}</h1>
    ${stress.slo && html`<button type="button" class="stress-slo" aria-haspopup="dialog" title=${t("Edit the SLO")} onClick=${() => open("slo")}>
      ${stress.slo.text}${icon("pencil", PENCIL)}</button>`}
    <span class="row stress-tools">${button("faults", t("Edit faults"))}${button("settings", t("Configure"))}${button("share", t("Share"))}</span>
  </header>`;
}

/** Shows the stress test `test` in the element `place`. transport: see transport.js. */
export function mount(place, test, transport) {
  render(null, place);
  place.replaceChildren();
  render(html`<${Page} first=${test} transport=${transport} />`, place);
}

export function start(root, data) {
  mount(root.querySelector("#stress"), data.stress_test, server);
}
