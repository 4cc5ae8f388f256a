"""A pytest plugin that selects the proofs of a change, alone or in addition to a group of pytest-split."""

import json
from collections import defaultdict
from collections.abc import Generator
from functools import cache
from pathlib import Path

import pytest

from tests.suite.affected import affected, matches
from tests.suite.changes import changes
from tests.suite.importers import Importers

LIMIT_S = 2400
"""The recorded durations of the selected proofs add up to at most this: 20 minutes on two cores, after 20 for the rest of CI."""

UNRECORDED_S = 1.0

TARGETS = pytest.StashKey[list[list[str]]]()
HEADER = pytest.StashKey[str]()
LEFT_OUT = pytest.StashKey[list[str]]()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--changed-since", default="", metavar="COMMIT", help="where the change began (default: the main branch)")


def pytest_configure(config: pytest.Config) -> None:
    """Ask git once, so that all xdist workers select the same cases even if a file changes meanwhile."""
    config.stash[LEFT_OUT] = []
    if hasattr(config, "workerinput"):
        config.stash[TARGETS] = config.workerinput["targets"]
        return
    found = changes(config.rootpath, config.option.changed_since)
    config.stash[TARGETS] = affected(found, Importers(config.rootpath))
    if found.complete:
        config.stash[HEADER] = f"changed files: {len(found.paths)} {found.source}"
    else:
        config.stash[HEADER] = f"changed files: unknown, because {found.source}; every proof counts as affected"


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node) -> None:
    node.workerinput["targets"] = node.config.stash[TARGETS]


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> Generator[None]:
    """Add affected files while they fit: the most relevant first, and among those the cheapest."""
    proofs = [item for item in items if item.get_closest_marker("proof") and not item.get_closest_marker("soak")]
    yield
    durations = json.loads(Path(config.option.durations_path).read_text(encoding="utf-8"))

    def add_up(cases) -> float:
        return sum(durations.get(case.nodeid, UNRECORDED_S) for case in cases)

    chosen = set(items) if config.option.splits else set()
    remaining_s = LIMIT_S - add_up(case for case in proofs if case in chosen)
    left_out = set()
    for targets in config.stash[TARGETS]:
        files = _group_by_file([case for case in proofs if case not in chosen], targets)
        for seconds, file in sorted((add_up(cases), file) for file, cases in files.items()):
            if seconds <= remaining_s:
                chosen.update(files[file])
                remaining_s -= seconds
            else:
                left_out.add(file)
    config.stash[LEFT_OUT] = sorted(left_out)
    items[:] = [case for case in proofs if case in chosen]


def _group_by_file(cases: list[pytest.Item], targets: list[str]) -> dict[str, list[pytest.Item]]:
    """The cases that match a target. Those of a file run together or not at all, because they share their fixtures."""
    files = defaultdict(list)
    for case in cases:
        file = case.nodeid.partition("::")[0]
        if matches(file, _find_systems(case), targets):
            files[file].append(case)
    return files


def _find_systems(case: pytest.Item) -> list[str]:
    """The systems that the parameters of a case name, by their key or by that of a scenario."""
    values = case.callspec.params.values() if hasattr(case, "callspec") else ()
    systems = _map_keys_to_systems()
    return [systems[value] for value in values if isinstance(value, str) and value in systems]


@cache
def _map_keys_to_systems() -> dict[str, str]:
    from simulator.engine.system import registered  # the process that only starts the workers need not load the systems
    from simulator.scenarios.library import builtin

    return {key: document.system for key, document in builtin().items()} | {key: key for key in registered()}


def pytest_sessionfinish(session: pytest.Session) -> None:
    """Only the workers collect, and only the controller prints. A change that affects no proof is not a failure."""
    if hasattr(session.config, "workeroutput"):
        session.config.workeroutput["left_out"] = session.config.stash[LEFT_OUT]
    if session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
        session.exitstatus = pytest.ExitCode.OK


@pytest.hookimpl(optionalhook=True)
def pytest_testnodedown(node) -> None:
    if hasattr(node, "workeroutput"):  # a worker that crashed has none
        node.config.stash[LEFT_OUT] = node.workeroutput["left_out"]


def pytest_report_header(config: pytest.Config) -> str:
    return config.stash.get(HEADER, "")


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    """Print the command that runs what was left out."""
    if files := config.stash[LEFT_OUT]:
        folders = sorted({"/".join(file.split("/")[:2]) for file in files})
        terminalreporter.section(f"affected files that did not fit the time limit: {len(files)}; to run their folders")
        terminalreporter.line(f"make proof ONLY={','.join(folders)}")
