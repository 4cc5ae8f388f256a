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

/** Whether an attack of this type holds connections open without completing a request. */
const isStalling = (type) => type === "syn_flood" || type === "slowloris";

/** Sets `attack` and `exhausted` in `readings`, a Map by name. */
export function markAttacks(row, components, readings) {
  const reached = new Map(); // component -> the type of the attack that it is under
  for (const attacker of components.filter(({ part }) => part.hostile)) {
    const downstream = downstreamOf(attacker);
    const type = attackType(attacker, downstream);
    readings.get(attacker.name).attack = { type };
    // A stalled connection gets no further than the first hop, where it outranks other attacks.
    const victims = isStalling(type)
      ? attacker.outgoing.map(({ target }) => target)
      : downstream.filter((component) => !reached.has(component));
    for (const victim of victims) if (victim.kind !== "clients") reached.set(victim, type);
  }
  for (const [component, type] of reached) {
    const reading = readings.get(component.name);
    reading.exhausted = findExhausted(row, component, reading, type);
  }
}

/** A component and all that it calls, directly or not, nearest first. */
function downstreamOf(component) {
  const found = new Set([component]);
  // The loop also visits what it adds to the set.
  for (const { outgoing } of found) for (const { target } of outgoing) found.add(target);
  return [...found];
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

/**
 * The resource of a component that an attack of this `type` exhausts (`exhausted` in readings.js),
 * or null. Stalled connections are shown while they accumulate; any other resource only once it is
 * full.
 */
function findExhausted(row, component, reading, type) {
  const cpu = exhaustedCpu(component, reading);
  // Calls that wait for a core hold a thread, so under a flood full threads may only be a symptom.
  const resource = isStalling(type)
    ? (exhaustedPool(row, component, reading, type) ?? cpu)
    : (cpu ?? exhaustedPool(row, component, reading, type));
  if (!resource) return null;

  const { rate, errors, rejected } = reading;
  // as for `errors`, of which the dropped calls are a part
  const ended = total(component.incoming, (link) => row.rate("link_ended", link.index));
  const dropped_share = rate === null ? null : Math.min(errors ?? 0, ratio(rejected, ended) ?? 0);
  return { ...resource, type, dropped_per_s: rejected, dropped_share };
}

/** The threads, connections or SYN backlog of a component if the attack takes them, or null. */
function exhaustedPool(row, { index, kind, part }, { threads }, type) {
  if (!threads || kind === "queue") return null;
  const attacker = row.count("attack_threads", index); // null in a run without figures
  const isFullNow = threads.used / threads.limit >= FULL;
  const isFull = isFullNow || (!isStalling(type) && row.value("pool_utilisation", index) >= FULL);
  const isAttacked = isStalling(type)
    ? attacker > 0 || (attacker === null && isFull)
    : isFull && attacker >= MATERIAL * threads.limit;
  if (!isAttacked) return null;
  return {
    resource: poolName(kind, type),
    limit: threads.limit,
    attacker,
    users: attacker === null ? null : threads.used - attacker,
    full: isFull && !part.cookies,
  };
}

function poolName(kind, type) {
  if (type === "syn_flood") return "syn_backlog";
  return kind === "service" ? "threads" : "connections";
}

/** The cores of a component if they are busy and the attack has a material share, or null. */
function exhaustedCpu({ kind, nodes }, { rate, attack_rate, utilisation, instances }) {
  const isBusy = kind !== "function" && utilisation >= FULL;
  const isMaterial = attack_rate > 0 && attack_rate >= MATERIAL * (rate + attack_rate);
  if (!isBusy || !isMaterial) return null;
  const running = nodes.filter((_, at) => !["down", "off"].includes(instances[at].state));
  const cores = total(running, ({ node }) => node.fields.cores);
  // An estimate: the busy cores are divided in proportion to the calls.
  const share = attack_rate / (rate + attack_rate);
  return {
    resource: "cpu",
    limit: cores,
    attacker: share * utilisation * cores,
    users: (1 - share) * utilisation * cores,
    full: true,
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
