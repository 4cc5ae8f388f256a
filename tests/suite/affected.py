"""Maps changed files to the proofs that test them.

A target is the beginning of a path below tests/. With `@system`, it covers only the cases whose parameters name that system or
one of its scenarios.
"""

import re
from collections.abc import Collection
from typing import NamedTuple

from tests.suite.changes import Changes
from tests.suite.importers import Importers

EVERYTHING = "*"
CONSENSUS = "raft|paxos|multi_paxos"
SHARED_BY_INTERFACES = "advice|challenges|custom_systems|exports|histories|inputs|rendering|stage"
SYSTEM = r"systems/\1/ @\1"

RULES = (
    (rf"simulator/systems/({CONSENSUS})/", f"{SYSTEM} systems/consensus", "systems/test_ course"),
    (r"simulator/systems/(load_balancer|architecture)/", SYSTEM, "systems/test_ course in_browser/test_wasm samplers validation"),
    (r"simulator/systems/(\w+)/", SYSTEM, "systems/test_ course"),
    (r"simulator/systems/", "systems", "scenarios"),
    (r"simulator/scenarios/builtin/(\w+)/", r"@\1", r"systems/\1/ scenarios course"),
    (r"simulator/(scenarios/course/lessons|course)/", "lessons course", "front/test_lesson browser/test_course"),
    (r"simulator/scenarios/course/", "course", "web browser/test_course"),
    (r"simulator/scenarios/exercises/", "maelstrom", "course browser/test_course"),
    (
        r"simulator/studies/stress/",
        "studies reports validation/stress validation/rollouts validation/incidents",
        "runs web python_api terminal released",
    ),
    (r"simulator/studies/edit/", "studies reports validation/edits", "runs web python_api terminal released"),
    (r"simulator/studies/fix/", "studies validation/patches", "runs web python_api terminal released"),
    (r"simulator/studies/", "studies reports", "runs web python_api terminal released"),
    (r"simulator/conformance/", "conformance", "python_api terminal"),
    (r"simulator/scenarios/", "scenarios", "studies conformance runs web python_api terminal released"),
    (r"simulator/engine/", "engine systems/test_ released", "scenarios in_browser/test_parity"),
    (r"simulator/parts/", "parts samplers", "systems/test_ in_browser/test_wasm"),
    (r"simulator/judges/", "judges", "scenarios maelstrom"),
    (r"simulator/importers/", "importers fuzz", "validation runs web"),
    (r"simulator/(maelstrom|programs)/", "maelstrom", "released in_browser browser"),
    (r"simulator/(python_api|terminal)/", r"\1", "released test_startup"),
    (r"simulator/reports/", "reports python_api terminal released", "runs web maelstrom test_startup"),
    (r"simulator/browser_engine/", "in_browser", ""),
    (r"simulator/web/site/|static/distviz/(site|engine|programs)/", "in_browser", "web"),
    (rf"simulator/({SHARED_BY_INTERFACES})/", "runs python_api terminal released", "web maelstrom in_browser test_startup"),
    (r"simulator/runs/", "runs released", "web terminal python_api"),
    (r"simulator/web/", "web released", "browser in_browser"),
    (r"static/distviz/systems/(\w+)/", r"front@\1 browser@\1", "front browser"),
    (r"static/", "front", "browser in_browser"),
    (r"templates/", "web", "browser front in_browser"),
    (r"distviz/|manage\.py", "test_ runs", "terminal python_api released browser"),
    (r"deploy/|\.dockerignore", "test_deploy", ""),
    (r"docs/examples/", "python_api/test_examples", ""),
    (r"docs/|[A-Z]+(\.md)?$", "test_docs", ""),
    (r"\.github/|\.ci/|\.gitignore|Makefile", "suite test_", ""),
    (r"tests/\w+\.(json|toml|ini)", "suite", ""),
    (r"tests/(.+/)conftest\.py", r"\1", ""),
    (r"tests/(\w+)/(?!(.+/)?test_).+\.py$", "", r"\1"),  # a test may run it as a program, without importing it
    (r"tests/(?!conftest|settings).*\.py$", "", ""),  # only the tests that import it
    (r"tests/(\w+)/", r"\1", ""),
    (r"", "test_", EVERYTHING),
)
"""(the beginning of a path, the proofs of that code, the proofs of code that uses it). The first rule that matches applies."""


class Targets(NamedTuple):
    """The test files that changed, the proofs of the changed code, and the proofs of code that uses it."""

    tests: set[str]
    own: set[str]
    users: set[str]


def find_targets(paths: list[str], importers: Importers) -> Targets:
    """What a change of these files affects."""
    own: set[str] = set()
    users: set[str] = set()
    for path in paths:
        match, *targets = next((match, *targets) for pattern, *targets in RULES if (match := re.match(pattern, path)))
        own.update(match.expand(targets[0]).split())
        users.update(match.expand(targets[1]).split())
    for file in importers.of(paths, "simulator/"):
        if match := re.match(r"simulator/systems/(\w+)/", file):
            users.update(match.expand(SYSTEM).split())
    users |= _tests(importers.of(paths, "tests/"))
    return Targets(_tests(set(paths)), own, users)


def rank_targets(changes: Changes, importers: Importers) -> dict[str, int]:
    """The rank of each affected target, from 0 for the most relevant. The users of any step come after the own proofs of all steps."""
    steps = [find_targets(paths, importers) for paths in changes.steps]
    groups = [group for step in steps for group in (step.tests, step.own)]
    groups += [step.users for step in steps]
    if not changes.complete:
        groups.append({EVERYTHING})
    ranks: dict[str, int] = {}
    for rank, group in enumerate(groups):
        for target in group:
            ranks.setdefault(target, rank)
    return ranks


def covers(target: str, file: str, systems: Collection[str]) -> bool:
    """Whether the target covers a case of this file whose parameters name these systems."""
    path, _at, system = target.partition("@")
    return target == EVERYTHING or (file.startswith(f"tests/{path}") and system in ("", *systems))


def describe_target(target: str) -> str:
    """The target as a pattern of test ids, such as `tests/front*[raft]`."""
    path, _at, system = target.partition("@")
    pattern = path if path.endswith((".py", EVERYTHING)) else f"{path}*"
    return f"tests/{pattern}[{system}]" if system else f"tests/{pattern}"


def _tests(paths: set[str]) -> set[str]:
    return {path.removeprefix("tests/") for path in paths if re.fullmatch(r"tests/(.+/)?test_\w+\.py", path)}
