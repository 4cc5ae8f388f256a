"""The stress test of a diagram as a whole, from any number of results."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from simulator.engine.words import N_
from simulator.judges.objective import Objective
from simulator.reports.language import get_language
from simulator.reports.model import Report
from simulator.reports.sentences import capitalised, counted, joined
from simulator.reports.units import number, percent
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.studies.question.recovery import GOODPUT
from simulator.studies.question.verdict.recovery import RECOVERED
from simulator.studies.question.wording import load_text, significant
from simulator.studies.stress.diagram import suite
from simulator.studies.stress.diagram.plan import list_available
from simulator.studies.stress.diagram.records import (
    SYSTEM_ROW,
    ComponentsPlan,
    Details,
    Setup,
    TimedTest,
    find_cell,
    get_setup,
)
from simulator.studies.stress.diagram.runs import has_cell
from simulator.studies.stress.diagram.trials import FOLLOWED_SEEDS
from simulator.studies.stress.request import StressRequest, read_request
from simulator.studies.stress.suite import NO_FAULT, SuiteTest
from simulator.studies.stress.tasks import SETUP, Results, Task
from simulator.studies.stress.verdict.diagram.cells import describe_cell, describe_omitted
from simulator.studies.stress.verdict.diagram.summary import Doubts, sum_up
from simulator.studies.stress.verdict.diagram.verdicts import Judged, judge_cell
from simulator.studies.stress.verdict.measures import LEGEND, MEASURES, describe_slo
from simulator.studies.stress.verdict.model import Offer, StressCell, StressResult, StressRow, StressTest
from simulator.studies.stress.verdict.tables import build_tables, count_passes, describe_test

OFFERED_LOAD = 0.7
"""The load to offer instead of one that is too high, as a share of the highest that meets the SLO."""
DETAILS = {
    suite.ONE_DOWN: N_("1 instance"),
    suite.ALL_DOWN: N_("must recover"),
    suite.SLOW: N_("all instances, {factor}×"),
    suite.ERRORS: N_("{share} of calls"),
    suite.FLUSH: N_("empty cache"),
}

_UNCOUNTED = ("instances", "component")
"""The values of `assumed` that leave the number of instances open."""


def describe_components(
    document: ScenarioDocument, plan: ComponentsPlan, results: Results, doubts: Doubts, assumed: Sequence[str]
) -> StressResult:
    """The table so far, and its verdict once all tasks are done. assumed: further assumptions of the report."""
    details = plan["details"]
    setup = get_setup(results) if SETUP in results else None
    judged = judge_cells(details, results)
    result = _describe_table(document, plan, setup, judged)
    has_pending_cell = any(cell.state == "pending" for row in result.rows for cell in row.cells)
    # The variants of the guesses run last. They change no cell, but they can change the verdict.
    variant_count = len(details["variants"]) - 1
    has_pending_variant = any(len(cell.variants) < variant_count for cell in judged.values())
    if setup is None or has_pending_cell or has_pending_variant:
        return result
    return _conclude(result, details, setup, read_request(plan["request"]), judged, doubts, assumed)


def _describe_table(document: ScenarioDocument, plan: ComponentsPlan, setup: Setup | None, judged: Mapping[Task, Judged]) -> StressResult:
    details = plan["details"]
    timing = details["timing"]
    chosen_slo = read_request(plan["request"]).objective or document.objective
    slo = Objective.model_validate(setup["slo"]) if setup else chosen_slo  # a default SLO is known only after the setup
    available = list_available(document)
    selected = [test["key"] for test in details["tests"]]
    legend = dict(LEGEND)
    if suite.ALL_DOWN in selected:
        legend["pass"] = Phrase(N_("meets the SLO, or recovers from “All down”"))
    return StressResult(
        subject="components",
        title=Phrase(N_("What breaks it? {title}"), title=document.told(get_language())["title"]),
        request=plan["request"],
        measures=MEASURES,
        tests=tuple(describe_column(test, available) for test in details["tests"]),
        rows=tuple(_describe_row(details, setup, row, judged) for row in _list_shown_rows(details, setup)),
        slo=describe_slo(slo, is_default=chosen_slo is None) if slo else None,
        unused_tests=tuple(_describe_standard(test, {}) for test in available if test.key not in selected),
        basis=_state_basis(details, setup),
        legend=legend,
        seeds=len(details["seeds"]),
        fault_s=timing["until_s"] - timing["from_s"],
    )


def _list_shown_rows(details: Details, setup: Setup | None) -> list[int]:
    """Every component has a row. The whole system has one only if a selected test is about it."""
    has_system_test = any(has_cell(details, setup, SYSTEM_ROW, test) for test in range(len(details["tests"])))
    return [row for row in range(len(details["rows"])) if row != SYSTEM_ROW or has_system_test]


def judge_cells(details: Details, results: Results) -> dict[Task, Judged]:
    """The cells of the diagram as drawn that are done, each with its variants."""
    if SETUP not in results:
        return {}
    setup = get_setup(results)
    slo, judged = Objective.model_validate(setup["slo"]), {}
    for column, test in enumerate(details["tests"]):
        if test["key"] == NO_FAULT:
            judged[Task(SYSTEM_ROW, column)] = _judge_healthy(details, setup)
        for row in (row for row in range(len(details["rows"])) if Task(row, column) in results):
            records = [(baseline, find_cell(results, Task(row, column, baseline["variant"]))) for baseline in setup["baselines"]]
            found = [judge_cell(details, row, test, record, baseline, slo) for baseline, record in records if record]
            judged[Task(row, column)] = _with_variants(found)
    return judged


def _judge_healthy(details: Details, setup: Setup) -> Judged:
    test = TimedTest(key=NO_FAULT, params={}, title="", actions=[], timing=details["timing"], is_lasting=False)
    slo = Objective.model_validate(setup["slo"])
    return _with_variants([judge_cell(details, SYSTEM_ROW, test, baseline["cell"], baseline, slo) for baseline in setup["baselines"]])


def _with_variants(cells: list[Judged]) -> Judged:
    return replace(cells[0], variants={cell.baseline["variant"]: cell for cell in cells[1:]})


def _conclude(
    result: StressResult,
    details: Details,
    setup: Setup,
    request: StressRequest,
    judged: Mapping[Task, Judged],
    doubts: Doubts,
    assumed: Sequence[str],
) -> StressResult:
    cells = list(judged.values())
    healthy = next((cell for cell in cells if cell.test["key"] == NO_FAULT), None) or _judge_healthy(details, setup)
    summary = sum_up(healthy, cells, doubts, [row["name"] for row in details["rows"] if row.get("assumed") in _UNCOUNTED])
    assumptions = [*doubts.marks, *assumed, *([Phrase(N_("a varying load replaced by its mean"))] if setup["rates"] else [])]
    report = Report(
        "experiment",
        summary.severity,
        summary.headline,
        joined(result.basis, _define_recovery(details)),
        tuple(map(capitalised, assumptions)),
        summary.findings,
        build_tables(result.tests, result.rows, Phrase(N_("Component")), result.slo.text if result.slo else ""),
        outcome=summary.outcome,
        late_ms=Objective.model_validate(setup["slo"]).below_ms,
    )
    focus = (summary.focus.row["name"], summary.focus.test["key"]) if summary.focus else None
    return replace(result, report=report, passed=summary.passed, caveat=summary.caveat, focus=focus, offer=_offer_load(setup, request))


def describe_column(test: TimedTest, available: Sequence[SuiteTest]) -> StressTest:
    """A standard test, if it is one of `available`, or else a custom one."""
    standard = next((other for other in available if other.key == test["key"]), None)
    return _describe_standard(standard, test["params"]) if standard else StressTest(test["key"], test["title"], is_custom=True)


def _describe_standard(test: SuiteTest, params: Mapping[str, float]) -> StressTest:
    values = {param.key: params.get(param.key, param.value) for param in test.params}
    texts = {key: f"{number(100 * value)} %" if key == "share" else number(value) for key, value in values.items()}
    return describe_test(test, params, Phrase(DETAILS[test.key], **texts) if test.key in DETAILS else "")


def _describe_row(details: Details, setup: Setup | None, row: int, judged: Mapping[Task, Judged]) -> StressRow:
    planned, drawn, cells = details["rows"][row], setup and setup["baselines"][0], []
    for column, test in enumerate(details["tests"]):
        if setup and Task(row, column) in judged:
            cells.append(describe_cell(judged[Task(row, column)], Objective.model_validate(setup["slo"])))
        elif has_cell(details, setup, row, column):
            cells.append(StressCell("pending"))
        else:
            cells.append(describe_omitted(planned, test, drawn is not None and planned["name"] in drawn["idle"]))
    instances = drawn["instances"].get(planned["name"], 0) if drawn else planned["instances"]
    note = counted(instances, (N_("{count} instance"), N_("{count} instances"))) if instances else ""
    if planned.get("assumed") in _UNCOUNTED:
        note = Phrase(N_("assumed by the import") if planned["assumed"] == "component" else N_("number of instances unknown"))
    if drawn and planned["name"] in drawn["idle"]:
        note = Phrase(N_("receives no calls"))
    passed, passes = count_passes(cells)
    title = Phrase(N_("Whole system")) if row == SYSTEM_ROW else planned["name"]
    return StressRow(planned["name"], title, tuple(cells), note, passed=passed, passes=passes)


def _state_basis(details: Details, setup: Setup | None) -> str:
    timing = details["timing"]
    runs = Phrase(
        N_("Each cell is the mean of {count} runs that measure {span} s, with a fault of {fault} s; all get the same requests."),
        count=len(details["seeds"]),
        span=number(timing["end_s"] - timing["warm_s"]),
        fault=number(timing["until_s"] - timing["from_s"]),
    )
    load = Phrase(N_("Load: {load}."), load=load_text(setup["load"], setup["load_unit"])) if setup else ""
    reduced = Phrase(N_("To save time, this diagram gets fewer or shorter runs.")) if details["is_reduced"] else ""
    is_brief = 0.75 * (timing["until_s"] - timing["from_s"]) < details["settle_s"]
    brief = Phrase(N_("A fault may end before timeouts and failover have acted.")) if is_brief else ""
    return joined(load, runs, reduced, brief)


def _define_recovery(details: Details) -> str:
    median = N_("Its time is the median of {count} runs. “Never” means that the backlog is not shrinking, or goodput stays collapsed.")
    return joined(Phrase(RECOVERED, share=percent(GOODPUT, 0)), Phrase(median, count=min(FOLLOWED_SEEDS, len(details["seeds"]))))


def _offer_load(setup: Setup, request: StressRequest) -> Offer | None:
    factor = significant(request.load * setup["capacity"] * OFFERED_LOAD, 2)
    if factor < 0.001:
        return None
    load = setup["load"] * factor / request.load
    shown = max(1, round(load)) if setup["load_unit"] == "users" else significant(load)
    return Offer(Phrase(N_("Test it at {load}"), load=load_text(shown, setup["load_unit"])), {"load": factor})
