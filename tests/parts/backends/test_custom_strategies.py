"""Every strategy runs without waiting for Numba's kernel, whichever compiler understands it, and picks what it picks in plain Python."""

import pytest

from simulator.engine.clock import S
from simulator.engine.runtime import compiled
from simulator.inputs.errors import InputError
from simulator.parts.backends import wasm_kernel
from simulator.parts.backends.definition import StrategyError
from simulator.parts.balancing.strategies import named, strategies
from simulator.runs.models import Run
from simulator.runs.scheduling.leased_work import ending_on_error
from simulator.scenarios.kernels import list_kernels
from simulator.systems.load_balancer.kernel.compiled_kernel import KERNEL
from simulator.terminal.errors import reported_errors
from tests.own_folder import opened
from tests.systems.architecture.diagrams import at_rate, built, chain, clients, go, service
from tests.systems.load_balancer.twins import balancer

pytestmark = pytest.mark.slow

SOURCE = """
import math
from typing import Literal

import numpy as np

from simulator.engine.chance import below
from simulator.parts.balancing.strategies import strategy
from simulator.parts.options import Option


class Mine(Option):
    name: Literal["mine"] = "mine"


def observe(server, now_ns, latency_ns, outcome, in_flight, truth, memory, shared, params):
    memory[server, 0] = latency_ns


@strategy(config=Mine, title="Mine", source="", description="A test.", observe=observe)
def pick(k, now_ns, source, servers, count, in_flight, weight, truth, table, memory, shared, params, key):
    {}
"""
NEEDS_NUMBA = {
    "idioms": """total = 0
    for index, server in enumerate(servers[:count]):
        total += round(math.exp(in_flight[server] % 3)) + index**2
    return servers[(total + np.argmin(memory[:count, 0])) % count]""",
    "two-types": """number = (1 << 60) + k
    position = int(number % count)
    number = 0.5
    return servers[position]""",
}
needs_numba = pytest.mark.skipif(not compiled.POSSIBLE, reason="needs Numba")


@pytest.fixture
def own(tmp_path):
    with opened(tmp_path) as folder:
        yield folder


def run_both_systems():
    options = {"strategy": {"name": "mine"}}
    parts = [clients(50), {"kind": "balancer", "target": "app", **options}, service("app", at_rate(20), instances=4)]
    traffic = balancer(options, S)
    traffic.advance(S)
    diagram = go(built({"parts": parts, "links": chain(["clients", "balancer", "app"])}, 2, 1), 1)
    return {traffic.backend, diagram.backend}, [traffic.summary(), diagram.summary()]


def assert_runs_as_in_python(monkeypatch, backend):
    monkeypatch.setenv("DISTVIZ_BACKEND", "python")
    _backends, expected = run_both_systems()
    monkeypatch.setenv("DISTVIZ_BACKEND", "wasm")
    assert run_both_systems() == ({backend}, expected)


@pytest.mark.parametrize("kernel", list_kernels(), ids=lambda kernel: kernel.system)
def test_no_built_in_strategy_needs_numba(kernel):
    for strategy in strategies().values():
        assert [export.name for export in wasm_kernel.compile_strategy(kernel, strategy).exports] == list(kernel.methods)


def test_a_plain_strategy_needs_no_numba_and_follows_its_edits(own, monkeypatch):
    monkeypatch.setattr(compiled, "POSSIBLE", False)
    for body in ("return servers[:count][-1 - k % count]", "return servers[int(memory[0, 0]) % count]"):
        own.save("mine.py", SOURCE.format(body))
        assert_runs_as_in_python(monkeypatch, "wasm")


@needs_numba
@pytest.mark.proof_rows("idioms")
@pytest.mark.parametrize("case", NEEDS_NUMBA)
def test_numba_compiles_only_the_strategy(own, monkeypatch, case):
    own.save("mine.py", SOURCE.format(NEEDS_NUMBA[case]))
    with pytest.raises(StrategyError):
        wasm_kernel.compile_strategy(KERNEL, named("mine"))
    assert_runs_as_in_python(monkeypatch, "wasm")


def test_a_strategy_that_no_compiler_supports_is_interpreted_with_a_warning(own, monkeypatch, caplog):
    own.save("mine.py", SOURCE.format("return servers[k % count] if hasattr(open, '__call__') else servers[0]"))
    assert_runs_as_in_python(monkeypatch, "python")
    assert "The strategy mine does not compile" in caplog.text


def test_a_file_that_changed_after_its_import_is_not_compiled(own):
    own.save("mine.py", SOURCE.format("return servers[0]"))
    (own.path / "mine.py").write_text(SOURCE.format("return servers[count - 1]"))
    with pytest.raises(StrategyError):
        wasm_kernel.compile_strategy(KERNEL, named("mine"))


@pytest.mark.parametrize(
    "body",
    [
        pytest.param("return servers[k]", id="index"),
        pytest.param("return table[0]", id="empty"),
        pytest.param("return 10_000", id="result"),
        pytest.param("if k: raise ValueError\n    return servers[0]", id="exception", marks=needs_numba),
    ],
)
def test_an_error_stops_the_run_and_names_the_strategy(own, monkeypatch, body):
    monkeypatch.setenv("DISTVIZ_BACKEND", "wasm")
    own.save("mine.py", SOURCE.format(body))
    with pytest.raises(compiled.BackendError, match="strategy: mine"):
        run_both_systems()


def test_the_terminal_and_the_server_show_that_message(own, monkeypatch):
    monkeypatch.setenv("DISTVIZ_BACKEND", "wasm")
    own.save("mine.py", SOURCE.format("return servers[k]"))
    with pytest.raises(InputError, match="strategy: mine"), reported_errors(print):
        run_both_systems()
    endings = []
    with ending_on_error(Run(document={"system": "load_balancer", "config": {}}), lambda *ending: endings.append(ending), ""):
        run_both_systems()
    assert [(state, "strategy: mine" in message) for state, message in endings] == [("failed", True)]
