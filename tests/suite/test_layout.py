"""Where tests and their shared fixtures are, and how long the proofs may take."""

import re

import pytest

from tests.suite.durations import read_durations
from tests.suite.quick_files import NOT_QUICK
from tests.test_tidy import ROOT, exempt

pytestmark = pytest.mark.lint

ALL_PROOFS_S, CORES = 75 * 60, 2
TEST_IMPORT = re.compile(r"^ *from (tests[\w.]*?)(?:\.| import )(test_\w+)", re.MULTILINE)


def test_every_package_and_system_has_a_file_of_quick_tests():
    folders = [*ROOT.glob("tests/*/"), *ROOT.glob("tests/systems/*/")]
    for folder in folders:
        sources = [file.read_text(encoding="utf-8") for file in folder.rglob("test_*.py")]
        assert not sources or not all(map(NOT_QUICK.search, sources)), folder


def test_only_test_modules_of_the_first_release_are_imported():
    imported = set()
    for file in ROOT.glob("tests/**/*.py"):
        for package, module in TEST_IMPORT.findall(file.read_text(encoding="utf-8")):
            imported.add(f"{package.replace('.', '/')}/{module}.py")
    assert imported - set(exempt()) == set()


def test_all_proofs_together_fit_their_budget():
    assert sum(read_durations(ROOT).values()) / CORES <= ALL_PROOFS_S
