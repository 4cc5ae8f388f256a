"""The tests that the search does not optimise, and in which a fix must not do harm."""

from dataclasses import replace

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.studies.question import edits, faults, guesses
from simulator.studies.question.margins import with_service_times
from simulator.studies.question.trials import Trial
from simulator.studies.stress.diagram.records import TimedTest, Timing
from simulator.studies.stress.diagram.trials import vary
from simulator.studies.stress.suite import SuiteTest
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.remedies.calls import list_links

SPIKE, ALL_SLOW, ALL_ERRORS, LONGER, GUESSES = "check:spike", "check:slow", "check:errors", "check:longer", "check:guesses"
"""No test of a request can have such a key."""
SPIKE_FACTOR, SLOW_FACTOR, ERROR_SHARE, LONGER_FACTOR = 3, 3, 0.5, 1.2

CHECKS = {
    SPIKE: SuiteTest(SPIKE, N_("Load spike"), N_("Timeouts and retries that help with other faults can make a short overload last.")),
    ALL_SLOW: SuiteTest(ALL_SLOW, N_("All slow"), N_("If every instance is slow, timeouts fail calls that would have succeeded.")),
    ALL_ERRORS: SuiteTest(
        ALL_ERRORS,
        N_("All returning errors"),
        N_("If every backend fails many calls, retries add load and circuit breakers reject the rest."),
    ),
    LONGER: SuiteTest(LONGER, N_("Longer service times"), N_("A fix must not depend on service times being exactly as drawn.")),
    GUESSES: SuiteTest(GUESSES, N_("Worse guesses"), N_("All guessed values and unknown limits are wrong in the unfavourable direction.")),
}


def list_checks(drawn: Trial, timing: Timing) -> list[TimedTest]:
    """Those that apply to a diagram. The users of a closed loop cause no spike."""
    has_rate = any(clients.arrivals.law != "closed" for clients in drawn.config.clients if not clients.hostile)
    applies = {SPIKE: has_rate, GUESSES: vary(drawn, guesses.WORSE) != drawn}
    spike = timing | {"until_s": timing["from_s"] + (timing["until_s"] - timing["from_s"]) / 3}
    return [
        TimedTest(key=key, title="", params={}, actions=[], timing=spike if key == SPIKE else timing, is_lasting=True)
        for key in CHECKS
        if applies.get(key, True)
    ]


def add_check(healthy: Trial, test: TimedTest) -> Trial:
    """The trial of a check, from that without a fault."""
    config, key = healthy.config, test["key"]
    from_ns, until_ns = round(test["timing"]["from_s"] * S), round(test["timing"]["until_s"] * S)
    if key == GUESSES:
        return vary(healthy, guesses.WORSE)
    if key == LONGER:
        return with_service_times(healthy, LONGER_FACTOR)
    if key == ALL_ERRORS:
        shares = ((from_ns, ERROR_SHARE), (until_ns, 0))
        actions = [Action(at_ns, "errors", name, {"share": share}) for at_ns, share in shares for name in _list_backends(config)]
        return replace(healthy, actions=actions)
    instances = [node for part in config.parts if part.kind != "clients" for node in edits.instances(part)]
    slowdowns = [Action(0, "slower", node, {"factor": SLOW_FACTOR}) for node in instances]
    begun = [Action(0, "rate", "", {"factor": SPIKE_FACTOR})] if key == SPIKE else slowdowns
    return replace(healthy, actions=faults.episode(begun, [], from_ns, until_ns))


def _list_backends(config: Config) -> list[str]:
    """The components that call no other, so that errors do not compound along a request."""
    callers = {link.source for link in list_links(config)}
    return [part.name for part in config.parts if part.kind != "clients" and part.name not in callers]
