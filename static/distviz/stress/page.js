// The page of a stress test.
// It renders a StressResult (simulator/studies/stress/verdict/model.py) and decides nothing.

import { Guard } from "../controls/error_boundary.js";
import { LazyModule } from "../controls/lazy.js";
import { html, render, useRef, useState } from "../lib/html.js";
import { markOutdated } from "../lib/outdated.js";
import { useFollowed } from "../lib/results.js";
import { isRunning } from "../lib/study_stream.js";
import { t } from "../lib/text.js";
import { ApplicationCard } from "./application.js";
import { CellPanel } from "./cell_panel.js";
import { Head } from "./head.js";
import { useFacts, useRequests } from "./page_state.js";
import { ShareDialog } from "./share_dialog.js";
import { TableCard } from "./table.js";
import { TrafficCard } from "./traffic.js";
import { server } from "./transport.js";
import { Notes, Verdict } from "./verdict.js";
import { encodeView, findCell, useView } from "./view.js";

const editors = new LazyModule(() => import("./editors.js"));
const Editor = editors.component("Editor");

function Page({ first, transport, mayCreate }) {
  const [test, show] = useFollowed(first, transport.follow);
  const [view, changeView] = useView();
  const [dialog, setDialog] = useState("");
  const requests = useRequests();
  const panel = useRef(null);
  const { stress } = test;
  const facts = useFacts(stress);
  const selected =
    findCell(stress, view.row, view.test) ?? (stress.focus && findCell(stress, ...stress.focus));
  const colourOf = (key) => test.colours?.[key] && `var(${test.colours[key]})`;
  const startAgain = (change, options = {}) =>
    transport.startAgain(
      test,
      { ...stress.request, ...change },
      {
        view: encodeView({ measure: view.measure, rows: view.rows, from: view.from }),
        ...options,
      },
    );
  const actions = listActions({ test, show, view, transport, requests, startAgain, mayCreate });
  const close = () => setDialog("");
  const hasTable = stress.tests.length > 0 || !stress.report;
  return html`
    <${Head}
      result=${stress}
      open=${setDialog}
      preload=${Editor.load}
      requests=${requests}
      hasFaults=${hasTable}
      from=${view.from}
      document=${test.document}
      tabs=${
        actions.findFix && {
          current: "stress",
          other: test.counterpart,
          openOther: () => actions.findFix("tabs"),
        }
      }
    />
    <div class="stress-cards" ...${markOutdated(facts.isEdited)}>
      <${Verdict} test=${test} colourOf=${colourOf} actions=${actions} />
      <${ApplicationCard} application=${stress.application} label=${t("Run again")} ...${{ facts, actions }} />
      <${TrafficCard} result=${stress} label=${t("Run again")} ...${{ facts, actions }} document=${test.document} />
      ${
        hasTable &&
        html`
          <${TableCard}
            ...${{ stress, view, changeView, selected, colourOf, actions }}
            isRunning=${isRunning(test)}
            reveal=${() => reveal(panel.current)}
          />
          <${CellPanel}
            ...${{ stress, selected, colourOf, actions }}
            isRunning=${isRunning(test)}
            element=${panel}
          />
        `
      }
      ${stress.report && html`<${Notes} report=${stress.report} />`}
    </div>
    ${
      dialog === "share" &&
      html`<${ShareDialog}
        ...${{ test, transport, show, close, requests }}
        texts=${describeSharing()}
        formats=${["html", "csv", "json"]}
      />`
    }
    ${
      dialog &&
      dialog !== "share" &&
      html`<${Guard}
        key=${dialog}
        View=${Editor}
        title=${t("Configure")}
        given=${{
          name: dialog,
          test,
          result: stress,
          transport,
          startAgain,
          close,
        }}
      />`
    }
  `;
}

/** What the cards can do. An action that this reader or this transport lacks is false. */
function listActions({ test, show, view, transport, requests, startAgain, mayCreate }) {
  const { attempt } = requests;
  const { request, more } = test.stress;
  const hasSearch = Boolean(transport.openCounterpart && (mayCreate || test.counterpart));
  const hasPoolPages = Boolean(transport.openPool && mayCreate);
  return {
    ...requests,
    findFix:
      hasSearch &&
      ((place) => attempt(place, () => transport.openCounterpart(test, {}, { from: view.from }))),
    openPool:
      hasPoolPages && ((key) => attempt("pool", () => transport.openPool(test, request, key))),
    stateTraffic:
      mayCreate && ((traffic, place = "traffic") => attempt(place, () => startAgain({ traffic }))),
    needsInstallation: !transport.openCounterpart,
    cancel: () => attempt("verdict", async () => show(await transport.cancel(test))),
    accept: (change) => attempt("verdict", () => startAgain(change)),
    computeMore: () =>
      attempt("more", () =>
        startAgain(more.change, { view: encodeView({ ...view, rows: "all" }) }),
      ),
    watch: (place, { row, column }) =>
      attempt(place, () => transport.watch(test, row.key, column.key)),
  };
}

function describeSharing() {
  return {
    ifPrivate: t("This stress test is private."),
    ifShared: t("Anyone with the link can see this stress test and its scenario."),
    ifRunning: t("Downloads are available when the stress test has finished."),
  };
}

/** Scrolls to the panel where it is below the table, once it shows the new cell. */
function reveal(panel) {
  const isBelow = panel.offsetLeft === panel.previousElementSibling.offsetLeft;
  if (isBelow) requestAnimationFrame(() => panel.scrollIntoView({ block: "nearest" }));
}

/** Shows the stress test `test` in the element `place`. transport: see transport.js. */
export function mount(place, test, transport, mayCreate = true) {
  render(null, place);
  place.replaceChildren();
  render(html`<${Page} first=${test} transport=${transport} mayCreate=${mayCreate} />`, place);
}

export function start(root, data) {
  mount(root.querySelector("#stress"), data.stress_test, server, data.who.may_create);
}
