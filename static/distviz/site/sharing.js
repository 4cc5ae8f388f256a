// What a stage without a server shares and keeps.
// The dialog's section and the storage load on first need.

import { LazyModule } from "../controls/lazy.js";
import { say } from "../controls/page_note.js";
import { effect } from "../lib/html.js";
import { backend } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { copyLink } from "../sharing/link.js";
import { filesFor } from "../sharing/share_tools.js";

const Section = new LazyModule(() => import("./share_section.js")).component("ShareSection");

/**
 * Sets `desk.sharing` for sharing/share_tools.js, and stores the reader's work.
 * `isRecorded`: whether the first run came with the page.
 */
export function startSharing(desk, { runs: [first], link_notice }, isRecorded) {
  if (link_notice) showNotice(link_notice);
  const isProgram = Boolean(first?.recorded);
  desk.sharing = {
    Section,
    isProgram,
    commands: () => commandsOf(desk),
    link: () => linkOf(desk),
    onServer: () => (isProgram ? null : onServer(desk)),
  };
  if (backend.installation && !isProgram) keepWork(desk, first, isRecorded ? first.id : null);
}

/** Unlike a toast, it stays until it is closed. */
function showNotice(text) {
  say(text, "warning");
  const place = document.querySelector("ul.messages");
  const close = Object.assign(document.createElement("button"), {
    className: "link-button",
    textContent: t("Close"),
    onclick: () => place.remove(),
  });
  place.firstChild.append(" ", close);
}

function commandsOf(desk) {
  const [showDialog, server] = [() => (desk.dialog.value = "share"), desk.sharing.onServer()];
  const hint =
    location.protocol === "file:"
      ? t("Opens only on this computer")
      : t("The link holds the whole run");
  return [
    desk.sharing.isProgram
      ? { title: t("Share the program…"), run: showDialog }
      : {
          title: t("Copy a link to this moment"),
          hint: desk.workbench?.hasErrors ? "" : hint,
          shortcut: "Y",
          run: () => copyLink(desk),
        },
    {
      title: t("Link and files…"),
      hint: filesFor(desk).some(({ key }) => key === "interactive")
        ? t("HTML, SVG or GIF")
        : t("SVG or GIF"),
      run: showDialog,
    },
    server && { title: t("Open on the server"), href: server },
  ].filter(Boolean);
}

/**
 * The URL of this moment.
 * Unlike the address of a recorded run's page, it has the run in its fragment.
 */
function linkOf(desk) {
  const url = new URL(desk.address());
  const fragment = new URLSearchParams(url.hash.slice(1));
  fragment.set("run", (desk.comparison.peek() ?? desk.lanes.peek()[0].run).id);
  return new URL(`${backend.installation ? "run.html" : ""}${url.search}#${fragment}`, url);
}

/** The same on the server that the site was exported for, or null. */
function onServer(desk) {
  const server = document.querySelector("meta[name=distviz-server]")?.content;
  const { search, hash } = linkOf(desk);
  return server ? `${server.replace(/\/$/, "")}/open/${search}${hash}` : null;
}

function keepWork(desk, first, recordedId) {
  let loading = null;
  effect(() => {
    const [runs, comparison] = [desk.lanes.value.map(({ run }) => run), desk.comparison.value];
    const isLane = runs[0].comparison && !comparison;
    if (!runs[0].id || runs[0].id === recordedId || isLane)
      return void loading?.then((recorder) => recorder?.leave());
    const { report } = desk.report();
    loading ??= import("./work_recorder.js").then(
      ({ Recorder }) => new Recorder(desk, first),
      () => {
        desk.toast(
          t(
            "Your work is not being saved: a part of this page could not be loaded. Reload the page.",
          ),
          { bad: true },
        );
      },
    );
    loading.then((recorder) => recorder?.record(runs, comparison, report));
  });
}
