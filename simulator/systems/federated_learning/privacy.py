"""Differential privacy accounting: the epsilon spent after a number of rounds, by Rényi differential privacy.

Each round samples every client with some probability and publishes the sum of the clipped updates with Gaussian noise. The Rényi
divergence between the outputs with and without one client's data composes additively over rounds (I. Mironov, K. Talwar, L. Zhang, Rényi
differential privacy of the sampled Gaussian mechanism, 2019, section 3.3). Each order gives a bound on epsilon (B. Balle et al.,
Hypothesis testing interpretations and Rényi differential privacy, AISTATS 2020, theorem 21), and the smallest is used.
"""

from functools import lru_cache
from math import ceil, fsum

from simulator.engine.chance import exp, log

INTEGER_ORDERS = (*range(2, 64), 128, 256)
ORDERS = (*(1 + tenths / 10 for tenths in range(1, 100) if tenths % 10), *INTEGER_ORDERS)


def epsilon(rounds: int, noise: float, sampled: float, delta: float) -> float:
    """The epsilon spent by `rounds` rounds. noise: the noise multiplier. sampled: the sampling probability."""
    if not rounds:
        return 0.0
    return max(0.0, min(rounds * divergence + offset for divergence, offset in _bounds(noise, sampled, delta)))


@lru_cache(maxsize=64)
def _bounds(noise: float, sampled: float, delta: float) -> list[tuple[float, float]]:
    """For each order, the divergence of one round and the offset that converts a divergence to an epsilon.

    A fractional order is bounded by the next integer order, and by the divergence without sampling, which is exact if all clients take
    part.
    """
    by_order = {order: _sampled_divergence(order, noise, sampled) for order in INTEGER_ORDERS}
    bounds = []
    for order in ORDERS:
        divergence = min(by_order[ceil(order)], _gaussian_divergence(order, noise))
        offset = log(1 - 1 / order) - log(delta * order) / (order - 1)  # Balle et al., theorem 21
        bounds.append((divergence, offset))
    return bounds


def _gaussian_divergence(order: float, noise: float) -> float:
    """The Rényi divergence of one round in which the client is sure to take part."""
    return order / (2 * noise * noise)


def _sampled_divergence(order: int, noise: float, sampled: float) -> float:
    """The Rényi divergence of one round with sampling, from the binomial expansion in Mironov et al.

    Term k is C(order, k) * sampled^k * (1 - sampled)^(order - k) * exp((k² - k) / (2 noise²)). The terms overflow a float at high orders,
    so each is kept as its logarithm.
    """
    if sampled == 1:  # log(1 - sampled) does not exist
        return _gaussian_divergence(order, noise)
    log_terms = []
    log_binomial = 0.0
    for k in range(order + 1):
        log_probability = log_binomial + k * log(sampled) + (order - k) * log(1 - sampled)
        log_moment = (k * k - k) / (2 * noise * noise)
        log_terms.append(log_probability + log_moment)
        if k < order:
            log_binomial += log((order - k) / (k + 1))
    return _log_sum_exp(log_terms) / (order - 1)


def _log_sum_exp(logs: list[float]) -> float:
    """The logarithm of a sum, from those of its terms. They are scaled by the largest, so that none overflows."""
    largest = max(logs)
    return largest + log(fsum(exp(value - largest) for value in logs))
