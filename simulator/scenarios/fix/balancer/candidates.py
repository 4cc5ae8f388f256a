"""Turns the keys of remedies into options, within the user's locks and permissions and what the user's proxy can do."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import NamedTuple, cast

from simulator.engine.remedy import SERVERS, Permission
from simulator.scenarios.checked import checked
from simulator.scenarios.document import ScenarioDocument, merged
from simulator.scenarios.fix.locks import breaks_lock, find_values, list_locked_options
from simulator.scenarios.fix.request import FixRequest
from simulator.scenarios.fix.tasks import Candidate, Item
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.stress.strategies.options import get_balancer
from simulator.scenarios.stress.strategies.rows import STICKY, PlannedRow, misses_cookie
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.remedies import list_remedies
from simulator.systems.load_balancer.remedies.base import KINDS, BalancerRemedy, Scale
from simulator.systems.load_balancer.remedies.retries import repeats_more

IMPLIED_LOCKS = {"retries": ("retries.retries", "retries.idempotent_only")}
"""See `list_locked_options`."""

ReadBack = Callable[[Mapping[str, object]], Mapping[str, object]]
"""From the wanted options to those that the user's file gives once it is patched. It may raise Mistake."""


class Applied(NamedTuple):
    """A candidate's options, and its remedies with their values."""

    config: Config
    remedies: list[BalancerRemedy]


@dataclass(frozen=True)
class Candidates:
    """rows: those of the stress test, which has a proxy's own variants of the strategies. read_back: None without a proxy's file."""

    document: ScenarioDocument
    request: FixRequest
    scale: Scale
    rows: list[PlannedRow]
    read_back: ReadBack | None

    @property
    def original(self) -> Config:
        """The user's options."""
        return get_balancer(self.document)

    def build_menu(self) -> list[Item]:
        """The remedies that change something, alone or after one of their companions."""
        explored = self._explored
        by_key = {remedy.key: remedy for _before, remedy in explored}
        useful = {remedy.key for before, remedy in explored if self._is_useful(before, remedy)}
        direct = {remedy.key for before, remedy in explored if not before}
        required = {remedy.key: before[0] for before, remedy in explored if remedy.key not in direct}
        menu = []
        # Of equally good remedies the search takes the earlier, so KINDS is the order of preference.
        for remedy in sorted(by_key.values(), key=lambda remedy: [*KINDS].index(remedy.kind)):
            if remedy.key not in useful:
                continue
            item = Item(key=remedy.key, setting=remedy.setting or remedy.key, companions=[*remedy.companions], added=remedy.added)
            if remedy.key in required:
                item["requires"] = required[remedy.key]
            menu.append(item)
        return menu

    def list_permissions(self) -> set[Permission]:
        """Those that some remedy needs."""
        return {remedy.needs for _before, remedy in self._explored if remedy.needs}

    def apply(self, candidate: Candidate) -> Applied | None:
        """None if its remedies do not go together or are not allowed, or if the proxy cannot do what one of them says."""
        wanted, remedies = self.original, []
        try:
            for key in candidate:
                remedy = next((remedy for remedy in self._list_remedies(wanted) if remedy.key == key), None)
                if remedy is None or not self._is_allowed(remedy):
                    return None
                wanted = _change(wanted, remedy.config)
                remedies.append(remedy)
            if repeats_more(self.original, wanted) and not any(remedy.needs == "unsafe_retries" for remedy in remedies):
                wanted = _change(wanted, {"retries": {"idempotent_only": True}})
            config = _validate(self.read_back(wanted.model_dump(mode="json"))) if self.read_back and candidate else wanted
        except Mistake:
            return None
        is_kept = all(_is_realised(remedy, wanted, config) for remedy in remedies)
        is_safe = "unsafe_retries" in self.request.allow or not repeats_more(self.original, config)
        options = list_locked_options(self.request.locks, KINDS, IMPLIED_LOCKS)
        return Applied(config, remedies) if is_kept and is_safe and not breaks_lock(options, self.original, config) else None

    @cached_property
    def _explored(self) -> list[tuple[Candidate, BalancerRemedy]]:
        """The remedies of the user's setup, and then those that appear after a remedy that others name as their companion."""
        first = {remedy.key: remedy for remedy in self._list_remedies(self.original)}
        explored: list[tuple[Candidate, BalancerRemedy]] = [((), remedy) for remedy in first.values()]
        for key in [key for key in ("one_retry", "health_checks", "slot_connections") if key in first]:
            try:
                changed = _change(self.original, first[key].config)
            except Mistake:
                continue
            later = [remedy for remedy in self._list_remedies(changed) if remedy.key not in first or key in remedy.companions]
            setting = first[key].setting or key
            explored += [((key,), remedy) for remedy in later if remedy.setting != setting]
        return explored

    def _is_useful(self, before: Candidate, remedy: BalancerRemedy) -> bool:
        """A ladder's rungs differ only in their number, so the search finds out whether they work."""
        if remedy.kind == SERVERS:
            return self._is_allowed(remedy)
        base, changed = self.apply(before), self.apply((*before, remedy.key))
        return bool(base and changed and changed.config != base.config)

    def _list_remedies(self, config: Config) -> Iterator[BalancerRemedy]:
        """With a proxy, a strategy is that proxy's variant."""
        offered = {row["key"]: row for row in self.rows if row["directive"] and row["availability"] == "offered"}
        for remedy in list_remedies(config, self.scale):
            if remedy.setting != "strategy" or not self.scale.product:
                yield remedy
            elif row := offered.get(remedy.key):
                is_affinity_lost = misses_cookie(self.document) and remedy.key != STICKY
                yield replace(remedy, config={"strategy": row["strategy"]}, needs="no_affinity" if is_affinity_lost else remedy.needs)

    def _is_allowed(self, remedy: BalancerRemedy) -> bool:
        is_locked = remedy.kind in self.request.locks or (remedy.needs == "no_affinity" and "affinity" in self.request.locks)
        return not is_locked and remedy.needs in (None, *self.request.allow)


def _change(config: Config, change: Mapping[str, object]) -> Config:
    return _validate(merged(config.model_dump(mode="json"), dict(change)))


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
