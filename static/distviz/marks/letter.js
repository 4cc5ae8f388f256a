// Messages as dots, as rings while they are queued and as crosses where they were lost; and timers, as rings that empty.

/** A disc of radius `size` in `colour`. */
export function disc(context, x, y, size, colour) {
  context.fillStyle = colour;
  context.beginPath();
  context.arc(x, y, size, 0, 2 * Math.PI);
  context.fill();
}

/** A message that came, but has to wait. */
export function waiting(context, x, y, size, colour) {
  context.strokeStyle = colour;
  context.lineWidth = Math.max(1.5, size * 0.34);
  context.beginPath();
  context.arc(x, y, size * 0.8, 0, 2 * Math.PI);
  context.stroke();
}

/** Where a message died: a cross on the ground's colour, so that it is seen on any link. */
export function dead(context, x, y, size, colour, theme) {
  const reach = size * 0.72;
  context.lineCap = "round";
  for (const [width, stroke] of [[Math.max(3.5, size * 0.8), theme.surface], [Math.max(1.6, size * 0.34), colour]]) {
    context.strokeStyle = stroke;
    context.lineWidth = width;
    context.beginPath();
    context.moveTo(x - reach, y - reach);
    context.lineTo(x + reach, y + reach);
    context.moveTo(x + reach, y - reach);
    context.lineTo(x - reach, y + reach);
    context.stroke();
  }
}

/** A timer, of which the share `left` (1 to 0) is still to run. */
export function timerRing(context, x, y, size, left, theme) {
  context.lineWidth = 2;
  context.lineCap = "butt";
  context.strokeStyle = theme.line;
  context.fillStyle = theme.raised; // also on the filled head of a leader
  context.beginPath();
  context.arc(x, y, size, 0, 2 * Math.PI);
  context.fill();
  context.stroke();
  context.strokeStyle = theme.ink3;
  context.beginPath();
  context.arc(x, y, size, -Math.PI / 2 - 2 * Math.PI * left, -Math.PI / 2);
  context.stroke();
  context.lineWidth = 1.25;
  context.beginPath(); // the hands of a clock
  context.moveTo(x, y - size * 0.55);
  context.lineTo(x, y);
  context.lineTo(x + size * 0.45, y);
  context.stroke();
}
