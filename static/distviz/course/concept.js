// A concept's page: its live picture, its question and the learner's progress.

import { ignoreSecondClick } from "../lib/double_click.js";
import { effect, html, render, signal } from "../lib/html.js";
import { setRewordedSentences } from "../inspector/values.js";
import { setFieldLabels } from "../marks/field_labels.js";
import { EmbeddedFeed } from "../sharing/embedded_feed.js";
import { withOwn } from "../stage/adapters.js";
import { startLoop } from "../stage/animation_loop.js";
import { onlooker } from "../stage/branching.js";
import { Desk } from "../stage/stage_state.js";
import { LivePicture } from "./live_picture.js";
import { showCurrentChapter, trackProgress } from "./marks.js";
import { Prediction } from "./prediction.js";
import { Question } from "./question.js";
import { fetchTrace } from "./trace_file.js";

/**
 * The page's entry point for the module of the kernel's stage, of which it uses only the adapter
 * (stage/adapters.js).
 */
export function starter({ adapter }) {
  return { start: (root, data, own) => start(root, data, withOwn(adapter, own)) };
}

function start(root, data, kernel) {
  showCurrentChapter();
  root.addEventListener("click", ignoreSecondClick);
  setFieldLabels(kernel.fieldLabels?.());
  setRewordedSentences(data.reworded);
  const desk = new Desk(data, kernel);
  desk.inspecting = signal(false);
  const prediction = new Prediction(desk, data.question);
  effect(() => root.classList.toggle("revealed", prediction.revealed.value));
  const record = trackProgress(data, (choice) => prediction.restore(choice));
  const pictures = [];
  const load = () => loadTraces(prediction, data, pictures);
  const place = root.querySelector("[data-live]");
  place.textContent = "";
  render(
    html`<${LivePicture}
      prediction=${prediction}
      acting=${onlooker(desk)}
      pictures=${pictures}
      load=${load}
    />`,
    place,
  );
  render(
    html`<${Question} prediction=${prediction} record=${record} />`,
    root.querySelector("[data-question]"),
  );
  load();
}

async function loadTraces(prediction, data, pictures) {
  const { desk } = prediction;
  prediction.picture.value = "loading";
  try {
    const traces = await Promise.all(data.traces.map(fetchTrace));
    const file = {
      page_data: data,
      traces: traces.map((trace) => () => trace),
      explanations: traces.map(() => ({})),
      verdicts: traces.map(() => null),
    };
    desk.feed = new EmbeddedFeed(file, { stored() {}, error() {} });
    await Promise.all(desk.lanes.peek().map(({ run, store }) => desk.feed.watch(run.id, store)));
  } catch (error) {
    prediction.picture.value = error.message;
    return;
  }
  startLoop(desk, pictures, desk.feed);
  prediction.begin();
}
