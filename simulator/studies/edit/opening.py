"""Starts the comparison of two versions that are given together, as in a pull request. An error says which of them it is in."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Literal

from simulator.engine.words import N_
from simulator.importers.proxies.edits.versions import Version
from simulator.scenarios.loads import Load
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.edit.baseline import Baseline, LogFile
from simulator.studies.edit.comparison import Comparison
from simulator.studies.edit.request import EditRequest

Side = Literal["base", "proxy_config"]
"""The option, argument or field by which a version is given."""

_IN_VERSION = {"base": N_("In the base: {cause}"), "proxy_config": N_("In the edited configuration: {cause}")}
_OF_FILES = ("file", "upstream", "scenario", "config")


@contextmanager
def name_version(side: Side) -> Iterator[None]:
    """Errors in the files get `side` as their field. Those in the log or the conditions stay as they are."""
    try:
        yield
    except Mistake as error:
        if error.field.partition(".")[0] not in _OF_FILES or type(error) is not Mistake:
            raise
        field = error.field if error.field == "upstream" else side
        raise Mistake(field, Phrase(_IN_VERSION[side], cause=error.sentence), error.status) from None


def open_baseline(base: Version, log: LogFile | None, request: EditRequest) -> Baseline:
    """It runs no test yet, so that its cost can be checked first. Raises Mistake."""
    with name_version("base"):
        return Baseline(base, log, request)


def list_loads(baseline: Baseline) -> list[Load]:
    """The work for the table of both versions."""
    return [Load(pool.document, 2 * pool.requests, baseline.request.load) for pool in baseline.pools]


def open_comparison(baseline: Baseline, edited: Version) -> Comparison:
    """Raises Mistake."""
    with name_version("proxy_config"):
        return Comparison(baseline, edited, {})
