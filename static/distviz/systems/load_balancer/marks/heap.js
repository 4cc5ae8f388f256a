// A long queue as a heap of dots.
// The dots shrink as the heap fills its space; after that, each stands for several requests.

/**
 * A queue is long from this many requests per slot: a new one then waits over ten times as long
 * as it is served.
 */
export const LONG = 10;

const [LARGEST, SMALLEST] = [14, 4]; // distance between dots
const ROW = Math.sqrt(3) / 2;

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
  const largest = Math.max(7, Math.min(LARGEST, width / 16));
  const shape = (dots, pitch) => {
    const rows = Math.max(1, Math.floor((height - pitch) / (pitch * ROW)) + 1);
    const holds = (base, high = Math.min(rows, base)) => high * (base - (high - 1) / 2);
    let base = Math.ceil((Math.sqrt(8 * dots + 1) - 1) / 2);
    while (holds(base) < dots && base * pitch <= width) base += 1;
    if (base * pitch > Math.max(width, pitch)) return null;
    let used = Math.min(rows, base);
    while (used > 1 && holds(base, used - 1) >= dots) used -= 1;
    return { dots, base, pitch, height: pitch * (1 + (used - 1) * ROW) };
  };
  const unit = smallestUnit((size) => shape(Math.ceil(most / size), SMALLEST));
  let pitch = Math.floor(largest);
  while (pitch > SMALLEST && !shape(Math.ceil(most / unit), pitch)) pitch -= 0.25;
  return { ...shape(Math.ceil(count / unit), pitch), unit };
}

/** Draws a heap that is centred on x and stands on y. */
export function drawHeap(context, { dots, base, pitch }, x, y, colour) {
  context.fillStyle = colour;
  for (let row = 0, left = dots; left > 0 && row < base; left -= base - row, row += 1) {
    const skipped = Math.floor(Math.max(0, base - row - left) / 2);
    for (let place = skipped; place < skipped + Math.min(left, base - row); place += 1) {
      queueDot(
        context,
        x + (place - (base - row - 1) / 2) * pitch,
        y - pitch * (0.5 + row * ROW),
        pitch,
      );
    }
  }
}

/** One dot of a queue, in the context's fill colour. */
export function queueDot(context, x, y, pitch) {
  context.beginPath();
  context.arc(x, y, 0.42 * pitch, 0, 2 * Math.PI);
  context.fill();
}
