"""The model: softmax regression, trained by gradient descent on the cross-entropy. Its weights are one vector, feature by feature."""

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
"""The pixels of a digit add up to less than 2^11, so its scores fit an int64."""
_ERROR_UNIT = float(1 << 47)
"""One pixel adds up to less than 2^15 over all digits, so a gradient fits an int64."""


class Evaluation(NamedTuple):
    """How good a model is: the share of digits that it recognises, the mean cross-entropy, and the share for each label."""

    accuracy: float
    loss: float
    by_label: tuple[float, ...]


class Snapshot(NamedTuple):
    """The model after a round, small enough for a trace: base64 of one signed byte for each weight, to be multiplied by `scale`."""

    round: int
    scale: float
    weights: str


def untrained() -> Floats:
    """All weights 0."""
    return np.zeros(WEIGHTS)


def batches(count: int, size: int, epochs: int, stream: int) -> list[Ints]:
    """The examples of each step: every epoch goes through all of them in another order."""
    return [order[first:first + size] for order in shuffled(stream, count, epochs) for first in range(0, count, size)]


def descend(start: Floats, data: Examples, steps: Sequence[Ints], rate: float, mu: float = 0.0, correction: Floats | None = None) -> Floats:
    """The weights after a step of gradient descent for each batch of `steps`.

    mu: FedProx, a pull back to `start`; rate * mu is at most 2. correction: SCAFFOLD, added to every gradient.
    """
    origin = weights = _by_label(start)
    drift = None if correction is None else rate * _by_label(correction)
    steepest = 1.0 + (0.0 if correction is None else float(np.abs(correction).max()))
    unit = fixed_point(float(np.abs(start).max()) + len(steps) * rate * steepest, _WEIGHT_BITS)
    wanted = np.eye(LABELS)[data.labels]
    for batch in steps:
        pixels = data.pixels.take(batch, 0)
        odds = decay(_behind(weights, pixels, unit))
        errors = odds / np.add.accumulate(odds, 1)[:, -1:] - wanted.take(batch, 0)
        change = np.einsum("el,ef->lf", (errors * _ERROR_UNIT).astype(np.int64), pixels) * (rate / (_ERROR_UNIT * INK * len(batch)))
        if mu:
            change += rate * mu * (weights - origin)
        if drift is not None:
            change += drift
        weights = weights - change
    return weights.T.ravel()


def evaluate(weights: Floats, data: Examples) -> Evaluation:
    """How good the model is on these examples. Of labels with equal scores it says the lowest."""
    behind = _behind(_by_label(weights), data.pixels, fixed_point(float(np.abs(weights).max()), _WEIGHT_BITS))
    right = behind.argmin(axis=1) == data.labels
    losses = [*behind[np.arange(len(right)), data.labels].tolist(), *map(chance.log, total(decay(behind), 1).tolist())]
    shares = np.bincount(data.labels[right], minlength=LABELS) / np.maximum(np.bincount(data.labels, minlength=LABELS), 1)
    return Evaluation(int(right.sum()) / len(right), fsum(losses) / len(right), tuple(shares.tolist()))


def snapshot(number: int, weights: Floats) -> Snapshot:
    """The weights after round `number`, each rounded to one of 255 values."""
    scale = float(np.abs(weights).max()) / 127
    return Snapshot(number, scale, b64encode(np.rint(weights / (scale or 1.0)).astype(np.int8).tobytes()).decode())


def _by_label(weights: Floats) -> Floats:
    """A row for each label: numpy is quickest along long rows."""
    return weights.reshape(FEATURES, LABELS).T.copy()


def _behind(weights: Floats, pixels: Ints, unit: float) -> Floats:
    """For each example, how far the score of each label is below the highest."""
    scores = (pixels @ (weights * unit).astype(np.int64).T) * (1 / (unit * INK))
    return np.maximum.reduce(scores, 1, keepdims=True) - scores
