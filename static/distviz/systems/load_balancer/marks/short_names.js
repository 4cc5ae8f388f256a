// Shortens the names of a pool's servers so that they fit their boxes and still differ.

/** A run of letters, a run of digits, or any other character. */
const TOKEN = /\p{L}+|\p{N}+|./gsu;
const MAX_LENGTH = 48;

/**
 * A distinct label for each of the distinct `names` that `fits`, or null if there are none.
 * The end that all share is left out first, then the start, and then as little else as possible.
 */
export function shortenNames(names, fits) {
  for (const labels of listCandidates(names)) {
    if (labels.every((label) => label && fits(label))) return labels;
  }
  return null;
}

function* listCandidates(names) {
  yield names;
  const tokens = names.map((name) => name.match(TOKEN));
  const end = countShared(tokens, (list, at) => list.at(-1 - at));
  const heads = tokens.map((list) => list.slice(0, list.length - end));
  yield heads.map((list) => list.join(""));
  const start = countShared(heads, (list, at) => list[at]);
  const cores = heads.map((list) => [...list.slice(start).join("")]);
  if (start) yield cores.map((core) => `…${core.join("")}`);
  const longest = Math.min(MAX_LENGTH, Math.max(...cores.map((core) => core.length)));
  for (let length = longest; length > 0; length -= 1) {
    const labels = cutApart(cores, length);
    if (labels) yield labels;
  }
}

/** How many tokens all `lists` share at one end. Each keeps at least one of its own. */
function countShared(lists, pick) {
  const most = Math.min(...lists.map((list) => list.length)) - 1;
  const isShared = (at) => lists.every((list) => pick(list, at) === pick(lists[0], at));
  let count = 0;
  while (count < most && isShared(count)) count += 1;
  return count;
}

/** Each with `length` of its characters, split between both ends as evenly as keeps them apart. */
function cutApart(names, length) {
  const tails = Array.from({ length: length + 1 }, (_, tail) => tail);
  tails.sort((a, b) => Math.abs(2 * a - length) - Math.abs(2 * b - length));
  for (const tail of tails) {
    const labels = names.map((name) => cut(name, length - tail, tail));
    if (new Set(labels).size === labels.length) return labels;
  }
  return null;
}

function cut(characters, head, tail) {
  if (characters.length <= head + tail) return characters.join("");
  return [...characters.slice(0, head), "…", ...characters.slice(characters.length - tail)].join(
    "",
  );
}
