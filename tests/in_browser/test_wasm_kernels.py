"""Under Pyodide the kernels run as WebAssembly, with the native traces: for every strategy, with random options and faults.

The same interpreter also runs a scenario of each system.
"""

import random

import pytest

from simulator.engine.clock import S
from simulator.scenarios import play
from tests.builtin import builtin
from tests.in_browser.parity import SMALL
from tests.in_browser.pyodide import Python
from tests.proof import single_seeds
from tests.systems.architecture.diagrams import PROBED_ACTIONS, ROUGH, at_rate, chain, clients, fortress, pooled, probed, service, shop
from tests.systems.load_balancer.twins import STRATEGIES, drawn_actions, drawn_options

pytestmark = pytest.mark.proof

SOURCE = """
import json
from contextlib import suppress
from simulator.engine.action import Action, ActionRefused
from simulator.engine.simulation import Plan
from simulator.engine.system import system_named
from simulator.scenarios import play
from simulator.scenarios.document import parse
import simulator.systems

def outcome(key, options, duration_ns, actions):
    system = system_named(key)
    config = system.config.model_validate_json(json.dumps(options))
    run = system.build(config, 2, Plan(duration_ns, duration_ns, duration_ns // 20), {}, {}, True)
    for action in actions:
        run.advance(action["at_ns"])
        with suppress(ActionRefused):
            run.apply(Action(**action))
    run.advance(duration_ns)
    run.tables()
    return f"interpreted: {run.interpreted}, {run.events} events, {run.trace.digest()}"
"""


@pytest.fixture(scope="module")
def evaluate():
    """Gives the value of an expression in Pyodide, as text."""
    with Python() as python:
        python.run(SOURCE)
        # An uncaught exception would end the interpreter, which the other tests share.
        yield lambda expression: python.run(f"try: print({expression})\nexcept Exception as error: print(repr(error))")


@pytest.fixture(scope="module")
def compare(evaluate):
    native = {}
    exec(SOURCE, native)

    def check(*case):
        outcome = evaluate(f"outcome(*{case!r})")
        assert outcome == native["outcome"](*case), case
        assert outcome.startswith("interpreted: False")

    return check


@pytest.mark.parametrize("key", SMALL)
def test_a_scenario_of_each_system_has_the_native_digest(evaluate, key):
    document = builtin()[key]
    assert evaluate(f"play.simulate(parse({document.document()!r}))['digest']") == play.simulate(document)["digest"]


@pytest.mark.parametrize("seed", single_seeds(1, soak=3))
@pytest.mark.parametrize("strategy", STRATEGIES, ids=lambda strategy: "-".join(map(str, strategy.values())))
def test_load_balancer_with_random_options_and_faults(compare, strategy, seed):
    draw = random.Random(f"wasm {strategy} {seed}")
    compare("load_balancer", drawn_options(draw, strategy), 3 * S, [action.document() for action in drawn_actions(draw, 3 * S, 8)])


@pytest.mark.parametrize("diagram", [shop, fortress, pooled])
def test_architecture_with_random_faults(compare, diagram):
    compare("architecture", diagram() | {"nemesis": ROUGH}, 30 * S, [])


def test_architecture_with_probes_errors_and_slow_start(compare):
    actions = [{"at_ns": at_s * S, "kind": kind, "target": target, "params": params} for at_s, kind, target, params in PROBED_ACTIONS]
    compare("architecture", probed() | {"nemesis": ROUGH}, 30 * S, actions)


@pytest.mark.soak_except("maglev")
@pytest.mark.parametrize("strategy", STRATEGIES, ids=lambda strategy: strategy["name"])
def test_architecture_with_each_strategy(compare, strategy):
    """The strategies are those of the load balancer."""
    parts = [clients(50, people=20), {"kind": "balancer", "target": "app", "strategy": strategy}, service("app", at_rate(20), instances=4)]
    compare("architecture", {"parts": parts, "links": chain(["clients", "balancer", "app"]), "nemesis": ROUGH}, 10 * S, [])
