// The signs of a server that returns errors or is unreachable. Each has its own shape.

/**
 * The part of a wire, from the balancer (0.5) to the server (1), at which it is drawn as broken.
 */
export const BREAK_AT = 0.93;

/**
 * A warning triangle: the server returns errors. `ground` is the colour of its exclamation mark.
 */
export function warningSign(context, x, y, size, colour, ground) {
  context.fillStyle = colour;
  context.beginPath();
  context.moveTo(x, y - 1.25 * size);
  context.lineTo(x + 1.35 * size, y + 1.1 * size);
  context.lineTo(x - 1.35 * size, y + 1.1 * size);
  context.fill();
  context.fillStyle = ground;
  context.fillRect(x - 0.16 * size, y - 0.5 * size, 0.32 * size, 0.85 * size);
  context.fillRect(x - 0.16 * size, y + 0.55 * size, 0.32 * size, 0.32 * size);
}

/** A circle with a slash: the server is unreachable. */
export function unreachableSign(context, x, y, size, colour) {
  const radius = 1.15 * size;
  const reach = radius * Math.SQRT1_2;
  Object.assign(context, { strokeStyle: colour, lineWidth: Math.max(1, size / 2.6) });
  context.beginPath();
  context.arc(x, y, radius, 0, 2 * Math.PI);
  context.moveTo(x - reach, y + reach);
  context.lineTo(x + reach, y - reach);
  context.stroke();
}

/** A gap between two slashes in the wire through x, y. It erases what is on the canvas there. */
export function wireBreak(context, { x, y }, size, colour) {
  const [gap, slant] = [0.3 * size, 0.3 * size];
  context.clearRect(x - gap, y - size / 2, 2 * gap, size);
  Object.assign(context, { strokeStyle: colour, lineWidth: Math.max(1.5, size / 4) });
  context.beginPath();
  for (const middle of [x - gap, x + gap]) {
    context.moveTo(middle - slant, y + size);
    context.lineTo(middle + slant, y - size);
  }
  context.stroke();
}
