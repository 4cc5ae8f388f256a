"""The strategies that a new experiment starts with if its scenario came from a proxy configuration."""

from pydantic import JsonValue

from simulator.importers.deferred import proxies
from simulator.scenarios.document import ScenarioDocument, merged
from simulator.scenarios.mistake import Mistake
from simulator.studies.experiment.current import STRATEGY, completed_strategy, current_strategy
from simulator.studies.experiment.results import Axis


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
