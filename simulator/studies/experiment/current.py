"""The current setup of a scenario that came from a proxy configuration: the baseline that an experiment's results are compared with."""

from pydantic import JsonValue

from simulator.importers.deferred import proxies
from simulator.scenarios.checked import checked
from simulator.scenarios.document import ScenarioDocument, merged
from simulator.scenarios.mistake import Mistake
from simulator.studies.experiment.results import Axis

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


def proxy_axis(document: ScenarioDocument) -> Axis | None:
    """The current strategy, the scenario's, and the product's others. None without a proxy configuration."""
    current = current_strategy(document)
    if current is None:
        return None
    suggested = [merged(document.config, lane.config)[STRATEGY] for lane in document.compare or () if STRATEGY in lane.config]
    values: list[JsonValue] = [current]
    for strategy in (document.config[STRATEGY], *(suggested or _expressible(document))):
        if (whole := completed_strategy(document, strategy)) is not None and whole not in values:
            values.append(whole)
    return {"path": STRATEGY, "values": values}


def _expressible(document: ScenarioDocument) -> list[JsonValue]:
    """The product's strategies that this file can be changed to. The document of a run or an experiment has no lanes to take them from."""
    assert document.proxy is not None
    found: list[JsonValue] = []
    for strategy in proxies.PRODUCTS[document.proxy.product].strategies.values():
        try:
            changes = proxies.lines_to_change(document, document.config | document.proxy.options | {STRATEGY: strategy})
        except Mistake:  # the strategy conflicts with another option
            continue
        if changes and changes.exact:
            found.append(strategy)
    return found
