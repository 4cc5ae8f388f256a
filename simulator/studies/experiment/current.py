"""The current setup of a scenario that came from a proxy configuration: the baseline that an experiment's results are compared with."""

from pydantic import JsonValue

from simulator.scenarios.checked import checked
from simulator.scenarios.document import ScenarioDocument, merged
from simulator.scenarios.mistake import Mistake

STRATEGY = "strategy"


def completed_strategy(document: ScenarioDocument, strategy: JsonValue) -> JsonValue:
    """`strategy` with all its defaults filled in; None if it is not valid."""
    try:
        whole: JsonValue = checked(document.facts.config, {STRATEGY: strategy}, "config").model_dump(mode="json").get(STRATEGY)
    except Mistake:
        return None
    return whole


def current_strategy(document: ScenarioDocument) -> JsonValue:
    """The strategy of the proxy configuration, which may differ from the scenario's. None without a configuration."""
    strategy = document.proxy.options.get(STRATEGY) if document.proxy else None
    return completed_strategy(document, strategy) if strategy else None


def is_current_strategy(document: ScenarioDocument, path: str, value: JsonValue) -> bool:
    """Whether this value of an axis selects the strategy of the proxy configuration, with the same options."""
    if path == f"{STRATEGY}.name":
        path, value = STRATEGY, {"name": value}
    current = current_strategy(document) if path == STRATEGY else None
    return current is not None and completed_strategy(document, merged(document.config, {STRATEGY: value})[STRATEGY]) == current
