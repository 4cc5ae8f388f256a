// A history of somebody's own system: choose a file, see which consistency models it keeps, and where it breaks them.

import { html, render, useMemo, useState } from "../lib/html.js";
import { number } from "../lib/format.js";
import { markOutdated } from "../lib/outdated.js";
import { upload } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { Busy, Refusal, useTask } from "../controls/progress_button.js";
import { useDrop } from "../controls/file_drop.js";
import { VerdictCard } from "../results/report.js";
import { History } from "./history.js";
import { Isolation } from "./isolation.js";
import { JudgedDesk } from "./judge_state.js";
import { transactionExample } from "./transaction_example.js";
import { SIGNS } from "./verdict_table.js";

const NOTHING_SAID = { object: "", initial: "" };

function Judge({ data }) {
  const [input, setInput] = useState({ file: null, said: NOTHING_SAID });
  const [judged, setJudged] = useState(null); // {input, result}
  const [wrong, setWrong] = useState(null);
  const [task, start] = useTask({ latestWins: true });
  const choose = (file, said = NOTHING_SAID) => {
    if (!file) return;
    const chosen = { file, said };
    setInput(chosen);
    setWrong(null);
    start(t("Checking {name}", { name: file.name }), async (tools) => {
      if (file.size > data.bytes_at_most) return setWrong(t("{name} is too large to check: the limit is {size} MB.", { name: file.name, size: number(data.bytes_at_most / 2 ** 20) }));
      const form = new FormData();
      form.append("file", file);
      for (const [name, value] of Object.entries(said)) if (value !== "") form.append(name, value);
      try {
        setJudged({ input: chosen, result: await upload(data.urls.judge, form, tools) });
      } catch (error) {
        if (error.status === undefined) throw error;
        setWrong(error.message);
      }
    });
  };
  const isShown = judged?.input.file === input.file; // with other settings it stays, so that they can be corrected
  return html`<div class="stack">
    <${Drop} choose=${choose} file=${input.file} may=${data.who.may_create} small=${isShown} />
    <${Refusal} text=${wrong} />
    <${Busy} task=${task} />
    ${isShown && html`<${Judged} key=${judged.input} ...${judged.result} isOutdated=${judged.input !== input} said=${input.said} say=${(said) => choose(input.file, said)} />`}
  </div>`;
}

function Judged({ histories, report, isOutdated, said, say }) {
  const [place, setPlace] = useState(0);
  const history = histories[place];
  const desk = useMemo(() => new JudgedDesk(history), [history]);
  return html`<div class="stack judged" ...${markOutdated(isOutdated)}>
    ${histories.length > 1 && html`<label class="judged-choice"><span>${report.headline}</span>
      <select class="select" onChange=${(event) => setPlace(Number(event.target.value))}>${histories.map((one, number_) => html`<option key=${number_} value=${number_} selected=${number_ === place}>${optionWords(one, number_)}</option>`)}</select></label>`}
    <div role="status"><${VerdictCard} report=${history.report} /></div>
    ${!history.timed && html`<p class="quiet-text small">${t("The file has no timestamps, so entries are drawn one millisecond apart.")}</p>`}
    ${history.isolation ? html`<${Isolation} key=${`isolation-${place}`} history=${history} marked=${desk.state.marked} />`
      : html`<${Said} history=${history} said=${said} say=${say} />`}
    <${History} key=${place} desk=${desk} />
  </div>`;
}

/** What a file does not say by itself: what its operations are done to, and what was there at first. */
function Said({ history, said, say }) {
  const objects = objectWords();
  const initial = (event) => event.target.value !== said.initial && say({ ...said, initial: event.target.value });
  return html`<div class="row judged-said not-outdated" role="group" aria-label=${t("Settings not given in the file")}>
    <label><span>${t("Data type")}</span>
      <select class="select" onChange=${(event) => say({ ...said, object: event.target.value })}>${Object.entries(objects).map(([key, words]) => html`<option key=${key} value=${key} selected=${key === (said.object || history.object)}>${words}</option>`)}</select></label>
    ${!["lock", "log"].includes(history.object) && html`<label><span>${t("Initial value")}</span>
      <input class="input" value=${said.initial} placeholder=${history.object === "register" ? JSON.stringify(history.initial) : ""} onChange=${initial} /></label>`}
  </div>`;
}

function objectWords() {
  return {
    register: t("Register"), text: t("Append-only string"), lock: t("Lock"), set: t("Set"), counter: t("Counter"),
    queue: t("FIFO queue"), "unordered-queue": t("Unordered queue"), log: t("Partitioned log"),
  };
}

function optionWords({ name, verdict, report }, place) {
  return `${SIGNS[verdict]} ${name || t("History {number}", { number: number(place + 1) })}: ${report.headline}`;
}

function Drop({ choose, file, may, small }) {
  const { over, zone, pick } = useDrop(choose);
  if (!may) return html`<p class="note">${t("Sign in to check a history.")} <a href="/accounts/login/?next=/judge/">${t("Sign in")}</a></p>`;
  return html`<div class="drop ${over ? "over" : ""} ${small ? "compact" : ""}" ...${zone}>
    <strong>${file ? file.name : t("Drop a history here")}</strong>
    <div class="row"><label class="button ${file ? "" : "primary"}">${file ? t("Choose another file") : t("Choose a file")}
      <input class="visually-hidden" type="file" id="file" accept=".edn,.json,.jsonl,.ndjson,.txt,.log,.zip,.gz,.tgz,.tar,.bz2,.xz" onChange=${pick} /></label>
      <button type="button" class="button" onClick=${() => choose(example())}>${t("Show an example")}</button>
      <button type="button" class="button" onClick=${() => choose(transactionExample())}>${t("Show a transaction example")}</button></div>
    ${!small && html`<p class="quiet-text small">${t("Accepted formats: Jepsen's history.edn, history.txt or jepsen.log; an archive of a Jepsen store directory; a Jepsen history as JSON; a distviz run export; or a file with one event per line. The file is processed on this server and is not stored.")}</p>`}
  </div>`;
}

/** A stale read while the network is cut, as Jepsen would write it down. */
function example() {
  const entry = (time_ms, type, process, f, value) => JSON.stringify({ type, process, f, value, key: process === "nemesis" ? undefined : "x", time: time_ms * 1e6 });
  const lines = [
    entry(0, "invoke", 0, "write", 1), entry(12, "ok", 0, "write", 1), entry(15, "invoke", 1, "read", null), entry(24, "ok", 1, "read", 1), entry(30, "info", "nemesis", "start-partition", null),
    entry(36, "invoke", 0, "write", 2), entry(52, "ok", 0, "write", 2), entry(56, "invoke", 2, "read", null), entry(66, "ok", 2, "read", 2), entry(58, "invoke", 3, "write", 3),
    entry(72, "invoke", 1, "read", null), entry(82, "ok", 1, "read", 1), entry(84, "info", 3, "write", 3), entry(90, "info", "nemesis", "stop-partition", null),
    entry(96, "invoke", 1, "read", null), entry(108, "ok", 1, "read", 2), entry(104, "invoke", 2, "cas", [1, 4]), entry(114, "fail", 2, "cas", [1, 4]), entry(118, "invoke", 0, "read", null), entry(126, "ok", 0, "read", 2),
  ];
  const sorted = lines.map((line) => [JSON.parse(line).time, line]).sort(([a], [b]) => a - b).map(([, line]) => line);
  return new File([sorted.join("\n")], t("example.jsonl"), { lastModified: 0 });
}

export function start(root, data) {
  render(html`<${Judge} data=${data} />`, root.querySelector("#judge"));
}
