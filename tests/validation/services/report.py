"""Writes the section of docs/validation.md about what-if answers from traces, which is the page's last."""

import json
import math
from collections.abc import Sequence
from dataclasses import asdict
from pathlib import Path
from string import Template

from tests.validation.services import store
from tests.validation.services.cases import System
from tests.validation.services.figures import RECOVERS, Figures
from tests.validation.services.rig.run import LATE_MS
from tests.validation.services.scoring import TOLERANCE, Comparison, Result, Score, evaluate, repeatable_p99s
from tests.validation.services.systems import SYSTEMS

PAGE = Path(__file__).resolve().parents[3] / "docs" / "validation.md"
TEMPLATE = Path(__file__).resolve().parents[1] / "template.md"
HEADING = "## What-if answers from traces\n"
SCORE_COLUMNS = ("System", "Within 15 %", "Highest load, /s", "Bottleneck", "Too optimistic", "Of those, confident")
CASE_COLUMNS = ("Case", "p50, ms", "p99, ms", "Goodput, /s", "Errors, %", "Verdict")
FORMATS = {"p50_ms": ",.0f", "p99_ms": ",.0f", "goodput_per_s": ".1f", "errors": ".0%"}


def measured_systems() -> list[System]:
    return [system for system in SYSTEMS.values() if store.is_measured(system)]


def evaluate_all() -> list[Result]:
    return [evaluate(system) for system in measured_systems()]


def write(results: Sequence[Result]) -> None:
    """Leaves the rest of the page as it is."""
    before = PAGE.read_text(encoding="utf-8").partition(HEADING)[0]
    PAGE.write_text(before + section(results), encoding="utf-8")


def section(results: Sequence[Result], folder: Path = store.FOLDER) -> str:
    known = [result for result in results if not result.system.held_out]
    held_out = [result for result in results if result.system.held_out]
    scores, repeatable = [result.score for result in known], repeatable_p99s(results)
    text = Template(HEADING + TEMPLATE.read_text(encoding="utf-8").partition(HEADING)[2])
    return text.substitute(
        service_scores="\n\n".join([score_table(known), *(_held_out(result, folder) for result in held_out)]),
        service_share=_share(sum(score.hits for score in scores), sum(score.predictions for score in scores)),
        service_repeatable=_share(sum(repeatable), len(repeatable)),
        service_late_limit=LATE_MS,
        service_cases="\n\n".join(map(system_section, results)),
    )


def first_result_file(system: System, folder: Path = store.FOLDER) -> Path:
    return folder / f"{system.name}-first-result.json"


def keep_first_result(result: Result, folder: Path = store.FOLDER) -> None:
    """Raises FileExistsError rather than replace one."""
    with first_result_file(result.system, folder).open("x", encoding="utf-8") as file:
        print(json.dumps(asdict(result.score), indent=1), file=file)


def score_table(results: Sequence[Result]) -> str:
    return format_table(SCORE_COLUMNS, [_score_cells(f"`{result.system.name}`", result.score) for result in results])


def system_section(result: Result) -> str:
    system, real = result.system, result.system.bottleneck
    limit = f"the connection pool of `{real.caller}` for `{real.component}`" if real.caller else f"the CPU of `{real.component}`"
    return (
        f"### {system.name}\n\n{system.description}\n"
        f"It was traced at {system.rate_per_s:g} requests/s, and its SLO is p99 ≤ {system.slo_ms:,} ms. "
        f"The bottleneck is {limit}, as “{system.case(real.confirmed_by).title}” confirms.\n\n"
        f"{format_table(CASE_COLUMNS, [format_case(comparison) for comparison in result.comparisons])}"
    )


def format_case(comparison: Comparison) -> list[str]:
    real, predicted = comparison.real, comparison.predicted
    verdicts = " or ".join(dict.fromkeys(map(_verdict, real.runs))).replace(f" s or {RECOVERS} in ", " or ")
    note = ", with a note" if comparison.is_too_optimistic and predicted.is_qualified else ""
    verdict = verdicts if verdicts == _verdict(predicted.figures) else f"{verdicts} / {_verdict(predicted.figures)}{note}"
    return [real.case.title, *(_figure(comparison, name) for name in FORMATS), bold_unless(comparison.matches("verdict"), verdict)]


def _held_out(result: Result, folder: Path) -> str:
    file, rows = first_result_file(result.system, folder), [_score_cells(f"`{result.system.name}`, tuned", result.score)]
    if file.exists():
        rows.insert(0, _score_cells(f"`{result.system.name}`, held out", Score(**json.loads(file.read_text(encoding="utf-8")))))
    introduction = f"`{result.system.name}` has two rows: from an importer that had not seen it, and from today's."
    return f"{introduction}\n\n{format_table(SCORE_COLUMNS, rows)}"


def _score_cells(name: str, score: Score) -> list[str]:
    load = f"{score.real_per_s:.0f} / {score.predicted_per_s:.0f} / {format_error(score.real_per_s, score.predicted_per_s)}"
    return [
        name,
        _share(score.hits, score.predictions),
        bold_unless(score.load_matches, load),
        bold_unless(score.bottleneck_matches, score.bottleneck),
        f"{score.too_optimistic} of {score.verdicts}",
        bold_unless(not score.confident, str(score.confident)),
    ]


def _figure(comparison: Comparison, name: str) -> str:
    """The range of the real runs is shown where only that makes the prediction a hit."""
    real, predicted = getattr(comparison.real.pooled, name), getattr(comparison.predicted.figures, name)
    if real is None:
        return ""
    runs, matches = sorted(getattr(run, name) for run in comparison.real.runs), comparison.matches(name)
    texts = [
        "unstable" if math.isinf(value) else format(value, FORMATS[name]).rstrip("%") for value in (real, predicted, runs[0], runs[-1])
    ]
    by_range = matches and abs(predicted - real) > TOLERANCE * real and runs[0] <= predicted <= runs[-1] and texts[2] != texts[3]
    spread = f" ({texts[2]} to {texts[3]})" if by_range else ""
    error = f" / {format_error(real, predicted)}" if name.endswith("_ms") and math.isfinite(predicted) else ""
    return bold_unless(matches, f"{texts[0]}{spread} / {texts[1]}{error}")


def _verdict(figures: Figures) -> str:
    return f"{RECOVERS} in {figures.recovery_s:.0f} s" if figures.verdict == RECOVERS else figures.verdict


def format_error(real: float, predicted: float) -> str:
    percent = round(100 * (predicted / real - 1))
    return f"{percent:+,} %" if percent else "0 %"


def _share(hits: int, count: int) -> str:
    return f"{hits} of {count} ({100 * hits // max(1, count)} %)"


def bold_unless(matches: bool, text: str) -> str:
    return text if matches else f"**{text}**"


def format_table(columns: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    header, *body = (f"| {' | '.join(cells)} |" for cells in (columns, *rows))
    return "\n".join([header, "|" + "---|" * len(columns), *body])
