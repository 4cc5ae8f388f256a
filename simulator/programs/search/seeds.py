"""Runs and checks one seed of a hunt, without a recording."""

from contextlib import closing
from dataclasses import dataclass, replace
from typing import cast

from simulator.engine.clock import ns_from_s
from simulator.engine.words import N_
from simulator.judges.consistency.verdict import NO, UNKNOWN, YES, Verdict
from simulator.maelstrom.config import MAX_TIME_LIMIT_S
from simulator.maelstrom.results import PROGRESS, PROTOCOL, WORKLOAD, Check, Results
from simulator.maelstrom.simulation import RESULTS, MaelstromRun
from simulator.maelstrom.system import start_run
from simulator.programs.host import Logging
from simulator.programs.lock_step import LockStepHost
from simulator.programs.recorder import Recorder
from simulator.programs.runner import REPORT_NS, Trial, drive
from simulator.programs.search.guided_nemesis import GuidedNemesis
from simulator.programs.search.space import Space, Variant, with_faults

LONG_RECOVERY_S, MAX_RECOVERY_S = 60.0, 600.0
HEALTHY_S = 30.0
"""The time without faults that a program gets before it is blamed for a lack of progress."""

TOO_BUSY = N_("The nodes handled over {count:,} messages and timers, so the test was stopped.")
SLOW_RECOVERY = N_("Slow convergence: the test failed after {short} s of recovery, but not after {long} s.")


@dataclass(frozen=True)
class SeedResult:
    """`trial` repeats the test with its faults as actions. `inputs`, the number of messages and timers, measures its cost."""

    trial: Trial
    results: Results
    inputs: int

    @property
    def check(self) -> Check | None:
        """The check that failed, or else one that is undecided. A wrong reply says more than a lack of progress."""
        checks = sorted(self.results.checks, key=lambda check: (check.group == PROGRESS) == (check.verdict.verdict == NO))
        return next((check for verdict in (NO, UNKNOWN) for check in checks if check.verdict.verdict == verdict), None)

    def fails(self, group: str) -> bool:
        """Whether a check of this group failed."""
        return any(check.group == group and check.verdict.verdict == NO for check in self.results.checks)


def run_seed(trial: Trial, space: Space | None) -> SeedResult:
    """The result of `trial.seed`. Without `space`, every seed runs the options of `trial`."""
    variant = space.variant(trial.config, trial.seed) if space else None
    if space and variant:
        result = _run_guided(trial, variant, "nemesis_interval" not in space.varied, space.max_inputs)
    else:
        result = run_schedule(replace(trial, config=space.plain(trial.config)) if space else trial)
    if space and space.extends_recovery(trial.config, trial.seed):
        result = with_longer_recovery(result) or result
    return _with_progress_confirmed(result, trial)


def run_schedule(trial: Trial) -> SeedResult:
    """The result of exactly this test."""
    with closing(host := _host(trial)):
        run = start_run(trial.config, trial.seed, host, check=True)
        drive(run, host, trial, None)
    return _result(trial, run, len(host.times))


def with_longer_recovery(result: SeedResult) -> SeedResult | None:
    """The result with a warning, if a failure only shows that the nodes had not converged yet, as with a long backoff."""
    check, config = result.check, result.trial.config
    if not check or check.verdict.verdict != NO or not check.involves_final_read:
        return None
    longer = run_schedule(patient(result.trial))
    if longer.results.valid == NO:
        return None
    warning = Verdict(
        "slow_recovery", YES, SLOW_RECOVERY, {"short": f"{config.recovery_s:g}", "long": f"{longer.trial.config.recovery_s:g}"}
    )
    return replace(longer, results=replace(longer.results, anomalies=[*longer.results.anomalies, warning]))


def patient(trial: Trial) -> Trial:
    """`trial` with a long recovery. An exponential backoff can sleep for as long as the outage has lasted."""
    recovery_s = min(MAX_RECOVERY_S, max(LONG_RECOVERY_S, 2 * trial.config.time_limit_s, 2 * trial.config.recovery_s))
    return replace(trial, config=trial.config.model_copy(update={"recovery_s": recovery_s}))


def _with_progress_confirmed(result: SeedResult, given: Trial) -> SeedResult:
    """A lack of progress counts only if it lasts, with the user's own options. A final read of one request must always succeed."""
    check, config = result.check, result.trial.config
    if not check or check.group != PROGRESS or result.fails(WORKLOAD) or not check.verdict.conflict:
        return result
    if check.involves_final_read and config.workload != "kafka":
        return result
    time_limit_s = min(MAX_TIME_LIMIT_S, config.time_limit_s + HEALTHY_S)
    mild = with_faults(given.config, ()).model_copy(update={"time_limit_s": time_limit_s, "availability": None})
    longer = run_schedule(replace(result.trial, config=mild, actions=result.results.faults))
    if longer.fails(PROGRESS):
        return longer
    return replace(result, results=replace(result.results, checks=[other for other in result.results.checks if other is not check]))


def _run_guided(given: Trial, variant: Variant, keeps_interval: bool, max_inputs: int) -> SeedResult:
    trial = replace(given, config=with_faults(variant.config, ()))
    with closing(host := _host(trial)):
        run = start_run(trial.config, trial.seed, host, check=True)
        GuidedNemesis(run, variant, trial.seed, keeps_interval).drive_load(lambda: len(host.times) < max_inputs)
        while run.phases.end_ns is None and len(host.times) < max_inputs:
            run.advance(run.now_ns + REPORT_NS)
    if run.phases.end_ns is None:
        stopped = Check(PROTOCOL, N_("Limits"), Verdict("too_busy", UNKNOWN, TOO_BUSY, {"count": max_inputs}))
        return SeedResult(trial, Results([stopped], {}), len(host.times))
    return _result(trial, run, len(host.times))


def _host(trial: Trial) -> LockStepHost:
    return LockStepHost(trial.command, trial.config, Recorder(trial.config, keep=False), Logging())


def _result(trial: Trial, run: MaelstromRun, inputs: int) -> SeedResult:
    log = run.phases.log
    actions = [action for action in log.faults if action.at_ns < log.start_ns + ns_from_s(trial.config.time_limit_s)]
    scheduled = replace(trial, config=with_faults(trial.config, ()), actions=actions, actions_start_ns=run.phases.start_ns)
    return SeedResult(scheduled, cast(Results, run.cluster.ghost[RESULTS]), inputs)
