"""The reports of the runs on a stage, from what a viewer may see of them."""

from collections.abc import Mapping, Sequence
from typing import cast

from simulator.engine.action import Action
from simulator.engine.metrics.timeline import Timeline
from simulator.reports.comparison import comparison_report
from simulator.reports.lanes import Lanes
from simulator.reports.model import Report
from simulator.reports.result import Result
from simulator.reports.run import corrected_sentences, has_episode, run_report
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.stored_documents import parse_stored
from simulator.stage.data import JsonObject, RunData

TIMELINE = "timeline"
"""The key under which a stored summary has its timeline. Earlier releases stored none."""


def result_of(run: RunData, summary: Mapping[str, object] | None) -> Result | None:
    """summary: that of `run`, translated and redacted. None if the run has not ended, or its scenario can no longer be read."""
    if not (summary and run.summary and "events" in summary):
        return None
    try:
        document = parse_stored(run.document)
    except Mistake:
        return None
    journal = [Action(**action) for action in run.journal]  # type: ignore[arg-type]
    timeline, warnings = cast(Timeline | None, run.summary.get(TIMELINE)), cast(list[str], summary.get("warnings", []))
    return Result(document, summary, timeline, journal, warnings, None if run.state == "done" else run.progress_ns)


def corrections(run: RunData) -> dict[str, str]:
    """See run.corrected_sentences. Most runs need none, and their scenario is then not parsed."""
    summary = run.summary or {}
    may_need_some = "recording" in summary or has_episode(summary, cast(Timeline | None, summary.get(TIMELINE)))
    result = result_of(run, summary) if may_need_some else None
    return corrected_sentences(result) if result else {}


def lanes_of(runs: Sequence[RunData], shown: Sequence[JsonObject]) -> Lanes | None:
    """shown: the RUN of each. None unless all have a result."""
    results = [result_of(run, cast(JsonObject | None, seen["summary"])) for run, seen in zip(runs, shown, strict=True)]
    return (
        Lanes([str(seen.get("lane_label", seen["lane_title"])) for seen in shown], cast(list[Result], results))
        if None not in results
        else None
    )


def report_of(runs: Sequence[RunData], shown: Sequence[JsonObject]) -> Report | None:
    """The report of one run, or of the lanes of a comparison."""
    if not (lanes := lanes_of(runs, shown)):
        return None
    return comparison_report(lanes) if runs[1:] else run_report(lanes.results[0])
