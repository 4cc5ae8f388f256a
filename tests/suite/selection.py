"""A pytest plugin that orders the proofs: those that failed last time, those that the change affects, and then the others."""

import math
from collections import defaultdict
from collections.abc import Generator
from functools import cache, cached_property
from itertools import groupby
from pathlib import Path
from textwrap import shorten

import pytest
from xdist.scheduler import LoadScopeScheduling

from tests.suite import outcomes
from tests.suite.affected import covers, describe_target, rank_targets
from tests.suite.changes import Changes, changes, find_commit
from tests.suite.durations import read_durations
from tests.suite.importers import Importers

FAILED_RANK, UNAFFECTED_RANK = -1, math.inf

FACTS = pytest.StashKey[dict]()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--changed-since", default="", metavar="COMMIT", help="where the change began (default: the main branch)")
    parser.addoption("--affected-only", action="store_true", help="leave out what the change does not affect, unless it failed last time")


def pytest_configure(config: pytest.Config) -> None:
    """Look once, so that all xdist workers select the same cases even if a file changes meanwhile."""
    if hasattr(config, "workerinput"):
        config.stash[FACTS] = config.workerinput["selection"]
        return
    base = config.option.changed_since
    if base and config.option.affected_only and not find_commit(config.rootpath, base):
        raise pytest.UsageError(f"git does not know {base}, so the proofs of the change cannot be selected.")
    found = changes(config.rootpath, base)
    ranks = rank_targets(found, Importers(config.rootpath))
    config.stash[FACTS] = {"header": _describe(found, ranks), "ranks": ranks, "outcomes": outcomes.read()}
    config.pluginmanager.register(outcomes.Recorder())


def _describe(found: Changes, ranks: dict[str, int]) -> list[str]:
    if not found.complete:
        return [f"changed files: unknown, because {found.source}", "affected: all proofs, those of the latest commits first"]
    widest = [target for target in ranks if not any(target != other and covers(other, f"tests/{target}", ()) for other in ranks)]
    targets = sorted(widest, key=lambda target: (ranks[target], target))
    listed = shorten(" ".join(map(describe_target, targets)), width=300, placeholder=" ...", break_on_hyphens=False)
    return [f"changed files: {len(found.steps[0])} {found.source}", f"affected: {listed or 'nothing'}"]


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node) -> None:
    node.workerinput["selection"] = node.config.stash[FACTS]


def pytest_report_header(config: pytest.Config) -> list[str]:
    return config.stash[FACTS]["header"]


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> Generator[None]:
    """Among files of one rank, those that have not passed for longest come first, and among those the cheapest."""
    yield
    last_outcomes = config.stash[FACTS]["outcomes"]
    seconds = read_durations(config.rootpath)
    batches = _group_by_rank_and_file(items, config.stash[FACTS]["ranks"], last_outcomes)

    def find_place(batch: tuple[float, str]) -> tuple:
        rank, file = batch
        passed_at = min(last_outcomes.get(case.nodeid, outcomes.NEVER) for case in batches[batch])
        return rank, passed_at, seconds.get(file, 0), file

    unwanted = {(rank, file) for rank, file in batches if rank == UNAFFECTED_RANK and config.option.affected_only}
    config.hook.pytest_deselected(items=[case for batch in unwanted for case in batches[batch]])
    items[:] = [case for batch in sorted(batches.keys() - unwanted, key=find_place) for case in batches[batch]]


def _group_by_rank_and_file(cases: list[pytest.Item], ranks: dict[str, int], last_outcomes: dict[str, int]) -> dict[tuple, list]:
    @cache
    def find_rank(file: str, systems: frozenset[str]) -> float:
        return min((rank for target, rank in ranks.items() if covers(target, file, systems)), default=UNAFFECTED_RANK)

    batches = defaultdict(list)
    for case in cases:
        file = _find_file(case.nodeid)
        has_failed = last_outcomes.get(case.nodeid) == outcomes.FAILED
        rank = FAILED_RANK if has_failed else find_rank(file, _find_systems(case))
        batches[rank, file].append(case)
    return batches


def _find_file(nodeid: str) -> str:
    return nodeid.partition("::")[0]


def _find_systems(case: pytest.Item) -> frozenset[str]:
    """The systems that the parameters of a case name, by their key or by that of a scenario."""
    values = case.callspec.params.values() if hasattr(case, "callspec") else ()
    systems = _map_keys_to_systems()
    return frozenset(systems[value] for value in values if isinstance(value, str) and value in systems)


@cache
def _map_keys_to_systems() -> dict[str, str]:
    """Each system has a folder of its name, with a file for each built-in scenario."""
    files = Path(__file__).parents[2].glob("simulator/scenarios/builtin/*/*.json")
    return {key: file.parent.name for file in files for key in (file.stem, file.parent.name)}


class OrderedScheduling(LoadScopeScheduling):
    """Hands out the cases in their order. Neighbours from one file go to one worker, because they share their fixtures."""

    def _split_scope(self, nodeid: str) -> str:
        return self._scopes[nodeid]

    @cached_property
    def _scopes(self) -> dict[str, str]:
        neighbours = groupby(self.collection, _find_file)
        return {nodeid: str(number) for number, (_file, nodeids) in enumerate(neighbours) for nodeid in nodeids}


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config: pytest.Config, log) -> OrderedScheduling:
    """Work stealing would start the second worker in the middle of the list."""
    config.option.loadscopereorder = False
    return OrderedScheduling(config, log)


def pytest_sessionfinish(session: pytest.Session) -> None:
    """A change that affects no proof is not a failure."""
    if session.config.option.affected_only and session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
        session.exitstatus = pytest.ExitCode.OK
