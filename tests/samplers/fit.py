"""Goodness of fit of a sample to a closed form, and independence of two samples. A check's false-positive rate is about 1 in a million."""

from collections.abc import Callable
from math import erfc, exp, factorial, lgamma, log, sqrt
from typing import NamedTuple

import numpy as np

ALARM = 1e-6
SIGMAS = 5
TAILS = (1e-1, 1e-2, 1e-3, 1e-4)


class Distribution(NamedTuple):
    """survival(draws): the probability of a larger value than each; uniform on (0, 1) if they fit. mean None: not checked."""

    survival: Callable
    mean: float | None


def exponential(mean, minimum=0.0):
    """`mean` is that of the part above the minimum."""
    return Distribution(lambda x: np.exp(-(x - minimum) / mean), minimum + mean)


def uniform(low, high):
    return Distribution(lambda x: (high - x) / (high - low), (low + high) / 2)


def erlang(mean, stages):
    rate = stages / mean
    return Distribution(lambda x: np.exp(-rate * x) * sum((rate * x) ** i / factorial(i) for i in range(stages)), mean)


def pareto(low, shape):
    return Distribution(lambda x: np.minimum(1.0, (low / np.maximum(x, 1e-300)) ** shape), low * shape / (shape - 1) if shape > 2 else None)


def bounded_pareto(low, high, shape):
    cut = (low / high) ** shape
    integral = log(high / low) if shape == 1 else (high ** (1 - shape) - low ** (1 - shape)) / (1 - shape)
    return Distribution(lambda x: ((low / x) ** shape - cut) / (1 - cut), shape * low**shape * integral / (1 - cut))


def mixture(share, first, second):
    return Distribution(
        lambda x: share * first.survival(x) + (1 - share) * second.survival(x), share * first.mean + (1 - share) * second.mean
    )


def normal(deviation=1.0):
    return Distribution(lambda x: np.vectorize(erfc)(x / deviation / sqrt(2)) / 2, 0.0)


def discrete(weights):
    """Integers from 0, with probabilities proportional to `weights`. Each atom is spread evenly over its step, which makes the transform
    uniform.
    """
    mass = np.asarray(weights, float) / np.sum(weights)
    above = np.cumsum(mass[::-1])[::-1] - mass

    def survival(draws):
        places = draws.astype(int)
        assert places.min() >= 0, "a draw is outside the support"
        return above[places] + mass[places] * np.random.default_rng(0).random(len(draws))

    return Distribution(survival, float((mass * np.arange(len(mass))).sum()))


def zipf(count, exponent):
    return discrete(np.arange(1.0, count + 1) ** -exponent)


def constant(value):
    return Distribution(None, value)


def misfits(draws, distribution, tails=TAILS):
    """How the draws contradict the distribution: its support, mean, Kolmogorov distance, and both tails down to 1 in 10,000."""
    draws, count = np.asarray(draws, float), len(draws)
    if distribution.survival is None:
        return [] if count and np.allclose(draws, distribution.mean, rtol=1e-9) else ["not constant"]
    above = np.sort(distribution.survival(draws))
    found = ["support"] * bool(above[0] < -1e-5 or above[-1] > 1 + 1e-5)
    if distribution.mean is not None and abs(draws.mean() - distribution.mean) > SIGMAS * draws.std() / sqrt(count):
        found.append(f"mean {draws.mean():.6g}, not {distribution.mean:.6g}")
    distance = np.abs(above - (np.arange(count) + 0.5) / count).max()
    if distance > sqrt(log(2 / ALARM) / (2 * count)):  # the Dvoretzky-Kiefer-Wolfowitz bound
        found.append(f"Kolmogorov distance {distance:.4f}")
    for share in tails:
        for side, seen in (("above", int((above < share).sum())), ("below", int((above > 1 - share).sum()))):
            if is_unlikely(seen, count, share):
                found.append(f"{seen} draws {side} the {share:g} tail, not {count * share:g}")
    return found


def is_unlikely(seen, count, share):
    """Whether a binomial count is this far from its mean with a probability below ALARM."""
    span = range(seen, min(count, seen + 3000) + 1) if seen > count * share else range(max(0, seen - 3000), seen + 1)
    ways = lgamma(count + 1)
    return sum(exp(ways - lgamma(k + 1) - lgamma(count - k + 1) + k * log(share) + (count - k) * log(1 - share)) for k in span) < ALARM


def dependence(first, second):
    """How two samples depend on each other: rank correlation at shifts up to 3, and a chi-squared test on 4 x 4 cells."""
    count = min(len(first), len(second))
    a, b = _ranks(first[:count], 1), _ranks(second[:count], 2)
    found = [
        f"correlated at shift {shift}" for shift in range(-3, 4) if abs(np.corrcoef(a, np.roll(b, shift))[0, 1]) > SIGMAS / sqrt(count)
    ]
    cells = np.bincount((a * 4).astype(int) * 4 + (b * 4).astype(int), minlength=16)
    return found + ["cells differ"] * bool(((cells - count / 16) ** 2).sum() / (count / 16) > 45)  # 9 degrees of freedom


def _ranks(values, seed):
    """In [0, 1); ties in random order."""
    return np.lexsort((np.random.default_rng(seed).random(len(values)), np.asarray(values))).argsort() / len(values)
