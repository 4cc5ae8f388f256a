"""The SLO of a scenario applies to grids and sizings in the same way as to a run."""

from dataclasses import replace

import pytest

from simulator.scenarios.document import parse
from simulator.scenarios.replication import record
from simulator.studies.experiment.plan import planned
from simulator.studies.experiment.verdict import findings, verdicts
from tests.studies.experiments import grid, report_of, sized
from tests.systems.truth import config, scenario
from tests.tools.changed_system import changed_system

RATES = {"path": "arrivals.rate_per_s", "values": [4.0, 7.0, 20.0]}
SHORT_QUEUES = config(4.0, [{"count": 10, "queue_limit": 1}], "least_connections")


def promising(options: dict, **objective):
    """The scenario with an SLO."""
    return parse(scenario(options, 200).document() | {"objective": objective})


def test_load_with_many_rejections_is_stable_but_not_served():
    """Short bounded queues are stable at any load; at twice the capacity, half of the requests are rejected."""
    base = scenario(SHORT_QUEUES, 200)
    plan, cells = grid(base, axes=[RATES], seeds=3, warm_up_s=10)
    (load,) = findings.answer(base, plan, cells)["loads"]
    assert (load["largest_stable"], load["open"]) == (20.0, True)
    assert (load["largest_served"], load["served_open"]) == (4.0, False) and load["knee"] == 4.0


def test_slo_sets_allowed_error_rate():
    base = promising(SHORT_QUEUES, below_ms=None, failure_share=0.8)
    plan, cells = grid(base, axes=[RATES], seeds=3, warm_up_s=10)
    (load,) = findings.answer(base, plan, cells)["loads"]
    assert load["largest_served"] == load["largest_met"] == 20.0


def test_served_load_can_still_miss_slo():
    base = promising(config(4.0, [{"count": 10}], "least_connections"), percentile=0.95, below_ms=3200)
    plan, cells = grid(base, axes=[{**RATES, "values": [4.0, 9.5]}], seeds=3, warm_up_s=10)
    (load,) = findings.answer(base, plan, cells)["loads"]
    assert (load["largest_served"], load["largest_met"]) == (9.5, 4.0)
    assert report_of(base, plan, findings.answer(base, plan, cells), cells).headline == "The system meets the SLO up to 4 requests/s."


def test_sizing_defaults_to_scenario_slo():
    base = promising(config(4.0, [{"count": 10}], "least_connections"), percentile=0.9, below_ms=3000, failure_share=0.01)
    plan = planned(base, {"kind": "sizing", "sizing": {"high": 16}})
    asked = plan["sizing"]
    assert (asked["percentile"], asked["below_ms"], asked["failure_share"]) == (0.9, 3000, 0.01)
    assert verdicts.objective_of(base, plan) == base.objective
    assert planned(base, {"kind": "sizing", "sizing": {"below_ms": 500}})["sizing"]["below_ms"] == 500
    without_slo = scenario(config(4.0, [{"count": 10}]), 200)
    assert planned(without_slo, {"kind": "sizing", "sizing": {"high": 16}})["sizing"]["below_ms"] == 10_000  # ten service times


def test_slo_attainment_falls_back_to_latencies_without_counters(monkeypatch):
    base = promising(config(4.0, [{"count": 10}]), percentile=0.9, below_ms=1500)
    known, _tail = record(base, 1, 0, {})
    counting = base.facts.experiments.replicate
    silent = changed_system(base.facts, replicate=lambda *order: _without(counting(*order), "timely", "asked", "unanswered"))
    monkeypatch.setattr(type(base), "facts", property(lambda self: silent))
    found, _tail = record(base, 1, 0, {})
    assert found["within"] == pytest.approx(known["within"], abs=0.02)


def _without(found, *names):
    return replace(found, scalars={name: value for name, value in found.scalars.items() if name not in names})


def test_sizing_accounts_for_rejections_as_well_as_latency():
    """With a queue limit of 1, enough servers for the latency limit are too few for an error rate of 0.1 %."""
    sizing = {"low": 2, "high": 32, "percentile": 0.5, "below_ms": 5000}
    (strict,), (lax,) = (
        sized(scenario(SHORT_QUEUES, 200), seeds=5, warm_up_s=10, sizing={**sizing, "failure_share": share})[1] for share in (0.001, 0.2)
    )
    assert lax["servers"] < strict["servers"] <= 32
