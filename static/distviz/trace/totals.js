// How many messages were sent, and what became of them, from the Run's start to t.

import { engineColumn } from "./events.js";
import { endAt } from "./messages.js";

const OF_FATE = [null, "delivered", "lost", "cut", "down", "dropped", null];

/** {sent, delivered, lost, cut, down, dropped}: a message is counted as sent when it leaves, and under its
 *  fate when that is settled. Where the window kept only a sample of its messages, by the counts of samples. */
export function countsAt(segment, t_ns) {
  const totals = { ...segment.keyframe.totals };
  if (isThinned(segment)) return bySamples(segment, totals, t_ns);
  const { messages } = segment.tables;
  const fresh = inThisWindow(segment);
  for (let row = 0; messages && row < messages.id.length; row += 1) {
    if (messages.sent_ns[row] <= t_ns && fresh(row, messages.sent_ns[row])) totals.sent += 1;
    const name = OF_FATE[messages.fate[row]];
    if (name && endAt(messages, row) <= t_ns) totals[name] += 1;
  }
  return totals;
}

/** Whether `countsAt` gives the counts of this very moment, not what lies between two samples. */
export function isExact(segment, t_ns) {
  return !isThinned(segment) || t_ns === segment.from_ns || segment.tables.samples.t_ns.includes(t_ns);
}

/** Whether messages are missing: left out by the kernel, or dropped here to save memory. */
export function isThinned({ meta, tables }) {
  return !tables.messages || (meta?.messages?.stride ?? 1) > 1;
}

/** Whether row `row`, of this moment, is of this window. At the window's very start that is so only for what an
 *  Action of that instant caused, at once or by way of others. */
function inThisWindow({ number, from_ns, tables }) {
  if (number === 0) return () => true;
  const caused = new Set(tables.actions.filter(({ at_ns }) => at_ns === from_ns).map(({ event }) => event));
  return (row, at_ns) => {
    if (at_ns !== from_ns) return at_ns > from_ns;
    if (!caused.has(tables.messages.cause[row])) return false;
    caused.add(tables.messages.id[row]);
    return true;
  };
}

function bySamples({ tables: { samples }, from_ns }, totals, t_ns) {
  const columns = ["sent", "delivered", "lost"].map((name) => [name, engineColumn(samples, name)]);
  for (let row = 0, start = from_ns; row < samples.t_ns.length && start < t_ns; row += 1) {
    const share = Math.min(1, (t_ns - start) / (samples.t_ns[row] - start || 1));
    for (const [name, column] of columns) totals[name] += Math.round((column[row] || 0) * share);
    start = samples.t_ns[row];
  }
  return totals;
}
