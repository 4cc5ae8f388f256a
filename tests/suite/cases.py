"""The tier and the subject of a test case, and its row in the cost table."""

import re
from functools import cache
from typing import NamedTuple

import pytest

QUICK, PROOF, LINT = "quick", "proof", "lint"

STATIC_CHECKS = (
    "tests/test_lint_js.py",
    "tests/test_manual_conventions.py",
    "tests/test_regular_expressions.py",
    "tests/test_texts.py",
    "tests/test_tidy.py",
    "tests/test_typing.py",
    "tests/test_vocabulary.py",
    "tests/test_walls.py",
)
"""Files that read the source instead of running it. `make lint` runs them."""

SUBJECT_OF_FILE = {
    "tests/systems/test_truth_commit.py": "two_phase_commit",
    "tests/systems/test_truth_experiments.py": "load_balancer",
    "tests/systems/test_truth_files.py": "sharded_files",
    "tests/systems/test_truth_paxos.py": "paxos",
    "tests/systems/test_truth_queues.py": "load_balancer",
    "tests/systems/test_truth_raft.py": "raft",
    "tests/systems/test_truth_storage.py": "replicated_store",
    "tests/systems/test_truth_strategies.py": "load_balancer",
    "tests/front/test_stage_edge.py": "edge",
    "tests/front/test_stage_federation.py": "federated_learning",
    "tests/front/test_stage_counterexample.py": "maelstrom",
    "tests/front/test_stage_maelstrom.py": "maelstrom",
    "tests/browser/test_course_exercises.py": "maelstrom",
    "tests/browser/test_live_page.py": "maelstrom",
    "tests/browser/test_program_import.py": "maelstrom",
    "tests/front/test_one_frame.py": "stage",
    "tests/front/test_status_line.py": "stage",
    "tests/in_browser/test_every_scenario.py": "parity",
    "tests/in_browser/test_parity.py": "parity",
    "tests/in_browser/test_same_as_server.py": "in_browser",
    "tests/in_browser/test_wasm_compiler.py": "parity",
    "tests/in_browser/test_wasm_kernels.py": "parity",
    "tests/runs/test_restarts.py": "restarts",
    "tests/runs/jobs/test_extremes.py": "extremes",
    "tests/web/test_schemathesis.py": "api",
}
"""Files that test one system but are outside its folder, and files slow enough to be their own subject."""


class Group(NamedTuple):
    """Cases that share a row of the cost table: the quick or static ones of a file, or the proofs of one function about one subject."""

    tier: str
    test: str
    subject: str = ""


def name_of(nodeid: str) -> str:
    """The name by which pytest selects a case, without the suffix that xdist adds for an `xdist_group`."""
    return re.sub(r"@\w+$", "", nodeid)


def group_of(item: pytest.Item) -> Group:
    """The Group of a case."""
    function = name_of(item.nodeid).partition("[")[0]
    file = function.partition("::")[0]
    if item.get_closest_marker(PROOF) is None:
        return Group(LINT if item.get_closest_marker(LINT) else QUICK, file)
    return Group(PROOF, function, subject_of(file, _parameters(item)))


def systems_of(item: pytest.Item) -> list[str]:
    """The systems that the parameters of a case name, by their key or by that of a scenario."""
    return [systems()[value] for value in _parameters(item) if value in systems()]


def subject_of(file: str, parameters: list[str]) -> str:
    """The system that a case is about, by its file or by a parameter that names a system or a scenario; else its folder below tests/."""
    folders = file.split("/")[1:-1]
    if file in SUBJECT_OF_FILE:
        return SUBJECT_OF_FILE[file]
    if len(folders) > 1 and folders[0] == "systems":
        return folders[1]
    named = (systems()[value] for value in parameters if value in systems())
    return next(named, folders[0] if folders else "project")


@cache
def systems() -> dict[str, str]:
    """Map each system key, and the key of each of its scenarios, to the system key."""
    from simulator.engine.system import registered  # lazy import: the process that only starts the workers need not load the systems
    from simulator.scenarios.library import builtin

    return {key: document.system for key, document in builtin().items()} | {key: key for key in registered()}


def _parameters(item: pytest.Item) -> list[str]:
    return [value for value in item.callspec.params.values() if isinstance(value, str)] if hasattr(item, "callspec") else []
