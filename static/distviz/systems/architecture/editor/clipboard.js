// Copies components, with the calls and link settings among them, as JSON text.
// It can be pasted into any diagram.

import { withCalls } from "./calls.js";
import { freeName, rename } from "./edits.js";

const FORMAT = "distviz-components/1";
const OFFSET = 32;

/**
 * The text for the components `names`.
 * Calls to other components are kept, for pasting into the same diagram.
 */
export function copied({ parts, links, positions }, names) {
  return JSON.stringify({
    format: FORMAT,
    parts: parts.filter(({ name }) => names.includes(name)),
    links: links.filter(({ source }) => names.includes(source)),
    positions: Object.fromEntries(names.map((name) => [name, positions[name]])),
  });
}

/**
 * {diagram, names} with the components of `text` added under free names, or null if it holds none.
 * `whole(parts)` fills in defaults.
 */
export function pasted(diagram, text, whole) {
  const copy = parsed(text);
  if (!copy) return null;
  let piece = {
    parts: whole(copy.parts),
    links: copy.links,
    actions: [],
    positions: copy.positions,
  };
  const present = diagram.parts.map(({ name }) => name);
  for (const { name } of piece.parts)
    if (present.includes(name))
      piece = rename(
        piece,
        name,
        freeName(name, [...present, ...piece.parts.map((other) => other.name)]),
      );
  const names = piece.parts.map(({ name }) => name);
  const exists = (name) => present.includes(name) || names.includes(name);
  const taken = new Set(Object.values(diagram.positions).map(String));
  const places = Object.entries(piece.positions).filter(
    ([, place]) => place?.length === 2 && place.every(Number.isInteger),
  );
  let shift = OFFSET;
  while (places.some(([, [x, y]]) => taken.has(String([x + shift, y + shift])))) shift += OFFSET;
  return {
    names,
    diagram: {
      ...diagram,
      parts: [
        ...diagram.parts,
        ...piece.parts.map((component) =>
          withCalls(component, (call) => (exists(call.part) ? call : null)),
        ),
      ],
      links: [...diagram.links, ...piece.links.filter(({ target }) => exists(target))],
      positions: {
        ...diagram.positions,
        ...Object.fromEntries(places.map(([name, [x, y]]) => [name, [x + shift, y + shift]])),
      },
    },
  };
}

function parsed(text) {
  try {
    const copy = JSON.parse(text);
    return copy?.format === FORMAT &&
      Array.isArray(copy.parts) &&
      Array.isArray(copy.links) &&
      copy.positions
      ? copy
      : null;
  } catch (error) {
    if (error instanceof SyntaxError) return null; // any other text
    throw error;
  }
}
