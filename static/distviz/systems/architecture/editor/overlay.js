// The controls above the canvas: a focusable button on each card, the connection handle, the name
// field, and what is being drawn.

import { html, useLayoutEffect, useRef, useState } from "../../../lib/html.js";
import { icon } from "../../../lib/icons.js";
import { t } from "../../../lib/text.js";
import { originTexts, originsOf } from "../origins.js";
import { encloses } from "../picture/geometry.js";
import { kindOf, kindTitle } from "../picture/icons.js";
import { hintedCallers } from "./completeness.js";
import { nameError } from "./errors.js";

/** `sketch`, `hovered`: see gestures.js. */
export function Overlay({ editor, sketch, hovered }) {
  const {
    cards,
    transform: { x, y, zoom },
  } = editor.geometry.value;
  const boxes = new Map(
    [...cards].map(([name, card]) => [
      name,
      {
        left: card.x * zoom + x,
        top: card.y * zoom + y,
        width: card.width * zoom,
        height: card.height * zoom,
      },
    ]),
  );
  const renaming = editor.renaming.value;
  return html`<div class="diagram-overlay">
    ${editor.diagram.value.parts.map(
      (component) =>
        boxes.has(component.name) &&
        html`<${CardButton}
          key=${component.name}
          editor=${editor}
          component=${component}
          box=${boxes.get(component.name)}
        />`,
    )}
    <${Sketch} sketch=${sketch} boxes=${boxes} />
    <${Handles} editor=${editor} hovered=${hovered} boxes=${boxes} />
    ${
      boxes.has(renaming) &&
      html`<${NameInput}
        key=${renaming}
        editor=${editor}
        name=${renaming}
        box=${boxes.get(renaming)}
      />`
    }
  </div>`;
}

/** For the keyboard and for screen readers. The canvas handles the pointer. */
function CardButton({ editor, component, box }) {
  const { name } = component;
  const focus = (event) => {
    if (!event.target.matches(":focus-visible")) return;
    if (!editor.connecting.peek() && !editor.selected.includes(name))
      editor.choose({ components: [name] });
    if (!encloses(editor.view, editor.geometry.peek().cards.get(name)))
      editor.viewport.value = null;
  };
  const press = (event) => {
    if (event.detail) return;
    if (editor.connecting.peek()) editor.connect(editor.connecting.peek(), name);
    else editor.choose({ components: [name] });
  };
  return html`<button
    type="button"
    class="diagram-card"
    data-part=${name}
    style=${inPixels(box)}
    aria-label="${kindTitle(kindOf(component))}: ${name}"
    aria-description=${
      originTexts(originsOf(component, editor.imported.get(name))).join(t("; ")) || undefined
    }
    aria-pressed=${editor.selected.includes(name)}
    onFocus=${focus}
    onClick=${press}
  ></button>`;
}

function inPixels(box) {
  return Object.fromEntries(Object.entries(box).map(([side, value]) => [side, `${value}px`]));
}

function Handles({ editor, hovered, boxes }) {
  const { selected } = editor;
  const names = editor.dragged.value
    ? []
    : [
        ...new Set([
          ...hintedCallers(editor.diagram.value),
          hovered.value,
          selected.length === 1 && selected[0],
        ]),
      ];
  return names
    .filter(
      (name) =>
        boxes.has(name) && editor.component(name) && editor.component(name).kind !== "store",
    )
    .map((name) => {
      const { left, top, width, height } = boxes.get(name);
      return html`<span
        key=${name}
        class="diagram-handle"
        data-handle=${name}
        data-tip=${t("Drag to connect")}
        aria-hidden="true"
        style=${inPixels({ left: left + width, top: top + height / 2 })}
      >
        ${icon("plus")}
      </span>`;
    });
}

function Sketch({ sketch, boxes }) {
  const { box, from, to, point } = sketch.value ?? {};
  if (box)
    return html`<div
      class="diagram-box"
      style=${inPixels({ left: box.x, top: box.y, width: box.width, height: box.height })}
    ></div>`;
  if (!boxes.has(from)) return null;
  const { left, top, width, height } = boxes.get(from);
  return html`
    <svg class="diagram-sketch" aria-hidden="true">
      <line x1=${left + width} y1=${top + height / 2} x2=${point[0]} y2=${point[1]} />
      <circle cx=${point[0]} cy=${point[1]} r="4" />
    </svg>
    ${
      to !== from &&
      boxes.has(to) &&
      html`<div class="diagram-aim" style=${inPixels(boxes.get(to))}></div>`
    }
  `;
}

/** Enter or leaving the field applies a valid name. Escape cancels. */
function NameInput({ editor, name, box }) {
  const input = useRef(null);
  const [text, setText] = useState(name);
  const error = nameError(
    text.trim(),
    editor.diagram
      .peek()
      .parts.map((other) => other.name)
      .filter((other) => other !== name),
  );
  useLayoutEffect(() => {
    input.current.focus({ preventScroll: true });
    input.current.select();
  }, []);
  const end = (apply) => {
    if (editor.renaming.peek() !== name) return;
    editor.renaming.value = null;
    if (apply && error) editor.say(error, true);
    else if (apply && text.trim() !== name) editor.rename(name, text.trim());
  };
  const key = (event) => {
    if (event.isComposing || !(event.key === "Escape" || (event.key === "Enter" && !error))) return;
    const canvas = event.target.closest(".diagram-canvas");
    event.preventDefault();
    end(event.key === "Enter");
    canvas.focus({ preventScroll: true });
  };
  return html`<div
    class="diagram-name"
    data-own-input
    style=${inPixels({
      left: Math.max(0, box.left + 4),
      top: Math.max(0, box.top + 4),
      width: Math.max(160, box.width - 8),
    })}
  >
    <input
      class="input"
      ref=${input}
      value=${text}
      aria-label=${t("Name")}
      aria-invalid=${error ? "true" : undefined}
      spellcheck=${false}
      onInput=${(event) => setText(event.target.value)}
      onKeyDown=${key}
      onBlur=${() => end(true)}
    />
    ${error && html`<p class="field-error" role="alert">${error}</p>`}
  </div>`;
}
