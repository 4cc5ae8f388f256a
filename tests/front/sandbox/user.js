// Steps that work on any page: opening it, pressing, typing and pointing.
// Each ends with an entry in the transcript.

import { microtasks, pass, stopTimers } from "./clock.js";
import { screen, stopObservers } from "./layout.js";
import { address } from "./network.js";
import { nameOf } from "./outline.js";
import { effect, look, write } from "./transcript.js";

const PRESSABLE =
  "button, summary, a[href], [role=tab], [role=option], input[type=checkbox], input[type=radio]";
const FIELDS =
  "input:not([type=checkbox], [type=radio], [type=hidden], [type=file], [type=submit], [readonly]), select, textarea";
const listeners = [];
const done = new Set();

/** Lets effects, debounced updates and the frames after them happen. */
export async function settle() {
  await pass(1, 16);
  await pass(2, 400);
  await pass(2, 16);
}

/** Runs `action`, lets the page settle, and writes down the result. */
export async function step(title, action) {
  await action();
  await settle();
  write(title);
}

/** Replaces the page. Its modules stay loaded, as when the product itself shows a page in place. */
export async function open(url, title = url) {
  const { show } = await import(`${document.documentElement.dataset.modules}lib/visit.js`);
  stopTimers();
  stopObservers();
  for (const [target, ...listener] of listeners.splice(0)) target.removeEventListener(...listener);
  address.href = new URL(url, address);
  await step(`open ${title}`, () => void fetch(url).then(show));
}

/** From now on, listeners on the window and the document are removed when the page is left. */
export function trackListeners() {
  for (const target of [globalThis, document]) {
    target.addEventListener = (...listener) => {
      listeners.push([target, ...listener]);
      EventTarget.prototype.addEventListener.apply(target, listener);
    };
  }
}

export function resize(width, height, picture) {
  return step(`resize to ${width} x ${height}, pictures ${picture.join(" x ")}`, () =>
    Object.assign(screen, { width, height, picture }),
  );
}

export function wait(seconds) {
  return step(`wait ${seconds} s`, () => pass(4, seconds * 250));
}

/** The usable elements that match `selector`, inside `scope`. */
export function usable(selector, scope = "body") {
  const hidden = (element) =>
    element.disabled ||
    element.closest(
      "body [hidden], [inert], dialog:not([open]), details:not([open]) > :not(summary)",
    );
  return [...document.querySelectorAll(`:is(${scope}) :is(${selector})`)].filter(
    (element) => !hidden(element),
  );
}

export function one(selector, name = "", scope = "body") {
  const found = usable(selector, scope).find((element) => nameOf(element).startsWith(name));
  if (!found)
    throw new Error(
      `There is no "${name}" among ${scope} ${selector}: ${usable(selector, scope).map(nameOf).join(" | ")}`,
    );
  return found;
}

export function press(name, scope) {
  return click(one(PRESSABLE, name, scope));
}

function click(element) {
  return step(`press ${nameOf(element)}`, () =>
    element.dispatchEvent(new globalThis.MouseEvent("click", { bubbles: true, cancelable: true })),
  );
}

/**
 * Presses one control of each name in `scope`, also those that appear meanwhile.
 * Leaves out names that match `skip` or had their turn in this test.
 */
export function pressEach(scope, skip = "^$", most = 30) {
  return each(
    () =>
      usable(PRESSABLE, scope).filter((element) => !element.matches("a[href^='/'], a[href^=http]")),
    skip,
    most,
    click,
  );
}

/**
 * Changes one field of each name in `scope`: a number is raised, a text extended, the next
 * option chosen.
 */
export function changeEach(scope, skip = "^$", most = 30) {
  return each(
    () => usable(FIELDS, scope),
    skip,
    most,
    (field) => enter(field, nextValue(field)),
  );
}

/** Returns how many elements had their turn. */
async function each(candidates, skip, most, take) {
  const kind = (element) => `${element.localName} ${nameOf(element).replace(/[\d.,]+/g, "0")}`;
  for (let count = 0; count < most; count += 1) {
    const next = candidates().find(
      (element) => !done.has(kind(element)) && !new RegExp(skip).test(nameOf(element)),
    );
    if (!next) return count;
    done.add(kind(next));
    await take(next);
  }
  return most;
}

function nextValue(field) {
  if (field.options) return field.options[(field.selectedIndex + 1) % field.length]?.value ?? "";
  if (
    field.type === "number" ||
    field.type === "range" ||
    field.inputMode === "decimal" ||
    /^[\d.]+$/.test(field.value)
  )
    return String(Number(field.value) + 1);
  return `${field.value}x`;
}

export function fill(name, value, scope) {
  return enter(one(FIELDS, name, scope), value);
}

/** Chooses every option of a list in turn. */
export async function chooseEach(name, scope) {
  for (const { value } of [...one("select", name, scope).options])
    await enter(one("select", name, scope), value);
}

function enter(field, value) {
  return step(`set ${nameOf(field)} to ${value.slice(0, 40)}`, async () => {
    field.dispatchEvent(new Event("focus"));
    await pass(0, 0);
    field.value = value;
    for (const type of ["input", "change", "blur", "focusout"]) {
      field.dispatchEvent(new Event(type, { bubbles: type !== "blur" }));
      await microtasks();
    }
  });
}

export function upload(selector, name, text) {
  return step(`choose the file ${name}`, () => {
    const transfer = new globalThis.DataTransfer();
    transfer.items.add(new File([text], name, { lastModified: 0 }));
    Object.assign(document.querySelector(selector), { files: transfer.files }).dispatchEvent(
      new Event("change", { bubbles: true }),
    );
  });
}

/**
 * Presses keys such as "Shift+N" one after the other, on the element `selector` or the one
 * with the focus.
 */
export async function keys(names, selector = null) {
  for (const name of names) {
    const key = name.replace(/^(Ctrl\+|Shift\+)+/, "").replace("Space", " ");
    const given = {
      key,
      shiftKey: name.includes("Shift+"),
      ctrlKey: name.includes("Ctrl+"),
      bubbles: true,
      cancelable: true,
    };
    const target = selector ? one(selector) : document.activeElement;
    const keepsDefault = target.dispatchEvent(new globalThis.KeyboardEvent("keydown", given));
    if (keepsDefault) effect("default action not prevented");
    await settle();
    write(`key ${name}`);
  }
}

/** Dispatches a pointer or mouse event at a point of `element`, in its own pixels. */
export function pointer(element, type, [x, y], more = {}) {
  const { left, top } = element.getBoundingClientRect();
  const Kind = type === "wheel" ? globalThis.WheelEvent : globalThis.PointerEvent;
  element.dispatchEvent(
    new Kind(type, {
      clientX: left + x,
      clientY: top + y,
      pointerId: 1,
      pointerType: "mouse",
      bubbles: true,
      cancelable: true,
      ...more,
    }),
  );
}

export function tap(element, point, more) {
  for (const type of ["pointermove", "pointerdown", "pointerup", "click"])
    pointer(element, type, point, more);
}

/** Points spread over `element`. */
export function grid(element, columns, rows) {
  const { width, height } = element.getBoundingClientRect();
  const at = (index, count, size) => Math.floor(((index + 0.5) * size) / count);
  return Array.from({ length: columns * rows }, (_, index) => [
    at(index % columns, columns, width),
    at(Math.floor(index / columns), rows, height),
  ]);
}

/** Moves the pointer over an element, or clicks all over it, and looks at each point. */
export async function sweep(selector, columns, rows, clicks = false) {
  const element = one(selector);
  for (const point of grid(element, columns, rows)) {
    if (clicks) tap(element, point);
    else for (const type of ["pointermove", "mousemove"]) pointer(element, type, point);
    await pass(clicks ? 2 : 1, 16);
    look(String(point));
  }
  await step(`${clicks ? "click" : "point"} all over ${selector}`, () =>
    ["pointerleave", "mouseleave"].forEach((type) =>
      pointer(element, type, [0, 0], { bubbles: false }),
    ),
  );
}

/** Drags through `points`, and looks at each. `more`: properties of the events. */
export function drag(selector, points, more = {}) {
  return step(`drag over ${selector} ${points.join(" ")}`, async () => {
    const element = one(selector);
    for (const [index, point] of points.entries()) {
      pointer(element, index ? "pointermove" : "pointerdown", point, { buttons: 1, ...more });
      await pass(1, 16);
      look(String(point));
    }
    pointer(element, "pointerup", points.at(-1), more);
  });
}

export function mouse(type, selector, point, more = {}) {
  return step(`${type} on ${selector} ${point}`, () => pointer(one(selector), type, point, more));
}
