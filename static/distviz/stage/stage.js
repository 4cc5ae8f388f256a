// The stage: one lane for a Run, two to four for a Comparison, under one cursor and one selection.

import { effect, html, render, signal, useEffect } from "../lib/html.js";
import { listen } from "../lib/keys.js";
import { urlSeconds } from "../lib/format.js";
import { markOutdated } from "../lib/outdated.js";
import { backend } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { setRewordedSentences } from "../inspector/values.js";
import { setFieldLabels } from "../marks/field_labels.js";
import { speedOf } from "../trace/clock.js";
import { Acting, addressOf, onlooker } from "./branching.js";
import { keyTable, views } from "./commands.js";
import { Desk } from "./stage_state.js";
import { Feeder } from "./segment_loader.js";
import { Guard } from "../controls/error_boundary.js";
import { Inspector } from "../inspector/inspector.js";
import { Lane } from "./lane.js";
import { LazyModule } from "../controls/lazy.js";
import { Lesson } from "../lesson/lesson.js";
import { LessonStrip } from "../lesson/strip.js";
import { startLoop } from "./animation_loop.js";
import { Menu } from "./action_menu.js";
import { Palette } from "./command_palette.js";
import { Progress } from "./run_progress.js";
import { pageAt, pageOf, tabParameter } from "../sharing/link.js";
import { ShareDialog } from "../sharing/share_tools.js";
import { Story } from "../story/story.js";
import { StoryPanel } from "../story/panel.js";
import { Toasts } from "./toast.js";
import { Tools } from "./header_tools.js";
import { Trail } from "./breadcrumbs.js";
import { Transport } from "./transport.js";
import { VerdictStrip } from "./verdict_strip.js";

const ADDRESS_MS = 700;
const SHEET_MS = 350;
const WIDE = "(min-width: 1100px)";

const Charts = new LazyModule(() => import("../results/charts.js")).component("Charts");
const Results = new LazyModule(() => import("../results/summary.js")).component("Results");
const ChallengePanel = new LazyModule(() => import("../challenge/panel.js")).component("ChallengePanel");
const Log = new LazyModule(() => import("./event_log.js")).component("Log");
const Help = new LazyModule(() => import("./help.js")).component("Help");
const LessonDialog = new LazyModule(() => import("../lesson/dialog.js")).component("LessonDialog");

/** Build the stage in `root` from the page's data (see simulator/web/pages.py, stage.html); `kernel`: see adapters.js. */
export function start(root, data, kernel) {
  setFieldLabels(kernel.fieldLabels?.());
  setRewordedSentences(data.reworded);
  const desk = new Desk(kernel.prepare?.(data) ?? data, kernel);
  desk.inspecting = signal(matchMedia(WIDE).matches);
  desk.concepts = data.concepts;
  desk.moreControls = signal(false); // on a small screen: see style/stage_small.css
  desk.story = new Story(desk, data.beats ?? [], data);
  const asked = data.asked ?? new URLSearchParams(location.search);
  if (views(desk).some(({ key }) => key === asked.get("tab"))) desk.tab.value = asked.get("tab");
  const heard = {
    run: (run) => {
      if (desk.begunAnew(run)) return location.reload();
      desk.news(run);
      acting.news(run);
      desk.workbench?.news(run);
      desk.lesson?.run(run);
    },
    branch: (message) => acting.branched(message),
    error: (message) => desk.lesson?.refused(message) || acting.refused(message),
    open: () => desk.lesson?.open(),
    lesson: (message) => desk.lesson?.receive(message),
    stored: () => {
      desk.findPace();
      acting.stored();
      desk.workbench?.stored();
      desk.lesson?.stored();
    },
  };
  const feeder = data.feed?.(heard) ?? new Feeder(data.socket, heard);
  const acting = desk.local?.attach(desk) ?? (desk.readOnly ? onlooker(desk) : new Acting(desk, feeder));
  Object.assign(desk, { feed: feeder, connection: feeder.connection, lesson: desk.reader || backend.local ? null : new Lesson(desk, acting, feeder) });
  giveAddresses(desk, data.address);
  data.onStart?.(desk, acting);
  const pictures = [];
  root.textContent = "";
  desk.lanes.peek().forEach(({ run, store }, index) => run.id && feeder.watch(run.id, store, data.first?.[index])); // what is missing travels meanwhile
  kernel.attach?.(desk, acting, pictures);
  render(html`<${Stage} desk=${desk} acting=${acting} pictures=${pictures} />`, root);
  startLoop(desk, pictures, feeder);
  listen(document, () => keyTable(desk, acting));
  if (!data.inline) keepAddress(desk);
  titleFollows(desk);
  const calm = matchMedia("(prefers-reduced-motion: reduce)").matches;
  const why = asked.get("why");
  if (why !== null && /^\d+$/.test(why)) desk.explain({ event: Number(why), at_ns: data.t_ns ?? 0 });
  const flag = asked.get("flag");
  if (flag !== null && /^\d+$/.test(flag)) kernel.anomalies?.openAsked(desk, Number(flag));
  if (asked.has("speed")) desk.setSpeed(speedOf(asked.get("speed")));
  if ((data.t_ns === null || asked.has("play")) && !calm) desk.play();
  desk.lesson?.resume(asked.get("follow"));
}

/** What leads to a moment of what is shown; `own(t_ns, more)`: the same as a URL where the stage lies in a file. */
function giveAddresses(desk, own) {
  const of = (t_ns, more) => new URL(addressOf(desk.lanes.peek(), desk.comparison.peek(), t_ns, more), location.href);
  desk.address = () => {
    const why = desk.why.peek()?.event ?? null;
    return (own ?? of)(desk.cursor.peek(), { ...(why !== null && { why }), ...tabParameter(desk) });
  };
  desk.linkTo = (t_ns, more) => (own ? own(t_ns, more).href : pageOf(desk.lanes.peek()[0].run.id, null, `?${new URLSearchParams({ t: urlSeconds(t_ns), ...more })}`));
}

/** The address bar always links to the moment shown; written seldom: browsers allow few writes. */
function keepAddress(desk) {
  let timer = null;
  effect(() => {
    desk.cursor.value;
    desk.why.value;
    desk.tab.value;
    desk.lanes.value;
    timer ??= setTimeout(() => {
      timer = null;
      const address = desk.address();
      if (desk.story.concept?.key) address.searchParams.set("concept", desk.story.concept.key);
      if (pageAt(address) === pageAt(location)) history.replaceState({}, "", address); // else one has just gone back
    }, ADDRESS_MS);
  });
}

function titleFollows(desk) {
  effect(() => {
    const title = desk.comparison.value?.title || desk.lanes.value[0].run.title;
    document.title = `${title} · distviz`;
  });
}

/** The panels that a system may replace. */
function panelsOf({ kernel }) {
  return { Trail, VerdictStrip, Lane, Inspector, ...kernel.panels };
}

function Stage({ desk, acting, pictures }) {
  const { inspecting } = desk;
  const lanes = desk.lanes.value;
  const panels = panelsOf(desk);
  const hasCursor = desk.tab.value !== "results"; // the results cover the whole run
  // On a narrow screen the inspector is a sheet that comes up for what was selected.
  useEffect(() => {
    let timer = null;
    return effect(() => {
      clearTimeout(timer);
      // Not at once: the second tap of a double tap must still find the node.
      const own = desk.selection.value !== desk.lesson?.pointed || desk.why.value; // what a teacher points at hides no phone's picture
      if (desk.selection.value && own && !matchMedia(WIDE).matches) timer = setTimeout(() => (inspecting.value = true), SHEET_MS);
    });
  }, []);
  return html`<div class=${`stage ${desk.readOnly ? "only-shows" : ""}`} data-lanes=${lanes.length} data-blank=${desk.blank ? "" : null}
    data-more=${desk.moreControls.value ? "" : null}>
    <header class="stage-head">
      <${panels.Trail} desk=${desk} acting=${acting} />
      <${Tabs} desk=${desk} />
      <${Progress} runs=${lanes.map(({ run }) => run)} />
      <${Tools} desk=${desk} acting=${acting} />
    </header>
    ${desk.lesson && html`<${LessonStrip} desk=${desk} />`}
    ${desk.local && html`<${desk.local.Strip} desk=${desk} />`}
    <div class="stage-body">
      <div class="stage-main">
        ${hasCursor && html`<${panels.VerdictStrip} desk=${desk} acting=${acting} />`}
        <${Views} desk=${desk} acting=${acting} pictures=${pictures} />
      </div>
      ${hasCursor && html`<${StoryPanel} desk=${desk} acting=${acting} />`}
      ${desk.challenge && html`<${Guard} View=${ChallengePanel} given=${{ desk }} title=${desk.challenge.title} />`}
      ${hasCursor && html`<${panels.Inspector} desk=${desk} acting=${acting} open=${inspecting} />`}
    </div>
    ${hasCursor && html`<${Transport} desk=${desk} acting=${acting} />`}
    <${Menu} desk=${desk} acting=${acting} />
    <${Palette} desk=${desk} acting=${acting} />
    ${desk.dialog.value === "help" && html`<${Guard} View=${Help} given=${{ desk, acting }} title=${t("Help")} />`}
    ${desk.lesson?.state.value?.role === "leads" && html`<${Guard} View=${LessonDialog} given=${{ desk }} title=${t("Follow me")} />`}
    <${ShareDialog} desk=${desk} />
    <${Toasts} desk=${desk} />
  </div>`;
}

function Tabs({ desk }) {
  const current = desk.tab.value;
  const tabs = views(desk);
  const walk = (event) => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    event.stopPropagation();
    const at = tabs.findIndex(({ key }) => key === current);
    desk.tab.value = tabs[(at + step + tabs.length) % tabs.length].key;
    requestAnimationFrame(() => document.getElementById(`tab-${desk.tab.peek()}`)?.focus());
  };
  return html`<div class="tabs" inert=${desk.blank} role="tablist" aria-label=${t("Views")} onKeyDown=${walk}>
    ${tabs.map(({ key, title }) => html`<button type="button" role="tab" key=${key} id=${`tab-${key}`} aria-controls=${`view-${key}`} aria-selected=${key === current ? "true" : "false"}
      tabindex=${key === current ? "0" : "-1"} onPointerEnter=${() => loadView(desk.kernel, key)} onClick=${() => (desk.tab.value = key)}>${title}</button>`)}
  </div>`;
}

/** Requests all modules of a view at once, so that its nested components do not load one after the other. */
function loadView(kernel, tab) {
  const components = { charts: [Charts], results: [Results, kernel.Outcome] }[tab] ?? [kernel.tabs().find(({ key }) => key === tab)?.View];
  for (const component of components) component?.load?.();
}

/** The topology stays in place when another view is shown, so that its canvases keep their picture. */
function Views({ desk, acting, pictures }) {
  const current = desk.tab.value;
  const lanes = desk.lanes.value;
  const { kernel, system, cursor } = desk;
  const seek = (t_ns) => desk.seek(t_ns);
  const view = (tab, content, attributes = {}) => html`<div class=${`view view-${tab}`} ...${attributes} role="tabpanel" id=${`view-${tab}`} key=${tab} aria-labelledby=${`tab-${tab}`} hidden=${tab !== current}>${content}</div>`;
  const guarded = (View, given) => html`<${Guard} View=${View} given=${given} title=${views(desk).find(({ key }) => key === current).title} />`;
  useEffect(() => loadView(kernel, current), [current]);
  return html`<div class="views">
    ${view("topology", html`<div class="lanes">${lanes.map((_, index) => html`<${panelsOf(desk).Lane} key=${index} desk=${desk} acting=${acting} index=${index} pictures=${pictures} />`)}</div>
      ${kernel.Beside && html`<${kernel.Beside} desk=${desk} />`}`)}
    ${kernel.tabs().map(({ key, View }) => view(key, current === key && guarded(View, { desk, acting })))}
    ${view("charts", current === "charts" && guarded(Charts, { lanes: desk.lanes, cursor, readout: desk.readout, frames: () => desk.frames(), seek, kernel, system }))}
    ${view("results", current === "results" && guarded(Results, { desk }), markOutdated(desk.acting.value !== null))}
    ${view("log", current === "log" && guarded(Log, { desk }))}
  </div>`;
}
