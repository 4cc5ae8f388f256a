"""Importing this module registers the workload distributions with Numba, so that compiled code can call them."""

from simulator.parts.jit.inner import make_jitable
from simulator.parts.load import laws, rate_curve, workload

for _inlined in (laws.whole, laws.bursty_gap, laws.exponentials, laws.gap, laws.demand, laws.delay, workload.source_of):
    make_jitable(_inlined, forceinline=True)
for _function in (
    workload.drawn_source,
    rate_curve.last_not_above,
    rate_curve.expected_until,
    rate_curve.reached_at,
    workload.think_time,
    workload.class_of,
    workload.strike_gap,
    workload.strike_source,
    workload.demand_apart,
    workload.zipf,
    workload.zipf_power,
    workload.zipf_areas,
    workload.zipf_between,
    workload.power_integral,
):
    make_jitable(_function)
