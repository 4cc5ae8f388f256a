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
    return [
        (min(by_order[ceil(order)], order / (2 * noise * noise)), log(1 - 1 / order) - log(delta * order) / (order - 1)) for order in ORDERS
    ]


def _sampled_divergence(order: int, noise: float, sampled: float) -> float:
    if sampled == 1:
        return order / (2 * noise * noise)
    terms, binomial = [], 0.0
    for k in range(order + 1):
        terms.append(binomial + k * log(sampled) + (order - k) * log(1 - sampled) + (k * k - k) / (2 * noise * noise))
        binomial += log((order - k) / (k + 1)) if k < order else 0.0
    largest = max(terms)
    return (largest + log(fsum(exp(term - largest) for term in terms))) / (order - 1)
