"""Turns the keys of remedies into options, within the user's locks and permissions and what the user's proxy can do."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import NamedTuple, cast

from simulator.engine.remedy import SERVERS, Permission
from simulator.scenarios.checked import checked
from simulator.scenarios.document import ScenarioDocument, merged
from simulator.scenarios.mistake import Mistake
from simulator.studies.fix.locks import breaks_lock, find_values, list_locked_options
from simulator.studies.fix.request import FixRequest
from simulator.studies.fix.tasks import Candidate
from simulator.studies.stress.balancer.options import get_balancer
from simulator.studies.stress.balancer.rows import STICKY, PlannedRow, misses_cookie
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.remedies import list_remedies
from simulator.systems.load_balancer.remedies.base import KINDS, BalancerRemedy, Scale
from simulator.systems.load_balancer.remedies.retries import moves_clients, repeats_more

IMPLIED_LOCKS = {"retries": ("retries.retries", "retries.idempotent_only")}
"""See `list_locked_options`."""


class Applied(NamedTuple):
    """A candidate's options, and its remedies with their values."""

    config: Config
    remedies: list[BalancerRemedy]


@dataclass(frozen=True)
class Candidates:
    """rows: those of the stress test, which has a proxy's own variants of the strategies."""

    document: ScenarioDocument
    request: FixRequest
    scale: Scale
    rows: list[PlannedRow]

    @property
    def original(self) -> Config:
        """The user's options."""
        return get_balancer(self.document)

    def apply(self, candidate: Candidate) -> Applied | None:
        """None if its remedies do not go together or are not allowed, or if the proxy cannot do what one of them says."""
        with suppress(Mistake):
            applied = self.realise(candidate)
            if applied and self.list_needs(applied) <= set(self.request.allow):
                return applied
        return None

    def realise(self, candidate: Candidate) -> Applied | None:
        """Like `apply`, whatever the permissions. Raises Mistake if the options are invalid or have no patch."""
        wanted = self._combine(candidate)
        if wanted is None or any(map(self.is_locked, wanted.remedies)):
            return None
        config = self._read_back(wanted)
        is_kept = all(_is_realised(remedy, wanted.config, config) for remedy in wanted.remedies)
        options = list_locked_options(self.request.locks, KINDS, IMPLIED_LOCKS)
        return wanted._replace(config=config) if is_kept and not breaks_lock(options, self.original, config) else None

    def restore(self, candidate: Candidate) -> Applied:
        """A candidate that has been measured. If an earlier release did that, it may have no patch any more."""
        wanted = self._combine(candidate)
        assert wanted is not None, "it has been measured"
        with suppress(Mistake):
            return wanted._replace(config=self._read_back(wanted))
        return wanted

    def list_needs(self, applied: Applied) -> set[Permission]:
        """The permissions without which it is not tried. Raises Mistake."""
        needs = {remedy.needs for remedy in applied.remedies if remedy.needs}
        if repeats_more(self.original, applied.config):
            needs.add("unsafe_retries")
        if self.scale.is_site and moves_clients(self.original, applied.config):
            needs.add("no_affinity")
        if self._needs_recent_version(applied):
            needs.add("recent_version")
        return needs

    def list_remedies(self, config: Config) -> Iterator[BalancerRemedy]:
        """With a proxy, a strategy is that proxy's variant."""
        offered = {row["key"]: row for row in self.rows if row["directive"] and row["availability"] == "offered"}
        for remedy in list_remedies(config, self.scale):
            if remedy.setting != "strategy" or not self.scale.product or remedy.key == "address_hash":
                yield remedy
            elif row := offered.get(remedy.key):
                is_affinity_lost = misses_cookie(self.document) and remedy.key != STICKY
                yield replace(remedy, config={"strategy": row["strategy"]}, needs="no_affinity" if is_affinity_lost else remedy.needs)

    def is_locked(self, remedy: BalancerRemedy) -> bool:
        """By its kind."""
        return remedy.kind in self.request.locks or (remedy.needs == "no_affinity" and "affinity" in self.request.locks)

    def _combine(self, candidate: Candidate) -> Applied | None:
        """The options that the remedies ask for. None if one of them does not apply, or lacks the one that it requires."""
        wanted, remedies = self.original, list[BalancerRemedy]()
        for key in candidate:
            remedy = next((remedy for remedy in self.list_remedies(wanted) if remedy.key == key), None)
            if remedy is None or remedy.requires:
                return None
            wanted = change_options(wanted, remedy.config)
            remedies.append(remedy)
        if repeats_more(self.original, wanted) and not _asks_for_unsafe_retries(remedies):
            wanted = change_options(wanted, {"retries": {"idempotent_only": True}})
        return Applied(wanted, remedies)

    def _read_back(self, wanted: Applied) -> Config:
        """The options that the user's file gives once it is patched towards the wanted ones. Raises Mistake if there is no patch."""
        if self.document.proxy is None or not wanted.remedies:
            return wanted.config
        from simulator.importers.proxies.read_back import read_back  # only an imported scenario needs the importers

        return _validate(read_back(self.document, wanted.config.model_dump(mode="json")))

    def _needs_recent_version(self, applied: Applied) -> bool:
        if self.document.proxy is None or not applied.remedies:
            return False
        from simulator.importers.proxies.read_back import find_needed_version

        return bool(find_needed_version(self.document, applied.config))


def change_options(config: Config, change: Mapping[str, object]) -> Config:
    """Raises Mistake."""
    return _validate(merged(config.model_dump(mode="json"), dict(change)))


def _asks_for_unsafe_retries(remedies: Sequence[BalancerRemedy]) -> bool:
    return any(remedy.needs == "unsafe_retries" for remedy in remedies)


def _validate(options: Mapping[str, object]) -> Config:
    return checked(Config, dict(options), "config")


def _is_realised(remedy: BalancerRemedy, wanted: Config, actual: Config) -> bool:
    """A proxy may retry more kinds of failure than were asked for."""
    asked, given = (find_values(config, remedy.option or "strategy.name") for config in (wanted, actual))
    if remedy.kind == SERVERS:
        return True
    if isinstance(asked[0], list):
        return set(asked[0]) <= set(cast(list[object], given[0]))
    return set(asked) == set(given)  # it may have merged equal groups of servers
