// The attacks on an architecture: hostile clients, the resources that they exhaust, and threats to
// calls; see readings.js.

import { FULL } from "./blocking.js";
import { ratio, total } from "./figures.js";

/**
 * Linux drops a half-open connection after this many seconds.
 * A gateway with this timeout, or with SYN cookies, models the SYN backlog.
 */
const SYN_TIMEOUT_S = 63;
/** From this share of a full resource on, the attack is what exhausts it. */
const MATERIAL = 0.25;
/**
 * The model has no passwords: a flood is credential stuffing if it goes to a login, or through a
 * limit per account.
 */
const LOGIN = /log.?in|sign.?in|passw|登录/i;

const hasSynBacklog = ({ kind, part }) =>
  kind === "gateway" && (part.header_s === SYN_TIMEOUT_S || Boolean(part.cookies));

/** Sets `attack` and `exhausted` in `readings`, a Map by name. */
export function markAttacks(row, components, readings) {
  const reached = new Map(); // component -> the type of the first attack that reaches it
  for (const attacker of components.filter(({ part }) => part.hostile)) {
    const targets = new Set([attacker]);
    for (const { outgoing } of targets) for (const { target } of outgoing) targets.add(target);
    const type = attackType(attacker, [...targets]);
    readings.get(attacker.name).attack = { type };
    const stallsAt =
      ["syn_flood", "slowloris"].includes(type) && attacker.outgoing.map(({ target }) => target);
    for (const target of stallsAt || targets)
      if (target.kind !== "clients" && (stallsAt || !reached.has(target)))
        reached.set(target, type);
  }
  for (const [component, type] of reached)
    readings.get(component.name).exhausted = exhausted(
      row,
      component,
      readings.get(component.name),
      type,
    );
}

function attackType({ part, outgoing }, targets) {
  const gateway = outgoing.map(({ target }) => target).find(({ kind }) => kind === "gateway");
  if (part.stalls && gateway) return hasSynBacklog(gateway) ? "syn_flood" : "slowloris";
  if (part.resets) return "rapid_reset";
  const names = [
    ...targets.slice(1, 3).map(({ name }) => name),
    ...(part.asks ?? []).map(({ endpoint }) => endpoint ?? ""),
  ];
  return gateway?.part.account_rate_per_s || names.some((name) => LOGIN.test(name))
    ? "credential_stuffing"
    : "flood";
}

/** Stalled connections are shown while they accumulate; any other resource only once it is full. */
function exhausted(
  row,
  component,
  { rate, attack_rate, errors, rejected, utilisation, threads, instances },
  type,
) {
  const { index, kind, part, nodes } = component;
  // as for `errors`, of which the dropped calls are a part
  const ended = total(component.incoming, (link) => row.rate("link_ended", link.index));
  const dropped = {
    type,
    dropped_per_s: rejected,
    dropped_share: rate === null ? null : Math.min(errors ?? 0, ratio(rejected, ended) ?? 0),
  };
  const attacker = row.count("attack_threads", index);
  const stalls = type === "syn_flood" || type === "slowloris";
  const isFull =
    Boolean(threads) &&
    Math.max(threads.used / threads.limit, stalls ? 0 : row.value("pool_utilisation", index)) >=
      FULL;
  const isBusy =
    kind !== "function" &&
    utilisation >= FULL &&
    attack_rate >= MATERIAL * (rate + attack_rate) &&
    attack_rate > 0;
  if (
    threads &&
    kind !== "queue" &&
    (stalls
      ? attacker > 0 || (attacker === null && isFull)
      : !isBusy && isFull && attacker >= MATERIAL * threads.limit)
  ) {
    const resource =
      type === "syn_flood" ? "syn_backlog" : kind === "service" ? "threads" : "connections";
    return {
      resource,
      limit: threads.limit,
      attacker,
      users: attacker === null ? null : threads.used - attacker,
      full: isFull && !part.cookies,
      ...dropped,
    };
  }
  if (!isBusy) return null;
  const limit = total(
    nodes.filter((_, at) => !["down", "off"].includes(instances[at].state)),
    ({ node }) => node.fields.cores,
  );
  const share = attack_rate / (rate + attack_rate);
  return {
    resource: "cpu",
    limit,
    attacker: share * utilisation * limit,
    users: (1 - share) * utilisation * limit,
    full: true,
    ...dropped,
  };
}

/**
 * Sets `harm` in `readings`: what each component has accepted or done so far although it
 * should not have.
 */
export function markHarm(row, config, components, readings) {
  const { forged, changed, lying, stolen } = config?.threats ?? {};
  // in the order of ThreatKind
  const victims = [forged?.source, changed?.target, lying?.store, stolen?.thieves];
  for (const { name, index } of components) {
    const [spoofed, tampered, forged_reads, stolen_requests] = victims.map((victim, kind) =>
      victim === name ? row.count("threat_accepted", kind) : 0,
    );
    readings.get(name).harm = row.meta && {
      forgeries: spoofed + tampered,
      forged_reads,
      stolen_requests,
      duplicates: row.count("duplicates", index),
    };
  }
}

/**
 * The threats of a diagram's options. `links`: their readings.
 * One is active while the calls that it attacks are made.
 */
export function threatsAt(config, links, at_ns) {
  const { forged, changed, replayed, lying, stolen } = config?.threats ?? {};
  const isUsed = (fits) =>
    links.some(
      (link) => fits(link) && (link.rate === null ? at_ns > 0 : link.rate + link.attack_rate > 0),
    );
  const onLinks = Object.entries({ spoofing: forged, tampering: changed, replay: replayed })
    .filter(([, threat]) => threat?.source && threat.target && threat.share > 0)
    .map(([type, { source, target }]) => ({
      type,
      link: { source, target },
      component: null,
      active: isUsed((link) => link.source === source && link.target === target),
    }));
  return [
    ...onLinks,
    lying?.store &&
      lying.count > 0 && {
        type: "byzantine",
        link: null,
        component: lying.store,
        active: isUsed(({ target }) => target === lying.store),
      },
    stolen?.thieves && {
      type: "stolen_tokens",
      link: null,
      component: stolen.thieves,
      active: at_ns >= 1e9 * stolen.at_s && isUsed(({ source }) => source === stolen.thieves),
    },
  ].filter(Boolean);
}
