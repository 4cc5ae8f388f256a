// Small drawings that come again and again: each is painted once and copied from then on, pixel for pixel.

const KEPT_AT_MOST = 600;

export class Stamps {
  /** For one theme, on a canvas with `ratio` pixels to a CSS pixel. */
  constructor(ratio) {
    this.ratio = ratio;
    this.kept = new Map();
  }

  /** Put on `context` what paint(context) paints within a pixel of `box`. `look`: a text with all that this depends on beside the box. */
  draw(context, box, look, paint) {
    const { ratio, kept } = this;
    const [x, y] = [(box.x - 1) * ratio, (box.y - 1) * ratio];
    const [left, top] = [Math.floor(x), Math.floor(y)];
    const key = `${look} ${box.width} ${box.height} ${x - left} ${y - top}`;
    if (!kept.has(key)) {
      if (kept.size >= KEPT_AT_MOST) return void paint(context);
      const canvas = new OffscreenCanvas(Math.ceil(x + (box.width + 2) * ratio) - left, Math.ceil(y + (box.height + 2) * ratio) - top);
      const own = canvas.getContext("2d");
      own.setTransform(ratio, 0, 0, ratio, -left, -top);
      paint(own);
      kept.set(key, canvas.transferToImageBitmap());
    }
    const stamp = kept.get(key);
    context.drawImage(stamp, left / ratio, top / ratio, stamp.width / ratio, stamp.height / ratio);
  }
}
