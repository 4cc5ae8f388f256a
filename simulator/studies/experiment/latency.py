"""Latency experiments: a system under load, with verdicts on stability and the SLO."""

from collections.abc import Callable, Mapping, Sequence

from pydantic import JsonValue

from simulator.engine.clock import MS, S
from simulator.judges.objective import Objective
from simulator.judges.tail import Tail, unpacked
from simulator.rendering.told import told
from simulator.reports.language import gettext
from simulator.scenarios import replication
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.recording import Recording
from simulator.studies.experiment.axes import unit_of, value_at
from simulator.studies.experiment.cell import LATENCIES, RATES
from simulator.studies.experiment.cell import facts as cell_facts
from simulator.studies.experiment.current import is_current_strategy, proxy_axis
from simulator.studies.experiment.data import CellData, ExperimentData, latency_facts
from simulator.studies.experiment.proposal import shortlisted, strategy_axes, with_lane_choices
from simulator.studies.experiment.results import (
    Axis,
    AxisOption,
    LatencyAnswer,
    LatencyFacts,
    Plan,
)
from simulator.studies.experiment.server_groups import pool_size
from simulator.studies.experiment.verdict import findings, verdicts
from simulator.studies.experiment.verdict.assumptions import assumptions
from simulator.studies.experiment.verdict.readings import NO_FACTS, estimates_in

CELL_FIELDS = (*RATES, "failed_or_late", "outcomes", "extras", "requests", "worst")
"""Statistics that the JSON of a cell contains unchanged."""

REPLICATION_FIELDS = (
    "sent",
    "ok",
    "failed",
    *LATENCIES.values(),
    "throughput_per_s",
    "goodput_per_s",
    "offered_per_s",
    "utilisation",
    "server_hours",
    "worst_ns",
    "worst_in_system",
    "failed_or_late",
)


class LatencyExperiment:
    """The ExperimentKind of systems that serve a load."""

    def default_axes(self, document: ScenarioDocument, options: Sequence[AxisOption]) -> tuple[list[Axis], list[Axis]]:
        """A shortlist of strategies. A grid on the traffic kernel, which is fast, also gets those of the scenario's lanes.

        A scenario from a proxy configuration gets only the strategies of that product.
        """
        if own := proxy_axis(document):
            return [own], [own]
        axes = strategy_axes(options)
        shortlist = shortlisted(document, axes)
        return with_lane_choices(document, shortlist) if document.facts.kernel == "traffic" else shortlist, shortlist

    def replicate(
        self,
        plan: Plan,
        warm_ns: int | None,
        document: ScenarioDocument,
        seed: int,
        inputs: Mapping[str, Recording],
        beat: Callable[[], None],
    ) -> tuple[Mapping[str, object], Tail]:
        """Measure the time after the cell's warm-up. A sizing's latency threshold replaces that of the scenario's SLO."""
        limit_ms = plan["sizing"]["below_ms"] if plan["sizing"] else None
        assert warm_ns is not None, "the pilot run comes first"
        return replication.record(document, seed, warm_ns, inputs, limit_ms, beat, plan.get("late_ms"))

    def summarise(self, cell: CellData, document: ScenarioDocument, tail: Tail) -> LatencyFacts:
        """Rates, stability, and the percentiles of the merged histogram."""
        return cell_facts(cell.records, tail)

    def answer(self, row: ExperimentData, document: ScenarioDocument) -> LatencyAnswer:
        """The highest load served and the paired latency differences."""
        cells = ({"facts": cell.facts, "records": cell.records} for cell in row.read_cells("records"))
        return findings.answer(document, row.plan, cells)

    def assumptions(self, row: ExperimentData, document: ScenarioDocument) -> list[Phrase]:
        """The assumptions about warm-up, stability and percentiles."""
        return assumptions(document, dict(row.plan))

    def experiment_fields(self, row: ExperimentData, document: ScenarioDocument) -> dict[str, object]:
        """No additional fields."""
        return {}

    def axis_unit(self, document: ScenarioDocument, path: str) -> str:
        """The option's unit. Pages display "1/s" as requests per second."""
        return unit_of(document, path)

    def value_fields(self, document: ScenarioDocument, path: str, value: JsonValue) -> dict[str, object]:
        """Marks the strategy of a proxy configuration and the load of its scenario."""
        is_current_load = document.proxy is not None and document.facts.experiments.is_load(path) and value == value_at(document, path)
        return {"current": True} if is_current_load or is_current_strategy(document, path, value) else {}

    def cell_fields(self, row: ExperimentData, document: ScenarioDocument, cell: CellData) -> dict[str, object]:
        """Verdicts, latencies and rates; null before the first seed."""
        facts, slo = latency_facts(cell) or NO_FACTS, verdicts.objective_of(document, row.plan)
        service, result = verdicts.served(latency_facts(cell), slo), verdicts.check_slo(latency_facts(cell), slo)
        return {
            "servers": cell.servers,
            **({"pool": pool} if (pool := pool_size(document, row.plan, cell.at, cell.servers)) else {}),
            "stable": facts.get("stable"),
            "unstable": facts["unstable"],
            "stability": told(stability) if (stability := facts.get("stability")) else None,
            "served": service and service.served,
            "service": service and gettext(service.template).format(**service.params),
            "objective": result
            and {
                "met": result.met,
                "sentence": gettext(result.template).format(**result.params),
                "late_budget": result.late_budget,
                "failure_budget": result.failure_budget,
                "timely_share": facts["within"],
            },
            "broken": facts.get("broken", 0),
            "warm_up_s": _warm_up_s(cell),
            "latency_ms": facts.get("latency_ms"),
            **{name: facts.get(name) if cell.facts else None for name in CELL_FIELDS},
        }

    def cell_details(self, cell: CellData) -> dict[str, object]:
        """The replications, and the latency tail if the cell is stable."""
        stable = (latency_facts(cell) or NO_FACTS)["stable"]
        latencies_ns, slower = unpacked(bytes(cell.tail)).beyond() if stable else ([], [])
        return {"tail": {"ms": [ns / MS for ns in latencies_ns], "share": slower}, "replications": _replications(cell)}

    def cell_rows(self, row: ExperimentData, document: ScenarioDocument, cells: Sequence[CellData]) -> list[dict[str, object]]:
        """The verdicts, and each estimate with the half-width of its interval."""
        measured = [facts for facts in map(latency_facts, cells) if facts]
        extras = sorted({name for facts in measured for name in facts["extras"]})
        outcomes = sorted({name for facts in measured for name in facts["outcomes"]})
        slo = verdicts.objective_of(document, row.plan)
        return [_cell_row(cell, extras, outcomes, slo) for cell in cells]

    def replication_exporter(self, row: ExperimentData, document: ScenarioDocument) -> Callable[[CellData], list[dict[str, object]]]:
        """The rows equal the JSON of the replications."""
        return _replications

    def example_replication(self, row: ExperimentData, document: ScenarioDocument) -> dict[str, object]:
        """All measurements are floats."""
        return {"seed": 0, "stable": True, **dict.fromkeys(REPLICATION_FIELDS, 0.5)}


def _replications(cell: CellData) -> list[dict[str, object]]:
    """The replications of a cell. Values that were not measured are None."""
    return [
        {"seed": record["seed"], "stable": record["stable"], **{name: record.get(name) for name in REPLICATION_FIELDS}}
        for record in cell.records
    ]


def _warm_up_s(cell: CellData) -> float | None:
    return None if cell.warm_ns is None else cell.warm_ns / S


def _cell_row(cell: CellData, extras: Sequence[str], outcomes: Sequence[str], slo: Objective | None) -> dict[str, object]:
    facts = latency_facts(cell) or NO_FACTS
    latency, rates = facts["latency_ms"] or {}, estimates_in(facts)
    service = verdicts.served(latency_facts(cell), slo)
    columns: dict[str, object] = {
        "seeds": facts["done"],
        "unstable_seeds": facts["unstable"],
        "stable": facts["stable"],
        "served": service and service.served,
        "warm_up_s": _warm_up_s(cell),
        "requests": facts["requests"] if cell.facts else None,
    }
    estimates = {LATENCIES[name]: latency.get(name) for name in LATENCIES} | {name: rates.get(name) for name in RATES}
    estimates |= {name: facts["extras"].get(name) for name in extras}
    for name, estimate in estimates.items():
        columns |= {name: estimate and estimate["mean"], f"{name}_half": estimate and estimate["half"]}
    if slo is not None:
        result, within = verdicts.check_slo(latency_facts(cell), slo), facts.get("within")
        columns |= {"objective_met": result and result.met, "within": within and within["mean"], "within_half": within and within["half"]}
    columns |= {f"share_{name}": facts["outcomes"].get(name) for name in outcomes}
    worst = facts.get("worst")
    columns |= {"worst_seed": worst and worst["seed"], "worst_at_ns": worst and worst["at_ns"]}
    share = facts.get("failed_or_late")
    return columns | {"failed_or_late": share and share["mean"], "failed_or_late_half": share and share["half"]}
