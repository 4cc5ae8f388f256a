"""The fault of a test that singles out some servers, whether it comes from the suite or from the user's actions."""

import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple, cast

from pydantic import JsonValue

from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.stress.strategies.faults import SERVER_FAULTS
from simulator.scenarios.stress.suite import OWN, PlannedTest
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
    actions = [action.model_dump(mode="json") for action in document.actions] if test["key"] == OWN else test["actions"]
    return _recognise_fault(sorted(actions, key=lambda action: cast(int, action["at_ns"])))


def measure_remaining(config: Config, lost: Sequence[int]) -> float:
    """The share of the capacity that is left without these servers; 1 if an autoscaler can replace them."""
    capacities = _list_capacities(config)
    if config.scaling.maximum is not None or not sum(capacities):
        return 1.0
    return sum(capacity for server, capacity in enumerate(capacities) if server not in lost) / sum(capacities)


def find_largest_server(config: Config) -> int:
    """The first of the servers with the most capacity."""
    capacities = _list_capacities(config)
    return capacities.index(max(capacities))


def _list_capacities(config: Config) -> list[float]:
    groups = [group for group in config.servers for _server in range(group.count)]
    return [0.0 if group.backup or group.disabled else group.speed * group.slots for group in groups]


def _recognise_fault(actions: Sequence[Mapping[str, JsonValue]]) -> ServerFault | None:
    """One fault on one server, which begins during the run and may end."""
    if len(actions) not in (1, 2) or actions[0]["target"] != actions[-1]["target"] or not actions[0]["at_ns"]:
        return None
    key, server = BEGUN_BY.get(str(actions[0]["kind"])), re.fullmatch(r"server-([0-9]+)", str(actions[0]["target"]))
    if key is None or server is None or (actions[1:] and actions[1]["kind"] != SERVER_FAULTS[key][1]):
        return None
    params = cast(Mapping[str, float], actions[0]["params"])
    is_harmless = params.get("factor", 2) <= 1 or params.get("share") == 0
    return None if is_harmless else ServerFault(key, [int(server[1])], int(params.get("status", 500)))
