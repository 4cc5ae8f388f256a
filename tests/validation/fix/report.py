"""The section of docs/validation.md about fixes. It is written from the stored predictions and runs, without the search."""

from collections.abc import Mapping, Sequence
from statistics import fmean, median
from string import Template

from tests.validation.applications.report import HEADING as NEXT_HEADING
from tests.validation.fix.cases import FIRST_SET, SECOND_SET, SETUPS
from tests.validation.fix.criteria import WANTED_IMPROVED, Cell, Score
from tests.validation.fix.definition import Setup
from tests.validation.fix.store import FIRST, LATEST, Prediction, Series
from tests.validation.measure import LATE_MS, REPEATS
from tests.validation.services.report import TEMPLATE

HEADING = "## Fixes on real proxies\n"
COLUMNS = ("Case", "Changes", "Predicted", "Real", "Better, of the tests that should now pass", "Improves", "Regressions")
NO_RESULT = "The setups have not been measured yet."


def write_section(first: Series = FIRST, latest: Series = LATEST) -> str:
    return Template(cut_section(TEMPLATE.read_text(encoding="utf-8"))).substitute(
        fix_first_set=_format_set(first, latest, FIRST_SET),
        fix_second_set=_format_set(first, latest, SECOND_SET),
        fix_setups="\n".join(map(_format_setup, SETUPS.values())),
    )


def _format_set(first: Series, latest: Series, setups: Mapping[str, Setup]) -> str:
    parts = [NO_RESULT]
    if is_finished(first, setups):
        scores = {name: first.score()[name] for name in setups}
        parts = [f"**First result:** {format_verdict(scores)}", *_format_series(first, scores)]
        if later := {name: latest.score()[name] for name in setups if name in latest.list_finished()}:
            lead = f"**Later result,** after the search had seen these setups: {format_verdict(scores | later)} These were measured again:"
            parts += [lead, *_format_series(latest, later)]
    return "\n\n".join(parts)


def is_finished(series: Series, setups: Mapping[str, Setup] = SETUPS) -> bool:
    return set(series.list_finished()) >= set(setups)


def cut_section(page: str) -> str:
    """From the page or its template."""
    return page[page.index(HEADING) : page.index(NEXT_HEADING)]


def format_verdict(scores: Mapping[str, Score]) -> str:
    improved = sum(score.improves_as_predicted for score in scores.values())
    harmed = sum(bool(score.unnamed_regressions) for score in scores.values())
    target = "The target is met." if improved >= WANTED_IMPROVED and not harmed else "**The target is not met.**"
    regressions = f"{harmed or 'none'} {'have' if harmed > 1 else 'has'} a regression that was not named"
    return f"{improved} of {len(scores)} improve as predicted, and {regressions}. {target}"


def _format_series(series: Series, scores: Mapping[str, Score]) -> list[str]:
    predictions = series.load_predictions()
    rows = [_format_result(name, predictions[name], score) for name, score in scores.items()]
    table = "\n".join([_format_row(*COLUMNS), "|---" * len(COLUMNS) + "|", *rows])
    runs = [run for name, run in series.load_runs().items() if name.partition("/")[0] in scores]
    if not runs:
        return [table]
    late_ms = [run["late_ms"] for run in runs]
    return [
        table,
        "Shares are in percent, before → after; Predicted and Real are the means of the tests.\n"
        f"In the {len(runs)} runs, the client's p99 lateness had a median of {median(late_ms):.0f} ms and a maximum of "
        f"{max(late_ms):.0f} ms.\nA run above {LATE_MS} ms is repeated, up to {REPEATS} times: "
        f"{sum(run['repeated'] for run in runs)} were repeated, and {sum(late > LATE_MS for late in late_ms)} were kept.",
    ]


def _format_result(name: str, prediction: Prediction, score: Score) -> str:
    if "failure" in prediction:
        return _format_row(name, prediction["failure"], "–", "–", "–", "**no**", "–")
    tests = score.tests
    return _format_row(
        name,
        "; ".join(prediction["changes"]),
        _format_shares([cell.before.predicted for cell in tests], [cell.after.predicted for cell in tests]),
        _format_shares([cell.before.real[0] for cell in tests], [cell.after.real[0] for cell in tests]),
        f"{len(score.real_cures)} of {len(score.predicted_cures)}",
        "yes" if score.improves_as_predicted else "**no**",
        "; ".join(_format_regression(cell) for cell in score.cells if cell.looks_worse or cell.is_named) or "none",
    )


def _format_regression(cell: Cell) -> str:
    text = f"`{cell.key}` {_format_shares(cell.before.real, cell.after.real)}"
    if cell.is_unnamed_regression:
        return f"**{text}, not named**"
    return f"{text}, {'named' if cell.is_named else 'within the noise'}"


def _format_shares(before: Sequence[float], after: Sequence[float]) -> str:
    return f"{100 * fmean(before):.1f} → {100 * fmean(after):.1f}"


def _format_setup(setup: Setup) -> str:
    traffic = setup.traffic
    load = f"{traffic.rate_per_s:g}/s of {1000 * traffic.mean_work_s:.0f} ms, {100 * setup.load:.0f} %"
    given = "log" if setup.has_log else "scenario"
    return _format_row(setup.name, setup.summary, len(setup.servers), load, f"{100 * traffic.post_share:.0f} %", given, setup.slo or "–")


def _format_row(*cells: object) -> str:
    """A cell may quote an error message."""
    return "| " + " | ".join(" ".join(str(cell).split()).replace("|", "\\|") for cell in cells) + " |"
