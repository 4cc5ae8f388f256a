"""The colours of a stress test's rows on its page."""

from simulator.rendering.series_colours import series_colours
from simulator.studies.stress.verdict.model import StressResult


def choose_colours(result: StressResult) -> dict[str, str]:
    """A CSS variable by the key of each strategy's row. Reordering the rows must not change their colours."""
    rows = sorted((row for row in result.rows if row.strategy), key=lambda row: (not row.is_own, row.is_folded, row.key))
    shown = [row for row in rows if not row.is_folded]
    colours = series_colours([row.strategy for row in shown]) + series_colours([row.strategy for row in rows])[len(shown) :]
    return {row.key: colour for row, colour in zip(rows, colours, strict=True)}
