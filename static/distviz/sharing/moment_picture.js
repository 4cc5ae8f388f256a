// Exports the current moment as a self-contained SVG for slides, web pages and vector editors.

import { readTheme } from "../lib/canvas.js";
import { moment } from "../lib/format.js";
import { t } from "../lib/text.js";
import { escaped } from "../marks/pen.js";
import { SvgContext } from "../marks/svg_context.js";
import { headingOf } from "../lib/node_names.js";
import { Slide } from "./slide.js";

const WIDTH = 1280;

/**
 * The SVG source of the current view: the pictures of all lanes, or the space-time diagram
 * if that is open.
 */
export function momentSvg(desk) {
  return desk.kernel.svg?.(desk) ?? pictures(desk);
}

function pictures(desk) {
  const theme = readTheme();
  const measure = document.createElement("canvas").getContext("2d");
  let layers = 0;
  const layer = () => {
    layers += 1;
    const context = new SvgContext(measure, `layer-${layers}`);
    return { style: {}, context, getContext: () => context };
  };
  const slide = new Slide(desk, WIDTH, theme, layer);
  const { context: target } = layer();
  const t_ns = desk.cursor.peek();
  slide.draw(target, t_ns, desk.clock.pace_ns, (canvases, { x, y }) => {
    const drawn = canvases.map(({ context }) => context.done()).join("\n");
    target.parts.push(`<g transform="translate(${x} ${y})">\n${drawn}\n</g>`);
  });
  const text = t("{title}, at {time}", {
    title: headingOf(desk),
    time: moment(t_ns, desk.duration_ns),
  });
  const size = `width="${slide.width}" height="${slide.height}" viewBox="0 0 ${slide.width} ${slide.height}"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" ${size} role="img">`,
    `<title>${escaped(text)}</title>`,
    target.done(),
    "</svg>",
    "",
  ].join("\n");
}
