"""Maps changed files to the proofs that test them.

A target is a subject, a path below tests/, or both as `subject@path`.
"""

import re

from tests.suite.changes import Changes
from tests.suite.importers import Importers

EVERYTHING = "tests"
CONSENSUS = "raft|paxos|multi_paxos"

RULES = (
    (rf"simulator/systems/({CONSENSUS})/", r"\1 consensus", "systems course"),
    (r"simulator/systems/(load_balancer)/", r"\1", "systems course parity samplers validation"),
    (r"simulator/systems/(architecture)/", r"\1", "systems course parity validation"),
    (r"simulator/systems/(\w+)/", r"\1", "systems course"),
    (r"simulator/scenarios/builtin/(\w+)/", r"\1", "scenarios course"),
    (r"simulator/(scenarios/course|standalone)/lessons/", "tests/lessons", "tests/front/test_lesson_pictures.py"),
    (r"simulator/scenarios/course/", "course", "web tests/browser/test_course.py"),
    (r"simulator/scenarios/exercises/", "maelstrom", "course"),
    (r"simulator/scenarios/", "scenarios", "runs web python_api terminal released"),
    (r"simulator/engine/", "engine systems released", "scenarios parity"),
    (r"simulator/parts/", "parts samplers", "systems parity"),
    (r"simulator/judges/", "judges", "scenarios maelstrom parity"),
    (r"simulator/importers/", "importers fuzz", "validation runs web"),
    (r"simulator/(maelstrom|programs)/", "maelstrom", "released in_browser"),
    (r"simulator/(python_api|terminal)/", r"\1", "released tests/test_startup.py"),
    (r"simulator/reports/", "reports runs python_api terminal released", "tests/reports web maelstrom parity tests/test_startup.py"),
    (r"simulator/standalone/browser(_runtime)?/", "tests/in_browser", ""),
    (r"simulator/web/site/|static/distviz/(site|engine|programs)/", "in_browser", "web"),
    (r"simulator/standalone/", "runs python_api terminal released", "web maelstrom tests/in_browser tests/test_startup.py"),
    (r"simulator/runs/", "runs released", "web terminal python_api restarts extremes"),
    (r"simulator/web/", "web api released", "browser in_browser"),
    (r"static/distviz/systems/(\w+)/", r"\1@tests/front \1@tests/browser front", r"\1@tests/web browser"),
    (r"static/", "front", "stage tests/front browser in_browser"),
    (r"templates/", "web", "browser front in_browser"),
    (r"distviz/|manage\.py", "project runs", "terminal python_api released restarts browser"),
    (r"deploy/|\.dockerignore", "tests/test_deploy.py", ""),
    (r"docs/examples/", "tests/python_api/test_examples.py", ""),
    (r"docs/|[A-Z]+(\.md)?$", "tests/test_docs.py", ""),
    (r"\.github/|\.ci/|\.gitignore|Makefile", "suite project", ""),
    (r"tests/(costs\.tsv|cheap_rows\.txt|mutations\.json|lint_js\.toml|walls\.ini)", "suite", ""),
    (r"(tests/.+)/conftest\.py", r"\1", ""),
    (r"tests/(\w+)/(?!(.+/)?test_).+\.py$", "", r"\1"),  # a test may run it as a program, without importing it
    (r"tests/(?!conftest|settings).*\.py$", "", ""),  # only the tests that import it
    (r"(tests/\w+)/", r"\1", ""),
    (r"", "project", EVERYTHING),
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
    users |= {file.split("/")[2] for file in importers.of(changes.paths, "simulator/") if re.match(r"simulator/systems/\w+/", file)}
    users |= _tests(importers.of(changes.paths, "tests/"))
    return [sorted(_tests(set(changes.paths))), sorted(own), sorted(users - own), [] if changes.complete else [EVERYTHING]]


def _tests(paths: set[str]) -> set[str]:
    return {path for path in paths if re.fullmatch(r"tests/(.+/)?test_\w+\.py", path)}
