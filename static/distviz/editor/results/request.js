// Asks for the playback of the selected cell, but never while the table is being computed.

import { useEffect, useState } from "../../lib/html.js";

const NOTHING = { key: "", body: null, playback: null, error: "" };

/**
 * {body, playback, error, isCurrent}: the last answer stays until the next one has arrived.
 * body: that of the request `play`.
 */
export function usePlayback(connection, result, { row, cell }, body) {
  const [answer, setAnswer] = useState(NOTHING);
  const isTableFinal = !["preview", "table"].includes(result.stage);
  // The later stages of one edit have the same key.
  const key = isTableFinal && cell.share ? JSON.stringify([body, result.changed, row]) : null;
  useEffect(() => {
    if (!key || key === answer.key) return;
    const request = connection.ask("play", body, ({ playback }) =>
      setAnswer({ ...NOTHING, key, body, playback }),
    );
    request.finished.catch(({ message }) => setAnswer({ ...NOTHING, key, error: message }));
    return () => request.cancel();
  }, [key]);
  return { ...answer, isCurrent: key === answer.key };
}
