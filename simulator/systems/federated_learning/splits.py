"""IID and non-IID partitioning of the training set among the clients."""

from functools import lru_cache
from math import sqrt

import numpy as np

from simulator.engine import chance
from simulator.systems.federated_learning.arithmetic import Floats, Ints, decay, normal
from simulator.systems.federated_learning.config import Data
from simulator.systems.federated_learning.digits import LABELS, examples, shard_order, training_rows


@lru_cache(maxsize=16)
def partition_rows(seed: int, data: Data, clients: int, stragglers: int) -> list[Ints]:
    """The rows that each client holds. Every training example belongs to exactly one client, and every client has at least one."""
    rows = training_rows(seed)
    if data.split == "shards":
        return _shards(rows, clients, data.shards, seed)
    if data.split == "dirichlet":
        return _dirichlet(rows, clients, data.alpha, chance.stream(seed, "dirichlet"))
    if data.split == "late_label":
        return _late_label(rows, clients, stragglers, data.digit)
    return np.array_split(rows, clients)


def _shards(rows: Ints, clients: int, each: int, seed: int) -> list[Ints]:
    """Sort by label, cut into shards, and give `each` shards to every client (McMahan et al. 2017, section 3)."""
    shards = np.array_split(rows[np.argsort(examples(rows).labels, kind="stable")], clients * each)
    holdings = shard_order(seed, len(shards)).reshape(clients, each)
    return [np.concatenate([shards[number] for number in holding]) for holding in holdings]


def _late_label(rows: Ints, clients: int, stragglers: int, digit: int) -> list[Ints]:
    """Give one digit to the last clients only, and spread the other digits evenly over all."""
    rare = examples(rows).labels == digit
    holdings = np.array_split(rows[~rare], clients)
    for index, more in enumerate(np.array_split(rows[rare], stragglers), clients - stragglers):
        holdings[index] = np.concatenate([holdings[index], more])
    return holdings


def _dirichlet(rows: Ints, clients: int, alpha: float, stream: chance.Stream) -> list[Ints]:
    """Divide each label in proportions drawn from a Dirichlet distribution (Yurochkin et al., ICML 2019)."""
    labels, parts = examples(rows).labels, []
    for label in range(LABELS):
        matching, bounds = rows[labels == label], np.add.accumulate(_proportions(clients, alpha, stream))
        parts.append(np.split(matching, np.rint(bounds[:-1] / bounds[-1] * len(matching)).astype(np.int64)))
    holdings = [np.concatenate(holding) for holding in zip(*parts, strict=True)]
    for index in range(clients):
        if not len(holdings[index]):
            largest = max(range(clients), key=lambda other: len(holdings[other]))
            holdings[index], holdings[largest] = holdings[largest][-1:], holdings[largest][:-1]
    return holdings


def _proportions(count: int, alpha: float, stream: chance.Stream) -> Floats:
    """Gamma samples divided by their maximum. Computed in log space, because with a small alpha most would underflow."""
    logs = np.array([_log_gamma_draw(alpha + 1, stream) + chance.log(stream.uniform()) / alpha for _ in range(count)])
    return decay(logs.max() - logs)


def _log_gamma_draw(shape: float, stream: chance.Stream) -> float:
    """Marsaglia and Tsang, A simple method for generating gamma variables, ACM TOMS 26(3), 2000; for a shape of 1 or more."""
    d = shape - 1 / 3
    while True:
        x = normal(stream)
        root = 1 + x / sqrt(9 * d)
        v = root * root * root
        if v > 0 and chance.log(stream.uniform()) < x * x / 2 + d - d * v + d * chance.log(v):
            return chance.log(d * v)
