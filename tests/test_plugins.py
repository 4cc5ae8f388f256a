"""A system and a strategy in separate packages are discovered once installed."""

import json
import os
import subprocess
import sys

import pytest

from tests.systems.manual_examples import EXAMPLES, placed
from tests.test_tidy import ROOT

pytestmark = pytest.mark.proof


def plugin(folder, name: str, group: str, module: str) -> None:
    """Write the metadata that pip installs for a package with one entry point."""
    about = folder / f"{name}-1.dist-info"
    about.mkdir()
    (about / "METADATA").write_text(f"Metadata-Version: 2.1\nName: {name}\nVersion: 1\n")
    (about / "entry_points.txt").write_text(f"[{group}]\n{name} = {module}\n")


def ran(folder, *words: str) -> subprocess.CompletedProcess:
    environment = os.environ | {"PYTHONPATH": f"{ROOT}{os.pathsep}{folder}", "DISTVIZ_VAR": str(folder / "var")}
    command = [sys.executable, "-m", "distviz", *words]
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)


@pytest.fixture
def examples():
    return {placed(source).rpartition("/")[2]: source for source in EXAMPLES}


def test_plugin_protocol_runs_its_bundled_scenario(tmp_path, examples):
    (tmp_path / "token_ring" / "scenarios").mkdir(parents=True)
    (tmp_path / "token_ring" / "__init__.py").write_text(examples["token_ring.py"])
    scenario = {"format": "distviz-scenario/1", "system": "token_ring", "title": "One token", "text": "It goes round.", "duration_s": 5}
    (tmp_path / "token_ring" / "scenarios" / "one-token.json").write_text(json.dumps(scenario))
    plugin(tmp_path, "token-ring", "distviz.systems", "token_ring")
    done = ran(tmp_path, "simulate", "one-token")
    assert done.returncode == 0 and "digest: " in done.stdout, done.stderr


@pytest.mark.parametrize("name", ["shortest_expected_delay", "haproxy_leastconn"])
def test_plugin_strategy_serves_requests(tmp_path, examples, name):
    (tmp_path / f"{name}.py").write_text(examples["shortest_expected_delay.py"].replace("shortest_expected_delay", name))
    plugin(tmp_path, "shortest", "distviz.strategies", name)
    chosen = (f"strategy.name={name}", "duration_s=1", "warm_up_s=0")
    done = ran(tmp_path, "simulate", "calm", *(word for pair in chosen for word in ("--set", pair)))
    assert done.returncode == 0 and "served: True" in done.stdout, done.stderr
    assert ("replaces the built-in one" in done.stderr) == (name == "haproxy_leastconn")


def test_broken_plugin_is_named_in_error(tmp_path):
    (tmp_path / "broken.py").write_text("import nothing_of_the_kind\n")
    plugin(tmp_path, "broken-ring", "distviz.systems", "broken")
    done = ran(tmp_path, "simulate", "calm")
    assert done.returncode != 0
    assert "broken-ring cannot be used by distviz: ModuleNotFoundError in broken: No module named 'nothing_of_the_kind'" in done.stderr
