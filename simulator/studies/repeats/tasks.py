"""The tasks of repeats: each runs all lanes with one seed."""

from collections.abc import Callable, Sequence
from dataclasses import asdict, replace
from typing import NotRequired, TypedDict

from pydantic import JsonValue

from simulator.engine.action import Action
from simulator.rendering.told import in_language, said
from simulator.reports.lanes import Lanes
from simulator.reports.language import ENGLISH, LANGUAGES, get_language, override
from simulator.reports.result import Result
from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.studies.repeats.request import Advice, Lane
from simulator.studies.repeats.verdict import Repeat, figures_of, verdict
from simulator.studies.study import Beat, Inputs

OF_LOG = ("recording", "prediction")
"""Parts of a summary that are about a replayed log, and so hold for every seed."""

Task = tuple[int]
"""The seed."""


class Record(TypedDict):
    """The result of a task; see Repeat. `headline` and the columns' titles are by language. The first releases stored fewer fields."""

    seed: int
    events: int
    outcome: str
    headline: dict[str, str]
    values: list[list[float | None]]
    has_skipped: bool
    measures: NotRequired[dict[str, list[str | None]]]  # as text, because JSON has no infinity
    original_outcome: NotRequired[str]
    columns: NotRequired[list[dict[str, JsonValue]]]


def read_original(lanes: Sequence[Lane]) -> Lanes:
    """The results of the copied runs, with their advice in the active language."""
    return Lanes([lane["title"] for lane in lanes], [_read_result(lane) for lane in lanes])


def repeat(original: Lanes, seed: int, inputs: Inputs, beat: Beat) -> Record:
    """Run all lanes with another seed."""
    results, has_skipped = [], False
    for before in original.results:
        playing = play.prepare(before.document, seed, before.journal, inputs)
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
        "measures": {measured.column.key: [*map(_as_text, measured.scores.values)] for measured in lanes.contest.measures},
        "original_outcome": verdict(original).outcome,
        "columns": [asdict(figure.column) | {"title": _in_all_languages(figure.column.title)} for figure in figures],
    }


def read_record(record: Record, redact: Callable[[str], str]) -> Repeat:
    """With its headline in the active language."""
    measures = {key: [None if text is None else float(text) for text in texts] for key, texts in record.get("measures", {}).items()}
    headline = redact(in_language(record["headline"]))
    return Repeat(record["seed"], record["outcome"], headline, record["values"], record["has_skipped"], measures)


def _read_result(lane: Lane) -> Result:
    journal = [Action(**action) for action in lane["journal"]]  # type: ignore[arg-type]
    summary = lane["summary"]
    by_language = summary.get("advice") or {ENGLISH: Advice()}
    advice = by_language.get(get_language()) or by_language[ENGLISH]
    return Result(parse(lane["document"]), {**summary, **advice}, summary.get("timeline"), journal)


def _in_all_languages(text: str) -> dict[str, str]:
    texts = {}
    for language in LANGUAGES:
        with override(language):
            texts[language] = said(text)
    return texts


def _as_text(value: float | None) -> str | None:
    return None if value is None else repr(float(value))
