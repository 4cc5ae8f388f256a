"""One patch for the fixes of several pools.

Pools whose edits are in different lines are changed at once, because the files are read back after every change. The others follow
one by one, each in the files that the ones before have left.
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from simulator.engine.runtime.garbage import rare_collections
from simulator.engine.words import N_
from simulator.importers.proxies.patching.manifests import is_rendered
from simulator.importers.proxies.patching.patch import Patch, Patcher, follow_scenario, list_changes
from simulator.importers.proxies.patching.pool_plans import Target, make_plans
from simulator.importers.proxies.patching.record import find_pool
from simulator.importers.proxies.patching.rereading import reread_pool
from simulator.importers.proxies.patching.text import Source, make_relative
from simulator.importers.proxies.patching.versions import Versions
from simulator.importers.proxies.products import PRODUCTS
from simulator.importers.proxies.read_back import origin_of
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
    """A pool that cannot be patched is left out. name: the main file's path in the diff. Raises Mistake if none can be."""
    targets = [Target(fix.document, config_of(fix.config), follow_scenario(_find_pool(setup, fix), fix.document)) for fix in fixes]
    if is_rendered(setup, name):
        return list_changes(targets)
    versions, name = Versions(targets[0].setup), make_relative(name)
    series = _Series(versions, name)
    failed = series.add_all(targets)
    # Only in the user's own files does the cause have the right line.
    errors = [(fixes[index].name, _Series(versions, name).add([targets[index]]) or error) for index, error in failed.items()]
    if not series.patchers:
        raise errors[0][1]
    whole = series.patchers[0].write_all(series.files, series.notes, series.patchers[1:])
    omissions = [Phrase(_LEFT_OUT, name=pool, cause=error.sentence) for pool, error in errors]
    return Patch(whole.diff, list(dict.fromkeys(whole.notes)), Source(setup.files[MAIN]).encoding, omissions)


class _Series:
    """The patchers that have succeeded so far, with their notes and the files that they have left."""

    def __init__(self, versions: Versions, name: str) -> None:
        self._versions, self._name = versions, name
        self.files = versions.originals
        self.patchers: list[Patcher] = []
        self.notes: list[Phrase] = []

    def add_all(self, targets: Sequence[Target]) -> dict[int, Mistake]:
        """Patch as many as possible. Returns the error of each other one, by its index."""
        errors: dict[int, Mistake] = {}
        start = 0
        while start < len(targets):
            end = start + self._count_independent(targets[start:])
            is_patched = end > start + 1 and self.add(targets[start:end]) is None
            if not is_patched:
                errors |= {index: error for index in range(start, end) if (error := self.add([targets[index]]))}
            start = end
        return errors

    def _count_independent(self, targets: Sequence[Target]) -> int:
        """How many of the first targets each edit lines of their own. At least 1."""
        count, edited = 0, set[tuple[str, int | None]]()
        with suppress(Mistake):
            for plan in make_plans(map(self._find_again, targets)):
                own = {(edit.file, edit.line) for edit in PRODUCTS[targets[0].setup.product].edits(plan)}
                if not own or own & edited:
                    break
                edited |= own
                count += 1
        return max(1, count)

    def add(self, targets: Sequence[Target]) -> Mistake | None:
        """Patch them all, or else none and return why."""
        try:
            patcher = Patcher(list(map(self._find_again, targets)), self._name, self._versions, self.files)
            written = patcher.write()
        except Mistake as error:
            return error
        self.patchers.append(patcher)
        self.files = written.files
        self.notes += written.notes
        return None

    def _find_again(self, target: Target) -> Target:
        """In the files as they are now. Raises Mistake."""
        if not self.patchers:
            return target
        configuration = self._versions.parse(self.files)
        selection = reread_pool(target.setup, configuration).selection
        return target._replace(setup=replace(target.setup, configuration=configuration, selection=selection, files=self.files))


def _find_pool(setup: ProxySetup, fix: PoolFix) -> ProxySetup:
    pool = find_pool(setup, origin_of(fix.document))
    if pool is None:
        raise Mistake("file", Phrase(_OTHER_FILE, name=fix.name))
    return pool
