// The notes beside faulty servers, and the words for faults and failures that captions use too.

import { number } from "../../../lib/format.js";
import { t, tn } from "../../../lib/text.js";
import { isRefusing } from "../../../trace/servers.js";
import { rowOf, rowY } from "../layouts/fan.js";
import { SHOWS_PHASE } from "../marks/pod.js";
import { isRoutine } from "../marks/pod_words.js";
import { conditionWords, faultOf, slowness } from "../marks/server.js";
import { nameOf } from "../../../lib/node_names.js";
import { approximate, block, rateText, writeBlock } from "../marks/text.js";
import { outcomeTitle } from "../trace/outcomes.js";

export const NARROW = 110; // a narrower yard gets shorter texts
export const POD_WORDS = 70; // a narrower yard would cut the words for pods, so their signs must do
const NOTES_AT_MOST = 4;
const SEPARATE_NOTES_AT_MOST = 2; // more servers with the same fault share a note
const FAILING = 0.005; // the share of the load from which failures get a caption

/** Whether the queue of server `index` is the one that is drawn as a heap; see `backlogOf`. */
export const isHeap = (backlog, index) => backlog.kind === "one" && index === backlog.longest;

export const isFailing = (shown, flow) => flow.failing > FAILING * shown.rate_per_s;

export const headlineSize = (size, width) => Math.max(size, Math.min(size * 1.6, width / 8));

/**
 * Writes each note beside its row, or just below the previous note. `ends`: the x at which each
 * row's queue ends. Returns the [top, bottom] of those that fit.
 */
export function drawNotes(context, { servers: rack, yard }, scene, { size, ends }, theme) {
  const boxesHaveNames = rack.columns === 1 && rack.pitch >= 14 && rack.width >= 70;
  const narrow = yard.width < NARROW;
  const omitsRoutine = narrow || (boxesHaveNames && rack.width >= SHOWS_PHASE);
  const hasRoom = !scene.shown.deployment || yard.width >= POD_WORDS;
  const faults = faultsOf(scene, { boxesHaveNames, omitsRoutine, narrow })
    .filter(({ fails }) => hasRoom || fails)
    .map((fault) => (hasRoom ? fault : { ...fault, text: "" }));
  const yardBottom = yard.y + yard.height;
  // A note has several lines, so it must also clear the queues of the rows around its own.
  const reach = 3 * size + rack.pitch / 2;
  const placeOf = ({ index }) => rack.places?.[index] ?? index;
  const taken = [];
  for (const fault of faults.sort((a, b) => placeOf(a) - placeOf(b))) {
    const y = rowY(rack, rowOf(rack, fault.index));
    const nearEnds = ends.filter((_, row) => Math.abs(rowY(rack, row) - y) < reach);
    const x = Math.max(...nearEnds) + 2;
    const room = { width: yard.x + yard.width - x, height: fault.fails ? yard.height : Infinity };
    const note = block(context, paragraphsOf(fault, scene, size, room.width, theme), room, theme);

    const highest = taken.at(-1)?.[1] ?? yard.y - 3;
    const lowest = yardBottom + 3 - note.height;
    const top = Math.max(highest, Math.min(y - note.height / 2, lowest));
    if (top + note.height > yardBottom + 4) break;
    writeBlock(context, note, x, top, "left", theme);
    taken.push([top, top + note.height]);
  }
  return taken;
}

/**
 * The paragraphs on the requests that fail at `origin` (see flowAt); none if they are few or
 * fail elsewhere.
 */
export function failuresAt(origin, { shown, flow }, { size, titleSize = size, width }, theme) {
  if (flow.origin !== origin || !isFailing(shown, flow)) return [];
  const values = { rate: rateText(flow.failingThere) };
  const rate = width < 80 ? t("{rate}/s fail", values) : t("{rate} req/s fail", values);
  const outcome = outcomeTitle(flow.reason, Boolean(shown.deployment));
  const reason = flow.hasOneReason ? outcome : t("most often: {reason}", { reason: outcome });
  return [
    { size: titleSize, weight: 700, colour: theme.failed, text: rate },
    { size, colour: theme.failed, text: reason },
  ];
}

/** "12 servers". */
export function countServers(count, arePods) {
  const values = { count: number(count) };
  return arePods
    ? tn("{count} pod", "{count} pods", count, values)
    : tn("{count} server", "{count} servers", count, values);
}

/** What is unusual about a server, or "". */
export function stateOf(server, queued) {
  return stateWords(server, queued).join(t(", "));
}

function stateWords(server, queued) {
  const full = server.queue_limit > 0 && queued >= 0.9 * server.queue_limit;
  return [
    ...conditionWords(server),
    full && (queued >= server.queue_limit ? t("queue full") : t("queue almost full")),
  ].filter(Boolean);
}

/**
 * The faults of the servers in words, worst first.
 *
 *   index   the server beside which the note goes
 *   name    who has the fault; only above a title
 *   title   see `wordsOf`
 *   text    the rest
 *   bad     whether it is a failure, and not only a warning
 *   fails   whether most failed requests fail at this server, which then has a note of its own
 *
 * The server with the heap gets no note, because the heap's caption describes it.
 */
function faultsOf(scene, style) {
  const { shown, backlog, flow } = scene;
  const { servers } = shown;
  // The rate still counts the failures of a pod that has just left the rotation.
  const isAtOneServer =
    isFailing(shown, flow) && servers[flow.origin] && !hasLeft(servers[flow.origin]);
  const failing = isAtOneServer && !isHeap(backlog, flow.origin) ? flow.origin : null;

  const isOmitted = (index) => style.omitsRoutine && isUntroubledPod(servers[index]);
  const groups = groupByState(
    shown,
    (index) => index !== failing && !isHeap(backlog, index) && !isOmitted(index),
  );
  const notes = groups.flatMap((members) => {
    if (members.length > SEPARATE_NOTES_AT_MOST) return [groupNote(shown, members)];
    return members.map((index) => serverNote(scene, index, style));
  });
  for (const note of notes) note.bad = note.title !== "" || isDown(servers[note.index]);
  notes.sort((a, b) => b.bad - a.bad);
  if (failing !== null)
    notes.unshift({ ...serverNote(scene, failing, style), bad: true, fails: true });
  return notes.slice(0, NOTES_AT_MOST);
}

const hasLeft = ({ pod, known_down: isOut }) => Boolean(pod) && isOut;

const isDown = (server) => (server.pod ? isRefusing(server) : server.state === "down");

const isUntroubledPod = (server) => isRoutine(server) && !faultOf(server) && slowness(server) <= 1;

/** The indices of the `wanted` servers that have something to report, in groups of equal state. */
function groupByState({ servers, queue, hanging }, wanted) {
  const groups = new Map();
  servers.forEach((server, index) => {
    if (server.state === "removed" || !wanted(index)) return;
    const state = stateOf(server, queue[index]);
    if (!state && !hanging.counts[index]) return;
    if (!groups.has(state)) groups.set(state, []);
    groups.get(state).push(index);
  });
  return [...groups.values()];
}

function serverNote({ shown, flow }, index, { boxesHaveNames, narrow }) {
  const server = shown.servers[index];
  const { title, state } = wordsOf(shown, [index]);
  const isUnnoticed = !server.pod && server.state === "down" && !server.known_down;
  const rate = isUnnoticed && !narrow && flow.rates?.[index];
  const text = rate
    ? t("{state}; still gets {rate} requests/s", { state, rate: rateText(rate) })
    : state;
  if (boxesHaveNames) return { index, title, text };
  const name = nameOf(server);
  if (title) return { index, name, title, text };
  if (!text) return { index, title, text: name };
  return { index, title, text: t("{server}: {state}", { server: name, state: text }) };
}

/** One note for several servers, beside the middle one. */
function groupNote(shown, members) {
  const { title, state } = wordsOf(shown, members);
  const name = countServers(members.length, Boolean(shown.deployment));
  const index = members[Math.floor(members.length / 2)];
  if (!title) return { index, title, text: t("{server}: {state}", { server: name, state }) };
  return { index, name, title, text: state };
}

/**
 * {title, state} of servers in the same condition.
 * Errors and unreachability leave no heap to see from afar, so they get a title.
 */
function wordsOf({ servers, queue, hanging }, members) {
  const [first] = members;
  const words = stateWords(servers[first], queue[first]);
  const title = faultOf(servers[first]) ? words.shift() : "";
  const count = members.reduce((sum, index) => sum + (hanging.counts[index] ?? 0), 0);
  if (count)
    words.unshift(t("{count} hanging", { count: approximate(number(count), hanging.exact) }));
  return { title, state: words.join(t(", ")) };
}

/** The paragraphs of a note for `block`, which skips the empty ones. */
function paragraphsOf({ index, name, title, text, bad, fails }, scene, size, width, theme) {
  // With a backlog, the caption has the only large text.
  const large = scene.backlog.kind === "none" ? headlineSize(size, width) : size;
  const titleSize = title ? size : large;
  const [headline, reason] = fails
    ? failuresAt(index, scene, { size, titleSize, width }, theme)
    : [];
  const server = scene.shown.servers[index];
  const mild = isUntroubledPod(server) ? theme.ink2 : theme.unknown;
  const state = text && { text, size, weight: 650, colour: bad ? theme.failed : mild };
  if (!title) return [headline, state, !isDown(server) && reason];
  const bold = { size, weight: 700, colour: theme.failed };
  return [
    name && { ...bold, text: name },
    { ...bold, size: large, text: hyphenated(title, width) },
    state,
    headline,
  ];
}

/**
 * Blocks break a word only at a hyphen, and this one is wider than the yard of a lane on a phone.
 */
function hyphenated(title, width) {
  return width < 80 && title === t("unreachable") ? t("unreach-able") : title;
}
