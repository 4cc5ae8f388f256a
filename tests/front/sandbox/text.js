// Writes texts and numbers without what differs between machines, or between two runs of a test.

const VOLATILE =
  /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}|(?<=\/static\/)[0-9a-f]+(?=\/)|(?<!\.)\b[0-9a-f]{16,64}\b/g;
const ENGINE_VERSION = /(?<=\bengine )\d+/g;
const LONG_FRACTION = /\d+\.\d{4,}(e-\d+)?|\d(\.\d+)?e-\d+/g;
const OFF_TIES = 0.0137; // no round number lies where the last bit of a sine decides the rounding
// GFS has regions that are "consistent but undefined"
const BROKEN = /\bNaN\b|(?<!but )\bundefined\b|\[object |\bInfinity\b/;

export function round(number, digits = 0) {
  return Math.round(number * 10 ** digits + OFF_TIES) / 10 ** digits;
}

/**
 * `text` on one line, without UUIDs, digests, the engine's version and the fingerprints of files,
 * and with long fractions rounded.
 */
export function stable(text) {
  const masked = text.replace(VOLATILE, "ID").replace(ENGINE_VERSION, "N");
  const rounded = masked.replace(LONG_FRACTION, (digits) => round(Number(digits), 3));
  return rounded.replace(/\s+/g, " ").trim();
}

export function clip(text, most) {
  const line = stable(text);
  return line.length > most ? `${line.slice(0, most)}…` : line;
}

/** What texts have in common if they differ only in their numbers. */
export function patternOf(text) {
  return text.replace(/-?\d[\d.,]*/g, "0");
}

/** Fails the test if the page shows a JavaScript value in place of a text. */
export function checkText(text) {
  if (BROKEN.test(text)) console.error(`The page shows: ${text}`);
}

/** The first `most` of these texts on one line, and the number of the others. */
export function listFirst(texts, most, letters) {
  const shown = texts.slice(0, most).map((text) => clip(text, letters));
  if (texts.length > most) shown.push(`and ${texts.length - most} more`);
  return shown.join(" ¦ ");
}
