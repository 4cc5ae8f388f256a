"""The settings and results of an experiment as JSON, in the active language. REST and the Python API both use it."""

from collections.abc import Iterable, Sequence
from typing import cast

from simulator.advice.imported import calibration_of, import_warnings
from simulator.engine.clock import MS, ns_from_s
from simulator.judges.tail import unpacked
from simulator.rendering.told import in_language, said, with_log_warnings
from simulator.reports.language import gettext
from simulator.reports.model import Report
from simulator.reports.server_names import rename_servers
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.document_json import Text
from simulator.scenarios.mistake import Phrase
from simulator.studies.experiment import sizing
from simulator.studies.experiment.axes import label_of, title_of
from simulator.studies.experiment.cell import estimate
from simulator.studies.experiment.data import CellData, ExperimentData
from simulator.studies.experiment.exports.proxy_changes import experiment_changes
from simulator.studies.experiment.exports.warnings import guess_warnings, limit_warnings
from simulator.studies.experiment.kinds import kind_of
from simulator.studies.experiment.plan import cell_document, load_axis
from simulator.studies.experiment.results import (
    ExperimentAnswer,
    LatencyRecord,
    Plan,
    Probe,
    Size,
)
from simulator.studies.experiment.server_groups import pool_size
from simulator.studies.experiment.tasks import probes_among
from simulator.studies.experiment.verdict.grid import Configuration, Grid
from simulator.studies.experiment.verdict.prediction_interval import widening
from simulator.studies.experiment.verdict.report import experiment_report, headlines
from simulator.studies.experiment.verdict.sizing_claims import size_sentence
from simulator.studies.experiment.verdict.standings import rank_lines

FORMAT = "distviz-experiment/1"

Json = dict[str, object]


def settings_json(row: ExperimentData, document: ScenarioDocument) -> Json:
    """The scenario and the plan of an experiment, as REST lists them."""
    plan, stored = row.plan, row.document
    return {
        "kind": plan["kind"],
        "title": in_language(cast(Text, stored["title"])),
        "system": stored["system"],
        "config": stored["config"],
        "duration_ns": ns_from_s(document.duration_s),
        "warm_up_s": plan["warm_up_s"],
        "first_seed": plan["first_seed"],
        "seeds": plan["seeds"],
        "axes": axes_json(document, plan),
        "sizing": plan["sizing"],
        "objective": stored.get("objective"),
    }


def results_json(
    row: ExperimentData,
    document: ScenarioDocument,
    cells: Iterable[CellData],
    answer: ExperimentAnswer | None,
    reading: Json | None,
    warnings: Sequence[Phrase],
) -> Json:
    """The results so far. `reading` is the translated provenance of the replayed log, and `warnings` are those of the configurations."""
    kind = kind_of(document)
    other_warnings = [*import_warnings(row.document), *guess_warnings(document), *limit_warnings(document), *map(said, warnings)]
    grid, all_warnings = grid_of(row, document, answer), with_log_warnings(reading, other_warnings)
    report = experiment_report(grid, all_warnings)
    return {
        **kind.experiment_fields(row, document),
        "cells": [_cell(row, document, cell) for cell in cells],
        "answer": answer and {**answer, **_sentences(grid, report)},
        "report": report.document(),
        "assumptions": [rename_servers(sentence, document).say(gettext) for sentence in kind.assumptions(row, document)],
        "recording": reading,
        "calibration": calibration_of(row.document),
        "warnings": all_warnings,
        "changes": [] if grid.is_withheld else experiment_changes(row, document, answer, _list_best_first(grid) if document.proxy else ()),
    }


def whole_cell_json(row: ExperimentData, cell: CellData) -> Json:
    """A cell with its config, its replications and, if it has one, its latency tail."""
    whole = parse(row.document)
    document = cell_document(whole, row.plan, tuple(cell.at), cell.servers)
    setup = {"config": document.config, "actions": [action.model_dump() for action in document.actions]}
    return _cell(row, whole, cell) | setup | kind_of(whole).cell_details(cell)


def axes_json(document: ScenarioDocument, plan: Plan) -> list[Json]:
    """The axes with their titles and the labels of their values."""
    load, kind = load_axis(document, plan), kind_of(document)
    return [
        {
            "path": axis["path"],
            "title": rename_servers(title_of(document, axis["path"]), document).say(gettext),
            "unit": kind.axis_unit(document, axis["path"]),
            "load": number == load,
            "values": [
                {
                    "value": value,
                    "label": label_of(document, axis["path"], value).say(gettext),
                    **kind.value_fields(document, axis["path"], value),
                }
                for value in axis["values"]
            ],
        }
        for number, axis in enumerate(plan["axes"])
    ]


def grid_of(row: ExperimentData, document: ScenarioDocument, answer: ExperimentAnswer | None) -> Grid:
    """What the report is made from."""
    cells = [Configuration(cell.number, cell.at, cell.facts, cell.servers) for cell in row.read_cells()]
    return Grid(document, row.plan, cells, answer, row.unfinished, has_guesses=bool(guess_warnings(document)))


def answer_of(row: ExperimentData) -> ExperimentAnswer | None:
    """The numbers of `answer`, so far. None while a cell of a grid has fewer than two seeds."""
    document = parse(row.document)
    if row.plan["sizing"]:
        return {"sizes": _sizes(row, document)}
    if any([cell.facts is None or cell.facts["done"] in (0, 1) for cell in row.read_cells()]):
        return None
    return kind_of(document).answer(row, document)


def _list_best_first(grid: Grid) -> list[int]:
    """The numbers of the cells that the headline is about."""
    return [line.cells[setup].number for line in rank_lines(grid, 1) for setup in line.order]


def _sizes(row: ExperimentData, document: ScenarioDocument) -> list[Size]:
    cells = {(tuple(cell.at), cell.servers): cell for cell in row.read_cells("records")}
    sizes = sizing.sizes(row.plan, probes_among(cells.values()))
    is_baseline = document.facts.reporting.is_baseline
    for size in sizes:
        at = tuple(size["at"])
        if pool := pool_size(document, row.plan, at, size["servers"]):
            size["pool"] = pool
        if is_baseline and is_baseline(cell_document(document, row.plan, at).options):
            size["baseline"] = True
        size["probes"] = [_measure_probe(row, probe, cells[at, probe["servers"]]) for probe in size["probes"]]
    return sizes


def _sentences(grid: Grid, report: Report) -> Json:
    """The texts of `answer`, which are those of the report."""
    if target := grid.plan["sizing"]:
        sizes = [{**size, "said": said(report.headline if grid.is_withheld else size_sentence(target, size))} for size in grid.sizes]
        return {"sizes": sizes, "sentence": said(report.headline)}
    sentences = {metric: said(rename_servers(text, grid.document)) for metric, text in headlines(grid).items()}
    return {"sentence": said(report.headline), "sentences": sentences}


def _measure_probe(row: ExperimentData, probe: Probe, cell: CellData) -> Probe:
    """Add its cell, its fraction of timely requests, and its latency at the target percentile. Failed requests are infinitely slow."""
    records, target = cast(list[LatencyRecord], cell.records), row.plan["sizing"]
    assert target is not None, "only a sizing has probes"
    tail = unpacked(bytes(row.read_cell(cell.number, "tail").tail))
    stable = bool(records) and all(record["stable"] for record in records)
    limit_ns = tail.quantile(target["percentile"], sum(record["failed"] for record in records)) if stable else None
    share = estimate([record["within"] for record in records])
    if share and share["half"] is not None:
        share["half"] *= widening(records)
    return {
        **probe,
        "cell": cell.number,
        "share": share,
        "percentile_ms": None if limit_ns is None else limit_ns / MS,
    }


def _cell(row: ExperimentData, document: ScenarioDocument, cell: CellData) -> Json:
    done = cell.facts["done"] if cell.facts else 0
    state: Json = {"number": cell.number, "at": cell.at, "stamp": cell.stamp, "done": done, "seeds": row.plan["seeds"]}
    fields = kind_of(document).cell_fields(row, document, cell)
    if document.proxy and fields.get("stability"):  # it may name a server, and the cells can differ in their servers
        fields["stability"] = rename_servers(fields["stability"], cell_document(document, row.plan, tuple(cell.at), cell.servers))
    return state | fields
