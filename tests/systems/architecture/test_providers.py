"""Serverless presets: each provider's default limits, a source for each value, and runs that respect these limits."""

import pytest

from simulator.stage.systems import systems
from simulator.systems.architecture.options.diagram import FunctionPart
from simulator.systems.architecture.presets import PRESETS
from tests.systems.architecture.diagrams import built, clients, constant, go, link

pytestmark = pytest.mark.slow

COVERED = {
    "concurrency",
    "keep_alive_s",
    "limit",
    "burst",
    "growth_per_s",
    "wait_s",
    "rate_per_s",
    "timeout_s",
    "start_timeout_s",
    "aim_share",
    "price_per_million",
    "price_gb_s",
    "price_ready_gb_s",
    "price_ready_busy_gb_s",
}


@pytest.mark.parametrize("preset", PRESETS, ids=lambda preset: preset.key)
def test_preset_sets_every_provider_option_and_cites_sources(preset):
    assert set(preset.config) == COVERED and all(source for _path, _value, source in preset.values)
    part = FunctionPart(**preset.config)
    assert {path: getattr(part, path) for path, _value, _source in preset.values} == preset.config


@pytest.mark.proof
def test_function_schema_lists_the_presets():
    schema = next(system["schema"] for system in systems() if system["key"] == "architecture")
    assert [preset["key"] for preset in schema["$defs"]["FunctionPart"]["presets"]] == [preset.key for preset in PRESETS]


@pytest.mark.parametrize(
    ("key", "refused", "environments"),
    [("aws_lambda", 0, 500), ("google_functions", 1000, 100), ("azure_functions", 0, 7), ("azure_functions_queue", 0, 1)],
)
def test_provider_scaling_under_a_step_to_200_calls_per_second(key, refused, environments):
    """Calls of 2 s for 20 s. Google's 100 environments serve 50 a second, and of the 2000 calls in the first 10 s, 1000 are refused."""
    preset = next(preset for preset in PRESETS if preset.key == key)
    parts = [clients(200), {"kind": "function", "steps": [{"do": "work", "time": constant(2000)}], "start": constant(500), **preset.config}]
    parts[0]["arrivals"]["law"] = "deterministic"
    run = go(built({"parts": parts, "links": [link("clients", "function")]}, seconds=20, keep=False), 20)
    assert run.state.pools["refused"][0] == pytest.approx(refused, rel=0.05)
    assert run.state.pools["environments"][0] == pytest.approx(environments, rel=0.15)


@pytest.mark.parametrize(("key", "cut_off"), [("aws_lambda", True), ("google_functions", False), ("azure_functions", False)])
def test_a_call_of_four_seconds_outlasts_only_the_default_timeout_of_lambda(key, cut_off):
    preset = next(preset for preset in PRESETS if preset.key == key)
    parts = [clients(1), {"kind": "function", "steps": [{"do": "work", "time": constant(4000)}], **preset.config}]
    operations = go(built({"parts": parts, "links": [link("clients", "function")]}, keep=False), 60).summary()["operations"]
    assert (operations["ok"] == 0, operations["fail"] > 0) == (cut_off, cut_off)


@pytest.mark.parametrize(
    ("key", "per_gb_s", "per_million"),
    [("aws_lambda", 16.6667e-6, 0.2), ("google_functions", 2.5e-6 + 24e-6 * 2 / 3, 0.4), ("azure_functions", 16e-6, 0.2)],
)
def test_each_provider_bills_its_own_prices(key, per_gb_s, per_million):
    """One call of 100 ms a second, with 0.5 GB."""
    preset = next(preset for preset in PRESETS if preset.key == key)
    prices = {name: value for name, value in preset.config.items() if name.startswith("price")}
    run = steady(200, 1, steps=[{"do": "work", "time": constant(100)}], start=constant(0.001), **prices)
    assert go(run, 199.5).summary()["parts"][-1]["cost"] == pytest.approx(199 * (0.05 * per_gb_s + per_million / 1e6), rel=1e-4)


def steady(seconds, rate_per_s=100, **function):
    """A run with calls of 1 s, evenly spaced."""
    parts = [clients(rate_per_s), {"kind": "function", "steps": [{"do": "work", "time": constant(1000)}], "keep_alive_s": 10, **function}]
    parts[0]["arrivals"]["law"] = "deterministic"
    return built({"parts": parts, "links": [link("clients", "function")]}, seconds=seconds, keep=False)


@pytest.mark.parametrize(("function", "environments"), [({}, 167), ({"concurrency": 10}, 17), ({"limit": 120}, 120)])
def test_environment_count_follows_target_utilisation(function, environments):
    assert go(steady(200, aim_share=0.6, **function), 200).state.pools["environments"][0] == environments


@pytest.mark.parametrize(("aim_share", "cold"), [(None, True), (0.6, False)])
def test_headroom_absorbs_50_percent_more_load_without_cold_starts(aim_share, cold):
    run = go(steady(300, aim_share=aim_share), 200)
    before = run.state.pools["cold"][0]
    assert (go(run, 300, (200, "rate", "", {"factor": 1.5})).state.pools["cold"][0] > before) == cold


def test_headroom_scales_to_zero_and_then_causes_no_events():
    run = go(steady(1000, aim_share=0.6), 200, (100, "rate", "", {"factor": 0.0}))
    events = run.events
    assert (run.state.pools["environments"][0], go(run, 1000).events) == (0, events)


def test_spare_environment_churn_does_not_overflow_the_heap():
    """None of them is ever used, so each leaves an entry at the bottom of the heap."""
    run = steady(4000, 0.9, aim_share=0.1, limit=10, keep_alive_s=30, start=constant(10))
    for at in range(200, 4000, 200):
        assert go(run, at).state.pools["environments"][0] >= 9
        assert (
            go(run, at + 100, (at, "rate", "", {"factor": 0.1}), (at + 100, "rate", "", {"factor": 1.0})).state.pools["environments"][0]
            <= 2
        )
    assert run.state.pools["prewarmed"][0] > run.state.available.shape[1] >= run.state.pools["heap_size"][0]
    assert run.state.pools["cold"][0] == 1


def test_target_utilisation_with_another_policy_is_rejected():
    with pytest.raises(ValueError, match="Target utilisation cannot be combined with"):
        FunctionPart(learns=True, aim_share=0.6)
