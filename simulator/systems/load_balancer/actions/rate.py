"""The action that changes the load."""

from collections.abc import Mapping

import numpy as np
from numpy.typing import NDArray

from simulator.engine.action import ActionRefused
from simulator.engine.clock import NEVER, S
from simulator.parts.load import laws
from simulator.parts.load.options import CLOSED_RATE
from simulator.parts.load.rate_curve import expected_until, reached_at
from simulator.systems.load_balancer.layout import AHEAD
from simulator.systems.load_balancer.simulation import LoadBalancer


def apply(run: LoadBalancer, _server: int, params: Mapping[str, float]) -> None:
    """From now on the nominal clock of the arrivals runs `factor` times as fast as simulated time."""
    cells, factor = run.cells, params["factor"]
    if run.state.rules["closed"][0]:
        raise ActionRefused("kind", CLOSED_RATE)
    cells["base_nominal"] += _nominal_since(run)
    cells["base"], cells["factor"] = run.now_ns, factor
    nominal = int(run.state.nominal[int(cells["next_k"]) % AHEAD])
    cells["sequence"] += 1
    cells["arrival_sequence"] = cells["sequence"]
    cells["next_arrival"] = NEVER
    if nominal != NEVER and factor > 0.0:
        cells["base_nominal"] = min(int(cells["base_nominal"]), nominal)
        cells["next_arrival"] = _arrival(run, nominal - int(cells["base_nominal"]))
    run.trace.row("rates", {"at_ns": run.now_ns, "factor": factor})


def _nominal_since(run: LoadBalancer) -> int:
    """By how much the nominal clock has moved since the load last changed."""
    cells = run.cells
    if not run.state.rules["curved"][0]:
        return laws.whole((run.now_ns - int(cells["base"])) * float(cells["factor"]))
    expected = expected_until(*_curve(run), float(run.now_ns))
    since, cells["base_expected"] = expected - float(cells["base_expected"]), expected
    return laws.whole(since * float(cells["factor"]) * S)


def _arrival(run: LoadBalancer, ahead: int) -> int:
    """When the next request is sent, which is `ahead` on the nominal clock."""
    cells = run.cells
    if not run.state.rules["curved"][0]:
        return run.now_ns + laws.whole(ahead / float(cells["factor"]))
    at_ns = reached_at(*_curve(run), float(cells["base_expected"]) + ahead / (float(cells["factor"]) * 1e9))
    return max(run.now_ns, laws.whole(at_ns)) if at_ns >= 0.0 else NEVER


def _curve(run: LoadBalancer) -> tuple[NDArray[np.float64], float, float]:
    return run.state.curve, float(run.state.rules["curve_repeat"][0]), float(run.state.rules["curve_each"][0])
