// Labels for the nodes and links of an edge system.

import { brief, number, percent, span, three } from "../../lib/format.js";
import { t, tn } from "../../lib/text.js";
import { connectedOf, installingOf, isFull, uplinkOf, valuesOf } from "./fleet.js";
import { sizeOf } from "./ages.js";
import { isGone } from "../../marks/node.js";

/** Formats an age coarsely enough to be read while it grows: "0.4 s", "12 s", "3 min", "2.5 h". */
export function ageText(ns) {
  const seconds = ns / 1e9;
  if (seconds < 120) return `${number(seconds, seconds < 3 ? 1 : 0)} s`;
  return seconds < 7200 ? span(Math.round(seconds / 60) * 60e9) : `${number(seconds / 3600, 1)} h`;
}

export function rateText(kb_s) {
  if (kb_s === null) return t("unlimited");
  return kb_s >= 1000 ? `${three(kb_s / 1000)} MB/s` : `${three(kb_s)} kB/s`;
}

/** The state of an uplink: see `uplinkOf`. */
export function uplinkText(state) {
  return {
    up: t("connected"),
    cut: t("link down"),
    unnoticed: t("down, undetected"),
    down: t("not connected"),
  }[state];
}

/** How many sites are connected to the region. */
export function linkedText({ sites, region }, cut) {
  const count = sites.filter(
    (site) => site.state === "up" && uplinkOf(site, region, cut) === "up",
  ).length;
  return t("sites connected: {count} of {all}", {
    count: number(count),
    all: number(sites.length),
  });
}

export function placeText(place) {
  return { device: t("on the device"), edge: t("at the edge"), cloud: t("in the cloud") }[place];
}

export function connectQueueText(count) {
  return tn("{count} connection request queued", "{count} connection requests queued", count, {
    count: number(count),
  });
}

export function devicesText(count) {
  return tn("{count} device", "{count} devices", count, { count: number(count) });
}

export function waveText({ wave, waves, phase }) {
  const params = { wave: number(wave), waves: number(waves) };
  if (phase === "done") return t("rollout complete");
  return phase === "halted"
    ? t("halted in wave {wave} of {waves}", params)
    : t("wave {wave} of {waves}", params);
}

export function spoolText(fields) {
  // the level is rounded down
  const share =
    fields.spool === 0 && fields.queued > 0 ? `<${percent(0.01)}` : percent(fields.spool);
  return isFull(fields) ? t("spool full") : t("spool {share}", { share });
}

/**
 * Notes on a site, the region or the cloud, most urgent first: [{text, short: an abbreviation or
 * "", tone: "bad" | "warn" | "value" | "task" | ""}]. `linked`: see `linkedText`; it replaces the
 * region's count of clients, which includes the cloud.
 */
export function notesOf(node, linked) {
  const { dropped, again, queued, computing, wills, offline, alarms, clients, readings } =
    node.fields;
  const values = valuesOf(node).map((value) => three(value));
  const counted = (count, format, tone = "", sign = null) =>
    count > 0 && {
      text: format({ count: number(count) }),
      short: sign === null ? "" : `${sign}${brief(count)}`,
      tone,
    };
  return [
    counted(dropped, (params) => t("{count} dropped", params), "bad", "−"),
    values.length > 1 && {
      text: t("conflict: {values}", { values: values.join(" ≠ ") }),
      short: values.join("≠"),
      tone: "warn",
    },
    values.length === 1 && {
      text: t("value {value}", { value: values[0] }),
      short: `=${values[0]}`,
      tone: "value",
    },
    counted(again, (params) => t("{count} duplicated", params), "warn"),
    counted(offline, (params) => t("{count} marked offline", params), "warn"),
    counted(
      computing,
      (params) => tn("{count} task running", "{count} tasks running", computing, params),
      "task",
      "",
    ),
    counted(
      wills,
      (params) => tn("{count} will message", "{count} will messages", wills, params),
      "warn",
    ),
    node.role !== "site" && counted(queued, (params) => t("{count} queued", params)),
    clients !== undefined && {
      text: linked ?? tn("{count} client", "{count} clients", clients, { count: number(clients) }),
      short: "",
      tone: "",
    },
    counted(alarms, (params) => tn("{count} alarm", "{count} alarms", alarms, params)),
    counted(readings, (params) => tn("{count} reading", "{count} readings", readings, params)),
    node.role === "cloud" &&
      !offline &&
      node.fields.uplink !== "up" && { text: uplinkText(node.fields.uplink), short: "", tone: "" },
  ].filter(Boolean);
}

/**
 * Notes on a device or batch, as strings.
 * `oldest_ns`: the age of its oldest data, or null if the region has none yet.
 */
export function deviceNotes(node, oldest_ns) {
  const { queued, dropped, updated, broken, firmware, place } = node.fields;
  const [size, connected] = [sizeOf(node), connectedOf(node)];
  const some = (count, singular, plural) =>
    count > 0 && (size === 1 ? singular : plural({ count: number(count) }));
  const age = oldest_ns !== null && { age: ageText(oldest_ns) };
  return [
    size > 1 && devicesText(size),
    age
      ? size > 1
        ? t("data up to {age} old", age)
        : t("data {age} old", age)
      : t("no reading yet"),
    some(size - connected, t("not connected"), (params) => t("{count} not connected", params)),
    queued > 0 && !isGone(node) && t("{count} queued", { count: number(queued) }),
    dropped > 0 && t("{count} dropped", { count: number(dropped) }),
    some(broken, t("broken by the update"), (params) => t("{count} broken by the update", params)),
    some(installingOf(node), t("installing"), (params) => t("{count} installing", params)),
    some(updated, t("firmware {version}", { version: firmware }), (params) =>
      t("{count} updated", params),
    ),
    place && t("last task ran {place}", { place: placeText(place) }),
  ].filter(Boolean);
}
