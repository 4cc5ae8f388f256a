// A long queue as a heap of dots.
// The dots shrink as the heap fills its space; after that, each stands for several requests.

/**
 * A queue is long from this many requests per slot: a new one then waits over ten times as long
 * as it is served.
 */
export const LONG = 10;

const [LARGEST, SMALLEST] = [14, 4]; // distance between dots
const ROW = Math.sqrt(3) / 2; // the height of a row of staggered dots, as a share of their distance

/** The smallest of 1, 2, 5, 10, 20, ... for which `fits(unit)` holds. */
export function smallestUnit(fits) {
  for (let power = 1; power < 1e9; power *= 10) {
    const unit = [power, 2 * power, 5 * power].find(fits);
    if (unit) return unit;
  }
  return 1e9;
}

/**
 * The heap of `count` requests within `width` x `height`: {dots, unit: requests per dot, base: dots
 * in the lowest row, pitch, height}.
 * Its scale would also fit `rival` requests, so that heaps can be compared.
 */
export function heapOf(count, width, height, rival = 0) {
  const most = Math.max(count, rival);
  const fit = (requests, unit, pitch) => shapeOf(Math.ceil(requests / unit), pitch, width, height);
  const unit = smallestUnit((size) => fit(most, size, SMALLEST));
  const largest = Math.max(7, Math.min(LARGEST, width / 16));
  let pitch = Math.floor(largest);
  while (pitch > SMALLEST && !fit(most, unit, pitch)) pitch -= 0.25;
  return { ...fit(count, unit, pitch), unit };
}

/**
 * {dots, base, pitch, height} of the narrowest heap of `dots`, or null if it is wider than `width`.
 * Each row has one dot fewer than the row below, so it is a triangle, which `height` may cut off.
 */
function shapeOf(dots, pitch, width, height) {
  const mostRows = Math.max(1, Math.floor((height - pitch) / (pitch * ROW)) + 1);
  const rowsOn = (base) => Math.min(mostRows, base);
  const capacity = (base, rows) => rows * (base - (rows - 1) / 2);
  // A whole triangle holds base * (base + 1) / 2 dots.
  let base = Math.ceil((Math.sqrt(8 * dots + 1) - 1) / 2);
  while (capacity(base, rowsOn(base)) < dots && base * pitch <= width) base += 1;
  if (base * pitch > Math.max(width, pitch)) return null;
  let rows = rowsOn(base);
  while (rows > 1 && capacity(base, rows - 1) >= dots) rows -= 1;
  return { dots, base, pitch, height: pitch * (1 + (rows - 1) * ROW) };
}

/** Draws a heap that is centred on x and stands on y. */
export function drawHeap(context, { dots, base, pitch }, x, y, colour) {
  context.fillStyle = colour;
  let remaining = dots;
  for (let row = 0; remaining > 0 && row < base; row += 1) {
    const places = base - row;
    const filled = Math.min(remaining, places);
    const first = Math.floor((places - filled) / 2); // centres the top row
    const rowY = y - pitch * (0.5 + row * ROW);
    for (let place = first; place < first + filled; place += 1)
      queueDot(context, x + (place - (places - 1) / 2) * pitch, rowY, pitch);
    remaining -= filled;
  }
}

/** One dot of a queue, in the context's fill colour. */
export function queueDot(context, x, y, pitch) {
  context.beginPath();
  context.arc(x, y, 0.42 * pitch, 0, 2 * Math.PI);
  context.fill();
}
