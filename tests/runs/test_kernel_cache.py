"""The check at a worker's start covers every event loop, and notices one that is missing or stale."""

import pytest

from simulator.engine.runtime import compiled
from simulator.parts.jit import compilation
from simulator.runs import kernel_cache, warm

LOOPS = 4


def cache_without(monkeypatch, missing):
    """A cache that has every unit but the one at index `missing` of the returned list, which collects those that are looked up."""
    checked = []
    monkeypatch.setattr(compilation, "_is_cached", lambda unit: checked.append(unit) or len(checked) - 1 != missing)
    return checked


@pytest.mark.parametrize("missing", [*range(LOOPS), None])
def test_each_event_loop_is_required(monkeypatch, missing):
    checked = cache_without(monkeypatch, missing)
    assert kernel_cache.has_event_loops() == (missing is None)
    assert len(set(checked)) == (LOOPS if missing is None else missing + 1)


def test_nothing_is_missing_without_numba(monkeypatch):
    cache_without(monkeypatch, 0)
    monkeypatch.setattr(compiled, "POSSIBLE", False)
    assert kernel_cache.has_event_loops()


@pytest.mark.proof
def test_check_covers_what_the_compiler_compiles_and_notices_changed_code(monkeypatch):
    monkeypatch.setattr(compiled, "quickly", [False])
    monkeypatch.setattr(compiled, "elsewhere", [False])
    warm.warm()
    monkeypatch.setattr(compilation, "_seen", set())
    assert kernel_cache.has_event_loops()
    checked = set(compilation._seen)
    monkeypatch.setattr(compiled, "elsewhere", [True])
    warm.warm()
    assert {unit for unit in compilation._seen if unit.function.__name__ == "run"} == checked
    monkeypatch.setattr(compilation, "_seen", set())
    monkeypatch.setattr(compilation, "_fingerprint", lambda _modules: "other code")
    assert not kernel_cache.has_event_loops()
