"""The server's decisions in a round, one function each: client selection, aggregation, noise and privacy cost."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from simulator.engine import chance, draws
from simulator.systems.federated_learning import aggregation, privacy
from simulator.systems.federated_learning.arithmetic import Floats, normals, shuffled, total
from simulator.systems.federated_learning.config import Config
from simulator.systems.federated_learning.digits import examples, held_out_rows
from simulator.systems.federated_learning.model import WEIGHTS, evaluate


class Score(NamedTuple):
    """Test results after a round, the number of updates aggregated (`answers`), and the privacy spent so far.

    epsilon: None without noise, because there is no guarantee then.
    """

    round: int
    accuracy: float
    loss: float
    by_label: tuple[float, ...]
    answers: int
    epsilon: float | None


def picked(config: Config, clients: Sequence[str], stream: int) -> tuple[str, ...]:
    """Select the clients of a round, in roster order."""
    if config.poisson_sampling:
        indices = np.flatnonzero(draws.uniforms(stream, len(clients)) <= config.clients_per_round / len(clients))
    else:
        indices = np.sort(shuffled(stream, len(clients))[0, : config.clients_per_round])
    return tuple(clients[index] for index in indices.tolist())


def aggregated(config: Config, updates: Floats, counts: Sequence[int]) -> aggregation.Aggregate:
    """Aggregate unmasked updates. counts: their weights in a weighted mean."""
    if config.privacy.protection != "none":
        updates = np.array([aggregation.clipped(update, config.privacy.clip) for update in updates])
    if config.noisy:
        return aggregation.Aggregate(total(updates) / config.clients_per_round, np.full(len(updates), 1 / len(updates)))
    if config.aggregator == "median":
        return aggregation.median(updates)
    if config.aggregator == "trimmed_mean":
        return aggregation.trimmed_mean(updates, config.trimmed_share)
    if config.aggregator == "krum":
        return aggregation.krum(updates, config.malicious)
    return aggregation.mean(updates, counts)


def step_from_sum(config: Config, summed: Floats) -> Floats:
    """The step for the output of secure aggregation: the sum of the weighted updates, followed by the sum of their weights."""
    return summed[:-1] / (config.clients_per_round if config.noisy else max(summed[-1], 1.0))


def noise(config: Config, stream: chance.Stream) -> Floats:
    """The noise added to a step.

    Like the sum, it is divided by the expected number of clients, so that the actual number stays hidden (McMahan et al. 2018).
    """
    return normals(stream, WEIGHTS) * (config.privacy.noise * config.privacy.clip / config.clients_per_round)


def spent(config: Config, rounds: int) -> float:
    """The epsilon spent by `rounds` rounds; 0 without noise."""
    sampled = config.clients_per_round / config.clients if config.poisson_sampling else 1.0
    return privacy.epsilon(rounds, config.privacy.noise, sampled, config.privacy.delta) if config.noisy else 0.0


def guarantee(config: Config, rounds: int) -> float | None:
    """The epsilon reported after `rounds` rounds; None without noise, because there is no privacy guarantee."""
    return spent(config, rounds) if config.noisy else None


def scored(seed: int, number: int, weights: Floats, answers: int, epsilon: float | None) -> Score:
    """Test the model after round `number`."""
    result = evaluate(weights, examples(held_out_rows(seed)))
    by_label = tuple(round(share, 3) for share in result.by_label)
    return Score(number, round(result.accuracy, 4), round(result.loss, 4), by_label, answers, epsilon and round(epsilon, 4))
