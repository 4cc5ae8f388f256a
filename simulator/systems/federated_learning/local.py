"""Local training for each algorithm, and the poisoning attacks."""

from typing import NamedTuple

import numpy as np

from simulator.engine import chance
from simulator.systems.federated_learning.arithmetic import Floats, length, normals
from simulator.systems.federated_learning.config import Config
from simulator.systems.federated_learning.digits import LABELS, Examples
from simulator.systems.federated_learning.messages import Train
from simulator.systems.federated_learning.model import WEIGHTS, batches, descend


class Trained(NamedTuple):
    """The trained weights and, with SCAFFOLD, the control variate that the client adopts if this round counts."""

    weights: Floats
    control: Floats | None = None


def epochs(config: Config) -> int:
    """The number of passes over a client's examples per round."""
    return 1 if config.algorithm == "fedsgd" else config.training.epochs


def trained(config: Config, request: Train, data: Examples, own_control: Floats, stream: int) -> Trained:
    """Train on `data`, with batches drawn from `stream`."""
    start, count, rate = request.weights.content, len(data.labels), config.training.learning_rate
    if config.algorithm == "fedsgd":
        return Trained(descend(start, data, [np.arange(count)], rate))
    steps = batches(count, config.training.batch or count, config.training.epochs, stream)
    if request.control is None:
        return Trained(descend(start, data, steps, rate, config.training.mu if config.algorithm == "fedprox" else 0.0))
    correction = request.control.content - own_control
    weights = descend(start, data, steps, rate, correction=correction)
    return Trained(weights, (start - weights) / (len(steps) * rate) - correction)  # Karimireddy et al. 2020, option II


def mislabelled(data: Examples) -> Examples:
    """Label flipping: 0 becomes 9, 1 becomes 8, and so on."""
    return Examples(data.pixels, LABELS - 1 - data.labels)


def poisoned(start: Floats, weights: Floats, how: str, scale: float, stream: chance.Stream) -> Floats:
    """The weights that a client sends under the attack `how`, after training from `start` to `weights`."""
    if how == "reverse":
        return start - scale * (weights - start)
    if how == "noise":
        noise = normals(stream, WEIGHTS)
        return start + noise * (scale * length(weights - start) / length(noise))
    return weights
