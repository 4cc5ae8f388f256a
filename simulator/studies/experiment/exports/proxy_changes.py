"""The lines to change in a proxy configuration to get the best configurations of an experiment."""

from collections.abc import Iterator, Mapping, Sequence
from typing import cast

from simulator.advice.changes import Choice, applicable_first
from simulator.importers.deferred import proxies
from simulator.rendering.told import said
from simulator.reports.language import gettext
from simulator.reports.server_names import rename_servers
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.experiment.axes import name_of
from simulator.studies.experiment.data import CellData, ExperimentData, latency_facts
from simulator.studies.experiment.exports.labels import servers_title
from simulator.studies.experiment.plan import cell_document, load_axis
from simulator.studies.experiment.server_groups import pool_size
from simulator.studies.experiment.verdict import verdicts

MAX_CHOICES, MAX_CANDIDATES = 8, 40
"""How many of an experiment's configurations are offered, and among how many of the best."""


def experiment_changes(
    row: ExperimentData, document: ScenarioDocument, answer: Mapping[str, object] | None, order: Sequence[int] = ()
) -> list[Choice]:
    """The best configurations of a finished experiment, best first. order: the cells that its report ranks. Empty without a proxy."""
    if document.proxy is None or row.unfinished or not answer:
        return []
    sizes = answer.get("sizes")
    ranked = _sized(row, sizes) if isinstance(sizes, list) else _ranked(row, document, order)
    found: list[Choice] = []
    for cell, suitable in ranked[:MAX_CANDIDATES]:
        wanted = cell_document(document, row.plan, tuple(cell.at), cell.servers)
        changes = proxies.lines_to_change(wanted, wanted.config)
        if changes is not None:
            lines = proxies.enter_names(dict(changes.document(said)), document.proxy)
            found.append({"title": _title(row, document, cell), "cell": cell.number, "suitable": suitable, **lines})
    return applicable_first(found)[:MAX_CHOICES]


def _sized(row: ExperimentData, sizes: list[dict[str, object]]) -> list[tuple[CellData, bool]]:
    """The cells that answer a sizing: fewest servers, or highest load, first."""
    answers = [(size["at"], size["servers"]) for size in sizes if size["servers"] is not None]
    sign = -1 if _seeks_load(row) else 1
    cells = [cell for cell in row.read_cells() if (cell.at, cell.servers) in answers]
    return [(cell, True) for cell in sorted(cells, key=lambda cell: (sign * (cell.servers or 0), _p99(cell), cell.number))]


def _ranked(row: ExperimentData, document: ScenarioDocument, order: Sequence[int]) -> list[tuple[CellData, bool]]:
    """One cell for each configuration of a grid: those in `order`, then the highest suitable load first, then the lowest p99."""
    load, slo = load_axis(document, row.plan), verdicts.objective_of(document, row.plan)
    ranked = []
    for cell in row.read_cells():
        if (facts := latency_facts(cell)) is None:
            continue
        service = verdicts.served(facts, slo)
        suitable = bool(service and service.served and (slo is None or verdicts.meets(facts, slo)))
        level = 0 if load is None else cast(float, row.plan["axes"][load]["values"][cell.at[load]])
        place = order.index(cell.number) if cell.number in order else len(order)
        ranked.append(((place, not suitable, -level if suitable else level, _p99(cell), cell.number), cell, suitable))
    best: dict[tuple[int, ...], tuple[CellData, bool]] = {}
    for _rank, cell, suitable in sorted(ranked, key=lambda entry: entry[0]):
        best.setdefault(tuple(index for axis, index in enumerate(cell.at) if axis != load), (cell, suitable))
    return list(best.values())


def _seeks_load(row: ExperimentData) -> bool:
    sizing = row.plan["sizing"]
    return bool(sizing and sizing.get("largest"))


def _p99(cell: CellData) -> float:
    facts = latency_facts(cell)
    latency = facts["latency_ms"] if facts else None
    return float(latency["p99"]["mean"]) if latency and latency["p99"] else float("inf")


def _title(row: ExperimentData, document: ScenarioDocument, cell: CellData) -> str:
    return gettext(", ").join(_names(row, document, cell)) or gettext("the scenario")


def _names(row: ExperimentData, document: ScenarioDocument, cell: CellData) -> Iterator[str]:
    load = load_axis(document, row.plan)
    for number, (axis, index) in enumerate(zip(row.plan["axes"], cell.at, strict=True)):
        if number != load:
            yield said(rename_servers(name_of(document, axis["path"], axis["values"][index]), document))
    if cell.servers is not None and not _seeks_load(row):
        yield servers_title(cell.servers, pool_size(document, row.plan, cell.at, cell.servers))
