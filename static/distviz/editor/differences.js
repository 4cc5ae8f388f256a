// Where two texts differ. A BLOCK replaces the items fromA to toA of one with fromB to toB of the other.

import { diff } from "../../vendor/codemirror.js";

/** Beyond this many differences, the library settles for a rough result. */
const DIFF_LIMITS = { scanLimit: 5000 };

/**
 * {lines: the numbers of the new and changed lines of `after`, gaps: of the lines that follow
 * removed ones, count: a replaced line counts once}.
 */
export function compareLines(before, after) {
  const changes = { lines: [], gaps: [], count: 0 };
  if (before === after) return changes;
  for (const { fromA, toA, fromB, toB } of findBlocks(before.split("\n"), after.split("\n"))) {
    for (let index = fromB; index < toB; index += 1) changes.lines.push(index + 1);
    if (fromB === toB) changes.gaps.push(fromB + 1);
    changes.count += Math.max(toA - fromA, toB - fromB);
  }
  return changes;
}

/** The changes that turn one text into another, for CodeMirror. */
export function listChanges(before, after) {
  const [a, b] = [before, after].map((text) => text.split(/(?<=\n)/).filter(Boolean));
  const [startsA, startsB] = [a, b].map(listStarts);
  return findBlocks(a, b).map((lines) => {
    const { fromA, toA, fromB, toB } = trim(before, after, {
      fromA: startsA[lines.fromA],
      toA: startsA[lines.toA],
      fromB: startsB[lines.fromB],
      toB: startsB[lines.toB],
    });
    return { from: fromA, to: toA, insert: after.slice(fromB, toB) };
  });
}

/** The BLOCKs between two lists of lines. */
function findBlocks(a, b) {
  const blocks = [];
  let [fromA, fromB] = [0, 0];
  for (const [toA, toB] of [...matchLines(a, b), [a.length, b.length]]) {
    const block = { fromA, toA, fromB, toB };
    [fromA, fromB] = [toA + 1, toB + 1];
    if (measure(block) === 0) continue;
    // Of two equal lines in a row, the wrong one may have been matched, which splits a change.
    const above = blocks.at(-1);
    const joined = above && trim(a, b, { ...above, toA, toB });
    if (joined && measure(joined) <= measure(above) + measure(block)) blocks.splice(-1, 1, joined);
    else blocks.push(block);
  }
  return blocks.filter(measure);
}

/** The indexes of each line that stays. Lines that only one side has would use up the limit. */
function* matchLines(a, b) {
  const inB = new Set(b);
  const shared = [...new Set(a)].filter((line) => inB.has(line));
  // One character for each line, since the library compares characters. None is a surrogate.
  const codes = new Map(shared.map((line, index) => [line, String.fromCharCode(index % 0xd800)]));
  const listShared = (lines) => [...lines.keys()].filter((index) => codes.has(lines[index]));
  const encode = (lines) => lines.map((line) => codes.get(line) ?? "").join("");
  const [indexesA, indexesB] = [a, b].map(listShared);
  const end = { fromA: indexesA.length };
  let [atA, atB] = [0, 0];
  for (const { fromA, toA, toB } of [...diff(encode(a), encode(b), DIFF_LIMITS), end]) {
    for (; atA < fromA; atA += 1, atB += 1) {
      const [indexA, indexB] = [indexesA[atA], indexesB[atB]];
      if (a[indexA] === b[indexB]) yield [indexA, indexB]; // two lines may share a character
    }
    [atA, atB] = [toA, toB];
  }
}

/** The BLOCK without the items at its ends that both sides have. */
function trim(a, b, { fromA, toA, fromB, toB }) {
  while (fromA < toA && fromB < toB && a[fromA] === b[fromB])
    [fromA, fromB] = [fromA + 1, fromB + 1];
  while (fromA < toA && fromB < toB && a[toA - 1] === b[toB - 1]) [toA, toB] = [toA - 1, toB - 1];
  return { fromA, toA, fromB, toB };
}

function measure({ fromA, toA, fromB, toB }) {
  return toA - fromA + (toB - fromB);
}

/** The offset of each line, and of the end. */
function listStarts(lines) {
  const starts = [0];
  for (const line of lines) starts.push(starts.at(-1) + line.length);
  return starts;
}
