// The stage of MapReduce: its picture, its headline and its results.

import { LazyModule } from "../../controls/lazy.js";
import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { figures, findings } from "./status.js";
import {
  endedOf,
  masterOf,
  parseAttempt,
  runningOf,
  stragglersOf,
  undetectedLosses,
} from "./tasks.js";

export { Picture } from "./picture.js";

const Outcome = new LazyModule(() => import("./results.js")).component("Outcome");

/** The job's progress and its stragglers; see stage/adapters.js. */
export function headline({ nodes, t_ns, gauges }) {
  const master = masterOf(nodes);
  if (!master) return [];
  const { fields } = master;
  const copies = Number.isFinite(gauges.copies) ? gauges.copies : fields.copies;
  const running = runningOf(nodes).filter(({ state }) => state === "up");
  const ended = endedOf(nodes);
  const late = [...stragglersOf(ended, running, t_ns)].filter(
    (attempt) => !ended.some((finished) => finished.attempt === attempt),
  );
  const lost = undetectedLosses(nodes);
  const share = (done, all) => t("{done} of {all}", { done: number(done), all: number(all) });
  return [
    { key: "maps", title: t("maps"), value: share(gauges.maps_done, fields.maps) },
    lost > 0 && {
      key: "lost_outputs",
      title: t("including lost outputs"),
      value: number(lost),
      tone: "warn",
      hint: t(
        "The master counts these map tasks as done until it detects that their output is lost.",
      ),
    },
    { key: "reducers", title: t("reducers"), value: share(gauges.reduces_done, fields.reduces) },
    copies > 0 && { key: "copies", title: t("speculative attempts"), value: number(copies) },
    late.length > 0 &&
      late.length < 4 && {
        key: "late",
        title: t("stragglers"),
        value: late.map((attempt) => parseAttempt(attempt).task).join(t(", ")),
        tone: "warn",
        hint: t(
          "Stragglers: these tasks are taking much longer than the tasks that have already finished.",
        ),
      },
    fields.phase === "done" && { key: "job", title: t("job"), value: t("done") },
    fields.phase === "failed" && { key: "job", title: t("job"), value: t("failed"), tone: "bad" },
    master.state !== "up" && {
      key: "master",
      title: t("master"),
      value: t("none active"),
      tone: "bad",
    },
  ].filter(Boolean);
}

/** See stage/adapters.js. */
export function adapt() {
  return { findings, figures, Outcome, ownTables: ["output"] };
}

export const fieldLabels = () => ({
  ailment: t("fault"),
  how: t("outcome"),
  job: t("job"),
  maps: t("maps"),
  maps_done: t("maps done"),
  outputs: t("outputs"),
  parts: t("output files"),
  reduce: t("reduce"),
  reduces: t("reducers"),
  reduces_done: t("reducers done"),
  slowness: t("slowdown"),
  worker: t("worker"),
});
