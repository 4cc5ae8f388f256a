// The page of a search for a fix.
// It renders a FixResult (simulator/studies/fix/verdict/model.py) and decides nothing.

import { Guard } from "../controls/error_boundary.js";
import { LazyModule } from "../controls/lazy.js";
import { html, render, useRef, useState } from "../lib/html.js";
import { markOutdated } from "../lib/outdated.js";
import { useFollowed } from "../lib/results.js";
import { isRunning } from "../lib/study_stream.js";
import { t } from "../lib/text.js";
import { ApplicationCard } from "../stress/application.js";
import { Head } from "../stress/head.js";
import { useFacts, useRequests } from "../stress/page_state.js";
import { ShareDialog } from "../stress/share_dialog.js";
import { TrafficCard } from "../stress/traffic.js";
import { encodeView, useView } from "../stress/view.js";
import { ChangesCard } from "./changes.js";
import { ConsequencesCard } from "./consequences.js";
import { PatchDialog } from "./patch_dialog.js";
import { findFix, listChoices } from "./rows.js";
import { TableCard } from "./table.js";
import { server } from "./transport.js";
import { Verdict } from "./verdict.js";

const editors = new LazyModule(() => import("./editors.js"));
const Editor = editors.component("Editor");

/** suite: the title and the faults of the corresponding stress test, or null. */
function Page({ first, suite, mayCreate }) {
  const [search, show] = useFollowed(first, server.follow);
  const [view, changeView] = useView();
  const [dialog, setDialog] = useState("");
  const requests = useRequests();
  const result = search.fix;
  const facts = useFacts(result);
  const fix = useChosenFix(result, view.row);
  const { from } = view;
  const startAgain = (change, options) =>
    server.startAgain(
      search,
      { ...result.request, ...change },
      { view: encodeView({ from }), ...options },
    );
  const actions = {
    ...listActions({ search, show, fix, requests, startAgain, mayCreate }),
    open: setDialog,
  };
  const openOther = () =>
    requests.attempt("tabs", () =>
      server.openCounterpart(search, selectShared(result.request), { from }),
    );
  const hasTabs = Boolean(search.counterpart || (mayCreate && suite));
  const withSuite = { ...result, ...suite };
  const close = () => setDialog("");
  return html`
    <${Head}
      result=${withSuite}
      open=${setDialog}
      preload=${Editor.load}
      requests=${requests}
      hasFaults=${Boolean(suite)}
      from=${from}
      document=${search.document}
      tabs=${hasTabs && { current: "fix", other: search.counterpart, openOther }}
    />
    <div
      class=${`stress-cards fix-cards ${result.subject === "pools" ? "has-pools" : "has-setups"}`}
      ...${markOutdated(facts.isEdited)}
    >
      <${Verdict} search=${search} actions=${actions} />
      <${ApplicationCard} application=${result.application} label=${t("Search again")} ...${{ facts, actions }} />
      <${TrafficCard} result=${result} label=${t("Search again")} ...${{ facts, actions }} document=${search.document} />
      ${
        result.tests.length > 0 &&
        html`<${TableCard}
          ...${{ result, fix, view, changeView, actions }}
          isRunning=${isRunning(search)}
        />`
      }
      ${fix && html`<${ChangesCard} ...${{ search, fix, view, changeView, actions }} />`}
      <${ConsequencesCard} ...${{ result, fix, view, changeView, actions }} />
    </div>
    ${
      dialog === "share" &&
      html`<${ShareDialog}
        ...${{ show, close, requests }}
        test=${search}
        transport=${server}
        texts=${describeSharing()}
        formats=${["html", "json"]}
      />`
    }
    ${dialog === "patch" && html`<${PatchDialog} ...${{ search, fix, close }} />`}
    ${
      !["", "share", "patch"].includes(dialog) &&
      html`<${Guard}
        key=${dialog}
        View=${Editor}
        title=${t("Configure")}
        given=${{
          name: dialog,
          test: search,
          result: withSuite,
          transport: server,
          startAgain,
          close,
        }}
      />`
    }
  `;
}

/** What the cards can do. An action that this reader lacks is false. */
function listActions({ search, show, fix, requests, startAgain, mayCreate }) {
  const { attempt } = requests;
  const { request } = search.fix;
  return {
    ...requests,
    mayCreate,
    openPool: mayCreate && ((key) => attempt("pool", () => server.openPool(search, request, key))),
    stateTraffic:
      mayCreate && ((traffic, place = "traffic") => attempt(place, () => startAgain({ traffic }))),
    stop: () => attempt("verdict", async () => show(await server.cancel(search))),
    repeat: () => attempt("verdict", () => startAgain({})),
    lock: (kind) =>
      attempt("changes", () => startAgain({ locks: [...(request.locks ?? []), kind] })),
    adopt: () => attempt("changes", () => server.adopt(search, fix.key)),
    watch: (place, row, test) => attempt(place, () => server.watch(search, row, test)),
  };
}

/** The fix of the selected row. Selecting a cell of the user's setup does not change it. */
function useChosenFix(result, row) {
  const chosen = useRef("");
  if (findFix(result, row)) chosen.current = row;
  return findFix(result, chosen.current) ?? findFix(result, result.best) ?? listChoices(result)[0];
}

/** The fields of a request that a stress test has too. */
function selectShared(request) {
  return Object.fromEntries(
    Object.entries(request).filter(([name]) => name !== "locks" && name !== "allow"),
  );
}

function describeSharing() {
  return {
    ifPrivate: t("This search is private."),
    ifShared: t("Anyone with the link can see this search, its fixes and its scenario."),
    ifRunning: t("Downloads are available when the search has finished."),
  };
}

export function start(root, { search, suite, who }) {
  const place = root.querySelector("#stress");
  place.replaceChildren();
  render(html`<${Page} first=${search} suite=${suite} mayCreate=${who.may_create} />`, place);
}
