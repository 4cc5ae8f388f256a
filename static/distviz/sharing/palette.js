// Colour quantisation for GIFs: the theme's colours plus the most frequent ones.
// All others map to the nearest of these.

const BITS = 6; // bits per channel by which colours are distinguished
const SHADES = 1 << (3 * BITS);

export class Palette {
  /**
   * `wanted`: required colours as "#rrggbb".
   * `samples`: frames as ImageData, from which the other colours are taken.
   */
  constructor(wanted, samples, maxColours) {
    const colours = new Set(
      wanted
        .filter((colour) => /^#[0-9a-f]{6}$/i.test(colour))
        .map((colour) => parseInt(colour.slice(1), 16)),
    );
    for (const [colour] of byFrequency(samples)) {
      if (colours.size >= maxColours) break;
      colours.add(colour);
    }
    this.colours = [...colours].slice(0, maxColours);
    this.indices = new Int16Array(SHADES).fill(-1);
  }

  /** Converts an ImageData to palette indices. */
  indicesOf({ data }) {
    const found = new Uint8Array(data.length / 4);
    for (let at = 0, from = 0; at < found.length; at += 1, from += 4) {
      const shade = shadeOf(data[from], data[from + 1], data[from + 2]);
      if (this.indices[shade] < 0)
        this.indices[shade] = this.#nearest(data[from], data[from + 1], data[from + 2]);
      found[at] = this.indices[shade];
    }
    return found;
  }

  #nearest(red, green, blue) {
    let [best, place] = [Infinity, 0];
    this.colours.forEach((colour, candidate) => {
      // perceptual weights
      const distance =
        2 * ((colour >> 16) - red) ** 2 +
        4 * (((colour >> 8) & 255) - green) ** 2 +
        3 * ((colour & 255) - blue) ** 2;
      if (distance < best) [best, place] = [distance, candidate];
    });
    return place;
  }
}

/** [[colour, count]], most frequent first. Each shade is represented by its first colour. */
function byFrequency(samples) {
  const counts = new Uint32Array(SHADES);
  const first = new Int32Array(SHADES).fill(-1);
  for (const { data } of samples) {
    for (let from = 0; from < data.length; from += 4) {
      const shade = shadeOf(data[from], data[from + 1], data[from + 2]);
      counts[shade] += 1;
      if (first[shade] < 0)
        first[shade] = (data[from] << 16) | (data[from + 1] << 8) | data[from + 2];
    }
  }
  const used = [];
  counts.forEach((count, shade) => count && used.push([first[shade], count]));
  return used.sort((a, b) => b[1] - a[1] || a[0] - b[0]);
}

function shadeOf(red, green, blue) {
  const rest = 8 - BITS;
  return ((red >> rest) << (2 * BITS)) | ((green >> rest) << BITS) | (blue >> rest);
}
