// The global model, a softmax regression on 8 x 8 blocks.
// In the trace it is {round, scale, weights: 650 bytes in base64}.

export const DIGITS = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9];
const BLOCKS = 64;
const FULL = 16; // pixels per block

const decoded = new WeakMap();

/** For each digit the weights of the 64 blocks, row by row, and then its bias. */
export function weightsOf(model) {
  if (!decoded.has(model)) {
    const bytes = Int8Array.from(atob(model.weights), (sign) => sign.charCodeAt(0));
    decoded.set(
      model,
      DIGITS.map((digit) =>
        Array.from(
          { length: BLOCKS + 1 },
          (_, block) => bytes[block * DIGITS.length + digit] * model.scale,
        ),
      ),
    );
  }
  return decoded.get(model);
}

/**
 * Classifies 64 counts of 0 to 16: {probabilities: probability of each digit, digit: the most
 * likely one, or null if all are equal}.
 */
export function recognise(model, blocks) {
  const scores = weightsOf(model).map((weights) =>
    blocks.reduce((sum, count, block) => sum + (weights[block] * count) / FULL, weights[BLOCKS]),
  );
  const best = Math.max(...scores);
  const raised = scores.map((score) => Math.exp(score - best));
  const all = raised.reduce((sum, value) => sum + value, 0);
  return {
    probabilities: raised.map((value) => value / all),
    digit: best > Math.min(...scores) ? scores.indexOf(best) : null,
  };
}
