"""The files that the conformance checks read for a custom system."""

import sys
from pathlib import Path
from types import ModuleType

import pytest

from simulator.conformance.sources import Source


@pytest.mark.parametrize(
    ("folder", "checked"), [("systems", ["my_lock", "neighbour"]), ("site-packages", ["my_lock"]), ("dist-packages", ["my_lock"])]
)
def test_an_imported_neighbour_is_checked_unless_it_is_an_installed_library(folder, checked, tmp_path, monkeypatch):
    (tmp_path / folder).mkdir()
    for name, text in (("my_lock", "import neighbour\n"), ("neighbour", "import random\n")):
        path, module = tmp_path / folder / f"{name}.py", ModuleType(name)
        path.write_text(text)
        module.__file__ = str(path)
        monkeypatch.setitem(sys.modules, name, module)
    assert [Path(file.path).stem for file in Source.of_module(lambda: None, "my_lock").files] == checked
