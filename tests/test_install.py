"""Both installers use pip's package sources and install only wheels, for a Python version that has them."""

import sys

import pytest

from distviz import install
from distviz.install import like_pip


def test_pip_settings_apply_to_uv():
    lines = [
        "global.index-url='https://packages.example/simple'",
        "global.extra-index-url='https://a.example\\nhttps://b.example'",
        ":env:.cert='/etc/ca.pem'",
        "install.timeout='60'",
    ]
    assert like_pip(lines) == (
        ["--default-index", "https://packages.example/simple", "--index", "https://a.example", "--index", "https://b.example"],
        {"SSL_CERT_FILE": "/etc/ca.pem"},
    )


def test_setting_unsupported_by_uv_falls_back_to_pip():
    assert like_pip(["global.proxy='http://proxy.example:3128'"]) is None


@pytest.fixture
def pythons(tmp_path, monkeypatch):
    """pythons(python3=(3, 15), ...) makes these the only commands on the PATH. Each is this interpreter, reporting another version."""
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.delenv("PYTHON", raising=False)

    def make(**versions: tuple[int, int]) -> None:
        for name, version in versions.items():
            path = tmp_path / name.replace("_", ".")
            program = f"import sys; sys.version_info = {version}; ${{3#import ensurepip; }}"
            path.write_text(f'#!/bin/sh\nexec "{sys.executable}" -S -c "{program}"\n')
            path.chmod(0o755)

    return make


@pytest.mark.parametrize("default", [(3, 10), (3, 15)])
def test_a_python_with_wheels_is_preferred_to_the_default_one(pythons, default):
    pythons(python3=default, python3_13=(3, 13))
    assert install.choose_python() == "python3.13"


def test_unsupported_python_error_lists_supported_versions(pythons, monkeypatch):
    pythons(python3=(3, 15))
    with pytest.raises(SystemExit, match=r"needs Python 3\.11 to 3\.14 .* none was found on the PATH"):
        install.choose_python()
    pythons(python3_12=(3, 12))
    monkeypatch.setenv("PYTHON", "python3")
    with pytest.raises(SystemExit, match="python3 is not supported"):
        install.choose_python()


def test_neither_installer_may_build_from_source(tmp_path, monkeypatch):
    commands = []
    monkeypatch.setattr(install, "VENV", str(tmp_path))
    monkeypatch.setattr(install, "works", lambda _module: True)
    monkeypatch.setattr(install, "pip_settings", list)
    monkeypatch.setattr(install.subprocess, "call", lambda command, **_options: commands.append(" ".join(command)) or "-r" in command)
    with pytest.raises(SystemExit, match="Only wheels are used"):
        install.main(["requirements.txt"])
    assert len(commands) == 3 and all("--only-binary :all:" in command for command in commands)
