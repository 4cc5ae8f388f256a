// Asks for the playback of the selected cell, but never while the table is being computed.

import { useEffect, useMemo, useState } from "../../lib/html.js";

const NOTHING = { wanted: null, body: null, playback: null, error: "" };

/**
 * {body, playback, error, isCurrent}: the last answer stays until the next one has arrived.
 * body: that of the request `play`.
 */
export function usePlayback(connection, result, { cell }, body) {
  const [answer, setAnswer] = useState(NOTHING);
  const isPlayable = !["preview", "table"].includes(result.stage) && Boolean(cell.share);
  // One object for each playback. The later stages of an edit have the same input.
  const wanted = useMemo(
    () => isPlayable && { body },
    [isPlayable, result.input, JSON.stringify(body)],
  );
  useEffect(() => {
    if (!wanted) return;
    const request = connection.ask("play", body, ({ playback }) =>
      setAnswer({ ...NOTHING, wanted, body, playback }),
    );
    request.finished.catch(({ message }) => setAnswer({ ...NOTHING, wanted, error: message }));
    return () => request.cancel();
  }, [wanted]);
  return { ...answer, isCurrent: wanted === answer.wanted };
}
