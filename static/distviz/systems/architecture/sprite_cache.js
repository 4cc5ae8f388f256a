// A cache of small, frequently repeated images. Each is painted once and then copied pixel for pixel.

const KEPT_AT_MOST = 600;

export class Stamps {
  /** A cache for one theme and the device pixel ratio `ratio`. */
  constructor(ratio) {
    this.ratio = ratio;
    this.kept = new Map();
  }

  /** Draws what `paint(context)` paints within one pixel of `box`. `look`: a key for everything besides the box that this depends on. */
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
