// An animated GIF encoder.
// Each frame holds only the pixels that changed, which keeps the file small.
//
// GIF89a with one global colour table. The last of its 256 entries is transparent.

const CLEAR = 256;
const END = 257;
const CODES = 4096;

/** The transparent colour index, which leaves a pixel unchanged. */
export const UNCHANGED = 255;

export class Gif {
  /** `colours`: at most 255 numbers 0xrrggbb. */
  constructor(width, height, colours) {
    Object.assign(this, { width, height, chunks: [], size: 0, before: null });
    const table = new Uint8Array(256 * 3);
    colours.forEach((colour, index) =>
      table.set([colour >> 16, (colour >> 8) & 255, colour & 255], index * 3),
    );
    this.#put([...text("GIF89a"), ...short(width), ...short(height), 0xf7, 0, 0]);
    this.#put(table);
    this.#put([0x21, 0xff, 11, ...text("NETSCAPE2.0"), 3, 1, 0, 0, 0]); // loop forever
  }

  /**
   * Appends a frame.
   * `pixels`: indices into the colour table; `hundredths`: its duration in 1/100 s.
   */
  add(pixels, hundredths) {
    const part = this.before
      ? changed(pixels, this.before, this.width, this.height)
      : { x: 0, y: 0, width: this.width, height: this.height, pixels };
    this.before = pixels.slice();
    this.#put([0x21, 0xf9, 4, (1 << 2) | 1, ...short(hundredths), UNCHANGED, 0]);
    this.#put([
      0x2c,
      ...short(part.x),
      ...short(part.y),
      ...short(part.width),
      ...short(part.height),
      0,
      8,
    ]);
    const codes = lzw(part.pixels);
    for (let at = 0; at < codes.length; at += 255) {
      const block = codes.subarray(at, at + 255);
      this.#put([block.length]);
      this.#put(block);
    }
    this.#put([0]);
  }

  done() {
    return new Blob([...this.chunks, Uint8Array.of(0x3b)], { type: "image/gif" });
  }

  #put(bytes) {
    const chunk = Uint8Array.from(bytes);
    this.chunks.push(chunk);
    this.size += chunk.length;
  }
}

/** The bounding box of the changed pixels. Unchanged pixels in it are transparent. */
function changed(pixels, before, width, height) {
  let [left, right, top, bottom] = [width, -1, height, -1];
  for (let y = 0, at = 0; y < height; y += 1) {
    for (let x = 0; x < width; x += 1, at += 1) {
      if (pixels[at] === before[at]) continue;
      if (x < left) left = x;
      if (x > right) right = x;
      if (y < top) top = y;
      bottom = y;
    }
  }
  if (right < 0) return { x: 0, y: 0, width: 1, height: 1, pixels: Uint8Array.of(UNCHANGED) };
  const part = { x: left, y: top, width: right - left + 1, height: bottom - top + 1 };
  part.pixels = new Uint8Array(part.width * part.height);
  for (let y = top, to = 0; y <= bottom; y += 1) {
    for (let x = left, at = y * width + left; x <= right; x += 1, at += 1, to += 1)
      part.pixels[to] = pixels[at] === before[at] ? UNCHANGED : pixels[at];
  }
  return part;
}

const dictionary = new Int16Array(CODES * 256);

/** Compresses `pixels` with variable-length LZW codes. */
function lzw(pixels) {
  // worst case: one 12-bit code per pixel
  const out = new Uint8Array(Math.ceil(pixels.length * 1.6) + 16);
  let [length, buffer, bits, size, count] = [0, 0, 0, 9, END + 1];
  const write = (code) => {
    buffer |= code << bits;
    for (bits += size; bits >= 8; bits -= 8, buffer >>>= 8) out[length++] = buffer & 255;
  };
  dictionary.fill(0); // 0 means absent: no dictionary code is 0
  write(CLEAR);
  let prefix = pixels[0];
  for (let at = 1; at < pixels.length; at += 1) {
    const place = (prefix << 8) | pixels[at];
    if (dictionary[place]) {
      prefix = dictionary[place];
      continue;
    }
    write(prefix);
    if (count === CODES) {
      write(CLEAR);
      dictionary.fill(0);
      [size, count] = [9, END + 1];
    } else {
      if (count >= 1 << size) size += 1;
      dictionary[place] = count++;
    }
    prefix = pixels[at];
  }
  write(prefix);
  write(END);
  if (bits > 0) out[length++] = buffer & 255;
  return out.subarray(0, length);
}

function short(value) {
  return [value & 255, value >> 8];
}

function text(letters) {
  return [...letters].map((letter) => letter.charCodeAt(0));
}
