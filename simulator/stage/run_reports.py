"""The reports of the runs on a stage, from what a viewer may see of them."""

from collections.abc import Sequence

from simulator.engine.action import Action
from simulator.reports.comparison import comparison_report
from simulator.reports.lanes import Lanes
from simulator.reports.model import Report
from simulator.reports.result import Result
from simulator.reports.run import corrected_sentences, has_episode, run_report
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.stored_documents import parse_stored
from simulator.stage.data import RunData
from simulator.stage.json_types import RunJson, StageSummary
from simulator.stage.lane_titles import lane_title

TIMELINE = "timeline"
"""The key under which a stored summary has its timeline. Earlier releases stored none."""


def result_of(run: RunData, summary: StageSummary | None) -> Result | None:
    """summary: that of `run`, translated and redacted. None if the run has not ended, or its scenario can no longer be read."""
    if not (summary and run.summary and "events" in summary):
        return None
    try:
        document = parse_stored(dict(run.document))
    except Mistake:
        return None
    journal = [Action(**action) for action in run.journal]  # type: ignore[arg-type]
    stopped_ns = None if run.state == "done" else run.progress_ns
    return Result(document, summary, run.summary.get("timeline"), journal, summary.get("warnings", []), stopped_ns)


def corrections(run: RunData) -> dict[str, str]:
    """See run.corrected_sentences. Most runs need none, and their scenario is then not parsed."""
    summary = run.summary or {}
    may_need_some = "recording" in summary or summary.get("stable") is False or has_episode(summary, summary.get("timeline"))
    result = result_of(run, summary) if may_need_some else None
    return corrected_sentences(result) if result else {}


def lanes_of(runs: Sequence[RunData], shown: Sequence[RunJson]) -> Lanes | None:
    """shown: the RUN of each. None unless all have a result."""
    results = [result_of(run, seen["summary"]) for run, seen in zip(runs, shown, strict=True)]
    ended = [result for result in results if result]
    if len(ended) < len(runs):
        return None
    return Lanes([lane_title(seen["lane_title"], seen["config"]) for seen in shown], ended)


def report_of(runs: Sequence[RunData], shown: Sequence[RunJson]) -> Report | None:
    """The report of one run, or of the lanes of a comparison."""
    if not (lanes := lanes_of(runs, shown)):
        return None
    return comparison_report(lanes) if runs[1:] else run_report(lanes.results[0])
