"""`distviz export-site --interactive`, and the workflow that publishes its result."""

import os
import subprocess
from pathlib import Path

import pytest
import yaml
from django.core.management import CommandError, call_command
from django.utils import translation

from simulator.browser_engine.runtime.errors import RuntimeUnavailableError
from simulator.runs.access import Who
from simulator.runs.gallery import catalogue, search_index
from simulator.runs.shelf import load_builtin
from simulator.web.course import site

pytestmark = pytest.mark.slow

WORKFLOW = Path(__file__).parents[2] / ".github/workflows/pages.yml"


@pytest.fixture
def export(tmp_path, monkeypatch):
    """Runs the command without the pages, and with a runtime of one file. Returns the names in engine/."""
    for method in ("_copy_static", "_write_fixed_pages", "_write_exercises", "_write_interactive_pages"):
        monkeypatch.setattr(site.Site, method, lambda *_arguments: None)
    monkeypatch.setattr(site, "write_all", lambda target, report: target.write([], [], report))

    def run(*flags, runtime="python.bin"):
        monkeypatch.setattr(site, "engine_files", lambda: {runtime: b""})
        call_command("export-site", str(tmp_path), *flags)
        return {path.name for path in tmp_path.glob("engine/*")} - {site.MARKER}

    return run


def test_exporting_again_leaves_no_stale_engine(export, tmp_path):
    assert export("--interactive", runtime="old.bin") == {"old.bin"}
    assert export("--interactive", runtime="new.bin") == {"new.bin"}
    assert (tmp_path / ".nojekyll").is_file()
    export()
    assert not (tmp_path / "engine").exists()


def test_a_users_engine_folder_is_never_replaced(export, tmp_path):
    export()
    (tmp_path / "engine").mkdir()
    (tmp_path / "engine" / "manifest.json").write_text("{}")
    with pytest.raises(CommandError, match="engine is not from an earlier export"):
        export("--interactive")
    assert export() == {"manifest.json"}


def test_an_unavailable_runtime_fails_before_anything_is_written(tmp_path, monkeypatch):
    def fail():
        raise RuntimeUnavailableError("Node.js was not found.")

    monkeypatch.setattr(site, "engine_files", fail)
    with pytest.raises(CommandError, match=r"Node\.js was not found\.\nNothing was exported"):
        call_command("export-site", str(tmp_path / "site"), "--interactive")
    assert list(tmp_path.iterdir()) == []


@pytest.mark.proof
@pytest.mark.django_db
def test_the_catalogue_and_its_search_index_equal_a_servers():
    load_builtin()
    for language in ("en", "zh-hans"):
        with translation.override(language):
            assert set(catalogue.builtin_lines()) == set(catalogue.lines(Who()))
            stored = {entry["key"]: entry for entry in search_index.scenario_entries(Who())}
            assert {entry["key"]: entry for entry in search_index.builtin_entries()} == stored


@pytest.mark.parametrize(
    ("response", "status", "output"),
    [
        ("echo workflow", 0, "source=workflow\n"),
        ("echo legacy", 0, "source=legacy\n"),
        ("echo '{}'; echo 'gh: Not Found (HTTP 404)' >&2; return 1", 0, "source=none\n"),
        ("echo 'gh: Bad Gateway (HTTP 502)' >&2; return 1", 1, ""),
    ],
    ids=["enabled", "from-a-branch", "disabled", "outage"],
)
def test_the_workflow_tells_disabled_pages_from_an_outage(tmp_path, response, status, output):
    script = yaml.safe_load(WORKFLOW.read_text(encoding="utf-8"))["jobs"]["setting"]["steps"][0]["run"]
    (tmp_path / "output").touch()
    environment = {"PATH": os.environ["PATH"], "GITHUB_OUTPUT": "output"}
    done = subprocess.run(["bash", "-ec", f"gh() {{ {response}; }}\n{script}"], cwd=tmp_path, env=environment, check=False)
    assert (done.returncode, (tmp_path / "output").read_text()) == (status, output)
