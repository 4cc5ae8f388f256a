"""The report on what caused a run's problem, from the runs of its alternatives. judges/ordering.py decides whether one is better."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from math import isfinite
from typing import Literal, NamedTuple, cast

from simulator.engine.client_measure import ClientMeasure
from simulator.engine.words import N_
from simulator.judges.ordering import Relation, Verdict, rank, relate
from simulator.reports.assumptions import ADDITIONS, faults_of
from simulator.reports.language import gettext
from simulator.reports.measures import VIOLATION, Measured, define_late, late_limit_ms, measure_runs, tabulate
from simulator.reports.model import Column, fields_as_json
from simulator.reports.result import Result
from simulator.reports.run import facts_of
from simulator.reports.sentences import counted, joined
from simulator.reports.units import time
from simulator.scenarios.mistake import Phrase
from simulator.studies.causes.plan import ALL_FAULTS, Alternative
from simulator.studies.causes.recovery_time import find_recovery_ns

Json = str | float | Sequence[object] | Mapping[str, object] | None
RUN, CHANGED = 0, 1
"""The places of a run and its alternative in their measures."""
SENTENCES = {
    Verdict.BETTER: N_("{change}: {figure} instead of {other}."),
    Verdict.WORSE: N_("{change}, it is worse: {figure} instead of {other}."),
    Verdict.SAME: N_("{change}, it is about the same: {figure} instead of {other}."),
    Verdict.NOISY: N_("{change}, one seed shows no clear difference: {figure} instead of {other}."),
}
FAILED_REQUESTS = ClientMeasure("failed", (N_("{count} failed request"), N_("{count} failed requests")))
SIMULATED = (N_("{count} alternative was simulated with the same seed."), N_("{count} alternatives were simulated with the same seed."))


@dataclass(frozen=True, slots=True)
class Cause:
    """An alternative and what became of it. verdict: how it relates to the run.

    measure: the key of the measure that its sentence names. before, after: the values in the run and in the alternative; null if infinite.
    config: the options that change. actions: all actions of the alternative, or null if they are those of the run.
    """

    key: str
    kind: Literal["fault", "mechanism"]
    title: str
    verdict: Verdict
    sentence: str
    measure: str
    before: float | None
    after: float | None
    config: Mapping[str, Json]
    actions: tuple[Mapping[str, Json], ...] | None


@dataclass(frozen=True, slots=True, repr=False)
class Causes:
    """All fields are empty for a run without a problem. basis: how much was tried, and whether nothing helped.

    causes: the alternatives that are better, the best first. notes: faults that are not to blame, trade-offs, and changes that help but
    leave the problem. others: the other mechanisms that were changed. untried: a sentence for each reason why some were not run.
    lane: the index of the lane that it is about; 0 for a single run, and null without a problem.
    """

    causes: tuple[Cause, ...] = ()
    notes: tuple[Cause, ...] = ()
    others: tuple[Cause, ...] = ()
    untried: tuple[str, ...] = ()
    basis: str = ""
    lane: int | None = None

    def document(self, translate: Callable[[str], str] = gettext) -> dict[str, object]:
        """The report as JSON, by default in the active language."""
        return fields_as_json(self, translate)

    def __repr__(self) -> str:
        lines = [*(f"- {cause.sentence}" for cause in self.causes), *(note.sentence for note in self.notes), self.basis, *self.untried]
        return "\n".join(filter(None, lines)) or "The run has no problem to explain."


class Trial(NamedTuple):
    """An alternative that ran to its end."""

    alternative: Alternative
    result: Result


def has_problem(result: Result) -> bool:
    """Whether the run's report has one that alternatives could explain. A recorded program cannot run with other faults."""
    return not result.document.facts.replays_program and any(fact.severity.is_problem for fact in facts_of(result))


def find_worst_lane(results: Sequence[Result]) -> int | None:
    """The index of the worst of these runs that has a problem."""
    troubled = [lane for lane, result in enumerate(results) if has_problem(result)]
    return rank([measured.scores for measured in measure_runs(results)], troubled).order[-1] if troubled else None


def causes_report(result: Result, trials: Sequence[Trial], untried: Sequence[str]) -> Causes:
    """The report on a run that has a problem."""
    judged = [_judge(result, trial) for trial in _order_best_first(result, trials)]
    if any(is_cause and cause.actions is not None and cause.key != ALL_FAULTS for cause, is_cause in judged):
        judged = [(cause, is_cause) for cause, is_cause in judged if cause.key != ALL_FAULTS]
    causes = tuple(cause for cause, is_cause in judged if is_cause)
    rest = [cause for cause, is_cause in judged if not is_cause]
    notes = tuple(cause for cause in rest if cause.kind == "fault" or cause.verdict in (Verdict.BETTER, Verdict.TRADE_OFF))
    others = tuple(cause for cause in rest if cause not in notes)
    return Causes(causes, notes, others, tuple(untried), _describe_basis(result, trials, bool(causes), bool(untried)), lane=0)


def _order_best_first(result: Result, trials: Sequence[Trial]) -> list[Trial]:
    if not trials:
        return []
    scores = [measured.scores for measured in measure_runs([*(trial.result for trial in trials), result])]
    return [trials[index] for index in rank(scores, range(len(trials))).order]


def _describe_basis(result: Result, trials: Sequence[Trial], has_cause: bool, has_untried: bool) -> str:
    if not trials:
        return "" if has_untried else Phrase(N_("This run has no fault to remove and no mechanism to change."))
    return joined(
        "" if has_cause else Phrase(N_("No clear cause was found.")),
        counted(len(trials), SIMULATED),
        define_late(late_limit_ms([result]), [result.document.objective]),
    )


def _judge(result: Result, trial: Trial) -> tuple[Cause, bool]:
    """What became of an alternative, and whether that shows a cause."""
    alternative, measures = trial.alternative, measure_runs([result, trial.result])
    relation = relate([measured.scores for measured in measures], CHANGED, RUN)
    if relation.verdict in (Verdict.SAME, Verdict.NOISY) and _removes_all_failures(result, trial):
        measures, relation = [_count_failures(result, trial.result)], Relation(Verdict.BETTER, 0)
    shown = _choose_evidence(measures, relation)
    remaining = _find_remaining_harm(measures, shown) if shown and relation.verdict is Verdict.BETTER else None
    if shown is None:
        verdict, sentence = Verdict.SAME, Phrase(N_("{change}: no difference in any compared measure."), change=alternative.title)
    else:
        verdict, sentence = relation.verdict, _describe(result, trial, measures, relation, shown, remaining)
    before, after = (value if value is not None and isfinite(value) else None for value in shown.scores.values) if shown else (None, None)
    actions = None if alternative.actions == result.actions else tuple(action.document() for action in alternative.actions)
    config = cast(Mapping[str, Json], alternative.config)
    measure = shown.measure.at if shown else ""
    cause = Cause(alternative.key, alternative.kind, alternative.title, verdict, sentence, measure, before, after, config, actions)
    return cause, verdict is Verdict.BETTER and remaining is None


def _removes_all_failures(result: Result, trial: Trial) -> bool:
    """However few they are, failures that the same requests have only with a fault are due to it. A protocol's requests would differ."""
    is_cured = result.totals.failed > trial.result.totals.failed == 0 and not has_problem(trial.result)
    return result.is_load and trial.alternative.kind == "fault" and is_cured


def _count_failures(*results: Result) -> Measured:
    counts = [result.totals.failed for result in results]
    return tabulate(FAILED_REQUESTS, Column(FAILED_REQUESTS.at, ""), counts, noise=lambda _first, _second: 0.0)


def _choose_evidence(measures: Sequence[Measured], relation: Relation) -> Measured | None:
    """The measure to name, or None if all are equal. Of several that the alternative wins, latency says least about a problem."""
    if relation.verdict in (Verdict.SAME, Verdict.NOISY):
        known = (measured for measured in measures if None not in measured.scores.values)
        return next((measured for measured in known if measured.text(RUN) != measured.text(CHANGED)), None)
    if relation.won is None:
        assert relation.lost is not None
        return measures[relation.lost]
    won = measures[relation.won]
    peers = (measured for measured in measures if measured.measure.tier == won.measure.tier and not _is_latency(measured))
    return next((measured for measured in peers if relate([measured.scores], CHANGED, RUN).verdict is Verdict.BETTER), won)


def _is_latency(measured: Measured) -> bool:
    return measured.measure.at.startswith("latency_ms.")


def _find_remaining_harm(measures: Sequence[Measured], won: Measured) -> Measured | None:
    """A violation, failures or a stall that both runs have, if the alternative only wins a lesser measure such as latency."""
    for measured in measures:
        measure = measured.measure
        is_harm = measure.better < 0 and (measure == VIOLATION or measure.noise != "none" or measure.smallest or measured.scores.is_share)
        is_graver = measure.tier < won.measure.tier or (_is_latency(won) and measure.tier == won.measure.tier)
        if is_harm and is_graver and all((value or 0) > measure.smallest for value in measured.scores.values):
            return measured
    return None


def _describe(
    result: Result, trial: Trial, measures: Sequence[Measured], relation: Relation, shown: Measured, remaining: Measured | None
) -> Phrase:
    change = trial.alternative.title
    if shown.measure == VIOLATION:
        is_gone = shown.scores.values[RUN]
        return Phrase(N_("{change}, no invariant is violated.") if is_gone else N_("{change}, an invariant is violated."), change=change)
    values = {"change": change, "figure": shown.figure(CHANGED), "other": shown.text(RUN)}
    if remaining:
        return Phrase(N_("{change}: {figure} instead of {other}, but still {harm}."), harm=remaining.figure(CHANGED), **values)
    if relation.verdict is Verdict.TRADE_OFF:
        assert relation.lost is not None
        lost = measures[relation.lost]
        template = N_("{change}, there is a trade-off: {figure} instead of {other}, but {cost} instead of {former}.")
        return Phrase(template, cost=lost.figure(CHANGED), former=lost.text(RUN), **values)
    if relation.verdict is Verdict.BETTER and (recovery := _describe_recovery(result, trial.result, values)):
        return recovery
    return Phrase(SENTENCES[relation.verdict], **values)


def _describe_recovery(result: Result, changed: Result, values: Mapping[str, str]) -> Phrase | None:
    """None unless the faults end, and only the alternative recovers from them."""
    faults = [fault for fault in faults_of(changed) if fault.kind not in ADDITIONS]
    if not faults or any(fault.until_ns is None for fault in faults):
        return None
    last = max(faults, key=lambda fault: fault.until_ns or 0)
    ended_ns = last.until_ns or 0
    recovered_ns = find_recovery_ns(changed, ended_ns)
    if recovered_ns is None or recovered_ns == ended_ns or find_recovery_ns(result, ended_ns) is not None:
        return None
    if last.kind == "rate" and last.action.params["factor"] > 1:
        template = N_("{change}, it recovers {time} after the spike: {figure} instead of {other}.")
    else:
        template = N_("{change}, it recovers {time} after the fault ends: {figure} instead of {other}.")
    return Phrase(template, time=time(recovered_ns - ended_ns, 2), **values)
