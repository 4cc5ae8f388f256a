// Operations on the texts of a configuration. FILES is {path: text}. A text keeps its CRLF and
// BOM, so that a patch applies to the user's file.

import { diff } from "../../vendor/codemirror.js";

const BOM = "\ufeff";
const DIFF_LIMITS = { scanLimit: 5000 };
/** Quoted strings and escapes come first, because a # in them starts no comment. */
const STRING_OR_COMMENT = /"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|\\.|((?:^|[ \t]+|(?<=[;{}]))#.*)/gm;
/** `nginx -T` separates its files with these. */
const FILE_MARK = /^# configuration file .*:$/;

/** As the editor shows it. */
export function toPlain(text) {
  return text.replace(/^\ufeff/, "").replace(/\r\n?/g, "\n");
}

/** `text` with the BOM of `model`, and the line ending of its first line. */
export function styleLike(text, model = "") {
  const plain = toPlain(text);
  const styled = /^[^\n]*\r\n/.test(model) ? plain.replaceAll("\n", "\r\n") : plain;
  return model.startsWith(BOM) ? BOM + styled : styled;
}

/**
 * {lines: the numbers of the new and changed lines of `after`, gaps: of the lines that follow
 * removed ones, count: a replaced line counts once}.
 */
export function compareLines(before, after) {
  const changes = { lines: [], gaps: [], count: 0 };
  if (before === after) return changes;
  for (const { fromA, toA, fromB, toB } of diff(...encodeLines(before, after), DIFF_LIMITS)) {
    for (let index = fromB; index < toB; index += 1) changes.lines.push(index + 1);
    if (fromB === toB) changes.gaps.push(fromB + 1);
    changes.count += Math.max(toA - fromA, toB - fromB);
  }
  return changes;
}

/** The changes that turn one plain text into another, for CodeMirror. */
export function listChanges(before, after) {
  return diff(before, after, DIFF_LIMITS).map(({ fromA, toA, fromB, toB }) => ({
    from: fromA,
    to: toA,
    insert: after.slice(fromB, toB),
  }));
}

/** The paths whose text differs between two FILES. */
export function listChangedPaths(before, after) {
  return Object.keys({ ...after, ...before }).filter((path) => before[path] !== after[path]);
}

/** Lines that have only a comment are dropped. */
export function removeComments(text) {
  const strip = (line) =>
    FILE_MARK.test(line)
      ? line
      : line.replace(STRING_OR_COMMENT, (match, comment) => (comment ? "" : match));
  const lines = toPlain(text)
    .split("\n")
    .flatMap((line) => (line.trim() && !strip(line).trim() ? [] : [strip(line)]));
  return styleLike(lines.join("\n"), text);
}

export function mapTexts(files, change) {
  return Object.fromEntries(
    Object.entries(files).map(([path, text]) => [path, change(text, path)]),
  );
}

/** One character for each line, since the library compares characters. None is a surrogate. */
function encodeLines(...texts) {
  const codes = new Map();
  const encode = (line) => {
    if (!codes.has(line)) codes.set(line, String.fromCharCode(codes.size % 0xd800));
    return codes.get(line);
  };
  return texts.map((text) => toPlain(text).split("\n").map(encode).join(""));
}
