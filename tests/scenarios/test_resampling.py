"""Resampling a recording: an unmodified replay is exact, a resampled day is similar, and the intervals cover a new day."""

from dataclasses import replace

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from simulator.engine.chance import key, uniform
from simulator.engine.clock import MS, S
from simulator.engine.draws import uniforms
from simulator.importers.logs import Recording
from simulator.judges.tail import together
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.play import prepare, simulate
from simulator.scenarios.recordings.resampling import DIFFERING, HOUR, taken
from simulator.scenarios.replayed import resampled
from simulator.scenarios.replication import RESAMPLED, record
from simulator.scenarios.size import expected_work
from simulator.studies.experiment import cell as cells
from simulator.studies.experiment.plan import planned
from simulator.studies.experiment.sizing import verdict
from simulator.studies.experiment.verdict.prediction_interval import widening, widening_of_differences
from tests.proof import fixed_soak_seeds, proof_seeds

ALL = 10**18


def recording(times_ns, demand_ns=None) -> Recording:
    times = np.sort(np.asarray(times_ns, np.int64))
    return Recording("a day", times - times[0], np.arange(len(times)) if demand_ns is None else np.asarray(demand_ns, np.int64))


def a_day(seed: int = 1, count: int = 20_000, hours: int = 24) -> Recording:
    """A day whose request rate is twice the average around noon and almost zero at midnight."""
    draw = np.random.default_rng(seed)
    noon = (draw.random(count) + draw.random(count)) / 2
    return recording(noon * hours * HOUR)


def document(made: Recording, duration_s: float = 120, servers: int = 15, **how):
    return parse(
        {
            "format": "distviz-scenario/1",
            "system": "load_balancer",
            "duration_s": duration_s,
            "config": {
                "arrivals": {"law": "recorded", "recording": made.key, **how},
                "service": {"law": "recorded"},
                "servers": [{"count": servers}],
                "strategy": {"name": "power_of_two"},
            },
        }
    )


def test_recording_is_unchanged_by_default():
    made = a_day()
    assert taken(made, {}, 1, ALL) is made
    assert taken(made, document(made).config["arrivals"], 1, ALL) is made


def test_resampled_request_keeps_demand_and_endpoint():
    made = a_day()
    made = replace(made, endpoint=made.demand_ns % 5, endpoints=tuple("abcde"))
    for how in ({"resampled": True}, {"growth": 1.5}, {"part": "peak_hour"}):
        other = taken(made, how, 1, ALL)
        assert other.endpoint.tolist() == (other.demand_ns % 5).tolist() and other.endpoints == made.endpoints


def test_random_draws_match_engine_rng():
    stream = key(7, "recording/0/0")
    assert uniforms(stream, 100).tolist() == [uniform(stream, index) for index in range(100)]


def test_resampling_draws_blocks_from_same_time_of_day():
    made = a_day()
    first, again, other = (taken(made, {"resampled": True}, seed, ALL) for seed in (1, 1, 2))
    assert (first.arrival_ns == again.arrival_ns).all() and (first.demand_ns == again.demand_ns).all()
    assert first.rows != other.rows or (first.arrival_ns != other.arrival_ns).any()
    moved = first.arrival_ns - made.arrival_ns[first.demand_ns]  # demands are indices into the recording
    assert np.abs(moved).max() <= HOUR and (np.diff(first.arrival_ns) >= 0).all()
    pieces = 1 + np.count_nonzero(np.diff(moved))
    assert 2 * 20_000 ** (1 / 3) * 0.7 < pieces <= 2 * 20_000 ** (1 / 3) + 1
    hours = [np.bincount(day.arrival_ns // HOUR, minlength=24) for day in (made, first)]
    assert np.corrcoef(*hours)[0, 1] > 0.95


def test_multi_day_resampling_draws_from_every_day():
    made = a_day(hours=72)
    moved = made.arrival_ns[(found := taken(made, {"resampled": True}, 1, ALL)).demand_ns] - found.arrival_ns
    days = np.round(moved / (24 * HOUR))
    assert {-2, -1, 0, 1, 2} == set(days.astype(int)) and np.abs(moved - days * 24 * HOUR).max() <= HOUR


@pytest.mark.parametrize("growth", [0.3, 1.5, 3.2])
def test_growth_scales_request_rate_not_duration(growth):
    made = a_day()
    found = taken(made, {"growth": growth}, 1, ALL)
    assert found.rows == pytest.approx(growth * made.rows, rel=0.03) and found.span_ns <= made.span_ns + HOUR
    copies = np.unique(np.stack([found.arrival_ns, found.demand_ns]), axis=1)
    own = np.isin(copies[0] * made.rows + copies[1], made.arrival_ns * made.rows + made.demand_ns)
    assert growth < 1 or own.sum() >= made.rows, "what was recorded is all there"


def test_the_peak_hour_has_the_most_requests():
    made = a_day(count=2000)
    found = taken(made, {"part": "peak_hour"}, 1, ALL)
    most = max(np.count_nonzero((made.arrival_ns >= at) & (made.arrival_ns < at + HOUR)) for at in made.arrival_ns)
    assert found.rows == most and found.span_ns < HOUR and found.arrival_ns[0] == 0
    assert (np.diff(found.arrival_ns) == np.diff(made.arrival_ns[found.demand_ns])).all()
    short = recording([0, 5 * S, 9 * S])
    assert (taken(short, {"part": "peak_hour"}, 1, ALL).arrival_ns == short.arrival_ns).all()


@pytest.mark.proof
def test_recording_repeats_until_run_ends():
    made = recording([0, 4 * S, 8 * S])
    found = taken(made, {"repeated": True}, 1, 30 * S)
    assert found.arrival_ns.tolist() == [at * S for at in (0, 4, 8, 12, 16, 20, 24, 28, 32)] and found.demand_ns.tolist() == [0, 1, 2] * 3
    assert simulate(document(made, 30, repeated=True), inputs={made.key: made})["sent"] == 8
    assert simulate(document(made, 30), inputs={made.key: made})["sent"] == 3
    assert simulate(document(made, 15, repeated=True, speed_up=2), inputs={made.key: made})["sent"] == 8


@settings(max_examples=60, deadline=None, derandomize=True)
@given(
    st.lists(st.integers(0, 10**13), min_size=1, max_size=60),
    st.fixed_dictionaries(
        {},
        optional={
            "part": st.sampled_from(["all", "peak_hour"]),
            "growth": st.floats(0.01, 4),
            "repeated": st.booleans(),
            "resampled": st.booleans(),
        },
    ),
)
def test_any_transform_keeps_arrivals_sorted_and_demands_valid(times, how):
    made = recording(times)
    found = taken(made, how, 3, 3 * made.span_ns + min(S, 10 * made.span_ns + 10))
    assert (np.diff(found.arrival_ns) >= 0).all() and (found.arrival_ns >= 0).all()
    assert len(found.demand_ns) == found.rows and set(found.demand_ns.tolist()) <= set(range(made.rows))


@pytest.mark.proof
def test_budgets_count_requests_to_send():
    made = recording(np.arange(0, 60 * S, S // 100), np.full(6000, MS))
    for how, count in (({"growth": 2.5}, 15_000), ({"repeated": True}, 12_000), ({"resampled": True}, 6000), ({"speed_up": 0.25}, 3000)):
        asked = document(made, 120, **how)
        assert expected_work(asked, (), {made.key: made}) == pytest.approx(count, rel=0.001)
        off = DIFFERING + 0.01 if "resampled" in how else 0.01
        assert simulate(asked, inputs={made.key: made})["sent"] == pytest.approx(count, rel=off)
    with pytest.raises(Mistake) as wrong:
        prepare(document(made, 86_400, growth=100, repeated=True), inputs={made.key: made})
    assert wrong.value.status == 413


# Intervals


def traffic(seed: int, seconds: int = 120, rate: float = 200.0) -> Recording:
    """Typical web traffic: random arrivals and long-tailed service times."""
    draw = np.random.default_rng(seed)
    times = np.sort(draw.random(draw.poisson(rate * seconds)) * seconds)
    return recording(times * S, draw.lognormal(np.log(0.062) - 0.32, 0.8, len(times)) * S)


def measured(made: Recording, count: int, servers: int = 15, limit_ms: float | None = None) -> list[dict]:
    """The records of `count` seeds, as an experiment stores them."""
    asked = resampled(document(made, servers=servers))
    return [record(asked, seed, 0, {made.key: made}, limit_ms) for seed in range(1, count + 1)]


def test_seeds_resample_different_days_and_widen_interval():
    made = traffic(1, 20)
    found = measured(made, 3)
    facts = cells.facts([result for result, _tail in found], together([tail for _result, tail in found]))
    assert len({result["sent"] for result, _tail in found}) == 3 and facts["latency_ms"]["p99"]["half"] > 0
    values = [result["utilisation"] for result, _tail in found]
    assert facts["utilisation"]["half"] == pytest.approx(cells.estimate(values)["half"] * 7**0.5)


def differing(seed: int) -> Recording:
    """Like `traffic`, with the day's request rate up to 10 % higher or lower."""
    return traffic(seed, rate=200 * (1 + DIFFERING * np.random.default_rng(10**6 + seed).uniform(-1, 1)))


def test_differences_use_confidence_not_prediction_interval():
    resampled_days, drawn = [{RESAMPLED: True}] * 8, [{}] * 8
    assert (widening(resampled_days), widening_of_differences(resampled_days)) == (17**0.5, 3.0)
    assert widening(drawn) == widening_of_differences(drawn) == 1.0


@pytest.mark.parametrize("tried", [*proof_seeds(20), *fixed_soak_seeds(60)])
def test_interval_covers_held_out_days(tried):
    """With busy servers, the intervals of the mean and p99 cover about 95 % of held-out days."""
    fresh = [record(document(made), 1, 0, {made.key: made})[0] for made in map(differing, range(1000, 1040))]
    held = []
    for seed in tried:
        found = measured(differing(seed), 10)
        tail = found[0][1]
        for _record, more in found[1:]:
            tail = together([tail, more])
        latency = cells.facts([result for result, _tail in found], tail)["latency_ms"]
        held += [abs(day[f"{name}_ms"] - latency[name]["mean"]) <= latency[name]["half"] for day in fresh for name in ("mean", "p99")]
    print(f"{np.mean(held):.3f} of the fresh days lie in the interval")
    assert 0.87 <= np.mean(held) <= 0.995


@pytest.mark.parametrize("recorded_days", [pytest.param(1, marks=pytest.mark.proof), pytest.param(30, marks=pytest.mark.soak)])
def test_sizing_meets_slo_on_held_out_days(recorded_days):
    """Sizing by exact replay accepts a server count that misses the limit on most of 20 held-out days."""
    fresh, missed, sizes = [traffic(seed) for seed in range(2000, 2020)], [], []
    for seed in range(1, recorded_days + 1):
        made = traffic(seed)
        plan = planned(document(made), {"kind": "sizing", "sizing": {"below_ms": 450, "percentile": 0.985, "high": 32}})
        for servers in range(13, 33):
            records = [result for result, _tail in measured(made, plan["seeds"], servers, 450)]
            if verdict(plan, records)[0]:
                break
        sizes.append(servers)
        asked = [document(day, servers=servers) for day in fresh]
        missed.append(
            sum(record(scenario, 1, 0, {day.key: day}, 450)[0]["within"] < 0.985 for scenario, day in zip(asked, fresh, strict=True))
        )
    print("servers:", sizes, "days of twenty on which the limit was missed:", missed)
    # 16 servers are enough for these held-out days, but a sizing allows for days with 10 % more load (DIFFERING): 17.6, so 18. It uses one
    # recorded day and 30 samples of it, which moves the result by one server either way.
    assert np.mean(missed) <= 1.5 and np.median(sizes) <= 18 and max(sizes) <= 19, "enough, and not many more than needed"


def wandering(seed: int, seconds: int = 300, memory_s: float = 5.0, step_s: float = 0.5) -> Recording:
    """Autocorrelated traffic: the rate fluctuates around a level that varies between days by 3 % (one standard deviation)."""
    draw = np.random.default_rng(seed)
    kept = np.exp(-step_s / memory_s)
    wave = np.empty(round(seconds / step_s))
    wave[0] = draw.normal()
    pushes = draw.normal(size=len(wave)) * np.sqrt(1 - kept**2)
    for place in range(1, len(wave)):
        wave[place] = kept * wave[place - 1] + pushes[place]
    counts = draw.poisson(200 * step_s * np.exp(0.15 * wave + 0.03 * draw.normal()))
    times = np.repeat(np.arange(len(wave)) * step_s, counts) + draw.random(counts.sum()) * step_s
    return recording(times * S, draw.lognormal(np.log(0.062) - 0.32, 0.8, len(times)) * S)


def sized(made: Recording, plan: dict, limit_ms: float, first: int) -> int:
    """The smallest server count, starting at `first`, that a sizing accepts."""
    for servers in range(first, 40):
        asked, records = resampled(document(made, 300, servers)), []
        while (said := verdict(plan, records))[0] is None:
            records.append(record(asked, len(records) + 1, 0, {made.key: made}, limit_ms)[0])
        if said[0]:
            return servers
    raise AssertionError("no number is enough")


@pytest.mark.parametrize("tried", fixed_soak_seeds(12))
def test_sizing_meets_slo_with_autocorrelated_varying_load(tried):
    """Size from one day for p99 within the limit at 95 % confidence, then check on 20 other days."""
    fresh, missed = [wandering(seed) for seed in range(2000, 2020)], []
    for seed in tried:
        made = wandering(seed)
        plan = planned(document(made, 300), {"kind": "sizing", "sizing": {"below_ms": 450, "percentile": 0.99, "high": 40}})
        servers = sized(made, plan, 450, 17)
        held = [record(document(day, 300, servers), 1, 0, {day.key: day}, 450)[0]["within"] >= 0.99 for day in fresh]
        missed.append(held.count(False))
    print("days of twenty on which the limit was missed:", missed)
    assert np.mean(missed) <= 1.5
