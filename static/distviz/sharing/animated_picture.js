// Renders a time range as an animated GIF in the browser. GIF is the only format that slides, chats
// and course pages all play; PowerPoint and Safari do not play WebM everywhere. The pictures have
// few colours and change little, so the file stays small.

import { readTheme } from "../lib/canvas.js";
import { t } from "../lib/text.js";
import { Gif, UNCHANGED } from "./gif.js";
import { Palette } from "./palette.js";
import { Slide } from "./slide.js";

export const WIDTHS = [480, 640, 800, 960];
export const MAX_SECONDS = 60;
const FRAMES_A_S = 12.5;
const MAX_FRAMES = 300;
const LAST_S = 1.5;
const MAX_BYTES = 20e6;
const SAMPLES = 5;
const YIELD_MS = 40;
const LOAD_TIMEOUT_MS = 15000;

/**
 * {seconds, frames, hundredths: frame duration in 1/100 s} of the animation of a time range.
 * `speed`: simulated seconds per second.
 */
export function animationOf({ from_ns, until_ns, speed }) {
  const seconds = (until_ns - from_ns) / 1e9 / speed;
  const frames = Math.max(2, Math.min(MAX_FRAMES, Math.round(seconds * FRAMES_A_S)));
  return { seconds, frames, hundredths: Math.max(2, Math.round((100 * seconds) / frames)) };
}

/**
 * Resolves to a Blob (image/gif). `progress(share)` is called with 0 to 1, and `signal` aborts.
 * Error messages are meant for the user.
 */
export async function animate(
  desk,
  { from_ns, until_ns, speed = 1, width = 800, progress = () => {}, signal = null },
) {
  const { seconds, frames, hundredths } = animationOf({ from_ns, until_ns, speed });
  if (!(seconds > 0)) throw new RangeError(t("The end time must be after the start time."));
  if (seconds > MAX_SECONDS)
    throw new RangeError(
      t(
        "The clip would last {seconds} s, but the limit is {most} s. Choose a shorter range or a higher speed.",
        { seconds: Math.round(seconds), most: MAX_SECONDS },
      ),
    );
  const renderer = new Renderer(desk, Math.min(width, WIDTHS.at(-1)), speed * 1e9);
  const timeOf = (frame) => from_ns + ((until_ns - from_ns) * frame) / (frames - 1);
  const samples = [];
  for (let sample = 0; sample < SAMPLES; sample += 1)
    samples.push(
      await renderer.picture(timeOf(Math.round(((frames - 1) * sample) / (SAMPLES - 1))), signal),
    );
  const palette = new Palette(coloursOf(renderer.slide.theme), samples, UNCHANGED);
  const gif = new Gif(renderer.slide.width, renderer.slide.height, palette.colours);
  let lastYield = performance.now();
  for (let frame = 0; frame < frames; frame += 1) {
    gif.add(
      palette.indicesOf(await renderer.picture(timeOf(frame), signal)),
      frame === frames - 1 ? Math.round(100 * LAST_S) : hundredths,
    );
    if (gif.size > MAX_BYTES)
      throw new RangeError(
        t("The file would exceed {most} MB. Choose a smaller width or a shorter range.", {
          most: MAX_BYTES / 1e6,
        }),
      );
    if (performance.now() - lastYield < YIELD_MS) continue;
    progress((frame + 1) / frames);
    await new Promise((done) => setTimeout(done));
    lastYield = performance.now();
  }
  progress(1);
  return gif.done();
}

/** The theme's colours, which carry meaning and must be in the palette even if they are rare. */
function coloursOf({ hues, ...theme }) {
  return [...hues, ...Object.values(theme)];
}

class Renderer {
  constructor(desk, width, pace_ns) {
    Object.assign(this, {
      desk,
      pace_ns,
      slide: new Slide(desk, width, readTheme(), () => document.createElement("canvas")),
    });
    const canvas = Object.assign(document.createElement("canvas"), {
      width: this.slide.width,
      height: this.slide.height,
    });
    this.context = canvas.getContext("2d", { willReadFrequently: true });
  }

  /** Resolves to the frame at `t_ns` as ImageData once its segments are loaded. */
  async picture(t_ns, signal) {
    signal?.throwIfAborted();
    for (const lane of this.desk.lanes.peek()) await this.#loaded(lane, t_ns, signal);
    await this.desk.statusAt(t_ns)?.loading;
    const { context, slide } = this;
    slide.draw(context, t_ns, this.pace_ns, (canvases, { x, y, width, height }) => {
      for (const canvas of canvases) context.drawImage(canvas, x, y, width, height);
    });
    return context.getImageData(0, 0, slide.width, slide.height);
  }

  /** Waits for the lane's segment at `t_ns`, which may have been evicted or not received yet. */
  async #loaded({ run, store }, t_ns, signal) {
    const until = performance.now() + LOAD_TIMEOUT_MS;
    store.requests(store.shownAt(t_ns)); // keeps nearby segments from being evicted
    while (!(await store.requestsLater(store.shownAt(t_ns)))) {
      if (store.numberAt(t_ns) >= run.segments || performance.now() > until)
        throw new RangeError(t("Some of this range has not been loaded yet."));
      this.desk.feed?.need(run.id, store.numberAt(t_ns));
      await new Promise((done) => setTimeout(done, 100));
      signal?.throwIfAborted();
    }
  }
}
