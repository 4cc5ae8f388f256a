"""Maps changed files to the proofs that test them.

A target is the beginning of a path below tests/. With `@system`, it covers only the cases whose parameters name that system or
one of its scenarios.
"""

import re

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
    (r"simulator/scenarios/builtin/(\w+)/", r"@\1", r"systems/\1/ scenarios course"),
    (r"simulator/(scenarios/course/lessons|course)/", "lessons", "front/test_lesson"),
    (r"simulator/scenarios/course/", "course", "web browser/test_course"),
    (r"simulator/scenarios/exercises/", "maelstrom", "course browser/test_course"),
    (r"simulator/studies/stress/", "studies reports validation/stress", "runs web python_api terminal released"),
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


def affected(changes: Changes, importers: Importers) -> list[list[str]]:
    """Four lists of targets, most relevant first: changed tests, the proofs of changed code, of its users, and of unknown changes."""
    own: set[str] = set()
    users: set[str] = set()
    for path in changes.paths:
        match, *targets = next((match, *targets) for pattern, *targets in RULES if (match := re.match(pattern, path)))
        own.update(match.expand(targets[0]).split())
        users.update(match.expand(targets[1]).split())
    for file in importers.of(changes.paths, "simulator/"):
        if match := re.match(r"simulator/systems/(\w+)/", file):
            users.update(match.expand(SYSTEM).split())
    users |= _tests(importers.of(changes.paths, "tests/"))
    return [sorted(_tests(set(changes.paths))), sorted(own), sorted(users - own), [] if changes.complete else [EVERYTHING]]


def matches(file: str, systems: list[str], targets: list[str]) -> bool:
    """Whether one of the targets covers a case of this file whose parameters name these systems."""
    for target in targets:
        path, _at, system = target.partition("@")
        if file.startswith(f"tests/{path}") and system in ("", *systems):
            return True
    return EVERYTHING in targets


def _tests(paths: set[str]) -> set[str]:
    return {path.removeprefix("tests/") for path in paths if re.fullmatch(r"tests/(.+/)?test_\w+\.py", path)}
