// Which lines a crowded chart draws in full. The others stay as faint context until the reader picks them.

/** Up to this many lines, all are drawn in full. */
export const UNCROWDED = 8;
const FEATURED = 5;

/** The keys of the lines to draw in full: both extremes and evenly spaced ranks between them. A line ranks by its number of unstable
 *  points, then by the mean of its values. */
export function featuredKeys(lines) {
  if (lines.length <= UNCROWDED) return new Set(lines.map(({ key }) => key));
  const ranked = lines.map(({ key, points }) => {
    const values = points.map(({ y }) => y).filter((y) => y !== null);
    return { key, unstable: points.filter(({ unstable }) => unstable).length, mean: values.reduce((sum, y) => sum + y, 0) / (values.length || 1) };
  }).sort((a, b) => a.unstable - b.unstable || a.mean - b.mean);
  return new Set(Array.from({ length: FEATURED }, (_, place) => ranked[Math.round((place * (ranked.length - 1)) / (FEATURED - 1))].key));
}
