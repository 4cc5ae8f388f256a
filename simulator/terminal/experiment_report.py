"""The report of `experiment`: the verdict, and one row for each configuration."""

import re
from collections.abc import Sequence

from simulator.python_api.experiment_results import Experiment
from simulator.python_api.experiment_tables import POOLED
from simulator.reports.units import UNKNOWN, number
from simulator.scenarios.mistake import counted
from simulator.terminal.fields import Fields
from simulator.terminal.page import Cell, Page, Styled, Tone
from simulator.terminal.run_report import write_context
from simulator.terminal.run_verdict import Finding

_GOOD_RESULTS = ("sustained", "SLO met", 0)


def write_experiment(page: Page, experiment: Experiment) -> Finding:
    """Write everything about an experiment and return its verdict."""
    summary, overview = Fields(experiment.summary), experiment.overview
    *names, last = [name for name in overview.columns if name != "cell"]
    passed = [result in _GOOD_RESULTS for result in overview[last]]
    verdict = Finding(Tone.GOOD if all(passed) else Tone.WARNING if any(passed) else Tone.BAD, experiment.verdict)
    page.verdict(verdict.tone, verdict.sentence)
    varies_bug = any(axis.text("path") == "faulty" for axis in summary.rows("axes"))
    document = experiment.scenario.document
    write_context(
        page,
        document.model_copy(update={"config": {}}) if varies_bug else document,
        f"{counted(len(overview), 'configuration')} with {counted(summary.count('seeds'), 'seed')} each",
    )
    page.section("Warnings")
    for warning in experiment.warnings:
        page.item(Tone.WARNING, warning)
    axes = len(summary.rows("axes"))
    columns: list[Sequence[Cell]] = [[str(label) for label in overview[name]] for name in names[:axes]]
    columns += [_estimates(overview[name]) for name in names[axes:]]
    columns.append(
        [
            Styled(number(result) if isinstance(result, int) else str(result), "" if good else "red")
            for result, good in zip(overview[last], passed, strict=True)
        ]
    )
    page.section("Configurations")
    page.table([*names, last], list(zip(*columns, strict=True)), "<" * axes + ">" * (len(columns) - axes), keys=axes)
    pooled = "" if "metrics" in summary.raw else f" {POOLED}"
    page.prose(Styled(f"Figures are means over the seeds ± their 95 % confidence intervals.{pooled}", "dim"))
    page.section("Findings")
    for finding in summary.part("answer.sentences").raw.values():  # one for each metric, and they repeat the verdict's beginning
        if new := [sentence for sentence in re.split(r"(?<=\.) ", str(finding)) if sentence not in verdict.sentence]:
            page.item(Tone.NOTE, " ".join(new))
    return verdict


def _estimates(cells: Sequence[object]) -> list[str]:
    """Padded so that the means line up."""
    parts = [(UNKNOWN if cell is None else str(cell)).partition(" ± ") for cell in cells]
    width = max(len(sign + half) for _mean, sign, half in parts)
    return [mean + (sign + half).ljust(width) for mean, sign, half in parts]
