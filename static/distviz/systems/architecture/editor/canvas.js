// The editor's canvas: components in layers and their connections. Dragging from one component to another connects them.

import { html, useMemo, useRef, useState } from "../../../lib/html.js";
import { number } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { useWidth } from "../../../lib/width.js";
import { idOf } from "../../../controls/fields.js";
import { calleesOf } from "./calls.js";
import { layOut } from "./layout.js";

const [DRAG_THRESHOLD, TILES] = [6, 12]; // drag threshold in px; maximum instances drawn
export const DRAG_TYPE = "application/x-distviz-part"; // MIME type of a kind dragged from the palette

/** `selection`: {part} | {link: [from, to]} | null. `connecting`: the component whose target is being chosen, or null. `invalid`: names
 *  of components with errors. `commands`: {choose(selection), join(from, to), add(kind), remove(selection)}. `titles`: by kind. */
export function Canvas({ path, components, selection, connecting, invalid, commands, titles }) {
  const [canvasRef, width] = useWidth(260, 640);
  const plan = useMemo(() => layOut(components, width), [components, width]);
  const [drag, listeners] = useDrag(plan, commands.join);
  const press = (name) => (connecting ? commands.join(connecting, name) : commands.choose({ part: name }));
  const keys = (event) => {
    const { part, link } = event.target.closest("[data-part], [data-link]")?.dataset ?? {};
    const target = part ? { part } : link ? { link: link.split(" ") } : selection;
    if (!["Delete", "Backspace"].includes(event.key) || !target) return;
    event.preventDefault();
    commands.remove(target);
  };
  const drop = (event) => {
    event.preventDefault();
    commands.add(event.dataTransfer.getData(DRAG_TYPE));
  };
  return html`<div class="diagram-canvas ${connecting ? "asking" : ""}" ref=${canvasRef} style=${{ height: `${plan.height}px` }} tabindex="-1" role="group" aria-label=${t("Components and links")}
      onKeyDown=${keys} onDragOver=${(event) => event.dataTransfer.types.includes(DRAG_TYPE) && event.preventDefault()} onDrop=${drop} ...${listeners}>
    ${components.map((component, index) => html`<${ComponentBox} key=${index} id=${idOf(`${path}.${index}`)} component=${component} frame=${plan.frames[index]} title=${titles[component.kind]} asks=${calleesOf(component, components)}
      selected=${selection?.part === component.name} invalid=${invalid.includes(component.name)} aimed=${drag?.over === component.name} press=${() => press(component.name)} />`)}
    <svg width=${width} height=${plan.height}>
      <${Bands} bands=${plan.bands} />
      ${plan.links.map((link) => html`<${Connection} key="${link.from} ${link.to}" link=${link} commands=${commands} selected=${selection?.link?.join() === `${link.from},${link.to}`} />`)}
      ${drag && html`<line class="diagram-drag" x1=${drag.x0} y1=${drag.y0} x2=${drag.x} y2=${drag.y} />`}
    </svg>
  </div>`;
}

function Bands({ bands }) {
  const titles = [t("Application"), t("Middleware"), t("Infrastructure")];
  return html`<g class="diagram-bands" aria-hidden="true">${bands.map(({ layer, y, height }) => height > 70 && html`<text key=${layer} transform="translate(11 ${y + height / 2}) rotate(-90)">${titles[layer]}</text>`)}</g>`;
}

function Connection({ link: { from, to, implied, line, head }, selected, commands }) {
  const choose = () => commands.choose({ link: [from, to] });
  const keys = (event) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    choose();
  };
  return html`<g class="diagram-link ${selected ? "chosen" : ""} ${implied ? "implied" : ""}" role="button" tabindex="0" data-link="${from} ${to}" aria-pressed=${selected} aria-label=${t("{from} calls {to}", { from, to })}
    onClick=${choose} onKeyDown=${keys}><path class="reach" d=${line} /><path class="line" d=${line} /><path class="head" d=${head} /></g>`;
}

function ComponentBox({ id, component, frame, title, asks, selected, invalid, aimed, press }) {
  const { name, instances = 1 } = component;
  const count = Number.isInteger(instances) && instances > 0 ? instances : 1;
  const what = count > 1 ? `${title} × ${number(count)}` : title;
  const leads = asks.length ? t("calls {names}", { names: asks.join(t(", ")) }) : t("no outgoing calls");
  const style = { left: `${frame.x}px`, top: `${frame.y}px`, width: `${frame.width}px`, height: `${frame.height}px` };
  return html`<button type="button" class="diagram-component ${component.kind} ${selected ? "chosen" : ""} ${invalid ? "wrong" : ""} ${aimed ? "aimed" : ""}" id=${id} data-part=${name} style=${style}
    aria-pressed=${selected} aria-label=${[name, what, leads].join(t(", "))} onClick=${press}>
    <strong>${name.replaceAll("_", " ")}</strong><span>${what}</span>
    <span class="diagram-tiles">${Array.from({ length: Math.min(count, TILES) }, (_, tile) => html`<i key=${tile}></i>`)}</span>
  </button>`;
}

/** [the drag {from, over, x0, y0, x, y} or null, the canvas's listeners]. Touch scrolls the page, so touch users tap both components
 *  instead. */
function useDrag({ frames }, join) {
  const pressed = useRef(null);
  const [drag, setDrag] = useState(null);
  const partAt = (event) => document.elementFromPoint(event.clientX, event.clientY)?.closest("[data-part]")?.dataset.part;
  const stop = () => {
    pressed.current = null;
    setDrag(null);
  };
  const down = (event) => {
    const from = event.button === 0 && event.pointerType !== "touch" && event.target.closest("[data-part]")?.dataset.part;
    pressed.current = from ? { from, x: event.clientX, y: event.clientY } : null;
  };
  const move = (event) => {
    const { from, x, y } = pressed.current ?? {};
    if (!from || (!drag && Math.hypot(event.clientX - x, event.clientY - y) < DRAG_THRESHOLD)) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    const bounds = event.currentTarget.getBoundingClientRect();
    const box = frames.find((frame) => frame.name === from);
    const over = partAt(event);
    setDrag({ from, over: over === from ? null : over, x0: box.x + box.width / 2, y0: box.y + box.height / 2, x: event.clientX - bounds.left, y: event.clientY - bounds.top });
  };
  const up = (event) => {
    const to = drag && partAt(event);
    if (to && to !== drag.from) join(drag.from, to);
    stop();
  };
  return [drag, { onPointerDown: down, onPointerMove: move, onPointerUp: up, onPointerCancel: stop }];
}
