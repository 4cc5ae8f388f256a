// Writes down what each step changed: side effects, new texts, and checksums of the regions and canvases.

import { drawnOn } from "./canvas.js";
import { letters, mix, short, stable, word } from "./checksum.js";

const REGIONS = "dialog, aside, [role=tabpanel], .stage-head, .verdict-strip, .transport, .menu, .toasts";
const UNSEEN = new Set(["SCRIPT", "NOSCRIPT", "LINK"]);
const LINE_LETTERS = 180;
const STEP_LETTERS = { text: 700, drawn: 300, effects: 200 };
const BROKEN = /\bNaN\b|(?<!but )\bundefined\b|\[object |\bInfinity\b/; // GFS has regions that are "consistent but undefined"

const lines = [];
const seen = new Set();
const sums = new WeakMap();
const regionSums = new Map();
const changes = new globalThis.MutationObserver(invalidate);
let step = fresh();

changes.observe(document.documentElement, { subtree: true, childList: true, attributes: true, characterData: true });

/** Notes something that the page did besides showing. */
export function effect(text) {
  step.effects.push(stable(text));
}

/** Includes `value` in the step's checksum called `name`. */
export function include(name, value) {
  step.sums.set(name, mix(step.sums.get(name) ?? 0, value));
}

/** What a user would call an element. */
export function nameOf(element) {
  const label = element.getAttribute("aria-label") || element.labels?.[0]?.textContent || element.textContent || element.title || element.name || element.localName;
  return clip(label, 36);
}

/** Takes in the present state of the page. A step may look several times. */
export function look() {
  invalidate(changes.takeRecords());
  const now = new Map([["page", mix(sumOf(document.body), document.title)]]);
  for (const region of document.querySelectorAll(REGIONS)) now.set(regionName(region), word(now.get(regionName(region)) ?? 0, sumOf(region)));
  now.set("fields", mix(0, [...document.querySelectorAll("input, select, textarea")].filter((field) => !isToken(field)).map((field) => `${field.value} ${field.checked}`)));
  for (const [name, sum] of now) if (regionSums.get(name) !== sum) include(name, { checksum: sum });
  regionSums.clear();
  for (const [name, sum] of now) regionSums.set(name, sum);
  for (const context of drawnOn) {
    include(`canvas:${(context.canvas.closest("[class]:not(canvas)")?.classList[0] ?? "gone").replace("-canvas", "")}`, context);
    for (const text of context.texts) note(step.drawn, text);
    Object.assign(context, { calls: 0, checksum: 0 }).texts.clear();
  }
  drawnOn.clear();
}

/** Ends a step with a last look. */
export function write(title) {
  look();
  const checksums = [...step.sums].map(([name, sum]) => `${name} ${short(sum)}`);
  const effects = step.effects.join("; ");
  lines.push(`> ${stable(title)}`);
  if (effects) lines.push(`  ! ${clip(effects, STEP_LETTERS.effects)}${effects.length > STEP_LETTERS.effects ? short(mix(0, effects)) : ""}`);
  if (step.text.length) lines.push(`  ${firstNew(step.text, STEP_LETTERS.text)}`);
  if (step.drawn.length) lines.push(`  ~ ${firstNew(step.drawn, STEP_LETTERS.drawn)}`);
  if (checksums.length) lines.push(`  # ${checksums.join(", ")}`);
  step = fresh();
}

export function transcript() {
  return lines.filter((line) => !/^[ ~]*$/.test(line)).join("\n");
}

function fresh() {
  return { effects: [], text: [], drawn: [], sums: new Map() };
}

function clip(text, most) {
  const line = stable(text).replace(/\s+/g, " ").trim();
  return line.length > most ? `${line.slice(0, most)}…` : line;
}

function note(list, text) {
  if (BROKEN.test(text)) console.error(`The page shows: ${text}`);
  list.push(text);
}

/** As many texts as fit, of those that differ from all earlier ones by more than their numbers. */
function firstNew(texts, most) {
  const chosen = [];
  for (const text of texts) {
    const shape = stable(text).replace(/[\d.,]+/g, "0").trim();
    if (seen.has(shape) || !/\p{L}/u.test(shape)) continue;
    seen.add(shape);
    if (most <= 0) continue;
    chosen.push(clip(text, LINE_LETTERS));
    most -= chosen.at(-1).length + 3;
  }
  return chosen.join(" | ");
}

function regionName(region) {
  return (region.id || region.classList[0] || region.localName).replace(/^(view|stage)-|-strip$/, "");
}

function isToken(element) {
  return element.name === "csrfmiddlewaretoken";
}

function invalidate(records) {
  for (const { target, addedNodes } of records) {
    for (let node = target; node; node = node.parentNode) sums.delete(node);
    for (const added of addedNodes) sums.delete(added);
  }
}

/** The checksum of an element without the regions inside it. Notes the texts of those that changed. */
function sumOf(element, quoted = false) {
  if (sums.has(element)) return sums.get(element).sum;
  let sum = letters(0, element.localName);
  for (const name of element.getAttributeNames()) sum = (sum + mix(letters(0, name), attribute(element, name))) | 0; // in any order
  let speaks = false;
  for (let child = element.firstChild; child && !quoted && !speaks; child = child.nextSibling) speaks = child.nodeType === 3 && /\S/.test(child.data);
  if (speaks && element.localName !== "option") note(step.text, element.textContent);
  for (let child = element.firstChild; child; child = child.nextSibling) {
    if (child.nodeType === 3) sum = /\S/.test(child.data) ? mix(sum, child.data.replace(/\s+/g, " ")) : sum;
    else if (child.nodeType === 1 && !UNSEEN.has(child.nodeName) && !isToken(child)) sum = word(sum, isRegion(child) ? 0 : sumOf(child, quoted || speaks));
  }
  sums.set(element, { sum });
  return sum;
}

function isRegion(element) {
  return element.matches(REGIONS);
}

/** Browsers differ in how they write out CSS functions, so of a style only the names and the set of numbers count. */
function attribute(element, name) {
  const value = element.getAttribute(name);
  return name === "style" ? (stable(value).match(/[\w-]+:|--[\w-]+|-?[\d.]+/g) ?? []).filter((part) => Number(part) !== 0).sort() : value;
}
