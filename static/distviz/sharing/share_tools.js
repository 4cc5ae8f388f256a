// The stage's Share menu and its dialog: link, embed code and files.

import { html, useLayoutEffect, useRef, useState } from "../lib/html.js";
import { icon } from "../lib/icons.js";
import { urlSeconds } from "../lib/format.js";
import { t } from "../lib/text.js";
import { Copy } from "../controls/copy_button.js";
import { Guard } from "../controls/error_boundary.js";
import { headingOf } from "../lib/node_names.js";
import { isGoing } from "../stage/run_progress.js";
import { AUTO } from "../trace/clock.js";
import { open } from "../lib/visit.js";
import { savePage } from "../controls/file_transfer.js";
import {
  apiOf,
  copyLink,
  makePrivate,
  isOwn,
  share,
  setVisibility,
  tabParameter,
  visibilityOf,
} from "./link.js";

/**
 * The file formats in display order: {key, title, about, save(desk), isOffered?(desk), early:
 * available while the run is being computed}. save() resolves to an error message or "".
 */
const FILES = [
  {
    key: "html",
    title: () => t("Save as a single HTML file"),
    about: () => t("Plays offline in any browser, without a server."),
    save: (desk) => savePage(`${apiOf(desk)}file.html`),
    early: false,
    isOffered: (desk) => !desk.sharing,
  },
  {
    key: "interactive",
    title: () => t("Save as an interactive HTML file"),
    about: () => t("Includes the simulator, to inject faults offline. 10 to 20 MB."),
    save: interactive,
    early: false,
    isOffered: (desk) => !desk.file && desk.lanes.value.length === 1 && !desk.system.recorded,
  },
  {
    key: "svg",
    title: () => t("Save this moment as an image (SVG)"),
    about: () => t("Vector graphics for papers and slides."),
    save: (desk) => picture(desk, "moment"),
    early: true,
    isOffered: (desk) => !showsResults(desk),
  },
  {
    key: "results-png",
    title: () => t("Save the results as an image (PNG)"),
    about: () => t("The verdict and every finding, for chats and documents."),
    save: (desk) => saveResults(desk, "png"),
    early: false,
    isOffered: showsResults,
  },
  {
    key: "results-svg",
    title: () => t("Save the results as an image (SVG)"),
    about: () => t("Vector graphics for papers and slides."),
    save: (desk) => saveResults(desk, "svg"),
    early: false,
    isOffered: showsResults,
  },
  {
    key: "gif",
    title: () => t("Export a clip (GIF)…"),
    about: () => t("Plays in slides, chats and course pages."),
    save: (desk) => picture(desk, "animation"),
    early: true,
  },
];

async function interactive(desk) {
  const [{ run }] = desk.lanes.peek();
  return desk.sharing
    ? (await import("../site/file_saving.js")).saveInteractive(run)
    : savePage(`/api/runs/${run.id}/file.html?interactive=true`);
}

async function picture(desk, wanted) {
  await open("pictures", { desk, wanted });
  return "";
}

/** Whether the Results tab is open, so that the stage's picture is that of the report. */
export function showsResults(desk) {
  return desk.tab.value === "results";
}

/** Saves the report as an image. Resolves to an error message or "". */
export async function saveResults(desk, extension) {
  const { report } = desk.report();
  if (!report) return t("Results appear when the run has finished.");
  const modules = [
    import("../results/report_picture.js"),
    import("../results/picture.js"),
    import("../results/report_lanes.js"),
  ];
  const [{ reportPicture }, { savePicture }, { lanesOfReport }] = await Promise.all(modules);
  const lanes = desk.lanes.peek();
  const title = headingOf(desk);
  await savePicture(
    reportPicture(
      report,
      lanesOfReport(
        report,
        lanes.map(({ colour }) => colour),
      ),
    ),
    `${title} ${t("Results")}`,
    extension,
  );
  return "";
}

/**
 * The entries of the Share menu.
 * A link to a loopback server is of no use to anyone else, so copying it shares nothing.
 */
export function shareCommands(desk) {
  if (desk.sharing) return desk.sharing.commands(); // there is no server: see site/sharing.js
  const canLead =
    desk.who?.may_create && desk.lesson && desk.lesson.state.value?.role !== "follows";
  return [
    desk.loopback
      ? {
          title: t("Copy a link to this moment"),
          hint: t("Opens only on this computer"),
          shortcut: "Y",
          run: () => copyLink(desk),
        }
      : { title: t("Share a link to this moment"), shortcut: "Shift+Y", run: () => share(desk) },
    {
      title: desk.loopback ? t("Save as a file…") : t("Embed or save as a file…"),
      hint: showsResults(desk) ? t("HTML, PNG, SVG or GIF") : t("HTML, SVG or GIF"),
      run: () => (desk.dialog.value = "share"),
    },
    canLead && {
      title: t("Present to a class (Follow me)"),
      hint: t("Students see your view live"),
      run: () => desk.lesson.lead(),
    },
  ].filter(Boolean);
}

export function ShareDialog({ desk }) {
  return desk.dialog.value === "share" ? html`<${OpenDialog} desk=${desk} />` : null;
}

function OpenDialog({ desk }) {
  const dialog = useRef(null);
  useLayoutEffect(() => dialog.current.showModal(), []);
  const close = () => (desk.dialog.value = null);
  const parts = [
    html`<${LinkSection} key="link" desk=${desk} />`,
    html`<${EmbedSection} key="frame" desk=${desk} />`,
    html`<${FileSection} key="file" desk=${desk} />`,
  ];
  return html`<dialog
    class="share-dialog"
    ref=${dialog}
    onClose=${close}
    onClick=${(event) => event.target === dialog.current && close()}
    aria-labelledby="share-title"
  >
    <header class="row apart">
      <h2 id="share-title">${t("Share")}</h2>
      <button type="button" class="button quiet icon" aria-label=${t("Close")} onClick=${close}>
        ${icon("close")}
      </button>
    </header>
    ${
      desk.loopback &&
      html`<p class="note">
        ${t(
          "This server is only reachable from this computer, so a link will not work elsewhere. An exported file works anywhere.",
        )}
      </p>`
    }
    ${
      desk.sharing
        ? html`<${Guard}
            View=${desk.sharing.Section}
            given=${{ desk, files: parts[2] }}
            title=${t("Share")}
          />`
        : desk.loopback
          ? parts.slice(2)
          : parts
    }
  </dialog>`;
}

export function LinkField({ address, label }) {
  return html`<div class="row share-text">
    <input
      class="input"
      readonly
      value=${address}
      aria-label=${label}
      onFocus=${(event) => event.target.select()}
    />
    <${Copy} text=${() => address} label=${t("Copy")} />
  </div>`;
}

function LinkSection({ desk }) {
  const hidden = visibilityOf(desk) === "private";
  const address = String(desk.address());
  return html`<section>
    <h3>${t("Link to this moment")}</h3>
    <${LinkField} address=${address} label=${t("Link to this moment")} />
    <p class="row small quiet-text">
      <span>
        ${hidden ? t("Currently only you can open it.") : t("Anyone with the link can open it.")}
      </span>
      ${
        isOwn(desk) &&
        (hidden
          ? html`<button
              type="button"
              class="link-button"
              onClick=${() => setVisibility(desk, "unlisted")}
            >
              ${t("Share with anyone who has the link")}
            </button>`
          : html`<button type="button" class="link-button" onClick=${() => makePrivate(desk)}>
              ${t("Make it private again")}
            </button>`)
      }
    </p>
  </section>`;
}

function EmbedSection({ desk }) {
  const code = embedCode(desk);
  return html`<section>
    <h3>${t("Embed in a page or slide")}</h3>
    <div class="row share-text">
      <textarea
        class="textarea"
        readonly
        rows="3"
        spellcheck="false"
        aria-label=${t("Embed code")}
        onFocus=${(event) => event.target.select()}
      >
        ${code}
      </textarea>
      <${Copy} text=${() => code} label=${t("Copy")} />
    </div>
    <p class="small quiet-text">
      ${
        visibilityOf(desk) === "private"
          ? t("The embedded player shows nothing while the run is private.")
          : t("The embedded player is read-only.")
      }
    </p>
  </section>`;
}

/** The iframe code that embeds this moment at the selected speed. */
function embedCode(desk) {
  const { pathname, origin } = desk.address();
  const speed = desk.speed.peek();
  const params = new URLSearchParams({
    t: urlSeconds(desk.cursor.peek()),
    ...(speed !== AUTO && { speed: speed === Infinity ? "max" : speed }),
    ...tabParameter(desk),
  });
  const frame = Object.assign(document.createElement("iframe"), {
    src: `${origin}/embed${pathname}?${params}`,
    title: desk.comparison.peek()?.title || desk.lanes.peek()[0].run.title,
    width: "960",
    height: "600",
  });
  frame.setAttribute("allow", "fullscreen");
  frame.style.border = "0";
  return frame.outerHTML;
}

export function filesFor(desk) {
  return FILES.filter((file) => file.isOffered?.(desk) ?? true);
}

function FileSection({ desk }) {
  const computing = desk.lanes.value.some(({ run }) => isGoing(run));
  return html`<section>
    <h3>${t("Files")}</h3>
    ${filesFor(desk).map(
      (file) =>
        html`<${Saver}
          key=${file.key}
          desk=${desk}
          file=${file}
          early=${computing && !file.early}
        />`,
    )}
  </section>`;
}

function Saver({ desk, file, early }) {
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState("");
  const save = async () => {
    setBusy(true);
    setError("");
    try {
      setError(await file.save(desk));
    } finally {
      setBusy(false);
    }
  };
  return html`<div class="row share-file">
    <button type="button" class="button" disabled=${busy || early} onClick=${save}>
      ${icon("save")} ${file.title()}
    </button>
    <span class="small quiet-text" role="status">
      ${busy ? t("Generating…") : early ? t("Available after the run has finished.") : file.about()}
    </span>
    ${error && html`<p class="field-error" role="alert">${error}</p>`}
  </div>`;
}
