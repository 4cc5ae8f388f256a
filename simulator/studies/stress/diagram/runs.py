"""Performs the tasks of a diagram's stress test: the setup with the runs without a fault, and the cells."""

from __future__ import annotations

from dataclasses import replace
from statistics import fmean
from typing import TYPE_CHECKING

from simulator.engine.clock import S
from simulator.engine.replication import Order
from simulator.judges import messages, service
from simulator.judges.objective import Objective, RequestCounts, SloResult, judge, unless
from simulator.studies.question import edits
from simulator.studies.question.answers import tested
from simulator.studies.question.capacity import find_capacity
from simulator.studies.question.recovery import Normal, Pace, find_normal, follow_recovery
from simulator.studies.question.recovery_setup import choose_time_unit_s, measure_mean_rates, steady
from simulator.studies.question.trials import Lab, Trial, load_of
from simulator.studies.stress.diagram import suite
from simulator.studies.stress.diagram.records import (
    Baseline,
    CellRecord,
    Details,
    Finding,
    Recovery,
    RunRecord,
    Setup,
    TimedTest,
    Timing,
    find_baseline,
)
from simulator.studies.stress.diagram.trials import FOLLOWED_SEEDS, build_cell_trial, build_drawn, build_steady, settle
from simulator.studies.stress.request import StressRequest
from simulator.studies.stress.suite import NO_FAULT
from simulator.studies.stress.tasks import Task

if TYPE_CHECKING:
    from simulator.systems.architecture.fault_probe import FaultProbe

SAMPLES = 70
HOLD_REQUESTS = 800
"""Under light load, the horizon is at least as long as this many requests take: four times what it takes to see that goodput is normal."""
RETRYING = 0.2
"""From this many retries for each request, they are a large part of the load."""


def list_tasks(details: Details, setup: Setup) -> list[Task]:
    """The cells that need runs of their own: column by column, and the variants last."""
    tests = [index for index, test in enumerate(details["tests"]) if test["key"] != NO_FAULT]
    cells = [(row, test) for test in tests for row in range(len(details["rows"])) if has_cell(details, setup, row, test)]
    return [Task(row, test, variant) for variant in details["variants"] for row, test in cells]


def has_cell(details: Details, setup: Setup | None, row: int, test: int) -> bool:
    """Whether a test applies to a row, as far as that is known. A fault of a component that nothing calls changes nothing."""
    planned, keys = details["rows"][row], [test["key"] for test in details["tests"]]
    drawn = setup["baselines"][0] if setup else None
    if drawn and planned["name"] in drawn["idle"]:
        return False
    instances = drawn["instances"].get(planned["name"], 0) if drawn else planned["instances"]
    return suite.applies(details["tests"][test], planned, instances, keys)


def judge_runs(runs: list[RunRecord], slo: Objective) -> SloResult:
    """The SLO result of all runs together. As in a single run, unprocessed messages and hanging users miss it too."""
    counts = RequestCounts(sum(run["total"] for run in runs), sum(run["timely"] for run in runs), sum(run["missed"] for run in runs))
    result = judge(slo, are_stable(runs), counts)
    result = messages.slo_with_messages(result, messages.total(run["messages"] for run in runs), slo.failure_share)
    users = service.Users(sum(run["hanging_users"] for run in runs), sum(run["users"] for run in runs))
    return unless(result, service.stuck(users, slo.failure_share))


def are_stable(runs: list[RunRecord]) -> bool:
    """Whether no queue keeps growing in most of them."""
    return 2 * sum(run["stable"] for run in runs) > len(runs)


class Runner:
    """Runs the tasks of one plan. `lab` counts what they cost."""

    def __init__(self, lab: Lab, request: StressRequest, details: Details) -> None:
        self.lab, self._request, self._details = lab, request, details

    def set_up(self, finds_capacity: bool = True) -> Setup:
        """Find the SLO, and run each variant without a fault."""
        lab, drawn = self.lab, build_drawn(self.lab.document, self._request)
        rates = measure_mean_rates(lab, drawn)
        drawn = drawn.with_config(steady(drawn.config, rates))
        default_slo = lab.default_slo(drawn)
        drawn = replace(drawn, slo=drawn.slo or default_slo)
        assert drawn.slo
        now, unit_s = tested(lab, drawn), choose_time_unit_s(replace(drawn, slo=default_slo))
        load, unit = load_of(drawn.config, now.measured)
        setup = Setup(slo=drawn.slo.model_dump(), rates=rates, load=load, load_unit=unit, unit_s=unit_s, baselines=[], capacity=0.0)
        setup["baselines"] = [self._run_baseline(setup, variant) for variant in self._details["variants"]]
        if finds_capacity and not judge_runs(setup["baselines"][0]["cell"]["runs"], drawn.slo).met:
            setup["capacity"] = min(1.0, find_capacity(lab, drawn, now).factor)
        return setup

    def run_cell(self, setup: Setup, task: Task) -> CellRecord:
        """Run a cell on each of its seeds."""
        test, baseline = self._details["tests"][task.test], find_baseline(setup, task.variant)
        trial = build_cell_trial(self.lab.document, self._request, self._details, setup, task)
        return self.run_trial(setup, trial, test, baseline, self._list_seeds(task.variant))

    def run_trial(self, setup: Setup, trial: Trial, test: TimedTest, baseline: Baseline, seeds: list[int]) -> CellRecord:
        """Run the trial of a test. Unless its fault lasts, the first seeds are followed until they have recovered."""
        timing = test["timing"]
        horizon_s = min(3600.0, max(self._details["horizon_units"] * setup["unit_s"], HOLD_REQUESTS / baseline["rate"]))
        pace, cell = Pace(setup["unit_s"], horizon_s, baseline["rate"]), _Cell(timing)
        for number, seed in enumerate(seeds):
            probe = self._start(trial, seed, timing, horizon_s)
            is_followed = number < FOLLOWED_SEEDS and not test["is_lasting"]
            recovery = _follow(probe, trial, timing, pace, baseline) if is_followed else None
            cell.add(probe, trial, recovery)
            self.lab.count(probe)
        return cell.record()

    def _run_baseline(self, setup: Setup, variant: int) -> Baseline:
        timing, trial = self._details["timing"], build_steady(self.lab.document, self._request, setup, variant)
        busy_cores = self.lab.busy_cores(trial)
        trial, span_s = settle(trial, busy_cores, timing), timing["end_s"] - timing["warm_s"]
        cell, idle = _Cell(timing), {part.name for part in trial.config.parts}
        for number, seed in enumerate(self._list_seeds(variant)):
            probe = self._start(trial, seed, timing)
            if number == 0:
                samples = [probe.sample(timing["warm_s"] + span_s * step / 50) for step in range(51)]
                critical = probe.find_critical_instances()
            cell.add(probe, trial, None)
            idle.intersection_update(probe.list_idle_components())
            self.lab.count(probe)
        normal = find_normal(samples, span_s, Objective.model_validate(setup["slo"]).failure_share)
        return Baseline(
            variant=variant,
            cell=cell.record(),
            busy_cores=busy_cores,
            instances={part.name: len(edits.instances(part)) for part in trial.config.parts if hasattr(part, "instances")},
            critical=critical,
            idle=sorted(idle),
            normal=normal and (normal.queued, normal.success, normal.calls_per_s),
            rate=max(1, samples[-1].sent - samples[0].sent) / span_s,
        )

    def _list_seeds(self, variant: int) -> list[int]:
        return self._details["seeds"][: FOLLOWED_SEEDS if variant else None]

    def _start(self, trial: Trial, seed: int, timing: Timing, horizon_s: float = 0.0) -> FaultProbe:
        from simulator.systems.architecture.fault_probe import FaultProbe  # loads Numba

        warm_ns, from_ns, until_ns, end_ns = (
            round(at_s * S) for at_s in (timing["warm_s"], timing["from_s"], timing["until_s"], timing["end_s"])
        )
        inputs = self.lab.replay(replace(trial, seed=seed))
        order = Order(end_ns + round(horizon_s * S), warm_ns, SAMPLES, tuple(trial.actions), inputs, self.lab.beat, trial.slo)
        # A fault without a length, such as a flush, is observed just after it.
        window_ns = ((from_ns + 3 * until_ns) // 4, until_ns) if until_ns > from_ns else (from_ns, from_ns + (end_ns - from_ns) // 16)
        return FaultProbe(trial.config, seed, order, end_ns, window_ns)


def _follow(probe: FaultProbe, trial: Trial, timing: Timing, pace: Pace, baseline: Baseline) -> Recovery:
    if baseline["normal"] is None:
        return Recovery(state="unstable", time_s=None, observed_s=0.0, retrying=False)
    state, time_s, samples = follow_recovery(probe.sample, trial, timing["until_s"], pace, Normal(*baseline["normal"]))
    earlier, last = samples[len(samples) * 3 // 4 - 1], samples[-1]
    retrying = last.retries - earlier.retries > RETRYING * (last.sent - earlier.sent)
    return Recovery(state=state, time_s=time_s, observed_s=round(last.at_s - timing["until_s"], 2), retrying=retrying)


def _read_bottleneck(probe: FaultProbe) -> Finding | None:
    found = probe.window.limiter
    if found is None:
        return None
    return Finding(
        component=found.component, resource=found.resource, saturated=found.saturated, template=found.template, values=found.values
    )


class _Cell:
    """Collects the runs of a cell."""

    def __init__(self, timing: Timing) -> None:
        self._timing = timing
        self._runs: list[RunRecord] = []
        self._timely: list[list[int]] = []
        self._queued: list[list[int]] = []

    def add(self, probe: FaultProbe, trial: Trial, recovery: Recovery | None) -> None:
        totals = probe.finish()
        record = RunRecord(
            total=totals.counts.total,
            timely=totals.counts.timely,
            missed=totals.counts.missed,
            stable=totals.stable,
            p99_ms=totals.p99_ms,
            messages=totals.messages,
            violated=totals.violated,
            hanging_users=totals.users.hanging,
            users=totals.users.users,
            unserved=probe.window.unserved,
            bottleneck=_read_bottleneck(probe),
            recovery=recovery,
            attempts=totals.attempts,
            skipped=[index for index, action in enumerate(trial.actions) if any(action is other for other in probe.skipped)],
        )
        self._runs.append(record)
        self._timely.append(probe.timely)
        self._queued.append(probe.queued)

    def record(self) -> CellRecord:
        step_s = self._timing["end_s"] / SAMPLES
        timely = [0.0, *map(fmean, zip(*self._timely, strict=True))]
        goodput = [
            round((timely[step + 1] - timely[step]) / step_s, 2) if step * step_s >= self._timing["warm_s"] else None
            for step in range(SAMPLES)
        ]
        return CellRecord(
            runs=self._runs, goodput=goodput, queued=[round(fmean(lengths), 1) for lengths in zip(*self._queued, strict=True)]
        )
