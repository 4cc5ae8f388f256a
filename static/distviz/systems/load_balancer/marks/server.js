// One server, with as much detail as its box has room for.

import { roundRect } from "../../../lib/canvas.js";
import { number, percent } from "../../../lib/format.js";
import { t } from "../../../lib/text.js";
import { bars, cross, hatch } from "../../../marks/badge.js";
import { errorShare } from "../../../stage/server_faults.js";
import { isRefusing } from "../../../trace/servers.js";
import { unreachableSign, warningSign } from "./faults.js";
import { podWords } from "./pod_words.js";
import { shortenNames } from "./short_names.js";
import { SMALLEST_TEXT, fitting, perSecond, write } from "./text.js";

const RATE_BESIDE = 100; // a box this wide has its rate beside the name
const RATE_WIDTH = 42;

/** The last result of `labelServers` for the names of each run. */
const keptLabels = new WeakMap();

/** How many times slower than usual a server works: made so, or built so. */
export function slowness({ slow, speed = 1 }) {
  return slow / Math.min(1, speed);
}

const OFF = ["down", "removed", "starting"];

/** Whether requests that are sent to it fail. */
export function isFailing(server) {
  if (isRefusing(server)) return true;
  return server.state === "down" ? !server.known_down : faultOf(server) !== "";
}

/** The fault that decides what a server's clients see, beside its state: "unreachable", "errors" or "". */
export function faultOf({ state, errors, unreachable }) {
  if (unreachable && state !== "removed") return "unreachable";
  return errors && !OFF.includes(state) ? "errors" : "";
}

/** Those faults as a list of phrases, the decisive one first. */
export function faultWords(server) {
  const words = faultOf(server) === "unreachable" ? [t("unreachable")] : [];
  if (!server.errors || OFF.includes(server.state)) return words;
  return [...words, t("{share} errors", { share: errorShare(server.errors) }), t("HTTP {status}", server)];
}

/** Whether anything is wrong with a server. */
export function isFaulty(server) {
  if (server.pod) return server.state !== "removed" && conditionWords(server).length > 0;
  return server.state !== "up" || slowness(server) > 1 || faultOf(server) !== "";
}

/** The condition of a server in words: "up", "crashed", "slow, 5×", ... */
export function condition(server) {
  return conditionWords(server).join(t(", ")) || (server.pod ? t("ready") : t("up"));
}

/** What is unusual about a server, as a list of phrases that begins with its `faultWords`. */
export function conditionWords(server) {
  const { state, slow, speed, known_down: noticed } = server;
  const words = faultWords(server);
  if (server.pod) words.push(...podWords(server));
  else if (state === "down") words.push(noticed ? t("crashed") : t("crashed, not yet detected"));
  else if (state === "paused") words.push(t("paused"));
  else if (state === "draining") words.push(t("draining"));
  else if (state === "removed") words.push(t("removed"));
  else if (state === "starting") words.push(t("starting"));
  else if (noticed) words.push(t("marked unhealthy"));
  const factor = slowness({ slow, speed });
  if (factor > 1) words.push(t("{factor}× slower", { factor: number(factor, 1) }));
  if (slow < 1) words.push(t("{factor}× faster", { factor: number(1 / slow, 1) }));
  return words;
}

/** A Map from each of the user's `names` to what a `box` shows of it. Empty if no part that tells them apart fits. */
export function labelServers(context, box, names, theme) {
  const key = `${box.width}/${box.height}/${theme.font}`;
  if (keptLabels.get(names)?.key !== key) {
    const style = { size: labelSize(box), weight: 650 };
    const room = box.width - insetOf(box) - 2 - (box.width >= RATE_BESIDE ? RATE_WIDTH : 0);
    const named = names.filter(Boolean);
    const labels = named.length && isLabelled(box) && shortenNames(named, (text) => fitting(context, [text], room, style, theme));
    keptLabels.set(names, { key, labels: new Map(labels ? named.map((name, index) => [name, labels[index]]) : []) });
  }
  return keptLabels.get(names).labels;
}

const isLabelled = (box) => box.height >= SMALLEST_TEXT && box.width >= 22;
const isSigned = (box) => !isLabelled(box) || box.width >= 34;
const signSize = (box) => Math.min(4.5, box.height * 0.28, box.width * 0.28);
const insetOf = (box) => (isSigned(box) ? 10 + 2 * signSize(box) : 5);
const labelSize = (box) => Math.min(box.width > 140 ? 14 : 11.5, box.height * 0.6 + 3);

/** Draws `view` = {server, label: its name in the box, if it has one, busy: its slots in use, rate: what it is sent per second or null,
 *  hitRate: of its cache, if known, selected, hovered} into `box`. */
export function drawServer(context, box, view, theme) {
  const { server, busy } = view;
  const off = OFF.includes(server.state);
  const fault = faultOf(server);
  const slow = !off && slowness(server) > 1;
  const labelled = isLabelled(box);
  const faulty = off || slow || fault !== "" || server.state === "paused";
  const colour = server.state === "down" || fault ? theme.failed : slow ? theme.unknown : faulty ? theme.stopped : null;
  context.globalAlpha = server.state === "removed" ? 0.4 : 1;
  roundRect(context, box.x, box.y, box.width, box.height, Math.min(6, box.height / 4));
  context.fillStyle = server.state === "down" ? theme.failedSoft : slow ? theme.unknownSoft : faulty ? theme.stoppedSoft : theme.raised;
  // These servers look alive to a balancer, so they get the most conspicuous box: a solid one.
  const solid = fault !== "" && !off;
  if (solid) context.fillStyle = theme.failed;
  context.fill();
  context.strokeStyle = colour ?? (labelled ? theme.ink3 : theme.line2);
  context.lineWidth = faulty ? 2 : 1;
  context.setLineDash(off && labelled ? [4, 3] : []);
  context.stroke();
  context.setLineDash([]);
  if (server.state === "draining") hatch(context, box, theme.line2);
  const size = signSize(box);
  if (isSigned(box)) drawSign(context, box.x + (labelled || box.width > 3 * box.height ? 6 + size : box.width / 2), box.y + box.height / 2, size, server, busy, theme);
  if (labelled) drawLabel(context, box, insetOf(box), view, solid ? theme.surface : colour, theme);
  if (!off && view.hitRate >= 0) drawHitBar(context, box, view.hitRate, solid ? theme.surface : theme.accent);
  context.globalAlpha = 1;
  drawFocus(context, box, view, theme);
}

/** A cross if crashed, the sign of its fault, bars if paused, otherwise a circle that is filled by the share of busy slots. */
export function drawSign(context, x, y, size, server, busy, theme) {
  if (server.state === "down") return cross(context, x, y, size * 0.85, theme.failed);
  const fault = OFF.includes(server.state) ? "" : faultOf(server);
  if (fault === "unreachable") return unreachableSign(context, x, y, size, theme.surface);
  if (fault === "errors") return warningSign(context, x, y, size, theme.surface, theme.failed);
  if (server.state === "paused") return bars(context, x, y, size, theme.stopped);
  const share = Math.min(1, busy / server.slots);
  context.fillStyle = context.strokeStyle = slowness(server) > 1 ? theme.unknown : theme.accent;
  context.lineWidth = Math.min(1.3, size / 3);
  context.beginPath();
  context.arc(x, y, size, 0, 2 * Math.PI);
  context.stroke();
  if (share > 0 && share < 1) {
    context.beginPath();
    context.moveTo(x, y);
    context.arc(x, y, size, -Math.PI / 2, (2 * share - 0.5) * Math.PI);
  }
  return share > 0 && context.fill();
}

/** The hit rate as a bar along the bottom of the box, which also shows where there is no room for the number. */
export function drawHitBar(context, { x, y, width, height }, share, colour) {
  const [inset, thickness] = [Math.min(4, width / 8), height >= 20 ? 2.5 : 1.5];
  context.fillStyle = colour;
  context.fillRect(x + inset, y + height - thickness - 0.5, (width - 2 * inset) * share, thickness);
}

function drawLabel(context, box, inset, { server, label, rate, hitRate }, colour, theme) {
  const size = labelSize(box);
  const names = server.name ? [label ?? ""] : [server.id, shortId(server.id)];
  const style = { size, weight: colour ? 650 : 450, colour: colour ?? theme.ink };
  const room = box.width - inset - 2;
  // Regular type is narrower than bold, and the solid box stands out enough.
  if (faultOf(server) && !fitting(context, [names[0]], room, style, theme)) style.weight = 450;
  const hits = hitRate >= 0 && !OFF.includes(server.state) ? hitTexts(hitRate) : null;
  const hitsBelow = hits && box.height >= 2.4 * size;
  const y = box.y + box.height / 2 + 0.5 - (hitsBelow ? 0.6 * size : 0);
  const quietly = { ...style, size: size - 0.5, colour: colour ?? theme.ink3 };
  if (hitsBelow) write(context, fitting(context, hits, room, quietly, theme), box.x + inset, y + 1.1 * size, quietly, theme);
  const hasRate = rate !== null && rate !== undefined;
  const rateBelow = hasRate && !hits && box.width < RATE_BESIDE && box.height >= 26;
  const used = write(context, fitting(context, names, room, style, theme), box.x + inset, rateBelow ? y - 6 : y, style, theme);
  const texts = hits && !hitsBelow ? hits : hasRate && [perSecond(rate)];
  if (!texts) return;
  const quiet = { ...quietly, align: rateBelow ? "left" : "right" };
  const text = fitting(context, texts, rateBelow ? room : room - used - 7, quiet, theme);
  write(context, text, rateBelow ? box.x + inset : box.x + box.width - 5, rateBelow ? y + 6 : y, quiet, theme);
}

function hitTexts(share) {
  return [t("{share} hits", { share: percent(share) }), percent(share)];
}

/** The outline of a node that is selected or hovered. */
export function drawFocus(context, box, { selected, hovered }, theme, radius = 7) {
  if (!selected && !hovered) return;
  roundRect(context, box.x - 1.5, box.y - 1.5, box.width + 3, box.height + 3, radius);
  context.strokeStyle = selected ? theme.focus : theme.ink3;
  context.lineWidth = selected ? 2.5 : 1.25;
  context.stroke();
}

/** "server-12" is "12" where room is scarce. */
export function shortId(id) {
  return id.match(/\d+$/)?.[0] ?? id;
}
