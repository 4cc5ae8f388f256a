"""The fault of a test that singles out some servers, whether it comes from the suite or from the user's actions."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from simulator.engine.action import Action
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.stress.balancer.faults import SERVER_FAULTS
from simulator.studies.stress.suite import PlannedTest, list_given_actions
from simulator.systems.load_balancer.config import Config

BEGUN_BY = {begin: key for key, (begin, _end, _normal) in SERVER_FAULTS.items()}


class ServerFault(NamedTuple):
    """key: of SERVER_FAULTS. status: that of the errors, if it causes any."""

    key: str
    servers: Sequence[int]
    status: int


def find_server_fault(document: ScenarioDocument, test: PlannedTest, ranked: Sequence[int]) -> ServerFault | None:
    """ranked: servers, the one whose loss hurts most first."""
    if test["key"] in SERVER_FAULTS:
        return ServerFault(test["key"], ranked[: int(test["params"]["servers"])], int(test["params"].get("status", 500)))
    return _recognise_fault(list_given_actions(document, test))


def measure_remaining(config: Config, lost: Sequence[int]) -> float:
    """The share of the capacity that is left without these servers; 1 if an autoscaler can replace them."""
    capacities = list_capacities(config)
    if config.scaling.maximum is not None or not sum(capacities):
        return 1.0
    return sum(capacity for server, capacity in enumerate(capacities) if server not in lost) / sum(capacities)


def list_capacities(config: Config) -> list[float]:
    """Of each server, while all are healthy."""
    groups = [group for group in config.servers for _server in range(group.count)]
    return [0.0 if group.backup or group.disabled else group.speed * group.slots for group in groups]


def _recognise_fault(actions: Sequence[Action]) -> ServerFault | None:
    """One fault on one server, which begins during the run and may end."""
    if len(actions) not in (1, 2):
        return None
    begin, *ends = actions
    key, server = BEGUN_BY.get(begin.kind), re.fullmatch(r"server-([0-9]+)", begin.target)
    if key is None or server is None or begin.at_ns == 0:
        return None
    _begin_kind, end_kind, _end_params = SERVER_FAULTS[key]
    if any(end.kind != end_kind or end.target != begin.target for end in ends):
        return None
    is_harmless = begin.params.get("factor", 2) <= 1 or begin.params.get("share") == 0
    return None if is_harmless else ServerFault(key, [int(server[1])], int(begin.params.get("status", 500)))
