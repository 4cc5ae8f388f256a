// The history of a test, which opens with the test's own checks and the counterexample of the
// one that failed.

import { html, useLayoutEffect } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { History as ActorHistory } from "../../history/history.js";
import { stateOf } from "../../spacetime/state.js";
import { checksOf, decidingCheck } from "./phases.js";
import { sentenceText } from "./program_text.js";
import { requestedCheck } from "./status.js";

export function History({ desk }) {
  const state = stateOf(desk);
  const { run } = desk.lanes.value[Math.min(state.lane.value, desk.lanes.value.length - 1)];
  const requested = requestedCheck.value;
  useLayoutEffect(() => {
    if (!run.summary?.output) return;
    const isNew = state.judged.peek()?.run !== run.id;
    if (isNew) showChecks(desk, state, run);
    const check = requested ?? (isNew ? decidingCheck(run) : null);
    if (check?.conflict?.length) mark(state, check, Boolean(requested));
    requestedCheck.value = null;
  }, [run.id, Boolean(run.summary), requested]);
  useLayoutEffect(
    () =>
      state.marked.subscribe((marked) => {
        // the table of verdicts marks only the operations
        const check =
          marked &&
          !marked.excerpts &&
          checksOf(run).find(({ model, conflict }) => conflict && model === marked.key);
        if (check) mark(state, check, true);
      }),
    [run],
  );
  return html`<${ActorHistory} desk=${desk} />`;
}

/** The summary has the checks. Only the dependency cycles of transactions need a request. */
async function showChecks(desk, state, run) {
  const verdicts = checksOf(run).map((check) => ({ ...check, said: sentenceText(check) }));
  const answer = { verdicts, object: "test" };
  state.judged.value = { run: run.id, answer };
  if (
    !run.config.workload.startsWith("txn-") ||
    run.summary.output.valid !== "no" ||
    !desk.feed.judges(run.id)
  )
    return;
  try {
    const { isolation } = await desk.feed.verdicts(run.id, {});
    if (isolation?.length && state.judged.peek()?.run === run.id)
      state.judged.value = { run: run.id, answer: { ...answer, isolation } };
  } catch (error) {
    desk.toast(error.message, { bad: true });
  }
}

/** `zoom`: the chart is to zoom to the operations, and move the cursor to the decisive one. */
function mark(
  state,
  { model, title, conflict, smallest, decisive, spans_ns, excerpts = {} },
  zoom,
) {
  if (zoom) state.desk.pause();
  // a long run loads the part at the cursor
  if (zoom && spans_ns) state.desk.seek(spans_ns.at(-1)[1]);
  state.marked.value = {
    key: model,
    title: smallest
      ? t("{title}: minimal counterexample", { title })
      : t("{title}: counterexample", { title }),
    decisive,
    excerpts,
    zoom,
    places: new Map(conflict.toSorted((a, b) => a - b).map((id, place) => [id, String(place + 1)])),
  };
}
