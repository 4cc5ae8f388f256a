// The messages on their wires.

import { dead, waiting } from "../../../marks/letter.js";
import { drawWire } from "../../../marks/wire.js";
import { LOOK, flying, messageBuffer } from "../../../trace/messages.js";

const DOTS_AT_MOST = 1500;
const APART = 20; // px; a message that would crowd another is not drawn

export class Traffic {
  #buffer = messageBuffer();
  /** Only about every n-th message is drawn. */
  every = 1;
  /** [{id, x, y}] of the messages drawn last. */
  dots = [];

  /** `view`: see `Picture.draw`. */
  draw(brush, { store, t_ns, linger_ns, dots_at_most, message }, nodes, wires) {
    const { count, id, src, dst, kind, look, progress } = flying(
      store,
      t_ns,
      linger_ns,
      this.#buffer,
      this.every,
    );
    const most = Math.min(DOTS_AT_MOST, dots_at_most ?? DOTS_AT_MOST);
    if (count > most) this.every *= 2;
    else if (this.every > 1 && count < most * 0.4) this.every /= 2;
    const temporary = new Set();
    this.dots = [];
    for (let at = 0; at < count; at += 1) {
      const [from, to] = [nodes[src[at]]?.id, nodes[dst[at]]?.id];
      const choices = from && to ? wires.between(from, to) : [];
      // a broker has a wire for each partition that it leads
      const wire = choices[id[at] % choices.length];
      if (!wire) continue;
      const [x, y] = wire.line.at(wire.a === from ? progress[at] : 1 - progress[at]);
      if (
        id[at] !== message &&
        this.dots.some((dot) => Math.abs(dot.x - x) < APART && Math.abs(dot.y - y) < APART)
      )
        continue;
      if (!wire.drawn) temporary.add(wire);
      this.dots.push({
        id: id[at],
        x,
        y,
        look: look[at],
        isResponse: store.system.messages[kind[at]]?.title.endsWith("Response"),
      });
    }
    const { context, theme } = brush;
    for (const { line } of temporary) drawWire(context, line.points, theme.line);
    for (const dot of this.dots) {
      if (dot.look === LOOK.DEAD) dead(context, dot.x, dot.y, 4.5, theme.failed, theme);
      else if (dot.look === LOOK.WAITING)
        waiting(context, dot.x, dot.y, 4, dot.isResponse ? theme.ok : theme.unknown);
      else brush.message(dot.x, dot.y, dot.isResponse);
      if (dot.id === message) brush.ring(dot.x, dot.y, 8, theme.focus, 2.5);
    }
  }

  /** The id of the nearest message within `reach` px, or null. */
  at(x, y, reach) {
    const away = (dot) => Math.hypot(dot.x - x, dot.y - y);
    return (
      this.dots.filter((dot) => away(dot) <= reach).sort((a, b) => away(a) - away(b))[0]?.id ?? null
    );
  }
}
