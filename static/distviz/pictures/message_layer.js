// The messages of a picture: where each is on its way, drawn with as much detail as there is room for.

import { textWidth } from "../lib/canvas.js";
import { markEntry, messageEntry } from "../marks/legend_entries.js";
import { dead, waiting } from "../marks/letter.js";
import { PLAIN, drawSymbol } from "../marks/message.js";
import { shapesOf } from "../marks/message_shapes.js";
import { hueColour } from "../marks/hue.js";
import { t } from "../lib/text.js";
import { LOOK, OUTSIDE, flying, messageBuffer } from "../trace/messages.js";
import { Spray, worthSpraying } from "./spray.js";

const SHAPED_UP_TO = 160;
/** A legend names this many requests with their replies, unless more are in flight. */
const NAMED_UP_TO = 4;
const LARGE_UP_TO = 40;
const TITLED_UP_TO = 8; // with more messages, only one of each kind is labelled
const TEXT_FROM_PX = 24; // a narrower node has no text
const CLEAR_PX = 7;
const BACK_OFF = { px: 2, steps: 20 };
/** A symbol keeps `apart` times its size from others, and moves at most `steps` times `px` along its link for that. */
const SPACING = { apart: 2.4, px: 3, steps: 16 };
/** Symbols that keep their place where there is no room for all come first. */
const PRECEDENCE = [LOOK.DEAD, LOOK.WAITING, LOOK.FLYING, LOOK.TRAIL];
const OUTSIDE_PX = 46;
const QUEUE_PX = 13;
const TRAIL_ALPHA = 0.5;

export class Couriers {
  constructor() {
    this.buffer = messageBuffer();
    this.x = new Float32Array(this.buffer.capacity);
    this.y = new Float32Array(this.buffer.capacity);
    /** The share of its link at which each message is drawn. */
    this.share = new Float32Array(this.buffer.capacity);
    /** Only about every n-th message is drawn. */
    this.every = 1;
    /** True where nodes are so small that symbols would cover them. */
    this.tiny = false;
    /** True where symbols must not overlap. */
    this.spaced = false;
    /** True where nothing else is on the canvas of the messages. */
    this.alone = false;
    /** Boxes with text, other than nodes, that messages pass behind. */
    this.obstacles = [];
    /** The y below which no message is drawn. */
    this.bottom = Infinity;
    /** The number of a kind -> its shape, for the kinds that are in the legend. */
    this.shapes = new Map();
    /** 1 for each message of the buffer that is painted. */
    this.visible = new Uint8Array(this.buffer.capacity);
    this.spray = new Spray();
    this.point = [0, 0];
  }

  /** Find out what is to be drawn at t: `view` as Picture.draw gets it; `wires` and `boxes` say where. */
  place({ store, t_ns, linger_ns, dots_at_most }, wires, boxes) {
    const count = () => flying(store, t_ns, linger_ns, this.buffer, this.every).count;
    while (count() < dots_at_most * 0.4 && this.every > 1) this.every /= 2; // at once: a paused picture has no next frame
    if (this.buffer.count > dots_at_most) this.every *= 2;
    const queues = new Map();
    this.wires = wires;
    for (let at = 0; at < this.buffer.count; at += 1) this.#put(at, wires, boxes, queues);
  }

  #put(at, wires, boxes, queues) {
    const { src, dst, progress, look } = this.buffer;
    const [from, to] = [src[at], dst[at]];
    this.x[at] = NaN;
    if (to >= boxes.length || from === to) return;
    if (from === OUTSIDE) {
      const box = boxes[to];
      this.x[at] = box.x + box.width / 2;
      this.y[at] = box.y - OUTSIDE_PX * (1 - progress[at]);
      return;
    }
    if (from >= boxes.length) return;
    let share = progress[at];
    if (look[at] === LOOK.WAITING) share -= this.#queued(from, to, wires, queues);
    wires.point(from, to, share, this.point);
    if (!this.tiny && this.buffer.count <= SHAPED_UP_TO) share = this.#backOff(from, to, share, wires, boxes);
    this.share[at] = share;
    [this.x[at], this.y[at]] = this.point;
  }

  /** Moves `this.point` along its link until it is clear of the node at the nearer end, and returns its new share. */
  #backOff(from, to, share, wires, boxes) {
    const box = boxes[share < 0.5 ? from : to];
    const step = BACK_OFF.px / spanOf(wires.between(from, to));
    let moved = share;
    for (let steps = 1; steps <= BACK_OFF.steps && steps * step < Math.abs(share - 0.5) && near(box, ...this.point, CLEAR_PX); steps += 1) {
      moved = share + Math.sign(0.5 - share) * steps * step;
      wires.point(from, to, moved, this.point);
    }
    return moved;
  }

  /** Those that wait stand behind each other: how much of its way the next one stays back. */
  #queued(from, to, wires, queues) {
    const key = from * 65536 + to;
    const place = queues.get(key) ?? 0;
    queues.set(key, place + 1);
    return Math.min(0.8, (place * QUEUE_PX) / spanOf(wires.between(from, to)));
  }

  /** The legend's entries: the kinds in flight, some `recent` ones so that it does not flicker, and `others`. A kind for which it has
   *  no room is drawn as a dot. `fits(entries)`: whether the legend has room for these. */
  explain({ store }, recent, others, fits, theme) {
    const { count, kind, look } = this.buffer;
    const drawn = Array.from({ length: count }, (_, at) => at).filter((at) => !Number.isNaN(this.x[at]) && !this.obstacles.some((box) => near(box, this.x[at], this.y[at], 4)));
    const looks = new Set(drawn.map((at) => look[at]));
    const current = new Set(drawn.map((at) => kind[at]));
    const states = [[LOOK.DEAD, "lost"], [LOOK.WAITING, "queued"], [LOOK.TRAIL, "delivered"]].filter(([seen]) => looks.has(seen)).map(([, key]) => markEntry(key));
    const colour = this.plainColour(theme);
    const shapes = shapesOf(store.system ?? {});
    const kinds = this.tiny || count > SHAPED_UP_TO ? [] : [...new Set([...current, ...recent])].filter((number) => number in shapes).sort((a, b) => a - b);
    const families = [...new Set(kinds.map((number) => shapes[number] >> 1))].map((family) => kinds.filter((number) => shapes[number] >> 1 === family));
    const inFlight = families.filter((family) => family.some((number) => current.has(number)));
    const named = [...new Set([...inFlight, ...families])].slice(0, Math.max(NAMED_UP_TO, inFlight.length));
    const entries = () => [
      ...families.filter((family) => named.includes(family))
        .map((family) => ({ ...messageEntry(familyTitle(store, family), family.map((number) => shapes[number]), colour), labelled: count <= LARGE_UP_TO })),
      ...others,
      ...([...current].some((number) => !named.flat().includes(number)) ? [messageEntry(named.length ? t("other message") : t("message"), [PLAIN], colour)] : []),
      ...states,
    ];
    while (named.length && !fits(entries())) named.pop();
    this.shapes = new Map(named.flat().map((number) => [number, shapes[number]]));
    return entries();
  }

  /** The colour of a message without a ballot or term. */
  plainColour(theme) {
    return theme.ink3;
  }

  draw(context, { store, message }, width, boxes, theme) {
    const { count, look } = this.buffer;
    const shaped = !this.tiny && count <= SHAPED_UP_TO;
    const scale = boxes[0]?.scale ?? 1;
    const size = shaped ? (count > LARGE_UP_TO || width < 520 ? 5 : width < 900 ? 6 : 7.5) : scale * (this.tiny || count > 500 ? 2.6 : 3.6);
    const covered = [...boxes.filter((box) => box.width >= TEXT_FROM_PX), ...this.obstacles];
    const isOpen = (x, y) => y + size < this.bottom && !covered.some((box) => near(box, x, y, Math.max(4, size - 1)));
    for (let at = 0; at < count; at += 1) this.visible[at] = !Number.isNaN(this.x[at]) && isOpen(this.x[at], this.y[at]);
    if (shaped && this.spaced) this.#space(size * SPACING.apart, message, isOpen);
    const sprayed = this.alone && !shaped && worthSpraying(context, count);
    if (sprayed) this.#sprayPlain(context, size, theme);
    const left = (at) => this.visible[at] && (!sprayed || !this.#isPlain(at));
    for (let at = 0; at < count; at += 1) if (look[at] === LOOK.TRAIL && left(at)) this.#paint(context, at, size, theme);
    for (let at = 0; at < count; at += 1) if (look[at] !== LOOK.TRAIL && left(at)) this.#paint(context, at, size, theme);
    context.globalAlpha = 1;
    if (shaped && count <= LARGE_UP_TO) this.#titles(context, store, size, width, [...boxes, ...this.obstacles], theme);
    if (message !== undefined && message !== null) this.#ring(context, message, size, theme);
  }

  /** Moves symbols along their links until they are `apart` px from each other, and hides those for which there is no room.
   *  The `selected` message stays in place. */
  #space(apart, selected, isOpen) {
    const { count, id, look } = this.buffer;
    const rank = (at) => (id[at] === selected ? -1 : PRECEDENCE.indexOf(look[at]));
    const order = Array.from({ length: count }, (_, at) => at).filter((at) => this.visible[at]).sort((a, b) => rank(a) - rank(b) || id[a] - id[b]);
    const placed = [];
    const isFree = (x, y) => !placed.some((other) => Math.abs(this.x[other] - x) < apart && Math.abs(this.y[other] - y) < apart);
    for (const at of order) {
      this.visible[at] = isFree(this.x[at], this.y[at]) || this.#slide(at, (x, y) => isFree(x, y) && isOpen(x, y));
      if (this.visible[at]) placed.push(at);
      else this.x[at] = NaN;
    }
  }

  /** Moves a message to the nearest point of its link that `fits`, and returns whether there is one. It stays on its side of the middle,
   *  where a broken link ends. */
  #slide(at, fits) {
    const [from, to, share] = [this.buffer.src[at], this.buffer.dst[at], this.share[at]];
    if (from === OUTSIDE) return false;
    const step = SPACING.px / spanOf(this.wires.between(from, to));
    const [least, most] = share <= 0.5 ? [0, 0.5] : [0.5, 1];
    for (let nth = 2; nth < 2 * (SPACING.steps + 1); nth += 1) {
      const moved = share + (nth % 2 ? step : -step) * (nth >> 1);
      if (moved < least || moved > most || !fits(...this.wires.point(from, to, moved, this.point))) continue;
      [this.x[at], this.y[at]] = this.point;
      return true;
    }
    return false;
  }

  /** Whether a message is a grey dot. */
  #isPlain(at) {
    const { hue, look } = this.buffer;
    return hue[at] < 0 && (look[at] === LOOK.TRAIL || look[at] === LOOK.FLYING);
  }

  #sprayPlain(context, size, theme) {
    const { spray, buffer, x, y } = this;
    spray.begin(context, this.plainColour(theme));
    for (let at = 0; at < buffer.count; at += 1) {
      if (this.#isPlain(at) && this.visible[at]) spray.dot(x[at], y[at], size, buffer.look[at] === LOOK.TRAIL ? TRAIL_ALPHA : 1);
    }
    spray.end(context);
  }

  #paint(context, at, size, theme) {
    const { look, hue, kind } = this.buffer;
    const [x, y] = [this.x[at], this.y[at]];
    const colour = hueColour(theme, hue[at], this.plainColour(theme));
    context.globalAlpha = look[at] === LOOK.TRAIL ? TRAIL_ALPHA : 1;
    if (look[at] === LOOK.DEAD) dead(context, x, y, Math.max(4.5, size), theme.failed, theme);
    else if (look[at] === LOOK.WAITING) waiting(context, x, y, size, colour);
    else drawSymbol(context, x, y, size, this.shapes.get(kind[at]) ?? PLAIN, colour, theme);
  }

  /** Labels messages with their kind, where the label covers no other label, message or node. */
  #titles(context, store, size, width, boxes, theme) {
    const { count, look, kind } = this.buffer;
    const taken = boxes.map((box) => [box.x - 2, box.y - 2, box.width + 4, box.height + 4]);
    const letters = width < 900 ? 11 : 13;
    const labelled = new Set();
    Object.assign(context, { font: `550 ${letters}px ${theme.font}`, textAlign: "left", textBaseline: "middle" });
    for (let at = 0; at < count; at += 1) {
      if (!this.visible[at] || look[at] === LOOK.DEAD || ((count > TITLED_UP_TO || width < 520) && labelled.has(kind[at]))) continue;
      const text = titleOf(store, kind[at]);
      const length = textWidth(context, text);
      const box = [this.x[at] + size + 5, this.x[at] - size - 5 - length].map((x) => [x, this.y[at] - 8, length, 16])
        .find((label) => label[0] > 0 && label[0] + length < width && label[1] > 0 && label[1] + 16 < this.bottom
          && !taken.some((other) => overlap(label, other)) && !this.#covers(label, at, size + 2));
      if (!box) continue;
      taken.push(box);
      labelled.add(kind[at]);
      Object.assign(context, { fillStyle: theme.surface }).fillRect(box[0] - 2, box[1], length + 4, box[3]); // hides the links behind it
      context.fillStyle = theme.ink2;
      context.fillText(text, box[0], this.y[at] + 0.5);
    }
  }

  #covers([x, y, width, height], self, size) {
    for (let at = 0; at < this.buffer.count; at += 1) {
      if (at !== self && this.visible[at] && near({ x, y, width, height }, this.x[at], this.y[at], size)) return true;
    }
    return false;
  }

  #ring(context, id, size, theme) {
    const at = this.buffer.id.subarray(0, this.buffer.count).indexOf(id);
    if (at < 0 || Number.isNaN(this.x[at])) return;
    context.strokeStyle = theme.focus;
    context.lineWidth = 2.5;
    context.beginPath();
    context.arc(this.x[at], this.y[at], size + 4, 0, 2 * Math.PI);
    context.stroke();
  }

  /** The id of the message nearest to a point, at most `reach` px away; null without one. */
  at(x, y, reach) {
    let best = reach;
    let found = null;
    for (let at = 0; at < this.buffer.count; at += 1) {
      const away = Math.hypot(this.x[at] - x, this.y[at] - y);
      if (!(away < best)) continue;
      best = away;
      found = this.buffer.id[at];
    }
    return found;
  }
}

/** The distance between the ends of a link, at least 1 px. */
function spanOf({ points }) {
  return Math.hypot(points.at(-2) - points[0], points.at(-1) - points[1]) || 1;
}

function titleOf({ system }, kind) {
  return system?.messages?.[kind]?.title ?? "";
}

/** "Prepare / Promise", and "AppendEntries / reply" for a reply that repeats the name of its request. */
function familyTitle(store, kinds) {
  const [first, ...rest] = kinds.map((kind) => titleOf(store, kind));
  return [first, ...rest.map((title) => ([`${first}Reply`, `${first}Response`].includes(title) ? t("reply") : title))].join(" / ");
}

/** Whether a point is less than `reach` px from a box. */
function near(box, x, y, reach) {
  return x > box.x - reach && x < box.x + box.width + reach && y > box.y - reach && y < box.y + box.height + reach;
}

function overlap([ax, ay, aw, ah], [bx, by, bw, bh]) {
  return ax < bx + bw && bx < ax + aw && ay < by + bh && by < ay + ah;
}
