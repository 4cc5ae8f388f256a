// What the pages of a stress test and of a search for a fix keep track of: the reader's requests,
// and the facts that they type.

import { useState } from "../lib/html.js";

/**
 * {attempt(place, work), busy, refusal}: one request at a time.
 * `busy` and `refusal.place` name the button that made it.
 */
export function useRequests() {
  const [busy, setBusy] = useState("");
  const [refusal, setRefusal] = useState(null);
  async function attempt(place, work) {
    if (busy) return;
    setBusy(place);
    setRefusal(null);
    try {
      await work();
    } catch (error) {
      if (error.field === undefined) throw error;
      setRefusal({ place, text: error.message });
    } finally {
      setBusy(""); // also after leaving: the browser's Back button may restore this page
    }
  }
  return { attempt, busy, refusalAt: (place) => (refusal?.place === place ? refusal.text : "") };
}

/**
 * {typed, change(key, value), entered, isEdited} of the fields for the facts that `result` rests
 * on. `isEdited`: they no longer say what was tested.
 */
export function useFacts({ inputs = [], application }) {
  const [typed, setTyped] = useState({});
  const entered = Object.fromEntries(
    Object.entries(typed).filter(([, value]) => value || value === 0),
  );
  const isEdited = [...inputs, ...(application?.inputs ?? [])].some(
    ({ key, value }) => key in entered && entered[key] !== value,
  );
  const change = (key, value) => setTyped((before) => ({ ...before, [key]: value }));
  return { typed, change, entered, isEdited };
}
