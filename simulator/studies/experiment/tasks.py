"""The tasks of an experiment are slots: the pilot run and the replications of each cell."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple, cast

from simulator.engine.clock import ns_from_s
from simulator.scenarios import replication
from simulator.scenarios.document import ScenarioDocument
from simulator.studies.experiment import sizing
from simulator.studies.experiment.data import CellData
from simulator.studies.experiment.plan import cells, needs_pilot, slot, warm_ups
from simulator.studies.experiment.results import Plan, SizingTarget
from simulator.studies.experiment.sizing import PILOT
from simulator.studies.study import Stage


def probes_among(cells: Iterable[CellData]) -> dict[tuple[int, ...], dict[int, dict[str, object]]]:
    """The cells of a sizing, read with their records, by position and server count. Each is {"number", "records", "warm_ns"}."""
    found: dict[tuple[int, ...], dict[int, dict[str, object]]] = {}
    for cell in cells:
        assert cell.servers is not None, "every cell of a sizing has a server count"
        found.setdefault(tuple(cell.at), {})[cell.servers] = {"number": cell.number, "records": cell.records, "warm_ns": cell.warm_ns}
    return found


class Slot(NamedTuple):
    """One run of a cell. seed_index: PILOT for its pilot run, which has no `warm_ns` yet. servers: of a sizing."""

    number: int
    at: tuple[int, ...]
    servers: int | None
    warm_ns: int | None
    seed_index: int


def list_grid_slots(document: ScenarioDocument, plan: Plan, known: Mapping[int, CellData]) -> Stage[Slot]:
    """The pilot runs, or else all replications. Every cell gets a few seeds first, so that the whole table is there early."""
    positions = list(cells([dict(axis) for axis in plan["axes"]]))
    pilots = len(positions) * needs_pilot(plan)
    total = pilots + len(positions) * plan["seeds"]
    if any(cell.facts is not None for cell in known.values()):
        return Stage([], total, total)
    if pilots and not known:
        return Stage([Slot(number, at, None, None, PILOT) for number, at in enumerate(positions)], 0, total)
    if pilots:
        warm_ns = warm_ups(document, plan, {tuple(cell.at): cell.pilot_ns or 0 for cell in known.values()})
    else:
        warm_ns = dict.fromkeys(positions, ns_from_s(plan["warm_up_s"] or 0))
    order = (slot(plan, len(positions), index) for index in range(total - pilots))
    slots = [Slot(number, positions[number], None, warm_ns[positions[number]], seed_index) for number, seed_index in order]
    return Stage(slots, pilots, total)


def list_sizing_slots(document: ScenarioDocument, plan: Plan, known: Mapping[int, CellData]) -> Stage[Slot]:
    """What the bisection must know next. A server count that is new gets the next free number."""
    found = probes_among(known.values())
    for cell in known.values():
        found[tuple(cell.at)][cast(int, cell.servers)]["warm_ns"] = _find_warm_up(document, plan, cell)
    numbers = {(tuple(cell.at), cell.servers): cell.number for cell in known.values()}
    slots: list[Slot] = []
    for at, servers, seed_indices in sizing.wanted(plan, needs_pilot(plan), found):
        number = numbers.setdefault((at, servers), len(numbers))
        warm_ns = _find_warm_up(document, plan, known.get(number))
        slots += [Slot(number, at, servers, warm_ns, seed_index) for seed_index in seed_indices]
    done = sum(len(cell.records) + (cell.pilot_ns is not None) for cell in known.values())
    return Stage(slots, done, done + max(sizing.remaining(plan, needs_pilot(plan), found), len(slots)))


def _find_warm_up(document: ScenarioDocument, plan: Plan, cell: CellData | None) -> int | None:
    """Of a sizing's cell. None until its pilot run has finished."""
    if plan["warm_up_s"] is not None:
        return ns_from_s(plan["warm_up_s"])
    if cell is None or cell.pilot_ns is None:
        return None
    return max(cell.pilot_ns, replication.least_warm_up(document, cast(SizingTarget, plan["sizing"])["lost"]))
