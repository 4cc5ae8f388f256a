// Mounts the results of an edit without their page. `show` changes the props, and `calls` records.

import { Results } from "../../static/distviz/editor/results/results.js";
import { html, render } from "../../static/distviz/lib/html.js";

const calls = [];
const record =
  (name) =>
  (...values) =>
    calls.push([name, ...values]);

function ask(kind, body, onReply) {
  let isCancelled = false;
  calls.push([kind, body]);
  const finished = fetch(`/${kind}`, { method: "POST", body: JSON.stringify(body) })
    .then((response) => response.json())
    .then(({ replies, error }) => {
      if (isCancelled) return;
      if (error) throw error;
      replies.forEach(onReply);
    });
  return { finished, cancel: () => (isCancelled = true) };
}

const props = {
  result: null,
  selection: null,
  connection: { ask },
  onSelect: (selection) => show({ selection }),
  onShowLine: record("line"),
  onOpenStage: record("stage"),
};

function show(changes) {
  Object.assign(props, changes);
  const fix = { start: record("fix"), cancel: record("cancel"), ...props.fix };
  render(html`<${Results} ...${props} fix=${fix} />`, document.querySelector("main"));
}

Object.assign(globalThis, { calls, show });
