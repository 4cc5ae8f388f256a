"""What a client computes in a round: its new weights by each algorithm, and the lies that it may tell instead."""

from typing import NamedTuple

import numpy as np

from simulator.engine import chance
from simulator.systems.federated_learning.arithmetic import Floats, length, normals
from simulator.systems.federated_learning.config import Config
from simulator.systems.federated_learning.digits import LABELS, Examples
from simulator.systems.federated_learning.messages import Train
from simulator.systems.federated_learning.model import WEIGHTS, batches, descend


class Trained(NamedTuple):
    """The client's weights; with SCAFFOLD also what its control variate is if this round counts."""

    weights: Floats
    control: Floats | None = None


def epochs(config: Config) -> int:
    """How often a client goes through its examples in a round."""
    return 1 if config.algorithm == "fedsgd" else config.training.epochs


def trained(config: Config, asked: Train, data: Examples, own_control: Floats, stream: int) -> Trained:
    """Train on `data`, in batches that `stream` deals."""
    start, count, rate = asked.weights.content, len(data.labels), config.training.learning_rate
    if config.algorithm == "fedsgd":
        return Trained(descend(start, data, [np.arange(count)], rate))
    steps = batches(count, config.training.batch or count, config.training.epochs, stream)
    if asked.control is None:
        return Trained(descend(start, data, steps, rate, config.training.mu if config.algorithm == "fedprox" else 0.0))
    correction = asked.control.content - own_control
    weights = descend(start, data, steps, rate, correction=correction)
    return Trained(weights, (start - weights) / (len(steps) * rate) - correction)  # Karimireddy et al. 2020, option II


def mislabelled(data: Examples) -> Examples:
    """9 for 0, 8 for 1, and so on."""
    return Examples(data.pixels, LABELS - 1 - data.labels)


def forged(start: Floats, weights: Floats, how: str, scale: float, stream: chance.Stream) -> Floats:
    """What a client sends that has trained from `start` to `weights`, and attacks in this way."""
    if how == "reverse":
        return start - scale * (weights - start)
    if how == "noise":
        noise = normals(stream, WEIGHTS)
        return start + noise * (scale * length(weights - start) / length(noise))
    return weights
