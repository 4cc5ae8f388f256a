// Finds a free place for the name of each line of a chart. All numbers are pixels.

export const LABEL_HEIGHT = 14;
const GAP = 3;
const STEP = 6;
const CLEARLY_NEARER = 6;

/**
 * The top and bottom of a line between two x; null if it has no point there.
 * The neighbouring points count, for the slopes to them.
 */
function findExtent(points, left, right) {
  const isInside = (point, index) =>
    point && (points[index + 1] ?? point).x >= left && (points[index - 1] ?? point).x <= right;
  const ys = points.filter(isInside).map(({ y }) => y);
  return ys.length > 0 ? { top: Math.min(...ys), bottom: Math.max(...ys) } : null;
}

/** The vertical distance; negative if they overlap. */
function measureGap(a, b) {
  return Math.max(a.top - b.bottom, b.top - a.bottom);
}

function overlaps(a, b) {
  return a.left < b.right + STEP && b.left < a.right + STEP && measureGap(a, b) < 0;
}

/**
 * The boxes directly above and below a line that no other line comes near.
 * Their cost is lowest where the line is flat and alone.
 */
function listPlaces(line, others, plot) {
  const places = [];
  for (let left = plot.left + GAP; left + line.width <= plot.right; left += STEP) {
    const right = left + line.width;
    const own = findExtent(line.points, left, right);
    if (!own) continue;
    const extents = others.map(({ points }) => findExtent(points, left, right)).filter(Boolean);
    const offCentre = Math.abs(left + right - plot.left - plot.right) / 20;
    for (const top of [own.top - GAP - LABEL_HEIGHT, own.bottom + GAP]) {
      const box = { left, right, top, bottom: top + LABEL_HEIGHT };
      const isClear = extents.every((extent) => measureGap(box, extent) >= GAP + CLEARLY_NEARER);
      if (isClear && top >= plot.top && box.bottom <= plot.bottom)
        places.push({ ...box, cost: own.bottom - own.top + offCentre });
    }
  }
  return places;
}

/**
 * For each of `lines`, {width of its name, points: {x, y} or null}, a box {left, right, top,
 * bottom} within `plot`; null if none is free.
 */
export function placeLabels(lines, plot) {
  const labels = [];
  for (const line of lines) {
    const places = listPlaces(
      line,
      lines.filter((other) => other !== line),
      plot,
    );
    const free = places.filter((place) => !labels.some((label) => label && overlaps(label, place)));
    labels.push(free.sort((a, b) => a.cost - b.cost)[0] ?? null);
  }
  return labels;
}
