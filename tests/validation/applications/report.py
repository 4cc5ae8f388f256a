"""Writes the section of docs/validation.md about applications that others wrote."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from pathlib import Path
from string import Template

from tests.validation.applications import store
from tests.validation.applications.definitions import APPLICATIONS, Application
from tests.validation.applications.scoring import Prediction, Result, evaluate, find_highest_load, pooled_p99_ms
from tests.validation.services.report import HEADING as NEXT_HEADING
from tests.validation.services.report import PAGE, TEMPLATE, bold_unless, format_error, format_table

HEADING = "## Highest load of ordinary applications\n"
COLUMNS = ("Application", "Real, /s", "Without options", "True workers and cores", "Calibration", "Too optimistic", "Of those, confident")
RUN_COLUMNS = ("Application", "Server", "SLO for p99, ms", "Load, /s: p99 of each round, ms")

Results = Mapping[tuple[str, str], Result]
"""By application and traced load."""


def evaluate_all() -> Results:
    return {(name, load): evaluate(application, load) for name, application in APPLICATIONS.items() for load in store.TRACED_LOADS}


def cut_section(page: str) -> str:
    """From the page or its template."""
    return page[page.index(HEADING) : page.index(NEXT_HEADING)]


def write(results: Results) -> None:
    """Leaves the rest of the page as it is."""
    page = PAGE.read_text(encoding="utf-8")
    PAGE.write_text(page.replace(cut_section(page), format_section(results)), encoding="utf-8")


def format_section(results: Results) -> str:
    tables = {f"application_{load}": format_table(COLUMNS, _list_rows(results, load)) for load in store.TRACED_LOADS}
    runs = format_table(RUN_COLUMNS, [_format_runs(application) for application in APPLICATIONS.values()])
    return Template(cut_section(TEMPLATE.read_text(encoding="utf-8"))).substitute(tables, application_runs=runs)


def first_result_file(name: str) -> Path:
    return store.FOLDER / f"{name}-first-result.json"


def keep_first_result(application: Application) -> None:
    """Raises FileExistsError rather than replace one."""
    results = {load: asdict(evaluate(application, load)) for load in store.TRACED_LOADS}
    with first_result_file(application.name).open("x", encoding="utf-8") as file:
        print(json.dumps(results, indent=1), file=file)


def _load_first_result(name: str, load: str) -> Result:
    stored = json.loads(first_result_file(name).read_text(encoding="utf-8"))[load]
    return Result(Prediction(**stored["plain"]), Prediction(**stored["informed"]))


def _list_rows(results: Results, load: str) -> list[Sequence[str]]:
    """A held-out application has a second row once its result differs from the first."""
    rows = []
    for name, application in APPLICATIONS.items():
        now = results[name, load]
        first = _load_first_result(name, load) if application.held_out else now
        rows.append(format_result(f"`{name}`{', held out' * application.held_out}", application, first))
        rows += [format_result(f"`{name}`, tuned", application, now)] * (now != first)
    return rows


def format_result(title: str, application: Application, result: Result) -> list[str]:
    rounds, plain, informed = store.load_rounds(application.name), result.plain, result.informed
    real = find_highest_load(rounds, application.slo_ms)
    each = [find_highest_load([runs], application.slo_ms) for runs in rounds]
    close = f"{informed.as_drawn:g} / {format_error(real, informed.as_drawn)}"
    confident = plain.confident + informed.confident
    return [
        title,
        f"{real:.0f}{' or more' * (real == rounds[0][-1].rate_per_s)} ({min(each):.0f} to {max(each):.0f})",
        bold_unless(plain.contains(real), _format_range(plain)),
        f"{bold_unless(informed.is_close(real), close)} ({bold_unless(informed.contains(real), _format_range(informed))})",
        " / ".join(dict.fromkeys((plain.calibration, informed.calibration))),
        str(plain.too_optimistic + informed.too_optimistic),
        bold_unless(not confident, str(confident)),
    ]


def _format_range(prediction: Prediction) -> str:
    return f"{prediction.low:,.0f} to {prediction.high:,.0f}"


def _format_runs(application: Application) -> list[str]:
    by_load = zip(*store.load_rounds(application.name), strict=True)
    loads = [f"{runs[0].rate_per_s:.0f}: {', '.join(f'{pooled_p99_ms([run]):.0f}' for run in runs)}" for runs in by_load]
    return [f"`{application.name}`", application.description, str(application.slo_ms), "<br>".join(loads)]
