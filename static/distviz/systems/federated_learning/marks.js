// Draws the nodes of federated learning: a client as its label histogram, the server as its model,
// and the cost meters.

import { roundRect } from "../../lib/canvas.js";
import { number, three } from "../../lib/format.js";
import { t } from "../../lib/text.js";
import { DIGITS, weightsOf } from "./digit_model.js";
import { mainDigits } from "./federation.js";
import { SIDE } from "./handwriting.js";
import { bars, cross } from "../../marks/badge.js";
import { caption, fits } from "./caption.js";
import { activityWord, privacyText, roundShown, serverState, trafficText } from "./format.js";
import { digitColour, drawArrow, updateColour } from "./learning_charts.js";
import { markEntry, shortNameEntry } from "../../marks/legend_entries.js";
import { badges } from "../../marks/node.js";
import { CanvasPen } from "../../marks/pen.js";
import { shortId } from "../../marks/value.js";
import { drawWire } from "../../marks/wire.js";

const TONES = {
  down: "stopped",
  removed: "stopped",
  paused: "stopped",
  dropped: "unknown",
  late: "unknown",
  keys: "accent",
  training: "accent",
  sending: "accent",
};
const DASHED = ["down", "removed", "dropped"];

/** The header and footer heights of a client card of this size; 0 if omitted. */
function partsOf({ width, height }) {
  const full = height >= 80 ? { head: 22, foot: 21 } : { head: 15, foot: 16 };
  const hasHead = width >= 40 && height >= 44;
  const hasFoot = width >= 58 && height >= 64;
  return { head: hasHead ? full.head : 0, foot: hasFoot ? full.foot : 0 };
}

function drawFrame(context, { x, y, width, height }, { tone, loud, dashed }, theme) {
  const radius = Math.min(8, height / 5);
  roundRect(context, x + 0.5, y + 0.5, width - 1, height - 1, radius);
  context.fillStyle = loud ? theme[`${tone}Soft`] : theme.raised;
  context.fill();
  context.strokeStyle = theme[tone] ?? theme.line2;
  context.lineWidth = loud ? 2.2 : tone ? 1.5 : 1;
  context.setLineDash(dashed ? [5, 3] : []);
  context.stroke();
  context.setLineDash([]);
}

function drawOutline(context, { x, y, width, height }, selected, hovered, theme) {
  if (!selected && !hovered) return;
  roundRect(context, x + 1, y + 1, width - 2, height - 2, Math.min(8, height / 5));
  context.strokeStyle = selected ? theme.focus : theme.ink2;
  context.lineWidth = selected ? 3.5 : 2;
  context.stroke();
}

/** `client`: see federation.js; `view`: see marks/node.js. */
export function drawClient(context, box, client, { ills, selected, hovered }, theme) {
  const { activity, held } = client;
  const state = client.poisoning && !(activity in ICONS) ? "poisoning" : activity;
  const tone = client.poisoning && activity !== "down" ? "failed" : TONES[activity];
  const loud = state in ICONS;
  drawFrame(context, box, { tone, loud, dashed: DASHED.includes(activity) }, theme);
  const { head, foot } = partsOf(box);
  const inset = Math.min(6, box.width / 10);
  const plot = {
    x: box.x + inset,
    y: box.y + (head || inset),
    width: box.width - 2 * inset,
    height: box.height - (head || inset) - (foot ? foot + 2 : inset),
  };
  context.globalAlpha = DASHED.includes(activity) ? 0.35 : activity === "idle" ? 0.55 : 1;
  drawHistogram(context, plot, held.labels ?? [], theme);
  context.globalAlpha = 1;
  const signs = [...ills.filter((ill) => ill !== activity), ...(held.pace > 1 ? ["slow"] : [])];
  if (head)
    drawHead(
      context,
      { ...plot, y: box.y + 1, height: head },
      loud && !foot ? { ...client, update: null } : client,
      signs,
      theme,
    );
  if (foot)
    (loud ? drawProblem : drawActivity)(
      context,
      { ...box, y: box.y + box.height - foot, height: foot },
      state,
      theme[tone] ?? theme.ink3,
      theme,
    );
  if (activity === "down")
    ICONS.down(
      context,
      plot.x + plot.width / 2,
      plot.y + plot.height / 2,
      Math.min(16, plot.height / 2, plot.width / 2),
      theme.stopped,
    );
  else if (loud && !foot) drawStamp(context, box, state, theme[tone], theme);
  drawOutline(context, box, selected, hovered, theme);
}

/** The label histogram, with the dominant digits written above their bars. */
function drawHistogram(context, plot, labels, theme) {
  const size = digitSizeIn(plot);
  const dominant = size ? mainDigits(labels) : [];
  const pitch = plot.width / DIGITS.length;
  const total = labels.reduce((sum, count) => sum + count, 0);
  // The scale reaches at least a sixth of the samples, so evenly spread data has lower bars.
  const fullCount = Math.max(1, ...labels, total / 6);
  const baseline = plot.y + plot.height - 1;
  const fullHeight = plot.height - 2 - (dominant.length ? size : 0);
  context.fillStyle = theme.line2;
  context.fillRect(plot.x, baseline, plot.width, 1);
  labels.forEach((count, digit) => {
    if (!count) return;
    const height = (fullHeight * count) / fullCount;
    context.fillStyle = digitColour(theme, digit);
    context.fillRect(plot.x + (digit + 0.08) * pitch, baseline - height, pitch * 0.84, height);
  });
  drawDominantDigits(context, plot, dominant, size, theme);
}

/** The font size of the digits above a histogram; 0 if it has no room for them. */
function digitSizeIn({ width, height }) {
  if (height >= 50) return 17;
  return height >= 24 && width >= 30 ? 12 : 0;
}

/**
 * A digit can be wider than its bar. So each moves right until it clears the previous one, but
 * leaves room for those that follow.
 */
function drawDominantDigits(context, plot, digits, size, theme) {
  const pitch = plot.width / DIGITS.length;
  const gap = Math.min(size * 0.95, plot.width / digits.length);
  let x = plot.x - gap;
  digits.forEach((digit, index) => {
    const aboveBar = plot.x + (digit + 0.5) * pitch;
    const rightmost = plot.x + plot.width - (digits.length - index - 0.65) * gap;
    x = Math.min(Math.max(aboveBar, x + gap), rightmost);
    const look = { size, weight: 750, colour: digitColour(theme, digit), align: "center" };
    caption(context, String(digit), x, plot.y + size / 2 + 1, theme, look);
  });
}

/** The client's name, its faults and the direction of its last update. */
function drawHead(context, { x, y, width, height }, client, ills, theme) {
  const middle = y + height / 2;
  const end =
    x +
    caption(context, shortId(client.node.id), x, middle, theme, {
      size: height > 20 ? 12.5 : 11,
      weight: 620,
      room: width,
    });
  const reach = height * 0.4;
  const free = x + width - end - (client.update ? 2 * reach : 0);
  if (free >= 16) badges(context, end + 3, middle, 5, ills.slice(0, 1), theme);
  if (!client.update || free < 0) return;
  const angle = Math.atan2(-client.update.y, client.update.x);
  const [dx, dy] = [reach * Math.cos(angle), reach * Math.sin(angle)];
  drawArrow(
    new CanvasPen(context, theme),
    [x + width - reach - dx, middle - dy],
    [2 * dx, 2 * dy],
    updateColour(client, theme),
    height > 20 ? 2.2 : 1.5,
    { dashed: !client.update.kept },
  );
}

const stroke = (context, x, y, size, colour, points) =>
  drawWire(
    context,
    points.map((part, at) => (at % 2 ? y : x) + part * size),
    colour,
    Math.max(1.5, size / 3),
  );

/** Icons for the problem states, used where the label does not fit. */
const ICONS = {
  down: (context, x, y, size, colour) =>
    cross(context, x, y, size * 0.8, colour, Math.max(1.5, size / 4)),
  removed: (context, x, y, size, colour) => cross(context, x, y, size * 0.7, colour, 1.5),
  paused: (context, x, y, size, colour) => bars(context, x, y, size * 0.7, colour),
  late: (context, x, y, size, colour) =>
    stroke(context, x, y, size, colour, [0, -1, 0, 0.1, 0.8, 0.5]),
  dropped: (context, x, y, size, colour) => stroke(context, x, y, size, colour, [-0.9, 0, 0.9, 0]),
  poisoning(context, x, y, size, colour) {
    stroke(context, x, y, size, colour, [0, -1, 0, 0.3]);
    stroke(context, x, y, size, colour, [0, 0.6, 0, 1]);
  },
};

/** A problem state has a filled footer, so that it stands out. */
function drawProblem(context, { x, y, width, height }, state, colour, theme) {
  new CanvasPen(context, theme).rect(x, y, width, height, colour, 1, 7);
  context.fillRect(x, y, width, height / 2);
  const word = state === "poisoning" ? t("poisoning") : activityWord(state);
  const style = [15, 13, 11]
    .map((size) => ({ size, weight: 700, colour: theme.surface, align: "center", room: width - 4 }))
    .find((candidate) => candidate.size < height - 3 && fits(context, word, theme, candidate));
  if (style) caption(context, word, x + width / 2, y + height / 2 - 1, theme, style);
  else ICONS[state](context, x + width / 2, y + height / 2, height / 3, theme.surface);
}

function drawActivity(context, { x, y, width, height }, activity, colour, theme) {
  const [middle, line] = [x + width / 2, y + height / 2 - 3];
  if (activity === "answered")
    stroke(context, middle, line + 1, height / 3, theme.ok, [-0.8, 0, -0.25, 0.6, 0.85, -0.6]);
  else
    caption(context, activityWord(activity), middle, line, theme, {
      size: height > 20 ? 12 : 11,
      weight: 540,
      colour,
      align: "center",
      room: width - 4,
    });
}

function drawStamp(context, { x, y, width, height }, state, colour, theme) {
  const size = Math.min(9, 0.45 * Math.min(width, height));
  new CanvasPen(context, theme).ring(x + width - size, y + size, size, colour, 0, colour);
  ICONS[state](context, x + width - size, y + size, size * 0.62, theme.surface);
}

/** A progress bar along the bottom edge of a card. */
export function drawProgress(context, { x, y, width, height }, share, colour) {
  const inset = Math.min(7, width / 8);
  context.fillStyle = colour;
  context.fillRect(
    x + inset,
    y + height - 4,
    (width - 2 * inset) * Math.max(0, Math.min(1, share)),
    3,
  );
}

/** The server: its round, the model's weights for each digit, and the number of responses. */
export function drawServer(context, box, federation, { ills, selected, hovered }, theme) {
  const gone = federation.server.state !== "up";
  const tone = gone ? "stopped" : ills.length ? "unknown" : "accent";
  drawFrame(context, box, { tone, loud: tone !== "accent", dashed: gone }, theme);
  drawOutline(context, box, selected, hovered, theme);
  const { x, y, width, height } = box;
  const round = t("round {round}", { round: number(roundShown(federation)) });
  const state = { weight: gone ? 750 : 600, colour: theme[tone], size: height > 50 ? 13 : 12 };
  if (height < 36) {
    const from = badges(context, x + 8, y + height / 2, 5, ills, theme);
    const end =
      from +
      caption(context, federation.server.id, from, y + height / 2, theme, {
        weight: 700,
        colour: theme.ink,
      });
    return void stateCaption(context, federation, x + width - 8, y + height / 2, theme, {
      ...state,
      align: "right",
      room: x + width - end - 16,
    });
  }
  const tile = Math.min(height - 22, (width - 128) / DIGITS.length - 2);
  const left = x + width - 6 - DIGITS.length * (tile + 2);
  const lines = height > 50 ? [12, 28, 44] : [12, null, 28];
  const from = badges(context, x + 10, y + lines[0], 5, ills, theme);
  caption(context, federation.server.id, from, y + lines[0], theme, {
    size: 12,
    weight: 620,
    room: left - from,
  });
  if (lines[1])
    caption(context, round, x + 10, y + lines[1], theme, {
      size: 16,
      weight: 720,
      colour: theme.ink,
      room: left - x - 12,
    });
  stateCaption(context, federation, x + 10, y + lines[2], theme, { ...state, room: left - x - 12 });
  return drawModel(
    context,
    { x: left, y: y + (height - tile - 13) / 2, tile },
    federation.held.model,
    gone ? 0.4 : 1,
    theme,
  );
}

/** A heat map of the positive weights for each digit. */
function drawModel(context, { x, y, tile }, model, alpha, theme) {
  const side = tile / SIDE;
  for (const digit of DIGITS) {
    const left = x + digit * (tile + 2);
    context.fillStyle = theme.ground;
    context.fillRect(left, y, tile, tile);
    caption(context, String(digit), left + tile / 2, y + tile + 8, theme, {
      size: 11,
      weight: 620,
      align: "center",
    });
    const weights = model ? weightsOf(model)[digit].slice(0, SIDE * SIDE) : [];
    const most = Math.max(...weights);
    context.fillStyle = digitColour(theme, digit);
    weights.forEach((weight, block) => {
      if (weight <= 0) return;
      context.globalAlpha = alpha * (weight / most) ** 0.7;
      context.fillRect(
        left + (block % SIDE) * side,
        y + Math.floor(block / SIDE) * side,
        side,
        side,
      );
    });
    context.globalAlpha = 1;
  }
}

/** The bytes and energy used by all rounds so far. */
export function drawTraffic(context, { x, y, width, height }, { traffic, energy }, theme) {
  const style = { align: "right", room: width };
  caption(context, t("sent so far"), x + width, y + 8, theme, { ...style, colour: theme.ink3 });
  caption(context, trafficText(traffic), x + width, y + height / 2, theme, {
    ...style,
    size: 20,
    weight: 700,
    colour: theme.ink,
  });
  caption(
    context,
    t("{joules} J of energy", { joules: three(energy) }),
    x + width,
    y + height - 8,
    theme,
    { ...style, colour: theme.ink3 },
  );
}

/** The spent privacy budget. `privacy`, `secure`: those sections of the config. */
export function drawPrivacy(
  context,
  { x, y, width, height },
  { epsilon = 0, phase },
  { privacy, secure } = {},
  theme,
) {
  const counted = privacy?.protection === "noise";
  const colour = phase === "spent" ? theme.unknown : theme.accent;
  caption(context, counted ? t("privacy budget used") : t("privacy"), x, y + 8, theme, {
    colour: theme.ink3,
    room: width,
  });
  const masked = {
    size: 14,
    weight: 560,
    colour: secure?.enabled ? theme.accent : theme.ink3,
    room: width,
  };
  if (!counted)
    return void caption(
      context,
      secure?.enabled ? t("masked") : t("no guarantee"),
      x,
      y + height / 2,
      theme,
      masked,
    );
  caption(context, `ε ${privacyText(epsilon, privacy.budget)}`, x, y + height / 2, theme, {
    size: 20,
    weight: 700,
    colour: theme.ink,
    room: width,
  });
  if (!privacy.budget) return undefined;
  const pen = new CanvasPen(context, theme);
  pen.rect(x, y + height - 13, width, 10, theme.line, 1, 5);
  return pen.rect(
    x,
    y + height - 13,
    width * Math.min(1, epsilon / privacy.budget),
    10,
    colour,
    1,
    5,
  );
}

/** The legend entries (marks/legend_entries.js) of the clients' cards. `box`: that of a client. */
export function clientLegend(clients, { width, height, scale = 1 }) {
  const { head, foot } = partsOf({ width: width / scale, height: height / scale });
  const stamp = (state, words, tone) => ({
    key: state,
    words,
    draw: (context, x, y, theme) =>
      drawStamp(
        context,
        { x: x - 7, y: y - 6.3, width: 14, height: 14 },
        state,
        theme[tone],
        theme,
      ),
  });
  const some = (activity) => clients.some((client) => client.activity === activity);
  const stamps = foot
    ? []
    : [
        clients.some(({ poisoning }) => poisoning) && stamp("poisoning", t("poisoning"), "failed"),
        ...["late", "dropped"]
          .filter(some)
          .map((state) => stamp(state, activityWord(state), "unknown")),
      ];
  return [
    ...stamps,
    {
      key: "examples",
      words: t("examples by digit"),
      draw: (context, x, y, theme) =>
        drawHistogram(
          context,
          { x: x - 6, y: y - 6, width: 13, height: 12 },
          [3, 5, 2, 4, 5, 3, 2, 4, 3, 5],
          theme,
        ),
    },
    head > 0 && shortNameEntry(clients[0].node),
    head > 0 && {
      key: "update",
      words: t("direction of the update"),
      draw: (context, x, y, theme) =>
        drawArrow(new CanvasPen(context, theme), [x - 6, y], [12, 0], theme.ok, 1.5, {}),
    },
    foot > 0 && {
      key: "answered",
      words: t("update delivered"),
      draw: (context, x, y, theme) =>
        drawActivity(
          context,
          { x: x - 6, y: y - 6, width: 12, height: 16 },
          "answered",
          theme.ok,
          theme,
        ),
    },
    clients.some(({ held }) => held.pace > 1) && markEntry("slow"),
  ];
}

function stateCaption(context, federation, x, y, theme, style) {
  caption(
    context,
    serverState(federation, !fits(context, serverState(federation), theme, style)),
    x,
    y,
    theme,
    style,
  );
}
