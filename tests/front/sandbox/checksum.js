// Short checksums that ignore the last digits of numbers, and whatever differs between two runs of a test.

const VOLATILE = /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}|(?<=\/static\/)[0-9a-f]+(?=\/)|\b[0-9a-f]{16}\b/g;
const LONG_FRACTION = /\d+\.\d{4,}(e-\d+)?|\d(\.\d+)?e-\d+/g;
const OFF_TIES = 0.137; // no round number lies where the last bit of a sine decides the rounding
const textSums = new Map();

/** `text` without UUIDs, keys and the fingerprints of files, and with long fractions rounded. */
export function stable(text) {
  if (text.length < 5) return text;
  return text.replace(VOLATILE, "ID").replace(LONG_FRACTION, (digits) => String(Math.round(digits * 1000 + OFF_TIES) / 1000));
}

/** The checksum `sum` extended by a number, text, list or plain object. An object with a `checksum` stands for it. */
export function mix(sum, value) {
  if (typeof value === "number") return word(sum, Number.isFinite(value) ? Math.round(value * 100 + OFF_TIES) : 0x7ff0);
  if (typeof value !== "object" || value === null) return word(sum, textSum(String(value)));
  if ("checksum" in value) return word(sum, value.checksum);
  for (const item of Symbol.iterator in value ? value : Object.entries(value)) sum = mix(sum, item);
  return word(sum, 1);
}

function textSum(text) {
  if (!textSums.has(text)) textSums.set(text, letters(0, stable(text)));
  return textSums.get(text);
}

export function letters(sum, text) {
  for (let at = 0; at < text.length; at += 1) sum = word(sum, text.charCodeAt(at));
  return word(sum, 2);
}

export function word(sum, integer) {
  const product = Math.imul(sum ^ integer, 0x9e3779b1) + 1;
  return product ^ (product >>> 15);
}

/** Four characters. */
export function short(sum) {
  return ((sum >>> 0) % 36 ** 4).toString(36).padStart(4, "0");
}
