"""The report that `import` prints: the components, what was guessed, the limits and calibration of traces, and the import report."""

import re
import shlex
from collections.abc import Iterator
from pathlib import Path

from simulator.importers.diagram.common import ImportedScenario, rounded
from simulator.importers.report.rows import rows_of
from simulator.python_api.tables import printable
from simulator.scenarios.document import parse
from simulator.scenarios.trace_calibration import TraceCalibration
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.options.assumptions import get_assumed
from simulator.systems.architecture.options.diagram import Drawn
from simulator.systems.architecture.options.limit_origins import LimitOrigin, limit_origins
from simulator.systems.architecture.options.wiring import calls, programs, routes_of
from simulator.terminal.import_rows import write_import_report
from simulator.terminal.page import Page
from simulator.terminal.screen import Screen

_KINDS = {"store": "database", "balancer": "load balancer"}
_GUESSES = {
    "endpoints": "times and calls",
    "work": "times",
    "read": "times",
    "write": "times",
    "arrivals": "rate",
    "hit_share": "hit rate",
    "call_mb": "memory per call",
    "at_once": "concurrency",
    "speed": "CPU time",
}
_SENTENCE_END = re.compile(r"(?<=\.) (?=[A-Z])")


def report(document: ImportedScenario, output: Path | None, screen: Screen | None = None) -> str:
    """The report on a scenario that was written to `output`."""
    config = Config.model_validate(document["config"])
    rows = [("component", "kind", "size", "guessed", "calls"), *map(_row, config.parts)]
    notes = [f"- {sentence}" for sentence in _SENTENCE_END.split(document["text"]["en"])]
    sections = [[document["title"]["en"]], list(_table(rows)), notes]
    parsed, page = parse(dict(document)), Page(screen or Screen())
    if parsed.calibration:
        sections += filter(None, [_limits(config), _calibration(parsed.calibration)])
    write_import_report(page, rows_of(parsed.import_report or (), str))
    ending = "\n".join(map(printable, _next_steps(output))) if output else ""
    return "\n\n".join(filter(None, [*("\n".join(map(printable, lines)) for lines in sections), page.render().strip("\n"), ending]))


def _next_steps(output: Path) -> Iterator[str]:
    name = shlex.quote(str(output))
    yield f"Wrote {output}. Run it with: distviz simulate {name}"
    yield f"For its highest load and other what-if questions: distviz ask {name}"


def _limits(config: Config) -> list[str]:
    """A row for each component that has a limit."""
    cells: dict[str, dict[str, list[str]]] = {part.name: {"threads": [], "cores": [], "pool_size": []} for part in config.parts}
    for limit in limit_origins(config):
        text = describe_limit(limit)
        cells[limit["name"]][limit["option"]].append(f"{limit['target']}: {text}" if limit["target"] else text)
    rows = [(name, *map("; ".join, row.values())) for name, row in cells.items() if any(row.values())]
    return list(_table([("limits per instance", "threads", "cores", "connection pools"), *rows])) if rows else []


def describe_limit(limit: LimitOrigin) -> str:
    """Its value and origin."""
    if processes := limit.get("processes"):
        return f"{limit['value'] // processes:,}, given, in each of {processes:,} processes"
    if instances := limit.get("instances"):
        return f"{limit['value']:,} of the {limit['value'] * instances:,} given"
    return f"unknown, at least {limit['value']:,}" if limit["origin"] == "unknown" else f"{limit['value']:,}, {limit['origin']}"


def _calibration(calibration: TraceCalibration) -> list[str]:
    def milliseconds(value: float | None) -> str:
        return "-" if value is None else f"{rounded(value, 3):,.10g} ms"

    rows = [
        ("endpoint", "requests", "p50 measured", "p50 simulated", "p99 measured", "p99 simulated", "verdict"),
        *(
            (
                entry.name,
                f"{entry.requests:,}",
                *map(milliseconds, (entry.measured.p50_ms, entry.simulated.p50_ms, entry.measured.p99_ms, entry.simulated.p99_ms)),
                entry.verdict,
            )
            for entry in calibration.entries
        ),
    ]
    verdict, sentence = calibration.judged()
    return [f"calibration: {verdict}. {sentence}", *_table(rows)]


def _row(component: Drawn) -> tuple[str, ...]:
    uncounted = ["instances"] if get_assumed(component) in ("instances", "component") and hasattr(component, "instances") else []
    guessed = ", ".join(dict.fromkeys(_GUESSES.get(option, option) for option in (*uncounted, *component.guessed)))
    callees = ", ".join(dict.fromkeys(_callees(component)))
    return component.name, _KINDS.get(component.kind, component.kind), _size(component), guessed, callees


def _size(component: Drawn) -> str:
    if component.kind == "clients":
        return f"{component.arrivals.rate_per_s:g} requests/s" if component.arrivals.law == "poisson" else ""
    if component.kind == "queue" or component.kind == "function":
        return ""
    return f"{component.instances} x {component.cores * (component.speed if component.kind == 'service' else 1):g} CPU"


def _callees(component: Drawn) -> Iterator[str]:
    if component.kind == "clients":
        yield from (request.part for request in component.asks)
    routes = routes_of(component)
    for route in routes:
        total = sum(other.weight for other in routes if other.path == route.path)
        details = [route.path] * bool(route.path) + [f"{100 * route.weight / total:.3g} %"] * (route.weight < total)
        yield f"{route.target} ({', '.join(details)})" if details else route.target
    for _endpoint, _path, steps in programs(component):
        for call in calls(steps):
            yield from filter(None, (getattr(call, "cache", ""), call.part))


def _table(rows: list[tuple[str, ...]]) -> Iterator[str]:
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    for row in rows:
        yield "  ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip()
