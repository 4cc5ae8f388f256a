"""Who sends what: sources, closed clients, classes of requests, attacks, parts of a request. What kernels and oracles share.

In the part of Python that Numba compiles.
"""

from simulator.engine.chance import below, exp, log, uniform
from simulator.parts.load import laws

AHEAD = 256
"""Gaps and demands are drawn for so many requests at once: off the critical path, and vectorized."""
ATTEMPT_DRAWS = 44
"""Attempt a of request k draws as request k + a * 2**44 would."""
FIRST_ATTACK = 40
"""The requests of attack i are numbered from (i + 1) << 40 on, and come from sources numbered so."""

ZIPF_ATTEMPTS = 32

EXPONENTIAL, CONSTANT = range(2)
THINKING = ("exponential", "constant")
"""think_law, and what options call it."""
KIND_ROW = 2
"""Where recorded requests have the class of their endpoint (-1: none), if some class is that of an endpoint."""
FIRST_THOUGHTS = 1 << 43
"""The first thought of client i draws as that after request FIRST_THOUGHTS + i would."""


def source_of(rules, k):
    """Whom request k comes from: a number of its own where there is no population."""
    if rules.population == 0:
        return k
    return drawn_source(rules, k)


def drawn_source(rules, k):
    """One of the population. skew 0: all alike; otherwise number i is drawn in proportion to 1 / (i + 1)^skew."""
    return zipf(rules.source_key, k, rules.population, rules.skew)


def zipf(key, k, count, skew):
    """Draw k of the stream `key`: a number i from 0 to count - 1, with a probability proportional to 1 / (i + 1)^skew.

    Exact without a table: W. Hoermann, G. Derflinger, Rejection-inversion to generate variates from monotone discrete
    distributions, ACM TOMACS 6(3), 1996. More than nine of ten attempts are accepted.
    """
    if skew == 0.0:
        return below(key, k, count)
    low, high = zipf_areas(count, skew)
    return zipf_between(key, k, count, skew, low, high)


def zipf_power(skew):
    """The power of the antiderivative of 1 / x^skew."""
    return 0.0 if abs(skew - 1.0) < 1e-6 else 1.0 - skew


def zipf_areas(count, skew):
    """The range from which zipf() draws an area. It costs as much as a draw, so a frequent caller keeps it."""
    power = zipf_power(skew)
    return power_integral(1.5, power) - 1.0, power_integral(count + 0.5, power)


def zipf_between(key, k, count, skew, low, high):
    """zipf() with the result of zipf_areas()."""
    if skew == 0.0:
        return below(key, k, count)
    power, rank = zipf_power(skew), 1
    for attempt in range(ZIPF_ATTEMPTS):
        area = low + (high - low) * uniform(key, k + (attempt << ATTEMPT_DRAWS))
        x = exp(area if power == 0.0 else log(area * power) / power)
        rank = max(1, min(int(x + 0.5), count))
        if rank == 1 or x >= rank:  # the density falls, so the costly test below would pass
            break
        if area >= power_integral(rank + 0.5, power) - exp((power - 1.0) * log(float(rank))):
            break
    return rank - 1


def power_integral(x, power):
    """An antiderivative of x^(power - 1)."""
    return log(x) if power == 0.0 else exp(power * log(x)) / power


def think_time(rules, k):
    """How long (ns) a client thinks after request k; before its first one where k is FIRST_THOUGHTS + its number."""
    if rules.think_law == EXPONENTIAL:
        return laws.whole(-rules.think * log(uniform(rules.think_key, k)))
    if k >= FIRST_THOUGHTS:
        return laws.whole(rules.think * uniform(rules.think_key, k))  # so that they do not march in step
    return laws.whole(rules.think)


def class_of(rules, kinds, recorded, k):
    """The class of request k: that of its endpoint, as recorded, or one that is drawn by the shares."""
    if recorded.shape[0] > KIND_ROW and recorded[KIND_ROW, k] >= 0:
        return recorded[KIND_ROW, k]
    drawn, kind = uniform(rules.class_key, k), 0
    while kind < rules.classes - 1 and drawn > kinds[kind].until:
        kind += 1
    return kind


def strike_gap(attack, j):
    """Time (ns) from request j - 1 of an attack (from its start for j = 0) to request j."""
    return laws.whole(-attack.gap * log(uniform(attack.key, 2 * j)))


def strike_source(attack, index, j):
    """Whom request j of attack `index` comes from."""
    return ((index + 1) << FIRST_ATTACK) + below(attack.key, 2 * j + 1, attack.sources)


def demand_apart(law, p, recorded, key, k, part):
    """The work of part `part` of request k; that of a request that no recording holds is another one's there."""
    if law == laws.RECORDED_SERVICE:
        return laws.demand(law, p, recorded, key, (k & ((1 << FIRST_ATTACK) - 1)) % max(recorded.shape[1], 1))
    return laws.demand(law, p, recorded, key, k + (part << ATTEMPT_DRAWS))
