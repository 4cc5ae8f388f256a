"""One patch for the fixes of several pools. Each is applied to the files that the one before has left."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from simulator.engine.runtime.garbage import rare_collections
from simulator.engine.words import N_
from simulator.importers.proxies.patching.patch import Patch, Patcher, follow_scenario
from simulator.importers.proxies.patching.text import Source, make_relative
from simulator.importers.proxies.patching.versions import Versions
from simulator.importers.proxies.read_back import origin_of
from simulator.importers.proxies.redaction import write_name
from simulator.importers.proxies.scenario import config_of
from simulator.importers.proxies.setup import MAIN, ProxySetup
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase

_LEFT_OUT = N_("This patch leaves out {name}. {cause}")
_OTHER_FILE = N_("The configuration has no pool {name} in use. Use the file that the scenario was imported from.")


class PoolFix(NamedTuple):
    """name: the pool's. config: a result of `read_back`."""

    name: str
    document: ScenarioDocument
    config: Mapping[str, object]


@rare_collections()
def patch_pools(fixes: Sequence[PoolFix], setup: ProxySetup, name: str) -> Patch:
    """A pool that cannot be patched is left out with a note. name: the main file's path in the diff. Raises Mistake if none can be."""
    setups = [follow_scenario(_find_pool(setup, fix), fix.document) for fix in fixes]
    patchers: list[Patcher] = []
    versions = Versions(setup)
    files, notes, errors = None, [], []
    for fix, pool in zip(fixes, setups, strict=True):
        try:
            patcher = Patcher(fix.document, config_of(fix.config), pool, make_relative(name), versions, files)
            written = patcher.write()
        except Mistake as error:
            errors.append(error)
            notes.append(Phrase(_LEFT_OUT, name=fix.name, cause=error.sentence))
            continue
        patchers.append(patcher)
        files = written.files
        notes += written.notes
    if files is None:
        raise errors[0]
    whole = patchers[0].write_all(files, notes, patchers[1:])
    return Patch(whole.diff, list(dict.fromkeys(whole.notes)), Source(setup.files[MAIN]).encoding)


def _find_pool(setup: ProxySetup, fix: PoolFix) -> ProxySetup:
    """A viewer of a shared search has no names, but may have the file. Then a plain identifier in the directives finds the pool."""
    origin = origin_of(fix.document)
    wanted = origin.names.pool if origin.names else origin.upstream
    for pool in setup.list_pools():
        if write_name(pool.upstream) == wanted:
            return pool
    raise Mistake("file", Phrase(_OTHER_FILE, name=fix.name))
