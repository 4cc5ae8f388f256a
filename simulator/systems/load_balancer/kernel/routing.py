"""Which balancer a request reaches: in the part of Python that Numba compiles."""

from simulator.engine.chance import below
from simulator.systems.load_balancer.layout import AT_RANDOM, ATTEMPT_DRAWS, BY_SOURCE, IN_RUNS, RUN_LENGTH


def balancer_of(rules, request):
    """The balancer that an attempt is sent to."""
    if rules.balancers == 1:
        return 0
    return spread(rules, request)


def spread(rules, request):
    """The same where there are several: in turn, in runs, at random, or always the same for a source."""
    draw = request.k + (request.attempt << ATTEMPT_DRAWS)
    if rules.placement == AT_RANDOM:
        return below(rules.placement_key, draw, rules.balancers)
    if rules.placement == BY_SOURCE:
        return below(rules.placement_key, request.source, rules.balancers)
    if rules.placement == IN_RUNS:
        return (request.k // RUN_LENGTH + request.attempt) % rules.balancers
    return (request.k + request.attempt) % rules.balancers
