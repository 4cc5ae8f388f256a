// The lane of the workbench: the editing surface with the live picture, and what appears above it.

import { html, signal, useLayoutEffect, useMemo, useRef, useState } from "../../../lib/html.js";
import { setOutdated } from "../../../lib/outdated.js";
import { backend } from "../../../lib/rest.js";
import { t } from "../../../lib/text.js";
import { unattended } from "../../../lib/unattended.js";
import { Guard } from "../../../controls/error_boundary.js";
import { LazyModule } from "../../../controls/lazy.js";
import { Ahead } from "../../../stage/lane.js";
import { CutChip, Stroke } from "../../../stage/partition_drawing.js";
import { tipTop, useHands } from "../../../stage/pointer_input.js";
import { Mirror } from "../../../stage/screen_reader_text.js";
import { hintOf } from "../editor/hint.js";
import { subjectOf } from "../editor/panel.js";
import { Surface } from "../editor/surface.js";
import { Change } from "./change.js";
import { offerKinds, openMenu } from "./menus.js";

const Start = new LazyModule(() => import("./start.js")).component("Start");
const ImportDialog = new LazyModule(() => import("./import_dialog.js")).component("ImportDialog");

/** The props are those of stage/lane.js. */
export function WorkbenchLane({ desk, acting, index, pictures }) {
  const { workbench } = desk;
  const { editor } = workbench;
  const [root, wrap] = [useRef(null), useRef(null)];
  const { entry, stroke, tip } = useMemo(
    () => ({ entry: { drawn: signal(1) }, stroke: signal(null), tip: signal(null) }),
    [],
  );
  const [fileOver, setFileOver] = useState(false);
  useLayoutEffect(() => {
    [pictures[index], wrap.current] = [entry, root.current.querySelector(".diagram-canvas")];
    return () => (pictures[index] = undefined);
  }, []);
  const isOutdated = workbench.stale.value && !desk.blank;
  useLayoutEffect(() => {
    for (const view of document.querySelectorAll(".view:not(.view-topology)"))
      setOutdated(view, isOutdated);
  }, [isOutdated]);
  const partitioning = useHands({ desk, acting, index, pictures, wrap, setTip: () => {}, stroke });
  const live = {
    entry,
    handlers: desk.cutting.value ? partitioning : null,
    hover: (hit, point, event) => {
      desk.hovered.value = hit?.node ?? null;
      const text =
        hit &&
        event.pointerType === "mouse" &&
        entry.shown &&
        entry.picture.tip(hit.node ? { node: hit.node } : hit, entry.shown);
      tip.value = text ? { text, point } : null;
    },
    selectInstance: (node) => desk.select(node && { node }),
    toggleInstance: (node) => workbench.inject(desk.kernel.doubleClick(desk, { node })),
    openMenu: (hit, event) => openMenu(workbench, hit, event),
    offerKinds: (event, position, caller) => offerKinds(workbench, event, position, caller),
  };
  const drop = (event) => {
    event.preventDefault();
    setFileOver(false);
    workbench.file.value = event.dataTransfer.files[0] ?? null;
  };
  const { run } = desk.lanes.value[index];
  const advice =
    backend.local &&
    run.state === "budget" &&
    t("Reduce the load or the duration, or use an installed distviz.");
  return html`<article
    class="lane workbench ${fileOver ? "file-over" : ""} ${isOutdated ? "outdated" : ""}"
    ref=${root}
    aria-label=${run.title}
    onDrop=${drop}
    onDragOver=${(event) => (
      event.preventDefault(),
      setFileOver(event.dataTransfer.types.includes("Files"))
    )}
    onDragLeave=${() => setFileOver(false)}
  >
    ${
      (run.error || run.unattended) &&
      html`<p class="note warning lane-error" role="status">
        ${run.error || unattended()}
        ${advice && ` ${advice}`}
      </p>`
    }
    ${
      workbench.saved?.isEarlier &&
      html`<p class="note lane-error" role="status">
        ${t("This is an earlier version of your diagram.")}${" "}
        <a href=${workbench.saved.url}>${t("Open the latest version")}</a>
      </p>`
    }
    <${Surface} editor=${editor} live=${live} note=${html`<${Change} workbench=${workbench} />`}>
      ${
        !editor.diagram.value.parts.length &&
        html`<${Guard} View=${Start} given=${{ workbench }} title=${t("Templates")} />`
      }
      <${Ahead} desk=${desk} index=${index} />
      <${Tip} tip=${tip} editor=${editor} />
      <${Stroke} stroke=${stroke} />
      <${Notes} desk=${desk} />
    </${Surface}>
    <${CutChip} desk=${desk} acting=${acting} index=${index} />
    <${Mirror} desk=${desk} index=${index} />
    ${
      workbench.file.value &&
      html`<${Guard}
        View=${ImportDialog}
        given=${{ workbench, file: workbench.file.value }}
        title=${t("Import a file")}
      />`
    }
  </article>`;
}

function Tip({ tip, editor }) {
  if (!tip.value || editor.dragged.value) return null;
  const {
    text,
    point: [x, y],
  } = tip.value;
  const { width, height } = editor.geometry.peek();
  return html`<div
    class="lane-tip"
    style=${{
      left: `${x + 14}px`,
      top: `${tipTop(text, y, height)}px`,
      translate: `min(0px, ${width - x - 18}px - 100%)`,
    }}
    aria-hidden="true"
  >
    ${text}
  </div>`;
}

/**
 * At the foot of the canvas: the editor's hint, and a way to the settings where the
 * inspector is closed.
 */
function Notes({ desk }) {
  const { workbench } = desk;
  const { editor } = workbench;
  // else the status line has it
  const hint =
    !desk.blank &&
    workbench.wanted.value &&
    (workbench.edited ||
      editor.history.past.length > 0 ||
      editor.connecting.value ||
      editor.message.value) &&
    hintOf(editor);
  const subject = !desk.inspecting.value && subjectOf(editor);
  return html`<div class="workbench-notes">
    <div role="status">
      ${hint && html`<p class="workbench-note ${hint.bad ? "bad" : ""}">${hint.text}</p>`}
    </div>
    ${
      subject &&
      html`<button
        type="button"
        class="button primary small"
        data-own-input
        onClick=${() => workbench.show(editor.selection.peek())}
      >
        ${t("Settings of {name}", { name: subject.title })}
      </button>`
    }
  </div>`;
}
