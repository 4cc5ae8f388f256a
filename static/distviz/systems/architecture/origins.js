// The origin of each value of a diagram that was imported from traces: measured, inferred from
// queueing, or unknown.

import { number } from "../../lib/format.js";
import { t } from "../../lib/text.js";

/**
 * limit -> the option that holds its lower bound while it is unknown; see options/traced_limits.py.
 */
export const BOUNDS = { threads: "min_threads", cores: "min_cores", pool_size: "min_pool_size" };
export const SYMBOLS = { measured: "✓", inferred: "≈", unknown: "?" };
/** Samples have three significant digits, so their mean differs a little from `mean_ms`. */
const ROUNDING = 0.01;

export const originTitles = () => ({
  measured: t("measured"),
  inferred: t("inferred"),
  unknown: t("unknown"),
});

/**
 * [{option, origin: a key of SYMBOLS, value: for an unknown limit its lower bound}] of a
 * component or link.
 * `imported`: the component as the import wrote it, if that is known.
 * Nothing else records whether its instances have been edited.
 */
export function originsOf(item, imported) {
  const limits = Object.entries(BOUNDS).flatMap(([option, bound]) => {
    if (item[bound] && (option === "cores" ? item.guessed?.includes(option) : !item[option]))
      return [{ option, origin: "unknown", value: item[bound] }];
    return item[option] && item.inferred?.includes(option)
      ? [{ option, origin: "inferred", value: item[option] }]
      : [];
  });
  const isCounted =
    item.instances > 0 &&
    item.instances === imported?.instances &&
    !item.assumed &&
    !item.guessed?.includes("instances");
  const measured = [hasMeasuredTimes(item, imported) && "times", isCounted && "instances"]
    .filter(Boolean)
    .map((option) => ({ option, origin: "measured" }));
  return [...measured, ...limits.sort((a, b) => a.origin.localeCompare(b.origin))];
}

/**
 * Map(name -> component) of a run whose diagram is still as it was imported from traces.
 * Else it is empty.
 */
export function importedComponents(run) {
  return new Map(
    run?.calibration?.changed === false
      ? run.config.parts.map((component) => [component.name, component])
      : [],
  );
}

/**
 * The guessed options of a component, without the cores if they are shown as unknown or never used.
 */
export function guessesOf(component) {
  return (component.guessed ?? []).filter(
    (option) => option !== "cores" || (!component.min_cores && usesCores(component)),
  );
}

const hasWork = (steps = []) =>
  steps.some((step) => step.do === "work" || step.branches?.some((branch) => hasWork(branch)));

/** False for a service that only pauses and calls others. */
export const usesCores = ({ endpoints }) => endpoints?.some(({ steps }) => hasWork(steps)) ?? true;

export function optionName(option) {
  return {
    times: t("times"),
    instances: t("instances"),
    threads: t("threads"),
    cores: t("cores"),
    pool_size: t("pool size"),
  }[option];
}

/** Clauses such as "times, instances: measured" and "cores: unknown, at least 2". */
export function originTexts(origins) {
  const measured = origins
    .filter(({ origin }) => origin === "measured")
    .map(({ option }) => optionName(option));
  const limits = origins
    .filter(({ origin }) => origin !== "measured")
    .map(({ option, origin, value }) => {
      const values = { option: optionName(option), count: number(value) };
      return origin === "unknown"
        ? t("{option}: unknown, at least {count}", values)
        : t("{option}: {count}, inferred", values);
    });
  return [
    measured.length > 0 && t("{options}: measured", { options: measured.join(t(", ")) }),
    ...limits,
  ].filter(Boolean);
}

// component -> [{mean_ms, sampled_ms}]; the samples are long, and every frame asks
const empiricalTimes = new WeakMap();

/** Whether a component has empirical times that the user has not rescaled. */
function hasMeasuredTimes(component, imported) {
  const [times, before] = [component, imported ?? {}].map((item) => {
    if (!empiricalTimes.has(item)) empiricalTimes.set(item, empiricalIn(item));
    return empiricalTimes.get(item);
  });
  const isIntact = ({ mean_ms, sampled_ms }) =>
    Math.abs(mean_ms - sampled_ms) <= ROUNDING * sampled_ms ||
    before.some((time) => time.mean_ms === mean_ms);
  return times.length > 0 && times.every(isIntact);
}

function empiricalIn(value) {
  if (value?.law !== "empirical")
    return value && typeof value === "object" ? Object.values(value).flatMap(empiricalIn) : [];
  const samples = String(value.samples).trim().split(/\s+/);
  return [
    {
      mean_ms: value.mean_ms,
      sampled_ms: samples.reduce((sum, sample) => sum + Number(sample), 0) / samples.length,
    },
  ];
}
