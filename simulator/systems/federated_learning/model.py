"""Softmax regression, trained by gradient descent on the cross-entropy. The weights are one vector in feature-major order."""

from base64 import b64encode
from collections.abc import Sequence
from math import fsum
from typing import NamedTuple

import numpy as np

from simulator.engine import chance
from simulator.systems.federated_learning.arithmetic import Floats, Ints, decay, fixed_point, shuffled, total
from simulator.systems.federated_learning.digits import FEATURES, INK, LABELS, Examples

WEIGHTS = FEATURES * LABELS
MODEL_BYTES = 8 * WEIGHTS

_WEIGHT_BITS = 52
"""The pixels of an example sum to less than 2^11, so its scores fit in an int64."""
_ERROR_UNIT = float(1 << 47)
"""A pixel sums to less than 2^15 over all examples, so a gradient fits in an int64."""


class Evaluation(NamedTuple):
    """Test results: accuracy, mean cross-entropy, and accuracy per label."""

    accuracy: float
    loss: float
    by_label: tuple[float, ...]


class Snapshot(NamedTuple):
    """The model after a round, quantized for the trace: one signed byte per weight in base64, to be multiplied by `scale`."""

    round: int
    scale: float
    weights: str


def untrained() -> Floats:
    """The initial weights, all zero."""
    return np.zeros(WEIGHTS)


def batches(count: int, size: int, epochs: int, stream: int) -> list[Ints]:
    """The example indices of each step. Every epoch reshuffles all examples."""
    return [order[first : first + size] for order in shuffled(stream, count, epochs) for first in range(0, count, size)]


def descend(start: Floats, data: Examples, steps: Sequence[Ints], rate: float, mu: float = 0.0, correction: Floats | None = None) -> Floats:
    """Take one gradient descent step for each batch in `steps`, and return the weights.

    mu: FedProx's proximal term, which pulls towards `start`; rate * mu is at most 2. correction: SCAFFOLD's, added to every gradient.
    """
    origin = weights = _by_label(start)
    drift = None if correction is None else rate * _by_label(correction)
    steepest = 1.0 + (0.0 if correction is None else float(np.abs(correction).max()))
    unit = fixed_point(float(np.abs(start).max()) + len(steps) * rate * steepest, _WEIGHT_BITS)
    targets = np.eye(LABELS)[data.labels]
    for batch in steps:
        pixels = data.pixels.take(batch, 0)
        odds = decay(_score_gaps(weights, pixels, unit))
        errors = odds / np.add.accumulate(odds, 1)[:, -1:] - targets.take(batch, 0)
        change = np.einsum("el,ef->lf", (errors * _ERROR_UNIT).astype(np.int64), pixels) * (rate / (_ERROR_UNIT * INK * len(batch)))
        if mu:
            change += rate * mu * (weights - origin)
        if drift is not None:
            change += drift
        weights = weights - change
    return weights.T.ravel()


def evaluate(weights: Floats, data: Examples) -> Evaluation:
    """Evaluate the model on these examples. Ties go to the lowest label."""
    gaps = _score_gaps(_by_label(weights), data.pixels, fixed_point(float(np.abs(weights).max()), _WEIGHT_BITS))
    correct = gaps.argmin(axis=1) == data.labels
    losses = [*gaps[np.arange(len(correct)), data.labels].tolist(), *map(chance.log, total(decay(gaps), 1).tolist())]
    shares = np.bincount(data.labels[correct], minlength=LABELS) / np.maximum(np.bincount(data.labels, minlength=LABELS), 1)
    return Evaluation(int(correct.sum()) / len(correct), fsum(losses) / len(correct), tuple(shares.tolist()))


def snapshot(number: int, weights: Floats) -> Snapshot:
    """Quantize the weights after round `number` to 255 levels."""
    scale = float(np.abs(weights).max()) / 127
    return Snapshot(number, scale, b64encode(np.rint(weights / (scale or 1.0)).astype(np.int8).tobytes()).decode())


def _by_label(weights: Floats) -> Floats:
    """Reshape to one row per label: NumPy is fastest along long rows."""
    return weights.reshape(FEATURES, LABELS).T.copy()


def _score_gaps(weights: Floats, pixels: Ints, unit: float) -> Floats:
    """For each example, the gap between the highest score and the score of each label."""
    scores = (pixels @ (weights * unit).astype(np.int64).T) * (1 / (unit * INK))
    return np.maximum.reduce(scores, 1, keepdims=True) - scores
