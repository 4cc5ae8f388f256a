// The icon and the colours of each kind of component.
// Icons are SVG path data in a 24 x 24 box, to be stroked.

import { t } from "../../../lib/text.js";

const circle = (x, y, r) => `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

const PATHS = {
  clients: `${circle(9, 8, 3.25)}M2.5 20c0-4 2.8-6.2 6.5-6.2s6.5 2.2 6.5 6.2M15.5 5a3.2 3.2 0 0 1 0 6.2M18 14.2c2.3.8 3.5 2.8 3.5 5.8`,
  balancer: `${circle(5, 12, 2.75)}M7.7 12H21M7.5 11C12 10 11 5 16 5h5M7.5 13C12 14 11 19 16 19h5M19 2.8 21.2 5 19 7.2M19 9.8l2.2 2.2L19 14.2M19 16.8l2.2 2.2L19 21.2`,
  gateway: "M6 9a6 6 0 0 1 12 0v12H6v-4M2 13h11M10 10l3 3-3 3M3 21h18",
  service: "M12 2.5l8.5 4.7v9.6L12 21.5l-8.5-4.7V7.2zM3.7 7.4 12 12l8.3-4.6M12 12v9.3",
  cache: "M13.5 2.5 5 13.5h6l-.8 8 8.8-11.2h-6.2z",
  store:
    "M4 5.5a8 3 0 1 0 16 0a8 3 0 1 0-16 0M4 5.5v13c0 1.7 3.6 3 8 3s8-1.3 8-3v-13M4 12c0 1.7 3.6 3 8 3s8-1.3 8-3",
  queue: "M2 6.5h18a2 2 0 0 1 2 2v7a2 2 0 0 1-2 2H2M9 9.5v5M13.5 9.5v5M18 9.5v5",
  function: "M6 3.5h2.2c1.3 0 2 .7 2.5 1.8l6 13.7c.5 1 1.2 1.5 2.3 1.5h1M12.5 9.8 5.5 20.5",
  attacker:
    "M12 2.8c-4.7 0-8 3.2-8 7.5 0 2.5 1.2 4.4 3.2 5.5V21h9.6v-5.2c2-1.1 3.2-3 3.2-5.5 0-4.3-3.3-7.5-8-7.5zM10.3 18v3M13.7 18v3" +
    circle(8.75, 11, 1) +
    circle(15.25, 11, 1),
};

/**
 * kind -> {path, colour, soft}.
 * `colour` (of the icon) and `soft` (of the tile behind it) are names of CSS variables.
 */
export const KINDS = Object.fromEntries(
  Object.entries(PATHS).map(([kind, path]) => [
    kind,
    { path, colour: `--kind-${kind}`, soft: `--kind-${kind}-soft` },
  ]),
);

/** Icons of badges and notes. */
export const SIGNS = {
  attack: PATHS.attacker,
  bottleneck: "M2 4c8 0 6 5.5 12 5.5h8M2 20c8 0 6-5.5 12-5.5h8",
  waiting: "M6 3h12M6 21h12M7.5 3c0 6 9 12 9 18M16.5 3c0 6-9 12-9 18",
  down: "M12 3v9M7 6.3a8 8 0 1 0 10 0",
  slow: `${circle(12, 12, 9)}M12 7v5l3.5 2`,
  error: "M12 3.5 22 20H2zM12 10v4.5M12 17.2v.1",
  cut: "m6 6 12 12M18 6 6 18",
  breaker: `${circle(5, 16, 2)}${circle(19, 16, 2)}M6.5 14.5 17 6`,
};

/** The key of KINDS for a component: its kind, or "attacker" for malicious clients. */
export function kindOf(part) {
  return part.kind === "clients" && part.hostile ? "attacker" : part.kind;
}

/** What a key of KINDS is called. */
export function kindTitle(kind) {
  return {
    clients: t("Clients"),
    balancer: t("Load balancer"),
    gateway: t("Gateway"),
    service: t("Service"),
    cache: t("Cache"),
    store: t("Database"),
    queue: t("Queue"),
    function: t("Function"),
    attacker: t("Attacker"),
  }[kind];
}
