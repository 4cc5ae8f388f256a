"""Refuses to compare a version that lacks its included files. Their lines would look as if the edit had added or removed them."""

from contextlib import suppress

from simulator.engine.words import N_
from simulator.importers.diagram.common import name_list
from simulator.importers.proxies.edits.versions import Version
from simulator.importers.proxies.joined_files import split_files
from simulator.importers.proxies.setup import ProxySetup
from simulator.importers.proxies.source import MAIN
from simulator.scenarios.mistake import Mistake, Phrase

_UNREAD = ("not_included", "not_imported", "no_xds_file")
_LACKS = N_("This is a single file, without the files that belong to it: {names}. Give both versions as folders.")
_LACKS_UNKNOWN = N_("This is a single file, and the files that it includes are missing. Give both versions as folders.")


def check_complete(version: Version, other: Version) -> None:
    """Raises Mistake if `version` is a single file, and needs files that only `other` has."""
    if not _is_lone(version) or len(other.texts) == 1:
        return
    missing = []
    with suppress(Mistake):  # the other files do not fit this one, which is then reported as it is
        missing = version._replace(texts={**other.texts, **version.texts}, home=other.home or version.home).list_used()
    if not (missing or other.main) and len(split_files(other.read().files[MAIN])) > 1:
        missing = [path for path in other.texts if path != version.main]
    if missing:
        raise Mistake("file", Phrase(_LACKS, names=name_list(missing, 5)))


def check_includes_known(version: Version, base: ProxySetup, edited: ProxySetup) -> None:
    """Raises Mistake if the edit drops an include that the base, a single file, came without. version: that of the base."""
    if _is_lone(version) and _count_unread(base) > _count_unread(edited):
        raise Mistake("file", _LACKS_UNKNOWN)


def _is_lone(version: Version) -> bool:
    return bool(version.main) and len(version.texts) == 1


def _count_unread(setup: ProxySetup) -> int:
    findings = [found for pool in setup.list_pools() for found in pool.selection.findings if found.reason in _UNREAD]
    return len({(found.file, line) for found in findings for line in found.lines})
