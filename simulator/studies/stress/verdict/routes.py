"""Results by route and method: their names, their numbers in a cell, and their table."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from simulator.engine.words import N_
from simulator.judges.objective import Objective
from simulator.reports.model import Cell, Column, Row, Severity, Table
from simulator.reports.sentences import shortlist
from simulator.reports.units import UNKNOWN, duration, number
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.studies.stress.balancer.routes import PlannedRoute
from simulator.studies.stress.verdict.measures import FAILED_OR_LATE, format_share
from simulator.studies.stress.verdict.model import RouteResult, RouteState, StressRow, StressTest, Value

MARK = N_("a route fails")
"""Below a share that is within the SLO."""
SEVERITIES = {"pass": Severity.OK, "fail": Severity.FAILURE}
NOTE = N_("A route or method fails a test only if it clearly misses the SLO. With few requests, a higher share can be random.")


def name_routes(document: ScenarioDocument, routes: Sequence[PlannedRoute]) -> tuple[RouteResult, ...]:
    """Each with its title and late limit, but without results."""
    names = document.proxy.names.routes if document.proxy and document.proxy.names else []
    with_methods = {route["route"] for route in routes if route["method"]}
    return tuple(
        RouteResult(route["route"], route["method"], _write_title(route, names, route["route"] in with_methods), route["late_ms"])
        for route in routes
    )


def fill_route(route: RouteResult, counted: int, harmed: int, is_missed: bool, objective: Objective) -> RouteResult:
    """`route` with the requests of one cell."""
    if not counted:
        return replace(route, values={FAILED_OR_LATE: Value(None, UNKNOWN)})
    share = harmed / counted
    state: RouteState = "fail" if is_missed else "pass" if share <= objective.error_budget else "unclear"
    return replace(route, requests=counted, state=state, values={FAILED_OR_LATE: Value(share, format_share(share, objective.error_budget))})


def describe_longer_limits(routes: Sequence[RouteResult], late_ms: float) -> Iterator[str]:
    """An assumption, or none."""
    slower = sorted((route for route in routes if route.late_ms > late_ms), key=lambda route: -route.late_ms)
    limits = [Phrase(N_("{route} ({time})"), route=route.title, time=duration(route.late_ms)) for route in slower]
    if limits:
        yield Phrase(N_("a longer late limit for {routes}, from the service times"), routes=shortlist(limits))


def build_route_tables(tests: Sequence[StressTest], rows: Sequence[StressRow]) -> tuple[Table, ...]:
    """For the user's setup and the recommended row, if they have results by route."""
    shown = [row for row in rows if (row.is_own or row.is_recommended) and row.cells and all(cell.routes for cell in row.cells)]
    return tuple(_build_table(tests, row) for row in shown)


def _write_title(route: PlannedRoute, names: Sequence[str], has_methods: bool) -> str:
    index = route["route"]
    fallback = Phrase(N_("route {number}"), number=number(index)) if index else Phrase(N_("main route"))
    name = names[index] if index < len(names) else fallback
    if route["method"]:
        return Phrase(N_("{method} {route}"), method=route["method"], route=name)
    return Phrase(N_("{route} (other requests)"), route=name) if has_methods else name


def _build_table(tests: Sequence[StressTest], row: StressRow) -> Table:
    columns = [Column("route.late_ms", Phrase(N_("Late after")), "ms"), *(Column(test.key, test.title, "share", -1) for test in tests)]
    lines = []
    for results in zip(*(cell.routes for cell in row.cells), strict=True):
        limit = Cell(results[0].late_ms, duration(results[0].late_ms))
        lines.append(Row(results[0].title, (limit, *map(_convert_result, results))))
    title = Phrase(N_("Failed or late by route and method: {name}"), name=row.title)
    return Table("routes" if row.is_own else "routes_recommended", title, tuple(columns), tuple(lines), Phrase(N_("Route")), Phrase(NOTE))


def _convert_result(result: RouteResult) -> Cell:
    value = result.values[FAILED_OR_LATE]
    return Cell(value.value, value.text, severity=SEVERITIES.get(result.state))
