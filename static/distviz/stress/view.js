// What the reader has chosen to see, kept in the fragment of the address: {row, test, measure,
// rows, from}. `rows` is "all" if unfolded. `from`: for one pool, the id of the experiment with all.

import { useEffect, useState } from "../lib/html.js";

const KEYS = ["row", "test", "measure", "rows", "from"];

function readView() {
  const params = new URLSearchParams(location.hash.slice(1));
  return Object.fromEntries(KEYS.map((key) => [key, params.get(key) ?? ""]));
}

/** A view as a fragment, without "#". */
export function encodeView(view) {
  return new URLSearchParams(Object.entries(view).filter(([, value]) => value)).toString();
}

/** `address` with the fragment of a view. */
export function addView(address, view) {
  return [address, encodeView(view)].filter(Boolean).join("#");
}

/** Other parts of the fragment stay as they are: the interactive site keeps the scenario there. */
function writeView(view) {
  const others = location.hash
    .slice(1)
    .split("&")
    .filter((part) => !KEYS.includes(part.split("=")[0]));
  const fragment = [...others, encodeView(view)].filter(Boolean).join("&");
  history.replaceState(
    history.state,
    "",
    `${location.pathname}${location.search}${fragment && "#"}${fragment}`,
  );
}

/** [view, change(part of a view)]. */
export function useView() {
  const [view, setView] = useState(readView);
  useEffect(() => {
    const read = () => setView(readView());
    addEventListener("hashchange", read);
    return () => removeEventListener("hashchange", read);
  }, []);
  const change = (part) => {
    const next = { ...readView(), ...part };
    writeView(next);
    setView(next);
  };
  return [view, change];
}

/** {row, column, cell} for the keys of a row and a test; null if the table has no such cell. */
export function findCell({ rows, tests }, rowKey, testKey) {
  const row = rows.find(({ key }) => key === rowKey);
  const index = tests.findIndex(({ key }) => key === testKey);
  return row && index >= 0 ? { row, column: tests[index], cell: row.cells[index] } : null;
}

export function isComputed({ state }) {
  return state !== "pending" && state !== "none";
}
