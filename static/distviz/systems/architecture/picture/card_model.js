// What a card says about its component: its condition, its badges and its figures.

import { number, short } from "../../../lib/format.js";
import { t, tn } from "../../../lib/text.js";
import { ratio, total } from "../figures.js";
import { guessesOf, usesCores } from "../origins.js";
import { TONES, durationText, errorTone, known, rateText, shareText } from "./figures.js";
import { SIGNS, kindOf, kindTitle } from "./icons.js";

const NO_READING = { instances: [] };
const SLOW_MS = 1000;

/**
 * {name, part, kind, reading, instances, subtitles, tone: "bad" | "warn" | "down" | null, badge,
 * bottleneck, error, idle, automatic: whether the editor chooses its cores, harms: those that are
 * not in the badge, pools: its links that calls queue for}.
 * `shown`: the frame, whose instance states are more recent than the last sample.
 */
export function cardOf(part, readings, shown, draft) {
  const idle = draft?.idle?.has(part.name) ?? false;
  const found = idle ? undefined : readings?.components.get(part.name);
  const reading =
    found?.kind === part.kind
      ? received(
          found,
          readings.links.filter(({ target }) => target === part.name),
        )
      : NO_READING;
  const instances = instancesOf(part, reading, shown);
  const { bottleneck, threats = [] } = (reading !== NO_READING && readings) || {};
  const card = {
    name: part.name,
    part,
    kind: kindOf(part),
    reading,
    instances,
    idle,
    error: draft?.errors?.get(part.name) ?? null,
    bottleneck: bottleneck?.saturated && bottleneck.component === part.name ? bottleneck : null,
    pools:
      reading === NO_READING
        ? []
        : readings.links.filter(({ source, pool }) => source === part.name && pool?.queued > 0),
    threat: threats.find(({ component, active }) => active && component === part.name) ?? null,
  };
  if (card.threat?.type === "stolen_tokens" && part.kind === "clients") card.kind = "attacker";
  const [condition, harms] = [conditionOf(card), harmsOf(card)];
  const harmed = !condition.badge &&
    harms.length > 0 && { tone: "bad", badge: { text: harms.shift(), fill: "failed" } };
  const automatic = draft?.autoSized?.has(part.name) ?? false;
  return {
    ...card,
    automatic,
    subtitles: subtitlesOf(card, automatic),
    ...condition,
    ...harmed,
    harms,
  };
}

/**
 * `reading` without the calls that circuit breakers and pool timeouts on the `incoming` links keep
 * from the component. The trace does not count those of a breaker, so of a half-open link only the
 * successful calls remain.
 */
function received(reading, incoming) {
  const isBroken = ({ breaker }) => breaker === "open" || breaker === "half_open";
  if (!known(reading.rate) || !incoming.some((link) => isBroken(link) || link.pool?.timeouts > 0))
    return reading;
  const links = incoming.map((link) =>
    link.pool?.timeouts > 0
      ? {
          ...link,
          rate: Math.max(0, link.rate - link.pool.timeouts),
          errors: link.pool.sent_errors,
        }
      : link,
  );
  const failing = ({ rate, errors }) => rate * (errors ?? 0);
  const rate = total(links, (link) =>
    link.breaker === "open" ? 0 : isBroken(link) ? link.rate * (1 - (link.errors ?? 1)) : link.rate,
  );
  const failed = total(
    links.filter((link) => !isBroken(link)),
    failing,
  );
  return { ...reading, rate, errors: ratio(failed, rate) };
}

/** Injected errors, failed probes, and the damage that no error rate shows, in words. */
function harmsOf({ reading, instances }) {
  const count = (wanted) =>
    instances.filter(
      ({ condition, state }) =>
        condition === wanted && (state === "down") === (wanted === "restarting"),
    ).length;
  const failing = instances.filter(({ error_share }) => error_share > 0).length;
  const { forgeries, forged_reads, stolen_requests, duplicates } = reading.harm ?? {};
  return [
    failing > 0 &&
      (failing === instances.length
        ? t("errors injected")
        : t("errors on {count} of {all}", { count: failing, all: instances.length })),
    count("restarting") > 0 && t("{count} killed by probe", { count: count("restarting") }),
    count("unready") > 0 && t("{count} not ready", { count: count("unready") }),
    forgeries > 0 &&
      tn("{count} forgery accepted", "{count} forgeries accepted", forgeries, {
        count: number(forgeries),
      }),
    forged_reads > 0 &&
      tn("{count} forged value read", "{count} forged values read", forged_reads, {
        count: number(forged_reads),
      }),
    stolen_requests > 0 &&
      tn("{count} request accepted", "{count} requests accepted", stolen_requests, {
        count: number(stolen_requests),
      }),
    duplicates > 0 &&
      tn("{count} duplicate side effect", "{count} duplicate side effects", duplicates, {
        count: number(duplicates),
      }),
  ].filter(Boolean);
}

function instancesOf(part, reading, shown) {
  if (reading === NO_READING)
    return Array.from({ length: Math.min(1000, part.instances ?? 1) }, () => ({
      state: "unknown",
    }));
  return reading.instances
    .map((instance) => {
      const now = shown?.nodes[shown.index.get(instance.id)]?.state;
      const changed =
        now &&
        now !== instance.state &&
        [now, instance.state].every((state) => ["up", "down", "paused"].includes(state));
      return changed ? { ...instance, state: now } : instance;
    })
    .filter(({ state }) => state !== "off" && state !== "removed");
}

/** Wordings of the line below the name, the longest first. */
function subtitlesOf({ part, kind, reading, instances }, automatic) {
  const { busy, starting, idle } = reading.function ?? {};
  const count =
    { clients: part.people, function: busy + starting + idle }[part.kind] ??
    (part.kind === "clients" ? 0 : instances.length);
  if (
    !["service", "store"].includes(part.kind) ||
    !Number.isInteger(part.cores) ||
    !usesCores(part)
  )
    return [count > 0 ? `${kindTitle(kind)} × ${short(count)}` : kindTitle(kind)];
  const cores = tn("{count} core", "{count} cores", part.cores, { count: number(part.cores) });
  const size = automatic
    ? t("{cores} (auto)", { cores })
    : count > 1
      ? `${short(count)} × ${cores}`
      : cores;
  return [`${kindTitle(kind)} · ${size}`, size];
}

/** The gravest thing that is wrong with the component. */
function conditionOf({ reading, instances, bottleneck, threat, error, idle, kind }) {
  const badge = (tone, text, sign, more) => ({
    tone,
    badge: { text, sign, fill: TONES[tone]?.text, ...more },
  });
  const attack = (text) => badge("bad", text, SIGNS.attack, { fill: "attack", ink: "onAttack" });
  const count = (state) => instances.filter((instance) => instance.state === state).length;
  if (error) return badge("bad", t("Error"), SIGNS.error);
  if (idle)
    return {
      tone: null,
      badge: { text: t("not connected"), fill: "surface", ink: "ink2", stroke: "line2" },
    };
  if (count("down") && count("down") === instances.length)
    return badge("down", t("Down"), SIGNS.down, { fill: "ink" });
  if (count("paused") && count("paused") === instances.length)
    return badge("warn", t("Paused"), SIGNS.waiting);
  if (reading.exhausted) return attack(t("Under attack"));
  if (threat?.type === "byzantine") return attack(t("Byzantine replicas"));
  if (reading.function?.throttled_per_s > 0) return badge("bad", t("Throttled"), SIGNS.bottleneck);
  // a p99 means that some succeed
  if (isUnreachable({ bottleneck }))
    return badge("bad", known(reading.p99_ms) ? t("Calls lost") : t("Unreachable"), SIGNS.down);
  if (bottleneck?.resource === "connection_pool")
    return badge("bad", t("Pool exhausted"), SIGNS.bottleneck);
  if (bottleneck) return badge("bad", t("Bottleneck"), SIGNS.bottleneck);
  if (reading.stalled && kind !== "attacker" && kind !== "clients")
    return badge("warn", t("Stalled"), SIGNS.waiting);
  if (count("down"))
    return badge(
      "warn",
      t("{count} of {all} down", { count: count("down"), all: instances.length }),
      SIGNS.down,
    );
  if (instances.some(({ slow }) => slow)) return badge("warn", t("Slowed down"), SIGNS.slow);
  const cold = instances.filter(({ condition }) => condition === "cold").length;
  const changing = count("starting")
    ? t("{count} starting", { count: count("starting") })
    : count("draining")
      ? t("{count} draining", { count: count("draining") })
      : cold && t("{count} warming up", { count: cold });
  return {
    tone: reading.blocked_on ? "warn" : null,
    badge: changing
      ? { text: changing, fill: "accentSoft", ink: "accent", stroke: "accent" }
      : null,
  };
}

/** [[value, caption, colour]] for rate, p99 and errors. */
export function figuresOf({ reading, bottleneck }) {
  const { rate, p99_ms, errors } = reading;
  const ifKnown = (value, colour) => (known(value) ? colour : "ink3");
  return [
    [rateText(rate), t("req/s"), ifKnown(rate, "ink")],
    [durationText(p99_ms), "p99", ifKnown(p99_ms, latencyInk(reading, bottleneck))],
    [shareText(errors), t("failed"), ifKnown(errors, TONES[errorTone(errors)].text)],
  ];
}

function latencyInk({ p99_ms, errors }, isBottleneck) {
  const isSlow = p99_ms >= SLOW_MS;
  if (isBottleneck || (isSlow && errors > 0.1)) return "failed";
  return isSlow ? "unknown" : "ink";
}

/**
 * {share, caption, value, colour: of the bar, ink: of the value}: utilisation, or for clients
 * their success rate.
 */
export function gaugeOf({
  part,
  reading: { errors, utilisation, of_busiest, resource },
  bottleneck,
}) {
  if (part.kind === "clients") {
    const share = known(errors) ? 1 - errors : null;
    return {
      share,
      caption: t("success"),
      value: shareText(share),
      colour: "ok",
      ink: known(share) ? "ink" : "ink3",
    };
  }
  const tone = bottleneck && utilisation > 0.9 ? "bad" : utilisation >= 0.85 ? "warn" : null;
  return {
    share: utilisation,
    caption:
      resource === "concurrency" || part.kind === "function"
        ? t("of limit")
        : of_busiest
          ? t("busiest CPU")
          : t("CPU"),
    value: shareText(known(utilisation) ? Math.round(utilisation * 100) / 100 : null),
    colour: TONES[tone]?.mark ?? "accent",
    ink: TONES[tone]?.text ?? (known(utilisation) ? "ink" : "ink3"),
  };
}

/**
 * The number of requests or messages that wait at the component. Those that are being processed do
 * not count, and neither do those that wait for a connection, which appear with their pool.
 */
export function queuedOf({ reading }) {
  return Math.max(0, Math.round((reading.queued ?? 0) - (reading.queued_for_connection ?? 0)));
}

/**
 * Whether an instance of a blocked component is blocked itself. If the database has refused
 * connections, only those are that hold the queue: at least half of an even share of it, because
 * the others queue a call for a core now and then.
 */
export function isBlocked({ queued }, { pools, reading, instances }) {
  return (
    !pools.some(({ pool }) => pool.starved > 0) ||
    2 * queued * instances.length >= reading.queued_for_connection
  );
}

/**
 * Whether calls to the component are lost in the network.
 * They hang at their callers and are in none of its queues.
 */
export const isUnreachable = ({ bottleneck }) => bottleneck?.resource === "unreachable";

export function queuedText(card) {
  const queued = queuedOf(card);
  const count = queued < 100_000 ? number(queued) : short(queued);
  return isUnreachable(card) ? t("{count} hanging", { count }) : t("{count} queued", { count });
}

/** "cores guessed", or "" if nothing is. */
export function guessedText(part) {
  const guessed = guessesOf(part);
  if (!guessed.length) return "";
  const single = {
    cores: t("cores guessed"),
    instances: t("instances guessed"),
    arrivals: t("load guessed"),
    endpoints: t("work guessed"),
    speed: t("speed guessed"),
  }[guessed[0]];
  return guessed.length > 1
    ? t("{count} values guessed", { count: guessed.length })
    : (single ?? t("1 value guessed"));
}

/** [title, explanation] of what an attacker does. */
export function attackText({ part, reading, threat }) {
  const configured = part.stalls ? "slowloris" : part.resets ? "rapid_reset" : "flood";
  return {
    syn_flood: [t("SYN flood"), t("Opens connections and never completes them.")],
    slowloris: [t("Slowloris"), t("Holds connections open with slow requests.")],
    rapid_reset: [t("HTTP/2 Rapid Reset"), t("Cancels each request right after sending it.")],
    credential_stuffing: [t("Credential stuffing"), t("Tries passwords on many accounts.")],
    stolen_tokens: [t("Stolen tokens"), t("Impersonates users with their tokens.")],
    flood: [t("Request flood"), t("Sends requests to use up capacity.")],
  }[threat?.type === "stolen_tokens" ? threat.type : (reading.attack?.type ?? configured)];
}
