// MQTT packets in flight: a reading has the symbol of its age, and other packets are dots.
// They are labelled if there are few.

import { t } from "../../lib/text.js";
import { drawSymbol } from "./devices.js";
import { dead, waiting } from "../../marks/letter.js";
import { markEntry } from "../../marks/legend_entries.js";
import { CanvasPen } from "../../marks/pen.js";
import { widthOf } from "./sites.js";
import { gradeOf } from "./ages.js";
import { LOOK, findMessage } from "../../trace/messages.js";
import { Couriers } from "../../pictures/message_layer.js";

const NAMED_UP_TO = 10;
const WILLS_NAMED_UP_TO = 3;
const LARGE_UP_TO = 60;
const MAX_KEPT = 20_000;
const LABEL_GAP = 6; // px between a packet and its label

/**
 * Classifies a result of `findMessage`: {name, sort: "reading" | "will" | "connect" | "task" |
 * "news" | "answer", made_ns: for a reading}.
 */
export function packetOf({ kind, title, body }) {
  const name = kind.toUpperCase();
  if (name === "TASK" || name === "RESULT") return { name: title, sort: "task" };
  if (name === "RESET") return { name: title, sort: "answer" };
  if (name !== "PUBLISH")
    return {
      name: body.packet ? `${name} #${body.packet}` : name,
      sort: name === "CONNECT" ? "connect" : "answer",
    };
  const { topic, payload } = body.message;
  const subject = topic.split("/")[0];
  const flags = `QoS ${body.qos}${body.qos ? ` #${body.packet}` : ""}${body.dup ? " DUP" : ""}`;
  if (subject === "reading")
    return { name: `${name} ${flags}`, sort: "reading", made_ns: payload.made_ns };
  return payload.online === false
    ? { name: t("will message: {topic}", { topic }), sort: "will" }
    : { name: `${name} ${topic}`, sort: "news" };
}

export class Packets extends Couriers {
  /** The age bounds of readings (see ages.js) and the drawing scale. */
  bounds = [];
  scale = 1;
  #known = new Map();

  #packet(store, id, t_ns) {
    if (this.store !== store || this.#known.size > MAX_KEPT) this.#known.clear();
    this.store = store;
    if (!this.#known.has(id)) {
      const found = findMessage(store, id, t_ns);
      if (!found) return { name: "", sort: "answer" };
      this.#known.set(id, { ...packetOf(found), sent_ns: found.sent_ns });
    }
    return this.#known.get(id);
  }

  /** The legend: readings and their acknowledgements, and the other packets while there are any. */
  explain({ store, t_ns }, _kinds, others) {
    const { count, id, look } = this.buffer;
    const sorts = new Set([
      "reading",
      "answer",
      ...Array.from({ length: count }, (_, at) => this.#packet(store, id[at], t_ns).sort),
    ]);
    const names = {
      reading: t("reading"),
      answer: t("acknowledgement or ping"),
      connect: t("connection request"),
      will: t("will message"),
      task: t("task"),
      news: t("other message"),
    };
    const entry = ([sort, words]) => ({
      key: sort,
      words,
      draw: (context, x, y, theme) =>
        this.#paint(
          new CanvasPen(context, theme),
          { x, y, sort, made_ns: 0, sent_ns: 0 },
          sort === "answer" ? 2.5 : 4,
        ),
    });
    const queued = look.subarray(0, count).includes(LOOK.WAITING) ? [markEntry("queued")] : [];
    return [
      ...Object.entries(names)
        .filter(([sort]) => sorts.has(sort))
        .map(entry),
      markEntry("lost"),
      ...queued,
      ...others,
    ];
  }

  draw(context, { store, t_ns, message }, width, boxes, theme) {
    const { count, id, look } = this.buffer;
    const pen = new CanvasPen(context, theme);
    const size =
      this.scale * (this.tiny ? 3 : count <= NAMED_UP_TO ? 7 : count <= LARGE_UP_TO ? 5 : 3.6);
    const seen = Array.from({ length: count }, (_, at) => at)
      .filter((at) => !Number.isNaN(this.x[at]))
      .map((at) => ({
        ...this.#packet(store, id[at], t_ns),
        x: this.x[at],
        y: this.y[at],
        look: look[at],
        chosen: id[at] === message,
      }));
    for (const packet of seen) if (packet.sort === "answer") this.#paint(pen, packet, size * 0.62);
    for (const packet of seen) if (packet.sort !== "answer") this.#paint(pen, packet, size);
    const named = seen.length <= (width < 520 ? NAMED_UP_TO / 2 : NAMED_UP_TO) && !this.tiny;
    const wills = seen.filter(({ sort }) => sort === "will");
    this.#name(
      pen,
      named
        ? seen
        : [
            ...seen.filter(({ chosen }) => chosen),
            ...(wills.length <= WILLS_NAMED_UP_TO ? wills : []),
          ],
      size,
      width,
      boxes,
    );
    for (const { x, y, chosen } of seen) if (chosen) pen.ring(x, y, size + 4, theme.focus, 2.5);
  }

  #paint(pen, { x, y, look, sort, made_ns, sent_ns }, size) {
    const { context, theme } = pen;
    const colour =
      { will: theme.ink, connect: theme.hues[3], task: theme.hues[7], news: theme.accent }[sort] ??
      theme.ink3;
    if (look === LOOK.DEAD) return dead(context, x, y, Math.max(4.5, size), theme.failed, theme);
    if (look === LOOK.WAITING) return waiting(context, x, y, size, colour);
    if (sort === "reading")
      return drawSymbol(
        context,
        x,
        y,
        size * 2.7,
        { grade: gradeOf(sent_ns - made_ns, this.bounds) },
        theme,
      );
    if (sort === "answer") return pen.ring(x, y, size, colour, 0, colour);
    pen.ring(x, y, size * 1.1, colour, 0, colour);
    return pen.ring(x, y, size * 0.4, colour, 0, theme.surface);
  }

  /**
   * Labels packets where the label covers neither a card nor another label. A response tries its
   * left side first, and any other packet its right.
   */
  #name(pen, packets, radius, pictureWidth, cards) {
    const { theme } = pen;
    const isRoomy = pictureWidth >= 820 && packets.length <= 3;
    const size = (isRoomy ? 15 : 12) * this.scale;
    const weight = 620;
    const taken = [...cards];
    const isInside = (box) => box.x >= 0 && box.x + box.width <= pictureWidth;
    const isFree = (box) => isInside(box) && !taken.some((other) => overlap(box, other));
    for (const { x, y, name, sort, look } of packets) {
      const isLost = look === LOOK.DEAD;
      const isResponse = sort === "answer";
      const text = isLost ? t("{packet}, lost", { packet: name }) : name;
      const width = widthOf(pen, text, size, weight);
      const right = { x: x + radius + LABEL_GAP, y: y - size / 2, width, height: size };
      const left = { ...right, x: x - radius - LABEL_GAP - width };
      const box = (isResponse ? [left, right] : [right, left]).find(isFree);
      if (!box) continue;
      taken.push(box);
      const ink = isResponse ? theme.ink2 : theme.ink;
      const colour = isLost ? theme.failed : ink;
      pen.text(box.x, y + 0.5, text, { size, weight, colour, halo: theme.surface });
    }
  }
}

function overlap(a, b) {
  const shareColumns = a.x < b.x + b.width && b.x < a.x + a.width;
  const shareRows = a.y < b.y + b.height && b.y < a.y + a.height;
  return shareColumns && shareRows;
}
