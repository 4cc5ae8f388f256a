// Links: their width shows the rate, and their colour the share of errors.

import { originsOf } from "../origins.js";
import { TONES, errorTone, known } from "./figures.js";
import { clamp, pointAt, shortenedTo } from "./geometry.js";
import { poolOf } from "./pools.js";

/**
 * One {arrow, reading, tone, width, cut, altered, threat, open, pool, origins} for each arrow.
 * `cut`: the share of instance pairs that are partitioned. `settings`: the options of the links.
 */
export function linksOf(arrows, cards, readings, shown, settings) {
  const [byEnds, options] = [readings?.links ?? [], settings].map(
    (links) => new Map(links.map((link) => [keyOf(link.source, link.target), link])),
  );
  const { cuts, altered } = faultsOf(shown);
  return arrows.map((arrow) => {
    const [source, target] = [cards.get(arrow.source), cards.get(arrow.target)];
    const key = keyOf(arrow.source, arrow.target);
    const found = (!source.idle && !target.idle && byEnds.get(key)) || {};
    // stolen tokens look legitimate
    const reading =
      source.kind === "attacker"
        ? { attack_rate: (found.attack_rate ?? 0) + (found.rate ?? 0) }
        : found;
    const cut = Math.min(
      1,
      (cuts.get(key)?.size ?? 0) / Math.max(1, source.instances.length * target.instances.length),
    );
    const open = reading.breaker === "open";
    const tone =
      source.kind === "attacker"
        ? "attack"
        : cut === 1 || open
          ? "bad"
          : reading.rate > 0 || reading.attack_rate > 0
            ? errorTone(reading.errors)
            : "idle";
    const threats = (readings?.threats ?? []).filter(
      ({ link, active }) => active && link?.source === arrow.source && link.target === arrow.target,
    );
    const total = (reading.rate ?? 0) + (reading.attack_rate ?? 0);
    // one scale for all runs, so that lanes can be compared
    const width = total > 0 ? clamp(1.5 + 1.1 * Math.cbrt(total), 3, 22) : 2;
    const hits = arrow.onMiss ? cards.get(arrow.cache)?.reading.hit_share : null;
    return {
      arrow,
      reading,
      tone,
      misses: known(hits) ? 1 - hits : null,
      width: tone === "attack" && total > 0 ? 13 : width,
      cut,
      open,
      altered: altered.get(key),
      threats,
      refusal: refusalOf(target),
      pool: poolOf(options.get(key) ?? {}, found, source),
      origins: originsOf(options.get(key) ?? {}),
    };
  });
}

/** The word for calls that a card does not admit. */
const refusalOf = ({ kind, reading }) =>
  kind === "function"
    ? "throttled"
    : reading.exhausted?.resource === "syn_backlog"
      ? "dropped"
      : "rejected";

const keyOf = (source, target) => `${source}\n${target}`;

/** Network faults by pair of components, in either direction: a call needs both. */
function faultsOf(shown) {
  const [cuts, altered] = [new Map(), new Map()];
  const role = (id) => shown.nodes[shown.index.get(id)]?.role;
  for (const [src, dst] of shown?.cut ?? []) {
    for (const [a, b] of [
      [src, dst],
      [dst, src],
    ])
      cuts.set(
        keyOf(role(a), role(b)),
        (cuts.get(keyOf(role(a), role(b))) ?? new Set()).add(keyOf(a, b)),
      );
  }
  for (const link of shown?.links ?? [])
    altered
      .set(keyOf(role(link.src), role(link.dst)), link)
      .set(keyOf(role(link.dst), role(link.src)), link);
  return { cuts, altered };
}

/**
 * The length and half the width of a link's arrowhead.
 * `unit`: how much marks are enlarged when zoomed out.
 */
export function headOf({ width }, unit) {
  return {
    length: Math.max(7 + 0.55 * width, 9 * unit),
    half: Math.max(4 + 0.52 * width, 5 * unit),
  };
}

export function drawLink(pen, link, unit, marked) {
  const { route, tone, cut, open, reading } = link;
  const head = headOf(link, unit);
  const end = route.length - head.length + 1;
  const base = pointAt(route, Math.max(0, end));
  const broken = cut === 1 || open;
  const weight = Math.max(broken ? 3 : link.width, 2 * unit);
  if (marked) pen.line(route.points, { stroke: "accent", weight: weight + 7 * unit });
  if (marked) pen.line(route.points, { stroke: "surface", weight: weight + 3.5 * unit });
  const silent = tone === "attack" && !(reading.attack_rate > 0);
  pen.line(shortenedTo(route, end), {
    stroke: broken ? "failed" : silent ? "wireBad" : TONES[tone].wire,
    weight,
    dash: broken || silent ? [6 * unit, 5 * unit] : undefined,
  });
  const tip = route.points.at(-1);
  const reach = Math.hypot(tip[0] - base.x, tip[1] - base.y) || 1;
  const [dx, dy] = [(tip[0] - base.x) / reach, (tip[1] - base.y) / reach];
  const corners = [
    [tip[0] - 1.5 * dx, tip[1] - 1.5 * dy],
    [base.x - dy * head.half, base.y + dx * head.half],
    [base.x + dy * head.half, base.y - dx * head.half],
  ];
  pen.line([...corners, corners[0], corners[1]], {
    fill: TONES[tone].mark,
    stroke: TONES[tone].mark,
    weight: 1.5,
  });
}
