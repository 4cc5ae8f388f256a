"""Simulates each case as a user would, from its configuration and its requests, and sets each route's failures against the real ones."""

from collections.abc import Mapping, Sequence
from statistics import median

from simulator.scenarios import play
from tests.validation.compare import SEEDS, Figure, replay_inputs
from tests.validation.routes import store
from tests.validation.routes.cases import CASES, TIMEOUTS_S, RoutedSetup

_ANY_PORT = 8000


def count_failures(case: RoutedSetup, pairs: Sequence[str] = ()) -> dict[str, Figure]:
    """By path. `pairs` are as for --set."""
    measurements = {name: measured | {"port": _ANY_PORT} for name, measured in store.load().items()}
    inputs = replay_inputs(case, measurements, pairs)
    document = inputs.document
    paths = [document.proxy.names.routes[request_class.route].removesuffix("*") for request_class in document.options.classes]
    summaries = [play.simulate(document, seed, (), inputs.recordings) for seed in range(1, SEEDS + 1)]

    def compare(path: str) -> Figure:
        failed = (sum(row["failed"] for row, own in zip(summary["classes"], paths, strict=True) if own == path) for summary in summaries)
        return Figure(tuple(run["failed_by_path"].get(path, 0) for run in measurements[case.name]["runs"]), median(failed))

    return {path: compare(path) for path in TIMEOUTS_S}


def format_row(case: RoutedSetup, failures: Mapping[str, Figure]) -> str:
    cells = (_format_cell(figure) for figure in failures.values())
    return f"| {case.name} | {case.description} | {' | '.join(cells)} |"


def format_rows() -> str:
    """The body of the table in docs/validation.md."""
    return "\n".join(format_row(case, count_failures(case)) for case in CASES.values())


def _format_cell(figure: Figure) -> str:
    text = f"{figure.real:,.0f} / {figure.simulated:,.0f}"
    return text if figure.matches else f"**{text}**"
