// The editor's canvas: components in layers and their connections. Dragging from one component to another connects them.

import { html, useMemo, useRef, useState } from "../../../lib/html.js";
import { number } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { useWidth } from "../../../lib/width.js";
import { idOf } from "../../../controls/fields.js";
import { asked } from "./calls.js";
import { planOf } from "./layout.js";

const [STILL, TILES] = [6, 12]; // drag threshold in px; maximum instances drawn
export const CARRIED = "application/x-distviz-part"; // MIME type of a kind dragged from the palette

/** `selection`: {part} | {link: [from, to]} | null. `connecting`: the component whose target is being chosen, or null. `invalid`: names
 *  of components with errors. `commands`: {choose(selection), join(from, to), add(kind), remove(selection)}. `titles`: by kind. */
export function Canvas({ path, parts, chosen, asking, wrong, does, titles }) {
  const [place, width] = useWidth(260, 640);
  const plan = useMemo(() => planOf(parts, width), [parts, width]);
  const [drag, hands] = useHands(plan, does.join);
  const press = (name) => (asking ? does.join(asking, name) : does.choose({ part: name }));
  const keys = (event) => {
    const { part, link } = event.target.closest("[data-part], [data-link]")?.dataset ?? {};
    const gone = part ? { part } : link ? { link: link.split(" ") } : chosen;
    if (!["Delete", "Backspace"].includes(event.key) || !gone) return;
    event.preventDefault();
    does.remove(gone);
  };
  const drop = (event) => {
    event.preventDefault();
    does.add(event.dataTransfer.getData(CARRIED));
  };
  return html`<div class="drawing-sheet ${asking ? "asking" : ""}" ref=${place} style=${{ height: `${plan.height}px` }} tabindex="-1" role="group" aria-label=${t("Components and links")}
      onKeyDown=${keys} onDragOver=${(event) => event.dataTransfer.types.includes(CARRIED) && event.preventDefault()} onDrop=${drop} ...${hands}>
    ${parts.map((part, index) => html`<${PartBox} key=${index} id=${idOf(`${path}.${index}`)} part=${part} frame=${plan.frames[index]} title=${titles[part.kind]} asks=${asked(part, parts)}
      chosen=${chosen?.part === part.name} wrong=${wrong.includes(part.name)} aimed=${drag?.over === part.name} press=${() => press(part.name)} />`)}
    <svg width=${width} height=${plan.height}>
      <${Bands} bands=${plan.bands} />
      ${plan.links.map((link) => html`<${Connection} key="${link.from} ${link.to}" link=${link} does=${does} chosen=${chosen?.link?.join() === `${link.from},${link.to}`} />`)}
      ${drag && html`<line class="drawing-drag" x1=${drag.x0} y1=${drag.y0} x2=${drag.x} y2=${drag.y} />`}
    </svg>
  </div>`;
}

function Bands({ bands }) {
  const titles = [t("Application"), t("Middleware"), t("Infrastructure")];
  return html`<g class="drawing-bands" aria-hidden="true">${bands.map(({ layer, y, height }) => height > 70 && html`<text key=${layer} transform="translate(11 ${y + height / 2}) rotate(-90)">${titles[layer]}</text>`)}</g>`;
}

function Connection({ link: { from, to, implied, line, head }, chosen, does }) {
  const choose = () => does.choose({ link: [from, to] });
  const keys = (event) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    choose();
  };
  return html`<g class="drawing-link ${chosen ? "chosen" : ""} ${implied ? "implied" : ""}" role="button" tabindex="0" data-link="${from} ${to}" aria-pressed=${chosen} aria-label=${t("{from} calls {to}", { from, to })}
    onClick=${choose} onKeyDown=${keys}><path class="reach" d=${line} /><path class="line" d=${line} /><path class="head" d=${head} /></g>`;
}

function PartBox({ id, part, frame, title, asks, chosen, wrong, aimed, press }) {
  const { name, instances = 1 } = part;
  const count = Number.isInteger(instances) && instances > 0 ? instances : 1;
  const what = count > 1 ? `${title} × ${number(count)}` : title;
  const leads = asks.length ? t("calls {names}", { names: asks.join(t(", ")) }) : t("no outgoing calls");
  const style = { left: `${frame.x}px`, top: `${frame.y}px`, width: `${frame.width}px`, height: `${frame.height}px` };
  return html`<button type="button" class="drawing-part ${part.kind} ${chosen ? "chosen" : ""} ${wrong ? "wrong" : ""} ${aimed ? "aimed" : ""}" id=${id} data-part=${name} style=${style}
    aria-pressed=${chosen} aria-label=${[name, what, leads].join(t(", "))} onClick=${press}>
    <strong>${name.replaceAll("_", " ")}</strong><span>${what}</span>
    <span class="drawing-tiles">${Array.from({ length: Math.min(count, TILES) }, (_, tile) => html`<i key=${tile}></i>`)}</span>
  </button>`;
}

/** [the drag {from, over, x0, y0, x, y} or null, the canvas's listeners]. Touch scrolls the page, so touch users tap both components
 *  instead. */
function useHands({ frames }, join) {
  const held = useRef(null);
  const [drag, setDrag] = useState(null);
  const partAt = (event) => document.elementFromPoint(event.clientX, event.clientY)?.closest("[data-part]")?.dataset.part;
  const stop = () => {
    held.current = null;
    setDrag(null);
  };
  const down = (event) => {
    const from = event.button === 0 && event.pointerType !== "touch" && event.target.closest("[data-part]")?.dataset.part;
    held.current = from ? { from, x: event.clientX, y: event.clientY } : null;
  };
  const move = (event) => {
    const { from, x, y } = held.current ?? {};
    if (!from || (!drag && Math.hypot(event.clientX - x, event.clientY - y) < STILL)) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    const sheet = event.currentTarget.getBoundingClientRect();
    const box = frames.find((frame) => frame.name === from);
    const over = partAt(event);
    setDrag({ from, over: over === from ? null : over, x0: box.x + box.width / 2, y0: box.y + box.height / 2, x: event.clientX - sheet.left, y: event.clientY - sheet.top });
  };
  const up = (event) => {
    const to = drag && partAt(event);
    if (to && to !== drag.from) join(drag.from, to);
    stop();
  };
  return [drag, { onPointerDown: down, onPointerMove: move, onPointerUp: up, onPointerCancel: stop }];
}
