// The legend of the picture, for the help; see `signs` in stage/adapters.js.

import { t } from "../../../lib/text.js";
import { drawDot } from "./card.js";
import { withDiagramColours } from "./colours.js";
import { drawDots } from "./dots.js";
import { measured } from "./geometry.js";
import { drawLink } from "./links.js";
import { Pen } from "./pen.js";

const sign = (draw) => (context, theme) => draw(new Pen(context, withDiagramColours(theme)));
const link = (tone) => sign((pen) => drawLink(pen, { route: measured([[0, 10], [20, 10]]), tone, width: 6, reading: {} }, 1, false));
const mark = (shape) => sign((pen) => drawDots(pen, { [shape]: [{ x: 10, y: 10, dx: 1, dy: 0, radius: 3.8 }] }, 1));
const instance = (state) => sign((pen) => drawDot(pen, { instance: { state }, x: 10, y: 10, radius: 5 }));

export const signs = () => [
  [link("ok"), t("calls with less than 1 % errors; the width shows the rate")],
  [link("warn"), t("calls with 1 to 10 % errors")],
  [link("bad"), t("calls with more than 10 % errors")],
  [mark("good"), t("successful requests")],
  [mark("failed"), t("failed requests")],
  [mark("retry"), t("retries")],
  [mark("rejected"), t("rejected or throttled requests")],
  [mark("attack"), t("attack traffic")],
  [instance("up"), t("an instance")],
  [instance("starting"), t("starting")],
  [instance("draining"), t("draining")],
  [instance("paused"), t("paused")],
  [instance("down"), t("crashed")],
];

export const signNotes = () => [
  t("Dots show the mix of traffic on a link, not individual requests."),
  t("Numbers on arrows give the order of a service's calls. Two bars mark calls that run in parallel."),
];
