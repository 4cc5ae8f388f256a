// Rasterises many small dots of one colour directly into pixels.
// Without a GPU, 2,000 dots take 3 ms this way and 8 ms as arcs.

/** Copying this many pixels costs no more than what is saved on one dot. */
const PIXELS_A_DOT = 1200;

/** Whether rasterising `count` dots is faster than drawing arcs. Never true for an SVG context. */
export function worthSpraying(context, count) {
  return (
    Boolean(context.putImageData) &&
    context.canvas.width * context.canvas.height < count * PIXELS_A_DOT
  );
}

export class Spray {
  /** Starts an empty image of the size of the context's canvas. */
  begin(context, colour) {
    const { width, height } = context.canvas;
    if (this.image?.width !== width || this.image.height !== height)
      this.image = new ImageData(width, height);
    if (this.colour !== colour) Object.assign(this, { colour, clear: clearPixel(colour) });
    this.ratio = context.getTransform().a;
    new Uint32Array(this.image.data.buffer).fill(this.clear);
    this.pixels = { data: this.image.data, width, height }; // ImageData's getters are slow
  }

  /**
   * Blends an anti-aliased dot of radius `size` over the earlier ones; in CSS pixels.
   * Every pixel has the colour already, so only its opacity changes.
   */
  dot(x, y, size, alpha) {
    const { data, width, height } = this.pixels;
    // In device pixels, shifted so that whole numbers are the centres of pixels.
    const centreX = x * this.ratio - 0.5;
    const centreY = y * this.ratio - 0.5;
    const reach = size * this.ratio + 0.5;
    const left = Math.max(0, Math.ceil(centreX - reach));
    const right = Math.min(width, centreX + reach);
    const top = Math.max(0, Math.ceil(centreY - reach));
    const bottom = Math.min(height, centreY + reach);
    for (let row = top; row < bottom; row += 1) {
      for (let column = left; column < right; column += 1) {
        const dx = column - centreX;
        const dy = row - centreY;
        // From 0 to 1 across the pixel at the edge, and more inside.
        const covered = reach - Math.sqrt(dx * dx + dy * dy);
        const at = 4 * (row * width + column) + 3; // the pixel's alpha byte
        if (covered > 0) data[at] += (255 - data[at]) * alpha * Math.min(1, covered);
      }
    }
  }

  /** Replaces the content of the canvas with the dots. */
  end(context) {
    context.putImageData(this.image, 0, 0);
  }
}

/** The four bytes of a wholly transparent pixel of `colour`, as one number. */
function clearPixel(colour) {
  const context = new OffscreenCanvas(1, 1).getContext("2d");
  context.fillStyle = colour;
  context.fillRect(0, 0, 1, 1);
  const { data } = context.getImageData(0, 0, 1, 1);
  data[3] = 0;
  return new Uint32Array(data.buffer)[0];
}
