"""The wheel contains the whole product, tested in a separate environment and directory."""

import json
import stat
import subprocess
import sys
import sysconfig
import tarfile
from urllib.error import HTTPError
from urllib.request import Request, urlopen
from zipfile import ZipFile

import pytest
from packaging.requirements import Requirement

from distviz.__main__ import COMMANDS, main
from simulator.scenarios.library import builtin
from tests.built_wheel import wheel
from tests.stack import ROOT, WAIT_S, Stack, Visitor, wait_until
from tests.test_tidy import name, tracked
from tests.tools.lock import RUNTIME, declared

__all__ = ["wheel"]

PLACES = {"distviz": "distviz", "simulator": "simulator", "static": "distviz/site/static", "templates": "distviz/site/templates"}


@pytest.mark.proof
def test_wheel_has_all_runtime_files_and_declares_dependencies(wheel):
    with ZipFile(wheel) as packed:
        names = set(packed.namelist())
        about = {name.rpartition("/")[2]: packed.read(name).decode() for name in names if ".dist-info/" in name}
    files = [name(file).split("/", 1) for file in tracked() if "/" in name(file)]
    assert {f"{PLACES[top]}/{rest}" for top, rest in files if top in PLACES} <= names
    assert {name.partition("/")[0] for name in names if ".dist-info/" not in name} == {"distviz", "simulator"}
    listed = about["METADATA"].lower().splitlines()
    asked = [line.removeprefix("requires-dist: ") for line in listed if line.startswith("requires-dist")]
    required = [Requirement(line) for line in asked]
    optional = [requirement for requirement in required if "extra" in str(requirement.marker)]
    assert set(required) - set(optional) == set(declared(RUNTIME))
    assert {(requirement.name, str(requirement.marker)) for requirement in optional} == {
        ("pandas", 'extra == "pandas"'),
        ("polars", 'extra == "polars"'),
    }
    assert "distviz = distviz.__main__:main" in about["entry_points.txt"]


@pytest.mark.proof
def test_source_archive_has_every_file_of_the_repository(tmp_path):
    subprocess.run([sys.executable, "-m", "hatchling", "build", "-t", "sdist", "-d", tmp_path], cwd=ROOT, check=True, capture_output=True)
    with tarfile.open(next(tmp_path.glob("*.tar.gz"))) as archive:
        modes = {member.name.partition("/")[2]: member.mode for member in archive}
    assert {name(file) for file in tracked()} <= set(modes)
    assert modes[".ci/run"] & stat.S_IXUSR
    assert [file for file in modes if file.startswith((".venv/", "var/")) or file.endswith((".pyc", ".nbc", "/.env"))] == []


@pytest.mark.proof
def test_installed_wheel_runs_a_scenario_from_an_empty_directory(wheel, tmp_path):
    programs, folder = tmp_path / "environment" / "bin", tmp_path / "empty"
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", programs.parent], check=True)
    install = [sys.executable, "-m", "pip", "--python", programs / "python", "install", "--no-deps", "--no-index", "--quiet"]
    subprocess.run([*install, wheel], check=True)
    packages = next(programs.parent.glob("lib/python*/site-packages"))
    (packages / "needed.pth").write_text(sysconfig.get_path("purelib"))  # reuse the installed dependencies
    folder.mkdir()
    stack = Stack(tmp_path / "data", DISTVIZ_WORKERS="1")
    simulate = [programs / "distviz", "simulate", "raft-first-election"]
    told = subprocess.run(simulate, cwd=folder, env=stack.environment, capture_output=True, text=True, check=True)
    version = subprocess.check_output([programs / "distviz", "simulate", "--version"], cwd=folder, text=True)
    assert version == f"distviz {wheel.name.split('-')[1]}\n"
    del stack.environment["DISTVIZ_SINGLE_USER"]
    stack.command, stack.folder = [str(programs / "distviz"), "run", "--data", str(stack.var)], folder
    try:
        visitor = Visitor(stack.start())
        assert b"demonstration.playback" in visitor.get("/")
        run = visitor.post("/api/runs/", {"document": builtin()["raft-first-election"].document()})["id"]
        done = wait_until(lambda: (found := visitor.json(f"/api/runs/{run}/"))["state"] == "done" and found, every_s=0.2)
        assert get_without_cookies(stack, f"/api/runs/{run}/")["mine"], "the local user needs no session"
        with pytest.raises(HTTPError, match="404"):
            get_without_cookies(stack, f"/api/runs/{run}/", Via="1.1 tunnel")
    finally:
        stack.stop()
    assert f"digest: {done['digest']}" in told.stdout.splitlines()
    assert list(folder.iterdir()) == []


def get_without_cookies(stack: Stack, path: str, **headers: str) -> dict:
    with urlopen(Request(stack.url + path, headers=headers), timeout=WAIT_S) as response:
        return json.load(response)


def test_help_lists_existing_commands(capsys):
    from django.core.management import get_commands

    main([])
    told = capsys.readouterr().out
    assert all(f"  {command} " in told for command in COMMANDS) and set(COMMANDS) - {"run"} <= set(get_commands())


def test_judge_command_imports_no_heavy_modules():
    program = """
import sys
from distviz.__main__ import main
try:
    main(["judge", "--help"])
except SystemExit:
    pass
heavy = ("simulator.systems", "simulator.web.admin", "rest_framework.serializers", "numba", "twisted")
print([name for name in heavy if name in sys.modules])
"""
    told = subprocess.run([sys.executable, "-c", program], cwd=ROOT, capture_output=True, text=True, check=True).stdout
    assert told.startswith("usage: distviz judge ") and told.endswith("[]\n")
