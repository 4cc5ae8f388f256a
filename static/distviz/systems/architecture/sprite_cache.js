// A cache of small, frequently repeated images. Each is painted once and then copied pixel for pixel.

const MAX_SPRITES = 600;

export class SpriteCache {
  /** A cache for one theme and the device pixel ratio `ratio`. */
  constructor(ratio) {
    this.ratio = ratio;
    this.sprites = new Map();
  }

  /** Draws what `paint(context)` paints within one pixel of `box`. `look`: a key for everything besides the box that this depends on. */
  draw(context, box, look, paint) {
    const { ratio, sprites } = this;
    const [x, y] = [(box.x - 1) * ratio, (box.y - 1) * ratio];
    const [left, top] = [Math.floor(x), Math.floor(y)];
    const key = `${look} ${box.width} ${box.height} ${x - left} ${y - top}`;
    if (!sprites.has(key)) {
      if (sprites.size >= MAX_SPRITES) return void paint(context);
      const canvas = new OffscreenCanvas(Math.ceil(x + (box.width + 2) * ratio) - left, Math.ceil(y + (box.height + 2) * ratio) - top);
      const offscreen = canvas.getContext("2d");
      offscreen.setTransform(ratio, 0, 0, ratio, -left, -top);
      paint(offscreen);
      sprites.set(key, canvas.transferToImageBitmap());
    }
    const sprite = sprites.get(key);
    context.drawImage(sprite, left / ratio, top / ratio, sprite.width / ratio, sprite.height / ratio);
  }
}
