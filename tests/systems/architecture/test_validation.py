"""An invalid diagram is rejected with an error message, whatever the order of its components."""

import pytest

from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake

CLIENTS, STORE = {"kind": "clients"}, {"kind": "store"}
CALLER = {"kind": "service", "endpoints": [{"steps": [{"do": "call", "part": "cache"}]}]}


@pytest.mark.parametrize(("parts", "sentence"), [
    ([CLIENTS, CALLER, {"kind": "cache", "target": ""}], "load balancer, cache or queue does not exist"),
    ([CLIENTS, {"kind": "cache", "target": "gone"}, CALLER], "load balancer, cache or queue does not exist"),
    ([CLIENTS, CALLER, {"kind": "cache", "target": "balancer"}, {"kind": "balancer", "target": "cache"}],
     "has a forwarding loop"),
    ([CLIENTS, CALLER, STORE], "targets a component that does not exist"), ([CLIENTS], "has only clients")])
def test_invalid_diagram_is_rejected_with_an_error_message(parts, sentence):
    with pytest.raises(Mistake, match=sentence) as wrong:
        parse({"format": "distviz-scenario/1", "system": "architecture", "config": {"parts": parts}})
    assert wrong.value.field == "config.parts"


def calling(name, *targets):
    return {"kind": "service", "name": name, "endpoints": [{"steps": [{"do": "call", "part": target} for target in targets]}]}


def read(*parts):
    return parse({"format": "distviz-scenario/1", "system": "architecture", "config": {"parts": [CLIENTS, *parts]}})


def test_call_cycle_is_rejected():
    with pytest.raises(Mistake, match="components call each other and would wait forever"):
        read(calling("one", "two"), calling("two", "three"), calling("three", "one"))


def test_diagram_with_exponentially_many_paths_is_parsed():
    """Two services in each layer, each of which calls both of the next: 2^48 paths."""
    layers = [[f"left_{depth}", f"right_{depth}"] for depth in range(49)] + [[]]
    assert read(*[calling(name, *layers[depth + 1]) for depth in range(49) for name in layers[depth]])
