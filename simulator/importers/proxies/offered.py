"""Whether the proxy configuration of a scenario can be changed to a strategy."""

from pydantic import JsonValue

from simulator.importers.proxies import PRODUCTS
from simulator.importers.proxies.changes import lines_to_change
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake


def adapt_strategy(document: ScenarioDocument, strategy: dict[str, JsonValue]) -> dict[str, JsonValue] | None:
    """`strategy` with the options that the file implies. None if no change of its lines gives that strategy."""
    origin = document.proxy
    assert origin is not None, "the scenario was imported"
    try:
        variants = PRODUCTS[origin.product].derive(origin.directives, 0).variants
        adapted = strategy | variants.get(str(strategy["name"]), {})
        changes = lines_to_change(document, {**document.config, **origin.options, "strategy": adapted})
    except Mistake:  # the strategy conflicts with another option, or the record of the file was edited by hand
        return None
    return adapted if changes and changes.exact else None
