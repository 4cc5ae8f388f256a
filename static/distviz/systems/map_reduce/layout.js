// Layout of the MapReduce picture: the data flow, the Gantt chart with a row per worker, and a
// strip for the other nodes.

const ROW = { least: 11, comfortable: 17, most: 72 };
const MARGIN = 8;
const STRIP = 22;
const CHANNEL = 14; // px below the strip, in which messages travel
const GUTTER = 22; // the same to the left of the workers
const AXIS = 20;
const FLOW_LEAST = 96;
const FLOW_NARROW = 380; // px for a flow of three columns
const CHART_LEAST = 236; // px of width beside a flow
const SEEN_IN_RECORDS = ["submit", "cut", "heal"];
const SLOWDOWNS = /^(slow|pause$|pace$)/;

/**
 * What a scenario is about, given its own actions: "time" if they only slow nodes down, "failures"
 * if they inject other faults, and else "records". A planted bug and a link failure show in the
 * records and their shuffle. The user's actions do not count, so that a branch keeps its layout.
 */
export function subjectOf(config, actions) {
  const faults = actions.filter(({ kind }) => !SEEN_IN_RECORDS.includes(kind));
  if (!faults.length || (config.faulty ?? "none") !== "none") return "records";
  return faults.every(({ kind }) => SLOWDOWNS.test(kind)) ? "time" : "failures";
}

/**
 * {boxes: one per node, rows: Map from a worker's index to {y, height}, gap: between rows, chart,
 * flow, strip: {x, y, width, height}, trunk: {x, y}, the corner of the wire that connects all
 * nodes, worded: whether a row has room to name a worker's fault};
 * null if the workers do not fit. `flow` is null if it has no room
 * or the `subject` is time.
 */
export function arrangeGantt(nodes, width, height, subject = "time") {
  const workers = places(nodes, (role) => role === "worker");
  const { flow, strip, gantt } = regions(width, height, workers.length, subject);
  const row = Math.min(ROW.most, (gantt.height - AXIS) / workers.length);
  if (!workers.length || row < ROW.least) return null;
  const label =
    (gantt.width > 420 ? 112 : row >= 28 && gantt.width > 300 ? 90 : 72) +
    (workers.length > 10 ? 7 : 0);
  const top = gantt.y + AXIS + (gantt.height - AXIS - row * workers.length) / 2;
  const boxes = [];
  const rows = new Map();
  const gap = row > 34 ? 5 : row > 14 ? 2 : 0;
  workers.forEach((place, nth) => {
    boxes[place] = {
      x: gantt.x + GUTTER,
      y: top + nth * row + gap / 2,
      width: label,
      height: row - gap,
    };
    rows.set(place, { y: boxes[place].y, height: row - gap });
  });
  placeOthers(boxes, nodes, strip);
  const x = gantt.x + GUTTER + label + 5;
  const chart = { x, y: top, width: gantt.x + gantt.width - x, height: row * workers.length };
  return {
    boxes,
    rows,
    gap,
    worded: row - gap >= 25 && label >= 112,
    chart,
    flow,
    strip,
    trunk: { x: gantt.x + GUTTER / 2 - 1, y: strip.y + STRIP + CHANNEL / 2 },
  };
}

/**
 * The boxes {flow, strip, gantt}. The data flow is to the left of the chart in a wide picture, and
 * above it otherwise. The chart gets more room if the subject is failures, and all if it is time.
 */
function regions(width, height, workers, subject) {
  const fullWidth = { x: MARGIN, width: width - 2 * MARGIN };
  const chartFrom = (y) => ({
    strip: { ...fullWidth, y, height: STRIP },
    gantt: { ...fullWidth, y: y + STRIP + CHANNEL, height: height - y - STRIP - CHANNEL },
  });
  const chartAlone = { ...chartFrom(MARGIN), flow: null };
  if (subject === "time") return chartAlone;

  const isWide = width >= 600 && width > 1.4 * height;
  if (isWide) {
    const chartWidth = chartWidthBesideFlow(width, subject);
    const gantt = { ...chartAlone.gantt, x: width - MARGIN - chartWidth, width: chartWidth };
    const flow = { ...chartAlone.gantt, width: gantt.x - MARGIN - 4 };
    return { strip: chartAlone.strip, gantt, flow };
  }

  const chartHeight = chartHeightBelowFlow(height, workers, subject);
  const flow = { ...fullWidth, y: MARGIN, height: height - chartHeight - MARGIN - 6 };
  if (flow.height < FLOW_LEAST) return chartAlone;
  return { ...chartFrom(height - chartHeight), flow };
}

function chartWidthBesideFlow(width, subject) {
  if (subject === "failures")
    return Math.max(CHART_LEAST, Math.min(width * 0.6, width - FLOW_NARROW));
  const usual = Math.max(CHART_LEAST, width * 0.35);
  if (width >= 990) return usual;
  // The flow has only three columns here, and needs less.
  return Math.max(usual, Math.min(width / 2, width - 420));
}

/** The height includes the strip. */
function chartHeightBelowFlow(height, workers, subject) {
  const heightWithRows = (row) => STRIP + CHANNEL + AXIS + workers * row;
  const least = heightWithRows(ROW.least + 1);
  const most = heightWithRows(2 * ROW.comfortable);
  const share = subject === "failures" ? 0.55 : 0.43;
  return Math.max(least, Math.min(most, height * share));
}

function places(nodes, suits) {
  return nodes.flatMap(({ role }, index) => (suits(role) ? [index] : []));
}

/**
 * The client, the masters and the file system, at the right end of the strip.
 * Longer names get more room.
 */
function placeOthers(boxes, nodes, strip) {
  const others = places(nodes, (role) => role !== "worker");
  const weights = others.map((place) => (nodes[place].role === "file_system" ? 1.4 : 1));
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  const unit = Math.min(200, (strip.width + 4) / total);
  let x = strip.x + strip.width + 4 - unit * total;
  others.forEach((place, nth) => {
    boxes[place] = { x, y: strip.y, width: unit * weights[nth] - 4, height: strip.height };
    x += unit * weights[nth];
  });
}

/** The points from a node to the trunk. */
export function stubOf({ boxes, rows, trunk }, place) {
  const { x, y, width, height } = boxes[place];
  return rows.has(place)
    ? [
        [x, y + height / 2],
        [trunk.x, y + height / 2],
      ]
    : [
        [x + width / 2, y + height],
        [x + width / 2, trunk.y],
      ];
}

/** The corners of the path between two nodes. */
export function ganttRoute(plan, a, b) {
  const corner = plan.rows.has(a) === plan.rows.has(b) ? [] : [[plan.trunk.x, plan.trunk.y]];
  return [...stubOf(plan, a), ...corner, ...stubOf(plan, b).reverse()];
}
