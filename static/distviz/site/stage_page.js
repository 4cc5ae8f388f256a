// Prepares the data of a stage on which the engine in the browser computes what the reader does.
// See backend.js.

import { openProgress } from "../course/progress.js";
import { effect } from "../lib/html.js";
import { backend } from "../lib/rest.js";
import { EmbeddedFeed } from "../sharing/embedded_feed.js";
import { EngineFeed } from "./feed.js";
import { keepFragment } from "./fragment.js";
import { startSharing } from "./sharing.js";

/**
 * `recording`: what an EmbeddedFeed needs, if the run's trace came with the page.
 * That run keeps the page's address.
 */
export function withEngine(data, recording = null) {
  const asked = new URLSearchParams(location.search);
  const at_s = Number(asked.get("t") ?? NaN);
  const t_ns = Number.isFinite(at_s)
    ? Math.max(0, Math.min(data.runs[0]?.duration_ns ?? 0, Math.round(at_s * 1e9)))
    : (data.t_ns ?? null);
  if (recording) {
    const [{ pathname }, { pageOf }] = [location, backend];
    backend.pageOf = (run, comparison) =>
      !comparison && run === data.runs[0].id ? pathname : pageOf(run, comparison);
  }
  openProgress(null);
  keepFragment();
  let runOf = () => null;
  const onStart = (desk, acting) => {
    runOf = (id) =>
      [
        ...desk.lanes.peek(),
        ...(acting.coming?.lanes ?? []),
        ...(desk.workbench?.runner.comingLanes ?? []),
      ].find(({ run }) => run.id === id)?.run;
    startSharing(desk, data, Boolean(recording));
    effect(() => void ((desk.menu.value?.target || desk.cutting.value) && backend.local.expect()));
    effect(() => void (desk.pictured.value && backend.local.resume()));
  };
  const feed = (handlers) =>
    new EngineFeed(handlers, recording && new EmbeddedFeed(recording, handlers), (id) => runOf(id));
  return { ...data, t_ns, feed, onStart };
}
