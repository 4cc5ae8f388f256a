"""Repeats of a stored run or comparison: the copies from which they start, and their report as a viewer may see it."""

from collections.abc import Mapping, Sequence
from typing import cast

from simulator.engine.words import N_
from simulator.rendering.told import ADVICE
from simulator.reports.language import ENGLISH, override
from simulator.runs import Mistake
from simulator.runs.access import Who, needs_create
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Comparison, Experiment, Run, State
from simulator.runs.privacy.proxy_names import show_to
from simulator.runs.privacy.redaction import redact, redacted_document, redacted_run
from simulator.runs.runs import timelines
from simulator.runs.studies.admission import check_runnable
from simulator.runs.studies.creation import create_task_study
from simulator.runs.studies.sources import Source
from simulator.runs.studies.viewing import open_study
from simulator.scenarios.document import parse
from simulator.scenarios.program_replay import refuse_program
from simulator.scenarios.proxy_names import drop_names
from simulator.stage.lane_titles import lane_title
from simulator.stage.run_json import CHANGE
from simulator.studies.repeats.request import Advice, CopiedSummary, Lane, RepeatsRequest
from simulator.studies.repeats.study import RepeatsStudy

UNUSED = (ADVICE, CHANGE, "servers", "flags", "output")
"""Parts of a summary that can be large, and on which no verdict depends."""


def create_repeats(original: Run | Comparison, who: Who) -> Experiment:
    """A new study that repeats a run or comparison with other seeds, queued."""
    needs_create(who)
    runs = list(original.runs.order_by("lane")) if isinstance(original, Comparison) else [original]
    lanes = [_copy(run, who) for run in runs]
    if lanes[1:]:
        web_jobs.call(_check_lanes, lanes[1:], who)  # the first is the study's own scenario
    request = RepeatsRequest(source=str(original.pk), lanes=lanes, seed=runs[0].seed)
    return create_task_study(RepeatsStudy, Source(redacted_document(runs[0], who), original.scenario), request, who)


def show_report(row: Experiment, who: Who) -> dict[str, object] | None:
    """The report as `who` may see it; None until all seeds are done."""
    if row.state != State.DONE:
        return None
    stored, results = open_study(RepeatsStudy, show_to(row, who))
    lanes: list[Lane] = [{**lane, "title": _translate_title(lane)} for lane in stored.plan["lanes"]]
    study = RepeatsStudy(stored.document, {**stored.plan, "lanes": lanes})
    return redact(study.conclude(results, lambda text: redact(text, row, who)).document(), row, who)


def _copy(run: Run, who: Who) -> Lane:
    """What `who` may see of a run. Raises Mistake if it cannot be repeated."""
    refuse_program(parse(run.document))
    if run.state != State.DONE:
        raise Mistake("run", N_("Only a run that has reached its end can be repeated."), status=409)
    timelines.complete(run)
    seen = redacted_run(run, who)
    summary = cast(CopiedSummary, {name: value for name, value in seen.summary.items() if name not in UNUSED})
    if advice := _select_withheld(seen.summary.get(ADVICE, {})):
        summary["advice"] = advice
    lane = Lane(title=redact(run.lane_title, run, who), document=drop_names(seen.document), journal=run.journal, summary=summary)
    with override(ENGLISH):  # the headlines of the seeds quote it
        return {**lane, "title": _translate_title(lane)}


def _select_withheld(advice: Mapping[str, Advice]) -> dict[str, Advice]:
    """A prediction that is withheld is the only advice on which a verdict depends."""
    predictions = {language: parts.get("prediction") for language, parts in advice.items()}
    return {language: Advice(prediction=found) for language, found in predictions.items() if found and found.get("withheld")}


def _translate_title(lane: Lane) -> str:
    return lane_title(lane["title"], cast(Mapping[str, object], lane["document"]["config"]))


def _check_lanes(lanes: Sequence[Lane], who: Who) -> None:
    for lane in lanes:
        check_runnable(parse(lane["document"]), who)
