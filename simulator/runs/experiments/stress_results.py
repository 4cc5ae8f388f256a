"""A stress test's table as a viewer may see it, and the runs behind its cells."""

from collections.abc import Mapping
from typing import NamedTuple, TypedDict

from pydantic import JsonValue

from simulator.runs.access import Who
from simulator.runs.experiments.stress import get_plan, read_results
from simulator.runs.models import Comparison, Experiment, Run
from simulator.runs.privacy.redaction import known_scenario, redact, redacted_document
from simulator.runs.runs.creation import create_comparison, create_run
from simulator.scenarios.document import parse
from simulator.studies.stress.exports.colours import choose_colours
from simulator.studies.stress.study import describe_stress, watch_cell
from simulator.studies.stress.verdict.model import StressResult
from simulator.studies.stress.watched import Watched


class Opened(NamedTuple):
    """A new run or comparison, and the moment at which to open it."""

    stage: Run | Comparison
    at_ns: int


class ShownStress(TypedDict):
    """What a viewer gets of a stress test besides the fields of every experiment."""

    stress: Mapping[str, JsonValue]  # a StressResult
    document: Mapping[str, object]  # its scenario
    colours: Mapping[str, str]  # a CSS variable by the key of each row of a strategy


def describe_result(row: Experiment, who: Who) -> StressResult:
    """The table so far. It is made from the redacted scenario, because exports do not pass through JSON."""
    return describe_stress(parse(redacted_document(row, who)), get_plan(row), read_results(row))


def show_result(row: Experiment, who: Who) -> ShownStress:
    """The table so far, as JSON."""
    result = describe_result(row, who)
    return ShownStress(stress=redact(result.document(), row, who), document=redacted_document(row, who), colours=choose_colours(result))


def open_cell(row: Experiment, who: Who, row_key: str, test_key: str) -> Opened:
    """Create one of a cell's own runs, beside the user's setup if that is another row."""
    watched = watch_cell(parse(redacted_document(row, who)), get_plan(row), read_results(row), row_key, test_key)
    return open_watched(watched, row, who)


def open_watched(watched: Watched, row: Experiment, who: Who) -> Opened:
    """Create the run or comparison that shows a cell of `row`."""
    scenario = known_scenario(row, who)
    if watched.lanes:
        return Opened(create_comparison(dict(watched.document), [*map(dict, watched.lanes)], who, scenario), watched.at_ns)
    return Opened(create_run(dict(watched.document), who, scenario=scenario), watched.at_ns)
