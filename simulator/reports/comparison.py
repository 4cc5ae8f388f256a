"""The report of several lanes. Their measures decide the verdict (conclusion.py), and their findings are its evidence."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from math import isfinite

from simulator.engine.client_measure import FAILED_OR_LATE, LONGEST_STALL
from simulator.engine.measure import OF_SYSTEM
from simulator.engine.words import N_
from simulator.judges.ordering import Verdict
from simulator.reports import assumptions
from simulator.reports.headline import headline
from simulator.reports.lane_findings import explain_distribution, merge_findings, summarise
from simulator.reports.lanes import Lanes
from simulator.reports.measures import VIOLATION, define_late, late_limit_ms
from simulator.reports.model import Cell, Chart, Report, ReportFinding, Row, Series, Severity, Table, worst_first
from simulator.reports.repeated_charts import without_repeated_charts
from simulator.reports.replayed_log import describe_refusal, has_no_prediction, with_log_verdict
from simulator.reports.result import Result
from simulator.reports.run import basis, warnings_of
from simulator.reports.sentences import by_lanes, capitalised, joined, listed
from simulator.reports.server_names import rename_servers
from simulator.reports.tables import totals_table
from simulator.reports.units import interval
from simulator.scenarios.mistake import Phrase

UNDECIDED = "undecided"


def comparison_report(results: Mapping[str, Result] | Lanes) -> Report:
    """The verdict on lanes that ran with the same seed and actions. A mapping has them by title."""
    lanes = results if isinstance(results, Lanes) else Lanes(list(results), list(results.values()))
    general, faults = _shared_assumptions(lanes.results)
    is_sound = [facts[0].severity.rank > Severity.FAILURE.rank for facts in lanes.facts]
    findings = [*merge_findings(lanes), *explain_distribution(lanes)]
    tables = [totals_table(lanes.results, lanes.titles)]
    if doubt := _find_doubt(lanes):
        claims, caveats, outcome = [doubt], [], UNDECIDED
    else:
        claims, caveats, outcome = [*lanes.contest.conclusion.claims], [*_list_caveats(lanes)], lanes.contest.conclusion.outcome
        findings += _explain_ranking(lanes)
        tables.append(_tabulate_measures(lanes))
    ordered = without_repeated_charts(worst_first(findings))
    is_avoidable = ordered[0].severity is Severity.FAILURE and any(is_sound)
    is_late_counted = any(measured.measure == FAILED_OR_LATE for measured in lanes.contest.measures)
    late_ms = late_limit_ms(lanes.results) if is_late_counted else None
    late = define_late(late_ms, (result.document.objective for result in lanes.results))
    warnings = [(title, warnings_of(result)) for title, result in zip(lanes.titles, lanes.results, strict=True)]
    report = Report(
        "comparison",
        Severity.WARNING if is_avoidable else ordered[0].severity,
        headline(general, claims),
        joined(*caveats, _describe_period(lanes), late),
        tuple(assumptions.all_assumptions(general, faults)),
        ordered,
        tuple(tables),
        tuple(by_lanes(warnings)),
        outcome,
        tuple(lanes.titles),
        assumptions.marks(faults),
        late_ms,
    )
    return rename_servers(with_log_verdict(report, lanes.results, claims), *(result.document for result in lanes.results))


def _shared_assumptions(results: Sequence[Result]) -> tuple[list[str], list[assumptions.Fault]]:
    """What differs between the lanes is the subject of the comparison. An action that took different courses is named as it was given."""
    general, faults = [assumptions.conditions(result) for result in results], [assumptions.faults_of(result) for result in results]
    if any([fault.text for fault in other] != [fault.text for fault in faults[0]] for other in faults):
        faults = [assumptions.faults_of(replace(results[0], timeline=None))]
    stopped = [text for result, texts in zip(results, general, strict=True) if result.stopped_ns is not None for text in texts[-1:]]
    return list(dict.fromkeys([*(text for text in general[0] if all(text in other for other in general)), *stopped[:1]])), faults[0]


def _find_doubt(lanes: Lanes) -> str:
    """Why the lanes cannot be compared, or ""."""
    if has_no_prediction(lanes.results):
        return describe_refusal(lanes.results)
    if lanes.period is None:
        return Phrase(N_("the lanes cover different periods, so they cannot be compared"))
    undecided = {lane: facts[0] for lane, facts in enumerate(lanes.facts) if facts[0].severity is Severity.UNDECIDED}
    has_measured_nothing = any(not lanes.results[lane].totals.sent for lane in undecided)
    if undecided and (has_measured_nothing or not lanes.problems):
        return summarise(lanes, lanes.order_worst_first(undecided))
    is_measured = len(lanes.contest.measures) > 1 or any(setup.invariant for setup in lanes.contest.setups)
    return "" if is_measured else Phrase(N_("nothing was measured"))


def _describe_period(lanes: Lanes) -> str:
    if lanes.has_equal_periods:
        return basis(lanes.results, [fact for facts in lanes.facts for fact in facts])
    compared = N_("The verdict compares the time that all lanes ran, {start} to {end}.")
    whole = N_("The findings and totals cover each lane's whole run.")
    return joined(Phrase(compared, **interval(*lanes.period)) if lanes.period else "", Phrase(whole))


def _explain_ranking(lanes: Lanes) -> Iterator[ReportFinding]:
    """The values of all lanes in each measure that decides, unless another finding already shows them."""
    contest = lanes.contest
    from_ns, until_ns = lanes.period or (0, 0)
    shown = {fact.measured(lanes.results).column.key for problem in lanes.problems for fact in problem.values()}
    if any(fact.kind == "outage" for problem in lanes.problems for fact in problem.values()):
        shown.add(LONGEST_STALL.at)  # an outage is charted by its successes, but its title has this value
    for index in contest.conclusion.evidence:
        measured, values = contest.measures[index], contest.scores[index].values
        if measured.column.key.removeprefix(OF_SYSTEM) in shown:
            continue
        known = [lane for lane in (*contest.standing.order, *contest.baselines) if values[lane] is not None]
        ordered = sorted(known, key=measured.cost)
        parts = [Phrase(N_("{value} for {lane}"), value=measured.text(lane), lane=lanes.names[lane]) for lane in ordered]
        bars = tuple(Series(lane, (), (_finite(value),)) for lane, value in enumerate(values))
        yield ReportFinding(
            "ranking",
            Severity.NOTE,
            capitalised(Phrase(N_("{measure}: {values}"), measure=measured.column.title, values=listed(parts))),
            "",
            {"figure": measured.column.key, "best": _finite(values[ordered[0]]), "worst": _finite(values[ordered[-1]])},
            from_ns,
            until_ns,
            until_ns,
            (ordered[0], ordered[-1]),
            chart=Chart("bars", measured.column.title, measured.column.unit, bars),
        )


def _list_caveats(lanes: Lanes) -> Iterator[str]:
    """What the headline leaves open."""
    contest = lanes.contest
    yield contest.concession
    unclear = contest.standing.others(Verdict.NOISY)
    if unclear and contest.conclusion.verdict is not Verdict.NOISY and contest.conclusion.evidence:
        template = N_("One seed is too noisy to separate {leader} from {others}.")
        yield Phrase(template, leader=lanes.names[contest.standing.leader], others=contest.named(unclear))
    has_bug = [result.document.config.get("faulty", "none") != "none" for result in lanes.results]
    for lane in contest.by_name:
        if has_bug[lane] and not all(has_bug) and not contest.setups[lane].invariant:  # in all lanes, it is an assumption
            yield Phrase(N_("{lane} has a planted bug that this run did not expose."), lane=lanes.names[lane])
    for lane in contest.baselines:
        yield Phrase(N_("{lane} is an ideal baseline that cannot be deployed, so it is not ranked."), lane=lanes.names[lane])


def _tabulate_measures(lanes: Lanes) -> Table:
    """Best first, with the winners marked. A measure that is 0 in every lane is left out, unless it is the first."""
    contest = lanes.contest
    known = [index for index, measured in enumerate(contest.measures) if measured.measure != VIOLATION or any(measured.scores.values)]
    shown = [index for index in known if index == known[0] or any(contest.scores[index].values)]

    def build_cell(lane: int, index: int) -> Cell:
        return Cell(_finite(contest.scores[index].values[lane]), contest.measures[index].text(lane), (lane, index) in contest.stars)

    def list_cells(lane: int) -> tuple[Cell, ...]:
        return tuple(build_cell(lane, index) for index in shown)

    rows = [Row(lanes.titles[lane], list_cells(lane)) for lane in contest.standing.order]
    rows += [Row(Phrase(N_("{name} (ideal baseline)"), name=lanes.titles[lane]), list_cells(lane)) for lane in contest.baselines]
    columns = tuple(contest.measures[index].column for index in shown)
    return Table("measures", Phrase(N_("Measures, best lane first")), columns, tuple(rows), Phrase(N_("Lane")))


def _finite(value: float | None) -> float | None:
    """JSON has no infinity."""
    return value if value is not None and isfinite(value) else None
