"""An invalid diagram is rejected with an error that points at its component or link and names it. A valid one runs."""

import pytest

from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.systems.architecture.facts import ARCHITECTURE
from tests.systems.architecture.diagrams import built, go
from tests.systems.architecture.minimal import CACHE, CLIENTS, STORE, read

pytestmark = pytest.mark.slow


def doing(name, *steps):
    return {"kind": "service", "name": name, "endpoints": [{"steps": list(steps)}]}


def call(part, **more):
    return {"do": "call", "part": part, **more}


def calling(name, *targets):
    return doing(name, *map(call, targets))


def routed(*routes, kind="balancer", **more):
    return {"kind": kind, "name": "front", "routes": list(routes), **more}


STEP, TO_STORE = "1.endpoints.0.steps.0", {"target": "store"}
ERRORS = [
    ([], "0", "“clients” has nothing to call"),
    ([STORE, STORE], "2.name", "Two components are named “store”"),
    ([doing("a,b")], "1.name", "Rename this component, for example to “a;b”"),
    ([{"kind": "service", "endpoints": [{}, {}]}], "1.endpoints.1.name", "“service” has two endpoints named “get”"),
    ([{"kind": "service", "name": "订单", "cores": 0}], "1.cores", "“订单”"),
    ([{"kind": "gateway", "connections": None, "sheds_from": 0.5}], "1.sheds_from", "“gateway”"),
    ([{"kind": "balancer"}], "1.target", "“balancer” has no backend"),
    ([calling("app", "queue"), {"kind": "queue"}], "2.target", "“queue” has no consumer"),
    ([CACHE | {"target": "gone"}], "1.target", "“cache” calls “gone”, which does not exist"),
    ([calling("app", "")], f"{STEP}.part", "“app” has a call without a target"),
    ([calling("app", "clients")], f"{STEP}.part", "clients only send requests"),
    ([doing("app", {"do": "together", "branches": [[], [call("gone")]]})], f"{STEP}.branches.1.0.part", "“app” calls “gone”"),
    ([doing("app", call("store", endpoint="get")), STORE], f"{STEP}.endpoint", "“store” does not have. Choose one of: read, write"),
    ([{"kind": "function", "steps": [{"do": "saga", "steps": [{"part": "store", "undo": "x"}]}]}, STORE], "1.steps.0.steps.0.undo", "“x”"),
    ([doing("app", {"do": "publish", "part": "store", "queue": "store"}), STORE], f"{STEP}.queue", "step of “app” cannot use “store”"),
    ([STORE, {"kind": "clients", "name": "bots", "asks": [{"part": "gone"}]}], "2.asks.0.part", "“bots” calls “gone”"),
    ([CACHE | {"target": "front"}, routed(TO_STORE, {"target": "cache"}), STORE], "1.target", "forwarding loop: cache → front → cache"),
    ([calling("a", "front"), routed({"target": "b"}), calling("b", "a")], "1.endpoints.0.steps", "a.get → front.get → b.get → a.get"),
    ([routed(TO_STORE, target="store"), STORE], "1.target", "“front” has both a target and routes"),
    ([routed(TO_STORE, {"target": "gone"}), STORE], "1.routes.1.target", "“front” calls “gone”"),
    ([routed(TO_STORE | {"endpoint": "get"}), STORE], "1.routes.0.endpoint", "“front” calls the endpoint “get”"),
    ([routed(TO_STORE, TO_STORE | {"path": "/a", "weight": 0}), STORE], "1.routes.1.weight", "from “front” to “store” has weight 0"),
    ([routed(TO_STORE | {"path": "/a"}, kind="queue"), STORE], "1.routes.0.path", "“front” is a queue"),
    ([routed(TO_STORE, {"target": "cache"}, connection_s=1), STORE, CACHE], "1.connection_s", "“front” balances layer 4"),
    ([doing("app", call("front", endpoint="/b")), routed(TO_STORE | {"path": "/a"}), STORE], f"{STEP}.endpoint", "Choose one of: /a"),
    ([doing("app", call("store", cache="cache")), STORE, CACHE | TO_STORE], f"{STEP}.cache", "requires a cache without a backend"),
    ([doing("app", call("store", cache="cache", counts="1 2")), STORE, CACHE], f"{STEP}.counts", "“app” has a call with cache-aside"),
    ([CACHE | {"shared": True}], "1.shared", "“cache” is a look-aside cache"),
    ([STORE | {"instances": 400}, CACHE | {"instances": 700}], "2.instances", "exceed 1,000. Reduce those of “cache”"),
]


@pytest.mark.parametrize(("parts", "path", "sentence"), ERRORS)
def test_error_points_at_its_component(parts, path, sentence):
    with pytest.raises(Mistake) as wrong:
        read(*parts)
    assert wrong.value.field == f"config.parts.{path}" and sentence in wrong.value.sentence


def test_error_points_at_its_link():
    with pytest.raises(Mistake, match="link from “clients” to “gone”") as wrong:
        read(STORE, links=[{"source": "clients", "target": "store"}, {"source": "clients", "target": "gone"}])
    assert wrong.value.field == "config.links.1.target"


def test_call_cycle_is_rejected():
    with pytest.raises(Mistake, match="would wait forever"):
        read(calling("one", "two"), calling("two", "three"), calling("three", "one"))


def test_diagram_with_exponentially_many_paths_is_parsed():
    """Two services in each layer, each of which calls both of the next: 2^48 paths."""
    layers = [[f"left_{depth}", f"right_{depth}"] for depth in range(49)] + [[]]
    assert read(*[calling(name, *layers[depth + 1]) for depth in range(49) for name in layers[depth]])


def test_routes_with_exponentially_many_paths_run():
    layers = [[f"left {depth}", f"right {depth}"] for depth in range(40)] + [["store"]]
    balancers = [routed(*[{"target": target} for target in layers[depth + 1]], name=name) for depth in range(40) for name in layers[depth]]
    run = go(built({"parts": [CLIENTS, CACHE | {"target": "left 0"}, *balancers, STORE]}), 0.2)
    assert run.summary()["operations"]["ok"] > 5 and ARCHITECTURE.admission.estimate(run.config, 10**9, {}) > 100 * 40


def test_routes_to_too_many_endpoints_are_rejected():
    services = [{"kind": "service", "name": f"s{n}", "endpoints": [{"name": f"{n}/{e}"} for e in range(50)]} for n in range(21)]
    with pytest.raises(Mistake, match="Give the routes of “front” paths"):
        read(routed(*[{"target": service["name"]} for service in services]), *services)


@pytest.mark.parametrize("with_clients", [True, False])
def test_unconnected_components_run(with_clients):
    idle = [{"kind": kind} for kind in ("service", "balancer", "gateway", "cache", "queue", "function")]
    parts = [*[CLIENTS] * with_clients, STORE, *idle]
    assert parse({"format": "distviz-scenario/1", "system": "architecture", "config": {"parts": parts}})
    run = go(built({"parts": parts}), 2, (1, "crash", "queue-0"))
    summary = run.summary()
    assert [part["name"] for part in summary["parts"] if part["answered"]] == ["clients", "store"] * with_clients
    assert run.keyframe() and run.tables() and list(ARCHITECTURE.admission.costs(run.config, 10**9, {}))
