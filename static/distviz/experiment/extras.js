// Formats system-specific metrics of an experiment.
// For example, "till_utilisation" is the utilisation of the component "till".

import { fixed, number, percent, span } from "../lib/format.js";
import { t } from "../lib/text.js";

const KINDS = [
  {
    end: "_utilisation",
    title: (name) => t("{part}: CPU utilisation", { part: name }),
    say: (value) => percent(value, 1),
  },
  {
    end: "_p99_ms",
    title: (name) => t("{request}: p99 latency", { request: name }),
    say: (value) => span(value * 1e6),
  },
  {
    end: "_failed",
    title: (name) => t("{request}: failed", { request: name }),
    say: (value) => percent(value, 2),
  },
  { end: "cost_per_h", title: () => t("cost per hour"), say: (value) => fixed(value, 2) },
  { end: "cache_hits", title: () => t("cache hit rate"), say: (value) => percent(value, 1) },
];

const kindOf = (name) => KINDS.find(({ end }) => name.endsWith(end));

export function extraTitle(name) {
  const kind = kindOf(name);
  return kind ? kind.title(name.slice(0, -kind.end.length)) : name.replaceAll("_", " ");
}

/** An estimate with the half-width of its confidence interval. */
export function extraWords(name, { mean, half }) {
  const say = kindOf(name)?.say ?? ((value) => number(value, 4));
  return half === null || half === 0 ? say(mean) : `${say(mean)} ± ${say(half)}`;
}
