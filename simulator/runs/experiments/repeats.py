"""A run or comparison with other seeds, as an experiment: each seed is a cell with one slot.

The plan holds a copy of each lane with its result, so the original can be deleted.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict, replace
from typing import TypedDict, cast

from pydantic import JsonValue

from simulator.engine.action import Action
from simulator.engine.metrics.timeline import Timeline
from simulator.engine.words import N_
from simulator.rendering.told import ADVICE, in_language, said
from simulator.reports.lanes import Lanes
from simulator.reports.language import ENGLISH, LANGUAGES, get_language, override
from simulator.reports.model import Column
from simulator.reports.result import Prediction, Result
from simulator.runs import Mistake, Phrase
from simulator.runs.access import Who
from simulator.runs.experiments.former_repeats import report_former_repeats
from simulator.runs.models import Experiment, ExperimentCell, Run, State
from simulator.runs.privacy.redaction import redact, redacted_run
from simulator.runs.recordings.storage import inputs_of
from simulator.runs.runs import timelines
from simulator.scenarios import play
from simulator.scenarios.document import MAX_SEED, parse
from simulator.scenarios.program_replay import refuse_program
from simulator.scenarios.summary import RunSummary
from simulator.stage.lane_titles import lane_title
from simulator.stage.run_json import CHANGE
from simulator.studies.repeats.verdict import Repeat, figures_of, repeats_report, verdict

KIND, SEEDS = "repeats", 10
UNUSED = (ADVICE, CHANGE, "servers", "flags", "output")
"""Parts of a summary that can be large, and on which no verdict depends."""
OF_LOG = ("recording", "prediction")
"""Parts of a summary that are about a replayed log, and so hold for every seed."""


class _Advice(TypedDict, total=False):
    """The advice on a run in one language, as far as a verdict depends on it."""

    prediction: Prediction


class _CopiedSummary(RunSummary, total=False):
    """A stored summary without UNUSED."""

    advice: dict[str, _Advice]  # by language; only if the prediction is withheld
    timeline: Timeline  # earlier releases stored none


class Lane(TypedDict):
    """The copy of a run."""

    title: str
    document: dict[str, JsonValue]
    journal: list[dict[str, JsonValue]]
    summary: _CopiedSummary


def copied(run: Run, who: Who) -> Lane:
    """What `who` may see of a run. Raises Mistake if it cannot be repeated."""
    refuse_program(parse(run.document))
    if run.state != State.DONE:
        raise Mistake("run", N_("Only a run that has reached its end can be repeated."), status=409)
    timelines.complete(run)
    seen = redacted_run(run, who)
    summary = cast(_CopiedSummary, {name: value for name, value in seen.summary.items() if name not in UNUSED})
    if advice := _select_withheld(seen.summary.get(ADVICE, {})):
        summary["advice"] = advice
    return Lane(title=redact(run.lane_title, run, who), document=seen.document, journal=run.journal, summary=summary)


def experiment_plan(source: str, lanes: Sequence[Lane], seed: int) -> dict[str, object]:
    """The plan to store. source, seed: the id and the seed of the original."""
    common = {"axes": [], "seeds": SEEDS, "first_seed": (seed + 1) % (MAX_SEED + 1), "warm_up_s": None, "sizing": None}
    return {"kind": KIND, "source": source, "lanes": lanes, **common}


def heading(row: Experiment) -> Phrase:
    """What lists call it."""
    return Phrase(N_("Repeated with {count} seeds"), count=row.plan["seeds"])


def _select_withheld(advice: Mapping[str, _Advice]) -> dict[str, _Advice]:
    """A prediction that is withheld is the only advice on which a verdict depends."""
    predictions = {language: parts.get("prediction") for language, parts in advice.items()}
    return {language: _Advice(prediction=found) for language, found in predictions.items() if found and found.get("withheld")}


def next_tasks(row: Experiment, count: int) -> list[list[int]]:
    """The tasks that follow the first `count`: all seeds at once."""
    return [[(row.plan["first_seed"] + index) % (MAX_SEED + 1)] for index in range(count, row.plan["seeds"])]


def perform(row: Experiment, cell: ExperimentCell, beat: Callable[[], None]) -> dict[str, object]:
    """Run all lanes with the seed of a cell, and return its record."""
    original, seed, results, has_skipped = _original(row), cell.at[0], [], False
    for before in original.results:
        playing = play.prepare(before.document, seed, before.journal, inputs_of(before.document, row))
        playing.skip_refused()
        summary = play.finish(playing, beat) | {name: before.raw[name] for name in OF_LOG if name in before.raw}
        # Without a timeline the original's verdict rests on its totals, so the others must too.
        results.append(replace(before, raw=summary, timeline=before.timeline and playing.timeline()))
        has_skipped |= any(action in before.actions for action, _reason in playing.skipped)
        playing.close()
    lanes, figures = Lanes(original.titles, results), figures_of(original)
    report = verdict(lanes)
    return {
        "seed": seed,
        "events": sum(result.summary["events"] for result in results),
        "outcome": report.outcome,
        "headline": _in_all_languages(report.headline),
        "values": [[figure.value(result) for result in results] for figure in figures],
        "has_skipped": has_skipped,
        # As text, because JSON has no infinity.
        "measures": {measured.column.key: [*map(_as_text, measured.scores.values)] for measured in lanes.contest.measures},
        "original_outcome": verdict(original).outcome,
        "columns": [asdict(figure.column) | {"title": _in_all_languages(figure.column.title)} for figure in figures],
    }


def report_json(row: Experiment, who: Who) -> dict[str, object] | None:
    """The report as `who` may see it; None until all seeds are done."""
    if row.state != State.DONE:
        return None
    original = _original(row)
    records = [record for cell in row.read_cells("records") for record in cell.records]
    repeats = [
        Repeat(
            record["seed"],
            record["outcome"],
            redact(in_language(record["headline"]), row, who),
            record["values"],
            record["has_skipped"],
            {key: [None if text is None else float(text) for text in texts] for key, texts in record.get("measures", {}).items()},
        )
        for record in records
    ]
    lanes = Lanes(redact(original.titles, row, who), original.results)
    if "columns" in records[0]:
        columns = [Column(**column | {"title": in_language(column["title"])}) for column in records[0]["columns"]]
        report = repeats_report(lanes, repeats, columns, records[0]["original_outcome"])
    else:
        report = report_former_repeats(lanes, repeats)
    return redact(report.document(), row, who)


def _in_all_languages(text: str) -> dict[str, str]:
    texts = {}
    for language in LANGUAGES:
        with override(language):
            texts[language] = said(text)
    return texts


def _as_text(value: float | None) -> str | None:
    return None if value is None else repr(float(value))


def _original(row: Experiment) -> Lanes:
    def result(lane: Lane) -> Result:
        journal = [Action(**action) for action in lane["journal"]]  # type: ignore[arg-type]
        summary = lane["summary"]
        by_language = summary.get("advice") or {ENGLISH: _Advice()}
        advice = by_language.get(get_language()) or by_language[ENGLISH]
        return Result(parse(lane["document"]), {**summary, **advice}, summary.get("timeline"), journal)

    titles = [lane_title(lane["title"], lane["document"]["config"]) for lane in row.plan["lanes"]]
    return Lanes(titles, [result(lane) for lane in row.plan["lanes"]])
