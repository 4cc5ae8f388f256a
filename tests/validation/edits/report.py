"""Shows the recorded results, and writes their section of docs/validation.md. No comparison and no proxy runs here."""

from collections.abc import Mapping
from statistics import median
from string import Template

from tests.validation.edits.cases import EDITS, Edit, Version
from tests.validation.edits.criteria import BORDERLINE_REPEATS
from tests.validation.edits.measure import load_rises
from tests.validation.edits.predict import CRASHED, FIRST, INVALID_INPUT, LATEST, Prediction, load_round
from tests.validation.edits.scoring import list_labelled_harmful, list_measured_harmful, names_a_line, score
from tests.validation.patches import store
from tests.validation.patches.cases import REPEATS
from tests.validation.patches.measure import MAX_LAG_MS
from tests.validation.patches.report import HEADING as NEXT_HEADING
from tests.validation.patches.report import PRODUCTS, format_row
from tests.validation.services.report import PAGE, TEMPLATE

HEADING = "## Verdicts on edits\n"


def publish() -> None:
    """Rewrites only its own section."""
    page = PAGE.read_text(encoding="utf-8")
    PAGE.write_text(page.replace(cut_section(page), write_section()), encoding="utf-8")
    print(f"Wrote {PAGE}.")


def cut_section(page: str) -> str:
    """From the page or its template."""
    return page[page.index(HEADING) : page.index(NEXT_HEADING)]


def write_section() -> str:
    first, latest = load_round(FIRST), load_round(LATEST)
    rounds = {
        "First, held out": first.with_log,
        "First, without a log": first.without_log,
        "Latest, tuned": latest.with_log,
        "Latest, without a log": latest.without_log,
    }
    versions = {version for edit in EDITS.values() for version in edit.versions}
    runs = [run for version in versions for run in store.load(version.runs_file).runs.values()]
    lags_ms = [run["lag_ms"] for run in runs]
    return Template(cut_section(TEMPLATE.read_text(encoding="utf-8"))).substitute(
        edit_scores="\n".join(format_score(title, predictions) for title, predictions in rounds.items()),
        edit_first_commit=first.commit,
        edit_labels=_compare_labels(),
        edit_rows="\n".join(_format_edit(edit, first.with_log[name], latest.with_log[name]) for name, edit in EDITS.items()),
        edit_bases="\n".join(_format_base(Version(name)) for name in sorted({version.base for version in versions})),
        edit_repeats=REPEATS,
        edit_borderline_repeats=BORDERLINE_REPEATS,
        edit_runs=len(runs),
        edit_lag_median=f"{median(lags_ms):.0f}",
        edit_lag_limit=MAX_LAG_MS,
        edit_discarded=sum(run["discarded"] for run in runs),
    )


def format_score(title: str, predictions: Mapping[str, Prediction]) -> str:
    found = score(predictions, list_measured_harmful())
    return format_row(
        title,
        f"{len(found.hits)} of {len(found.harmful)}",
        f"{len(found.false_alarms)} of {len(EDITS) - len(found.harmful)}",
        "yes" if found.meets_target else "**no**",
        f"{sum(names_a_line(name, predictions[name]) for name in found.hits)} of {len(found.hits)}",
    )


def format_details(edit: Edit) -> str:
    """Every case in which a share moved, for a terminal."""
    lines = [f"{edit.base}/{edit.name}, labelled {'harmful' if edit.is_harmful else 'harmless'}: {edit.intent}"]
    for rise in load_rises(edit):
        if rise.points:
            shares = f"{rise.before:5.1f} → {rise.after:5.1f} % (noise {rise.noise:.1f})"
            lines.append(f"  {rise.case:12}{rise.measure:9}{shares}{' HARM' * rise.is_harm}")
    return "\n".join(lines)


def _compare_labels() -> str:
    if disputed := sorted(set(list_labelled_harmful()) ^ set(list_measured_harmful())):
        return f"The real runs contradict the author's labels of {', '.join(disputed)}; the scores follow the runs."
    return f"The real runs confirm all {len(EDITS)} of the author's labels, so the scores are the same against both."


def _format_edit(edit: Edit, first: Prediction, latest: Prediction) -> str:
    harms = [rise for rise in load_rises(edit) if rise.is_harm]
    worst = min(harms, key=lambda rise: rise.measure != "requests", default=None)
    real = f"`{worst.case}` {worst.before:.1f} → {worst.after:.1f}" if worst else "none"
    verdicts = (_format_verdict(prediction, bool(harms)) for prediction in (first, latest))
    return format_row(f"{edit.base}/{edit.name}", real, *verdicts)


def _format_verdict(prediction: Prediction, is_harmful: bool) -> str:
    if prediction.is_flagged:
        text = "flagged"
    elif prediction.headline.startswith(CRASHED):
        text = "crashed"
    elif prediction.exit_code == INVALID_INPUT:
        text = "refused"
    else:
        text = "not flagged"
    return text if prediction.is_flagged == is_harmful else f"**{text}**"


def _format_base(base: Version) -> str:
    setup = base.read_setup()
    versions = sorted({run["version"] for run in store.load(base.runs_file).runs.values()})
    return format_row(setup.name, " ".join([PRODUCTS[setup.proxy], *versions]), setup.summary, setup.workers, f"{setup.rate_per_s:g}")
