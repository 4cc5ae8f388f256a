"""The conditions in which a fix must not be worse than the user's setup, although the search does not try to pass them."""

from collections.abc import Mapping

from simulator.engine.action import Action
from simulator.engine.round_numbers import round_up
from simulator.engine.words import N_
from simulator.scenarios.document import MAX_ACTIONS
from simulator.scenarios.stress.strategies.faults import SPIKE, Window, list_actions
from simulator.scenarios.stress.suite import PlannedTest, SuiteTest
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.remedies.retries import SLOWER

LARGER_SPIKE, ALL_SLOW, ALL_ERRORS, LONGER_SERVICE = "larger_spike", "all_slow", "all_errors", "longer_service"
CHECKS = {
    test.key: test
    for test in (
        SuiteTest(LARGER_SPIKE, N_("Larger spike"), N_("A spike beyond the capacity shows whether timeouts and retries make it last.")),
        SuiteTest(ALL_SLOW, N_("All slow"), N_("A shared dependency slows down, so no other server is better.")),
        SuiteTest(ALL_ERRORS, N_("All errors"), N_("A shared dependency fails some requests, so ejection can remove every server.")),
        SuiteTest(LONGER_SERVICE, N_("Longer service"), N_("The service times are only estimates, and grow with new releases.")),
    )
}
SPIKE_GROWTH, OVERLOAD, MAX_SPIKE = 4 / 3, 1.3, 10
"""The larger spike exceeds the tested one by the first factor, and the capacity by the second, unless that takes more than the third."""
SLOW_FACTOR, ERROR_SHARE = 2, 0.2


def plan_checks(config: Config, load: float, spike_factor: float) -> list[PlannedTest]:
    """load: the usual one. Closed-loop clients have no rate to raise."""
    factor = round_up(max(SPIKE_GROWTH * spike_factor, min(MAX_SPIKE, OVERLOAD / load if load else MAX_SPIKE)))
    params: dict[str, dict[str, float]] = {
        LARGER_SPIKE: {"factor": factor},
        ALL_SLOW: {"factor": SLOW_FACTOR},
        ALL_ERRORS: {"share": ERROR_SHARE},
        LONGER_SERVICE: {"factor": SLOWER},
    }
    keys = [key for key in CHECKS if key != LARGER_SPIKE or config.arrivals.law != "closed"]
    return [PlannedTest(key=key, params=params[key], title="", actions=[]) for key in keys]


def list_check_actions(key: str, params: Mapping[str, float], config: Config, window: Window) -> list[Action]:
    """A scenario's limit of actions bounds the number of servers that a check hits."""
    if key == LARGER_SPIKE:
        return list_actions(SPIKE, params, config, (), window)
    servers = range(min(sum(group.count for group in config.servers), MAX_ACTIONS // 2))
    if key == LONGER_SERVICE:
        return [Action(0, "slow", f"server-{server}", dict(params)) for server in servers]
    return list_actions("slow" if key == ALL_SLOW else "errors", {**params, "servers": len(servers)}, config, servers, window)
