"""Starts the comparison of two versions that are given together, as in a pull request. An error says which of them it is in."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Literal, NamedTuple

from simulator.engine.words import N_
from simulator.importers.proxies.edits.completeness import check_complete, check_includes_known
from simulator.importers.proxies.edits.versions import Version
from simulator.importers.proxies.setup import ProxySetup
from simulator.scenarios.loads import Load
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.studies.edit.baseline import Baseline, LogFile
from simulator.studies.edit.comparison import Comparison
from simulator.studies.edit.request import EditRequest

Side = Literal["base", "proxy_config"]
"""The option, argument or field by which a version is given."""

_IN_VERSION = {"base": N_("In the base: {cause}"), "proxy_config": N_("In the edited configuration: {cause}")}
_OF_FILES = ("file", "upstream", "scenario", "config")
"""The fields of errors that are about a configuration."""


class Source(NamedTuple):
    """The files of a version as they were given. name: that of the main file."""

    name: str
    read: Callable[[], ProxySetup]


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


def read_versions(base: Source, edited: Source) -> tuple[Version, Version]:
    """Raises Mistake, also if one of them lacks its included files."""
    with name_version("base"):
        old_setup = base.read()
        old = Version.from_setup(old_setup, base.name)
    with name_version("proxy_config"):
        new_setup = edited.read()
        new = Version.from_setup(new_setup, edited.name)
        check_complete(new, old)
    with name_version("base"):
        check_complete(old, new)
        check_includes_known(old, old_setup, new_setup)
    return old, new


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
