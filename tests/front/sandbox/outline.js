// Describes the page as lines of text, region by region: its texts, controls and their states.

import { checkText, clip, round, stable } from "./text.js";

const REGIONS =
  "dialog, aside, [role=tabpanel], .stage-head, .verdict-strip, .transport, .menu, .toasts";
const UNSEEN = "script, noscript, link, canvas, input, textarea, [hidden]";
const CONTROLS = new Set(["a", "button", "summary", "select"]);
const STATES =
  /^(aria-(?!hidden|controls|describedby|labelledby|relevant|haspopup|keyshortcuts)|(role|tabindex|title|href|disabled|open|inert|readonly|required|placeholder|min|max)$)/;
const COORDINATES = /^([cr]?[xy][12]?|r|width|height|d|points)$/;
const ICONS = "svg.icon, :is(a, button, label, th) svg";
const PLAIN_CLASSES = /^(small|quiet|icon|stack|view-.*)$/;
const ROW_LETTERS = 110;

const outlines = new WeakMap();
const changes = new globalThis.MutationObserver(invalidate);

changes.observe(document.documentElement, {
  subtree: true,
  childList: true,
  attributes: true,
  characterData: true,
});

/** What a user would call an element. */
export function nameOf(element) {
  const label =
    element.getAttribute("aria-label") ||
    element.labels?.[0]?.textContent ||
    element.textContent ||
    element.title ||
    element.name ||
    element.localName;
  return clip(label, 36);
}

/** The lines of each region that is not hidden, by its name. */
export function outlinePage() {
  invalidate(changes.takeRecords());
  const regions = new Map([
    ["page", [`title: ${stable(document.title)}`, ...outline(document.body)]],
  ]);
  for (const region of findShown(REGIONS)) {
    const name = (region.id || region.classList[0] || region.localName).replace(
      /^(view|stage)-|-strip$/,
      "",
    );
    regions.set(name, [...(regions.get(name) ?? []), ...outline(region)]);
  }
  // Fields are listed apart, because no observer reports a change of their values.
  regions.set(
    "fields",
    findShown("input:not([name=csrfmiddlewaretoken]), select, textarea").map(describeField),
  );
  return regions;
}

function findShown(selector) {
  return [...document.querySelectorAll(selector)].filter(
    (element) => !element.closest("body [hidden]"),
  );
}

function invalidate(records) {
  for (const { target, addedNodes } of records) {
    for (let node = target; node; node = node.parentNode) outlines.delete(node);
    for (const added of addedNodes) outlines.delete(added);
  }
}

function describeField(field) {
  const value = ["checkbox", "radio"].includes(field.type) ? field.checked : clip(field.value, 200);
  return `${nameOf(field)} = ${value} ${describeStates(field, nameOf(field))}`.trim();
}

function outline(element) {
  if (!outlines.has(element)) outlines.set(element, describe(element));
  return outlines.get(element);
}

/**
 * The lines of an element without the regions inside it.
 * A control, a sentence, a table row and anything short take one line.
 */
function describe(element) {
  if (element.matches(ICONS)) return [];
  // Recorded on the home page only, so that a new link there does not change every transcript.
  if (
    element.matches("body > header, body > footer") &&
    globalThis.sandbox.address.pathname !== "/"
  )
    return [];
  const parts = [];
  let hasText = false;
  for (let child = element.firstChild; child; child = child.nextSibling) {
    if (child.nodeType === child.TEXT_NODE && /\S/.test(child.data)) {
      checkText(child.data);
      parts.push(stable(child.data));
      hasText = true;
    } else if (
      child.nodeType === child.ELEMENT_NODE &&
      !child.matches(UNSEEN) &&
      !child.matches(REGIONS)
    ) {
      parts.push(...outline(child));
    }
  }
  const text = parts.join(hasText ? " " : " | ");
  const states = describeStates(element, text);
  const row = `${text} ${states}`.trim();
  if (CONTROLS.has(element.localName)) return [`[${row}]`];
  if (hasText || element.localName === "tr" || row.length <= ROW_LETTERS) return row ? [row] : [];
  return states ? [states, ...parts] : parts;
}

/** The attributes that a user can notice, except those that repeat the element's `text`. */
function describeStates(element, text) {
  const states = [];
  for (const name of element.getAttributeNames().sort()) {
    const value = element.getAttribute(name);
    const repeats =
      (text && value === text) ||
      (name === "title" && value === element.getAttribute("aria-label"));
    if (repeats || value === "false") continue;
    if (name === "class") states.push(...describeVariants(element));
    else if (name === "style") states.push(...describeStyle(value));
    else if (COORDINATES.test(name)) states.push(`${name}=${clip(roundAll(value, 0), 40)}`);
    else if (STATES.test(name))
      states.push(
        name.replace("aria-", "") + (["", "true"].includes(value) ? "" : `=${clip(value, 120)}`),
      );
  }
  return states.length ? `{${states.join(" ")}}` : "";
}

/** The first class only names a component; the others are its variants and states. */
function describeVariants({ classList }) {
  const variants = [...classList].slice(1).filter((name) => !PLAIN_CLASSES.test(name));
  return variants.map((name) => `.${name}`);
}

/**
 * Browsers differ in how they write out CSS functions, so only the variables and non-zero numbers
 * of each property count.
 */
function describeStyle(style) {
  const properties = [];
  for (const [, name, value] of stable(style).matchAll(/([\w-]+):([^;]*)/g)) {
    const parts = roundAll(value, 2).match(/--[\w-]+|#\w+|-?[\d.]+%?/g) ?? [];
    const kept = parts.filter((part) => parseFloat(part) !== 0);
    if (kept.length) properties.push(`${name}:${kept.sort()}`);
  }
  return properties.sort();
}

function roundAll(text, digits) {
  return text.replace(/-?\d+\.\d+(e-\d+)?/g, (number) => round(Number(number), digits));
}
