"""Kernel building blocks: calls through function pointers, and request generation that is identical in every kernel."""

import pickle
from typing import NamedTuple

import numba
import numpy as np
import pytest
from numba import types

from simulator.engine.chance import key
from simulator.engine.clock import S
from simulator.parts.jit.compilation import Unit, _Cache, address, are_cached, entry_point
from simulator.parts.jit.inner import make_jitable
from simulator.parts.jit.interpretation import Program
from simulator.parts.jit.object_view import Records, mirrored, view
from simulator.parts.jit.records import record
from simulator.parts.jit.state_view import Called, StateView, addresses, signature_of
from simulator.parts.load import ahead, laws, rate_curve, workload
from simulator.parts.load.ahead import AHEAD, next_arrival
from simulator.systems.load_balancer.config import Config
from tests.systems.load_balancer.oracle import Oracle

FUNCTIONS = {"named": Called(types.int64, 2, owner=0), "scaled": Called(types.int64, 2, owner=0)}
CELLS = record("next_k arrival_law service_law now base base_nominal drawn", "factor carry base_expected")
RULES = record("curved", "curve_repeat curve_each", "arrivals_key service_key")


class State(NamedTuple):
    """The minimal state needed to generate requests."""

    cells: np.ndarray
    rules: np.ndarray
    nominal: np.ndarray
    ahead: np.ndarray
    gaps: np.ndarray
    demands: np.ndarray
    curve: np.ndarray
    recorded: np.ndarray


def new_state(config, seed: int) -> State:
    state = State(
        np.zeros(1, CELLS),
        np.zeros(1, RULES),
        np.zeros(AHEAD, np.int64),
        np.zeros((2, AHEAD)),
        np.zeros(8),
        np.zeros(4),
        np.zeros((4, 1)),
        np.zeros((2, 0), np.int64),
    )
    state.cells["factor"] = 1.0
    state.rules["arrivals_key"], state.rules["service_key"] = key(seed, "arrivals"), key(seed, "service")
    laws.write_laws(state, config)
    if config.arrivals.law == "curve":
        curve, state.rules["curve_repeat"], state.rules["curve_each"] = rate_curve.cumulated(config.arrivals)
        state.rules["curved"], state = 1, state._replace(curve=curve)
    return state


def tenth(k):
    return k // 10


def halved(k):
    return k // 2


def tripled(k):
    return 3 * k


def called(function, name):
    """What a kernel calls as `s.scaled(owner, k)`."""

    def call(s, owner, k):
        return function(k) + 100 * owner

    make_jitable(function)
    call.__qualname__ = f"{function.__name__}.{name}"
    return call


def ask(s, found):
    """Call both functions for two owners in turn."""
    for k in range(0, len(found), 2):
        found[k], found[k + 1] = s.named(k // 2 % 2, k), s.scaled(k // 2 % 2, k)


def send(s, found):
    """Fill `found` with each request's send time and service demand."""
    c = s.cells[0]
    for k in range(found.shape[1]):
        found[0, k] = next_arrival(s, c)
        found[1, k] = s.ahead[1, c.next_k & (AHEAD - 1)]
        c.next_k += 1


@pytest.mark.proof
def test_function_pointers_dispatch_per_owner():
    state = new_state(Config(), 1)
    seen = StateView(state, FUNCTIONS)
    units = [Unit(function, signature_of(seen, name), (), called, name) for name in FUNCTIONS for function in (tenth, tripled)]
    places = [address(unit) for unit in units]
    assert are_cached(units)
    behind, found = addresses(state, (places[0], places[3], places[1], places[2])), np.zeros(8, np.int64)
    entry_point(Unit(ask, types.void(seen, types.int64[::1]), ()))(behind.ctypes.data, found)
    assert found.tolist() == [0, 0, 106, 100, 0, 12, 118, 100]


def test_cached_kernel_is_recompiled_if_its_classes_moved():
    unit = Unit(halved, types.int64(types.int64), ())
    kept = _Cache(unit)
    kept._impl.locator.ensure_cache_path()
    with open(kept._cache_file._index_path, "wb") as file:
        file.write(pickle.dumps(numba.__version__) + b"csimulator.that_has_moved\nStateView\n.")
    assert not are_cached([unit])
    assert entry_point(unit)(8) == 4
    assert are_cached([unit])


@pytest.mark.proof
@pytest.mark.parametrize("arrivals", [{"law": "poisson", "rate_per_s": 500.0}, {"law": "bursty"}, {"law": "curve"}])
def test_every_kernel_sends_the_same_requests_for_the_same_seed(arrivals):
    config = Config.model_validate({"arrivals": arrivals})
    balancer, state = Oracle(config, 1, {}), new_state(config, 1)
    balancer.advance(S)
    sent = {row[0]: row[1] for row in balancer.rows}
    unit = Unit(send, types.void(StateView(state, {}), types.float64[:, ::1]), (ahead, laws, rate_curve, workload))
    behind, found, interpreted = addresses(state, ()), *np.zeros((2, 2, 1 + max(sent)))
    plain = mirrored(new_state(config, 1), ("cells",), (), {})
    Program({"curved": int(state.rules["curved"][0])}, {}).translated(send)(plain.mirror.before_call(plain), view(interpreted))
    entry_point(unit)(behind.ctypes.data, found)
    assert interpreted.tolist() == found.tolist()
    assert {k: found[0, k] for k in sent} == sent and len(sent) > 150
    law, parameters = laws.service_law(config.service)
    assert found[1, 150] == laws.demand(law, parameters, state.recorded, int(state.rules["service_key"][0]), 150)


def test_a_record_with_a_single_field_is_written_back():
    array = np.zeros(2, np.dtype([("count", np.int64)]))
    records = Records(array)
    records[1].count = 7
    records.write_back()
    assert array["count"].tolist() == [0, 7]
