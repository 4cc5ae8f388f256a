"""Shows the recorded results, and writes their section of docs/validation.md. No search and no proxy runs here."""

from collections.abc import Mapping
from statistics import median
from string import Template

from tests.validation.applications.report import HEADING as NEXT_HEADING
from tests.validation.patches import store
from tests.validation.patches.cases import REPEATS
from tests.validation.patches.criteria import MEASURES, Change, average_faults, compare, list_harms, meets_criteria
from tests.validation.patches.measure import MAX_LAG_MS
from tests.validation.patches.setups import FOLDER, Setup, read_setup, read_setups
from tests.validation.patches.store import Result
from tests.validation.services.report import PAGE, TEMPLATE

HEADING = "## Default patches under ordinary traffic\n"
PRODUCTS = {"nginx": "NGINX", "haproxy": "HAProxy", "caddy": "Caddy", "traefik": "Traefik"}
NO_RESULT = "These setups have not been measured with a patch yet."
CHANGE = "Change: "


def publish() -> None:
    """Rewrites only its own section."""
    page = PAGE.read_text(encoding="utf-8")
    PAGE.write_text(page.replace(cut_section(page), write_section()), encoding="utf-8")
    print(f"Wrote {PAGE}.")


def cut_section(page: str) -> str:
    """From the page or its template."""
    return page[page.index(HEADING) : page.index(NEXT_HEADING)]


def write_section() -> str:
    setups = read_setups()
    series = [store.load(store.locate(setup, name)) for setup in setups for name in Result._fields]
    runs = [run for found in series if found for run in found.runs.values()]
    lags_ms = [run["lag_ms"] for run in runs] or [0]
    return Template(cut_section(TEMPLATE.read_text(encoding="utf-8"))).substitute(
        patch_held_out=_format_results({setup.name: store.load_first(setup) for setup in setups if setup.held_out}),
        patch_tuned=_format_results({setup.name: store.load_latest(setup) for setup in setups}),
        patch_harmful="\n".join(
            format_row(name, _format_changes(result), _format_harms(result)) for name, result in load_harmful().items()
        ),
        patch_setups="\n".join(map(_format_setup, setups)),
        patch_repeats=REPEATS,
        patch_runs=len(runs),
        patch_lag_median=f"{median(lags_ms):.0f}",
        patch_lag_most=f"{max(lags_ms):.0f}",
        patch_lag_limit=MAX_LAG_MS,
        patch_discarded=sum(run["discarded"] for run in runs),
    )


def load_harmful() -> dict[str, Result]:
    """The patches that are known to do harm, by the name of their setup."""
    files = {file.name.partition(".")[0]: file for file in sorted(FOLDER.glob("harmful/*.patch.json"))}
    return {name: Result(store.load(store.locate(read_setup(name), "before")), store.load(file)) for name, file in files.items()}


def is_met(result: Result) -> bool:
    """A missing or broken patch does not halve anything."""
    return not result.after.failure and meets_criteria(result.before.list_counts(), result.after.list_counts())


def format_details(name: str, result: Result) -> str:
    """Every measure of every case that has been measured, for a terminal."""
    before, after = result.before.list_counts(), result.after.list_counts()
    lines = [f"{name}: {_format_changes(result)}", f"{'before → after (spread)':24}" + "".join(f"{m.title:24}" for m in MEASURES.values())]
    for case in before:
        changes = [compare(before, after if case in after else before, case, measure) for measure in MEASURES]
        lines.append(f"{case:24}" + "".join(f"{_format_cell(change, case in after):24}" for change in changes))
    if result.before.is_complete() and result.after.is_complete():
        lines.append(f"Five faults: {_format_faults(result)}. The criteria are {'met' if is_met(result) else 'NOT met'}.")
    return "\n".join(line.rstrip() for line in lines) + "\n"


def _format_cell(change: Change, is_measured: bool) -> str:
    after = f"{change.after:4.1f}" if is_measured else "   –"
    return f"{change.before:4.1f} → {after} ({change.spread:.1f}){' HARM' * change.is_harm}"


def _format_results(results: Mapping[str, Result | None]) -> str:
    if not any(results.values()):
        return NO_RESULT
    met = sum(is_met(result) for result in results.values() if result)
    rows = [format_row("Setup", "Default patch", "Five faults, %", "Harm", "Met"), "|---" * 5 + "|"]
    for name, result in results.items():
        if result:
            verdict = "yes" if is_met(result) else "**no**"
            rows.append(format_row(name, _format_changes(result), _format_faults(result), _format_harms(result), verdict))
        else:
            rows.append(format_row(name, "Not measured", "–", "–", "–"))
    return "\n".join([f"{met} of {len(results)} meet both criteria.", "", *rows])


def _format_changes(result: Result) -> str:
    changes = (comment.removeprefix(CHANGE) for comment in result.after.comments if comment.startswith(CHANGE))
    return result.after.failure or "; ".join(changes)


def _format_faults(result: Result) -> str:
    before = average_faults(result.before.list_counts())
    return f"{before:.1f}" if result.after.failure else f"{before:.1f} → {average_faults(result.after.list_counts()):.1f}"


def _format_harms(result: Result) -> str:
    harms = list_harms(result.before.list_counts(), result.after.list_counts())
    return "; ".join(f"`{harm.case}` {harm.before:.1f} → {harm.after:.1f} {MEASURES[harm.measure].title}" for harm in harms) or "none"


def _format_setup(setup: Setup) -> str:
    before = store.load(store.locate(setup, "before"))
    versions = sorted({run["version"] for run in before.runs.values()}) if before else []
    product = " ".join([PRODUCTS[setup.proxy], *versions])
    return format_row(setup.name, product, setup.summary, setup.workers, f"{setup.rate_per_s:g}")


def format_row(*cells: object) -> str:
    """A cell may quote an error message."""
    return "| " + " | ".join(str(cell).replace("|", "\\|") for cell in cells) + " |"
