"""Finding and installing Chromium."""

import subprocess

import pytest

from tests.tools import chromium


@pytest.fixture
def commands(monkeypatch):
    """The commands that root runs on a machine with apt-get and no Chromium. All of them fail."""
    seen = []

    def run(command, **_options):
        seen.append(command)
        return subprocess.CompletedProcess(command, 1)

    for name in ("CHROMIUM", "REQUIRE_CHROMIUM"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr(chromium, "find", lambda: None)
    monkeypatch.setattr("os.geteuid", lambda: 0)
    monkeypatch.setattr("shutil.which", lambda name: name)
    monkeypatch.setattr("subprocess.run", run)
    return seen


@pytest.mark.parametrize("system", [False, True])
def test_system_packages_are_installed_only_on_request(commands, system):
    assert chromium.main(system) == 0
    assert any("apt-get" in command for command in commands) == system


def test_a_missing_chromium_fails_if_it_is_required(commands, monkeypatch):
    monkeypatch.setenv("REQUIRE_CHROMIUM", "1")
    assert chromium.main(system=False) == 1


def test_a_chromium_that_lacks_its_libraries_is_passed_over(tmp_path, monkeypatch):
    for name, status in (("chromium", 127), ("google-chrome", 0)):
        (tmp_path / name).write_text(f"#!/bin/sh\nexit {status}\n")
        (tmp_path / name).chmod(0o755)
    monkeypatch.delenv("CHROMIUM", raising=False)
    monkeypatch.setenv("PATH", str(tmp_path))
    assert chromium.find() == str(tmp_path / "google-chrome")
