// The legend at the bottom of an actor picture.
// Its height depends only on the picture's size, so nodes stay in place when it changes.

import { textWidth } from "../lib/canvas.js";
import { t } from "../lib/text.js";

const LINE = 15;
const PADDING = 5;
const MARGIN = 10;
const SAMPLE = 17;
const GAP = 11;
/** A folded legend has at most this many entries, the last of which counts the rest. */
const FOLDED_UP_TO = 10;
/** From this width on, it also has only one line. */
const ONE_LINE_FROM = 900;
/**
 * By key, how soon an entry is folded away: routine marks before the others, and faults after them.
 */
const EXPENDABLE = {
  timer: 1,
  delivered: 1,
  cut: -1,
  one_way: -1,
  altered: -1,
  down: -1,
  lost: -1,
};
/** The width of the note on sampled messages, which the lane shows in the lower left corner. */
const NOTE = 190;

/** The number of lines that suits a picture of this size. */
export function legendLines(width, height) {
  if (height < 200) return width < 560 ? 2 : 1;
  if (width < 560) return height < 300 ? 3 : 4;
  return width < 900 && height >= 420 ? 3 : 2;
}

export class Legend {
  /** `lines` of text, 0 for no legend, at the bottom of a canvas of `width` x `height`. */
  constructor(lines, width, height) {
    this.height = lines ? lines * LINE + PADDING : 0;
    Object.assign(this, { lines, width, y: height - this.height, painted: null });
    /** True while the lane shows its note on sampled messages. */
    this.indented = false;
    /** False where nobody could unfold it, as in an exported picture. */
    this.folded = false;
  }

  /**
   * The positions of those `entries` (see marks/legend_entries.js) that fit: [{entry, x, y}].
   * Each takes the first line with room.
   */
  layout(context, entries, theme, lines = this.lines) {
    context.font = `450 11px ${theme.font}`;
    const ends = Array.from({ length: lines }, (_, line) =>
      this.indented && line === this.lines - 1 ? NOTE : MARGIN,
    );
    return entries.flatMap((entry) => {
      const width = sampleWidth(entry) + textWidth(context, entry.words);
      const line = ends.findIndex((end) => end + width <= this.width - MARGIN / 2);
      if (line < 0) return [];
      ends[line] += width + GAP;
      return [
        { entry, x: ends[line] - width - GAP, y: this.y + PADDING / 2 + (line + 0.5) * LINE },
      ];
    });
  }

  /** Whether there is room for all `entries`. */
  fits(context, entries, theme) {
    return this.layout(context, entries, theme).length === entries.length;
  }

  /** Folds or unfolds what was painted last. */
  fold(folded) {
    this.folded = folded;
    if (this.last) this.draw(...this.last);
  }

  /**
   * What is left of `all` when folded.
   * The first to go are those that are `labelled` in the picture; of equals, the last.
   */
  #shortened(context, all, theme) {
    const hasOneLine = this.width >= ONE_LINE_FROM && this.lines > 1;
    const isShort = (entries) =>
      entries.length <= FOLDED_UP_TO &&
      (!hasOneLine || this.layout(context, entries, theme, 1).length === entries.length);
    const rank = ({ labelled, key }) => (labelled ? 2 : (EXPENDABLE[key] ?? 0));
    const kept = [...all].sort((a, b) => rank(a) - rank(b));
    let entries = all;
    while (kept.length && !isShort(entries)) {
      kept.pop();
      entries = [
        ...all.filter((entry) => kept.includes(entry)),
        { key: "more", words: t("{count} more…", { count: all.length - kept.length }) },
      ];
    }
    return entries;
  }

  /** Paints `all` entries, or some if it is folded, unless they are on the canvas already. */
  draw(context, all, theme) {
    this.last = [context, all, theme];
    const entries = this.folded ? this.#shortened(context, all, theme) : all;
    const signature = `${this.indented}/${entries.map(({ key, words }) => `${key} ${words}`).join()}`;
    if (!this.lines || signature === this.painted) return;
    this.painted = signature;
    context.clearRect(0, this.y, this.width, this.height);
    for (const { entry, x, y } of this.layout(context, entries, theme)) {
      entry.draw?.(context, x + 6, y, theme);
      Object.assign(context, {
        font: `450 11px ${theme.font}`,
        fillStyle: entry.key === "more" ? theme.accent : theme.ink2,
        textAlign: "left",
        textBaseline: "middle",
      });
      context.fillText(entry.words, x + sampleWidth(entry), y + 0.5);
    }
  }
}

/**
 * Unfolds the legend `current()` while it is pointed at or tapped, or while `frame`, which holds
 * its canvas, has the keyboard focus.
 */
export function unfoldOnDemand(frame, current) {
  const point = ({ clientY }) =>
    current()?.fold(clientY - frame.getBoundingClientRect().top < current().y);
  frame.addEventListener("pointermove", point);
  frame.addEventListener("pointerdown", point);
  frame.addEventListener(
    "pointerleave",
    ({ pointerType }) => pointerType === "mouse" && current()?.fold(true),
  );
  frame.addEventListener("focus", () => frame.matches(":focus-visible") && current()?.fold(false));
  frame.addEventListener("blur", () => current()?.fold(true));
}

function sampleWidth({ draw, wider = 0 }) {
  return draw ? SAMPLE + wider : 0;
}

/** `entries` without later ones of the same key, and without those that are false. */
export function distinct(entries) {
  const keys = new Set();
  return entries.filter((entry) => entry && !keys.has(entry.key) && keys.add(entry.key));
}
