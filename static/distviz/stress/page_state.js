// What the pages of a stress test and of a search for a fix keep track of: the experiment, and the
// reader's requests.

import { useEffect, useState } from "../lib/html.js";
import { isRunning } from "../lib/study_stream.js";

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

/** [the latest state of the experiment, a function that replaces it]. */
export function useFollowed(first, transport) {
  const [test, setTest] = useState(first);
  // An update that was sent before a cancellation may arrive after it.
  const show = (next) => setTest((now) => (isRunning(next) && !isRunning(now) ? now : next));
  useEffect(() => {
    transport.follow(first, show).catch((error) => {
      if (error.field === undefined) throw error;
      setTest((now) => ({ ...now, state: "failed", error: error.message }));
    });
  }, []);
  return [test, show];
}
