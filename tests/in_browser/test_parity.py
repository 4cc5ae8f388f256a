"""Pyodide gives the native replies for a scenario of each system, and for options that no built-in scenario has."""

import inspect
from math import nextafter

import numpy as np
import pytest

from simulator.browser_engine.runtime.contents import NUMPY_SYSTEMS
from simulator.scenarios.document import ScenarioDocument, parse, with_config
from simulator.systems.architecture.tracing import segment_writer
from tests.builtin import builtin, strategies, systems
from tests.in_browser.parity import SMALL, Conversation, differences, is_rounding, mismatches, replayed, visit, visit_builtin
from tests.in_browser.pyodide import ENTRY, Worker
from tests.in_browser.varied_actions import varied_actions

HASH_TABLES = [
    {"name": "nginx_hash", "method": "consistent"},
    {"name": "nginx_hash", "method": "ip"},
    {"name": "haproxy_hash", "consistent": True},
]


def lasting(key: str, duration_s: float) -> ScenarioDocument:
    return parse(builtin()[key].document() | {"duration_s": duration_s, "warm_up_s": 0, "actions": [], "beats": None})


def one_service(duration_s: float) -> ScenarioDocument:
    """An architecture that gets 500 requests and is about as busy, however long it runs."""
    users = {"kind": "clients", "name": "users", "arrivals": {"law": "poisson", "rate_per_s": 500 / duration_s}, "patience_ms": None}
    work = {"do": "work", "time": {"law": "exponential", "mean_ms": 3 * duration_s}}
    web = {"kind": "service", "name": "web", "instances": 2, "cores": 1, "endpoints": [{"name": "get", "steps": [work]}]}
    config = {"parts": [users, web], "links": [{"source": "users", "target": "web", "timeout_ms": None}]}
    return parse(lasting("architecture-three-layers", duration_s).document() | {"config": config})


@pytest.fixture(scope="module")
def numpy_worker():
    """Its tests use different scenarios, because a worker that remembers a run replies differently."""
    with Worker(numpy=True) as worker:
        yield worker


@pytest.fixture(scope="module")
def plain_worker():
    """The same without NumPy, which a protocol must not need."""
    with Worker(numpy=False) as worker:
        yield worker


def test_every_system_has_a_small_scenario():
    assert sorted(builtin()[key].system for key in SMALL) == sorted(systems())


@pytest.mark.proof
@pytest.mark.soak_except("commit-one-transaction")
@pytest.mark.parametrize("key", SMALL)
def test_a_small_scenario_and_its_branch_give_the_native_replies(request, key):
    """The tests below have the systems that use NumPy, and test_wasm_kernels.py has the digest of each of these scenarios."""
    worker = request.getfixturevalue("numpy_worker" if builtin()[key].system in NUMPY_SYSTEMS else "plain_worker")
    assert mismatches(visit_builtin(key), worker) == []


@pytest.mark.proof
def test_predicted_staleness_differs_only_by_rounding(numpy_worker):
    talk = Conversation("replicated_store")
    assert talk.run_scenario(lasting("store-pbs", 0.21))["summary"]["staleness"]["predicted"]
    assert mismatches(talk, numpy_worker) == []


@pytest.mark.proof
def test_the_exports_of_a_history_are_the_native_ones(plain_worker):
    """test_pyodide_routes.py has the exports of other systems."""
    talk = Conversation("replicated_store")
    run = talk.finish("run", talk.request("create", "runs/", {"document": lasting("store-eventual", 2.1).document()})["id"])
    for file in ("document.json", "series.csv", "messages.csv", "history.json", "history.edn", "shiviz.log", "chrome-trace.json"):
        talk.request(file, f"runs/{run['id']}/{file}")
    assert mismatches(talk, plain_worker) == []


@pytest.mark.soak
@pytest.mark.parametrize(
    "strategy", [*({"name": name} for name in strategies()), *HASH_TABLES], ids=lambda strategy: "-".join(map(str, strategy.values()))
)
def test_every_strategy_gives_the_native_replies(numpy_worker, strategy):
    """Among the proofs, test_wasm_kernels.py compares their traces."""
    assert mismatches(visit(with_config(lasting("calm", 3), {"strategy": strategy})), numpy_worker) == []


@pytest.mark.proof
@pytest.mark.parametrize("duration_s", [2.1, 21_000])
def test_the_size_of_times_makes_no_difference(numpy_worker, duration_s):
    """NumPy stores times below 2.147 s as int32, unless it is told otherwise. In the long run, even latencies exceed that."""
    load = {"arrivals": {"rate_per_s": 500 / duration_s}, "service": {"mean_ms": 20 * duration_s}}
    for document in (with_config(lasting("calm", duration_s), load), one_service(duration_s)):
        assert mismatches(visit(document, varied_actions(document, 0)), numpy_worker) == [], document.system


@pytest.mark.proof
def test_a_planted_overflow_is_found_although_the_digest_is_equal():
    """The planted sort key has the platform's default integer type, which is harmless with 64 bits."""
    source = inspect.getsource(segment_writer.latency_columns)
    planted = source.replace("sample * bound + latencies", "(sample * bound + latencies).astype(int)")
    assert planted != source
    entry = f"import {segment_writer.__name__} as writer\nexec({planted!r}, writer.latency_columns.__globals__, vars(writer))\n"
    entry += f"from {ENTRY} import connect, receive, step"
    with Worker("planted", numpy=True, files={"planted.py": entry}) as worker:
        found = [path for path, _native, _other in replayed(visit(one_service(3600)), worker)]
    assert found
    assert all(".p99_ms." in path for path in found)


@pytest.mark.parametrize(
    ("native", "other"),
    [
        (0.1, nextafter(0.1, 1)),
        (1, 1.0),
        (float("nan"), 0.0),
        ([1], [1, 2]),
        ({"a": 1}, {"a": 1, "b": 2}),
        (np.zeros(2, "i8"), np.zeros(2, "i4")),
        (np.array([np.nan, 1]), np.array([np.nan, 2])),
    ],
)
def test_the_smallest_difference_is_reported(native, other):
    (found,) = differences("run", {"summary": [native]}, {"summary": [other]})
    assert not is_rounding(*found)


def test_only_the_last_digits_of_predicted_staleness_are_tolerated():
    assert is_rounding("summary.staleness.predicted", 0.1, nextafter(0.1, 1))
    assert not is_rounding("summary.staleness.predicted", 0.1, 0.1000000001)
    assert not is_rounding("summary.staleness.bins.0.share", 0.1, nextafter(0.1, 1))
