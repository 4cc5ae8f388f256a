"""Installs the packages of the real services outside the source tree, and finds their programs."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

from tests.validation.rig.programs import RigError, find

APPS = Path(__file__).resolve().parents[1] / "apps"
FOLDER = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "distviz-validation"
PYTHON = FOLDER / "python" / "bin" / "python"
NODE_FOLDER = FOLDER / "node"
DEBIAN_PACKAGES = {"nginx": "nginx", "redis-server": "redis-server", "postgres": "postgresql", "taskset": "util-linux", "npm": "npm"}
INSTALL_TIMEOUT_S = 900


def program(name: str) -> str:
    """Debian keeps PostgreSQL's server programs off the PATH."""
    found = find(name) or max(Path("/usr/lib/postgresql").glob(f"*/bin/{name}"), default=None)
    if not found:
        advice = f" On Debian: apt-get install {DEBIAN_PACKAGES[name]}." if name in DEBIAN_PACKAGES else ""
        raise RigError(f"{name} was not found.{advice} `make validate RECORDED=1` does not need it.")
    return str(found)


def prepare(runtime: str) -> None:
    """Does nothing slow unless the list of packages has changed."""
    for name in ("nginx", "redis-server", "postgres", "taskset"):
        program(name)
    if runtime == "python":
        wanted = APPS / "python" / "requirements.txt"
        install(wanted, [sys.executable, "-m", "venv", "."], [str(PYTHON), "-m", "pip", "install", "--quiet", "-r", str(wanted)])
    else:
        # Node looks for packages beside the importing file, so the sources are copied to them.
        shutil.copytree(APPS / "node", NODE_FOLDER, dirs_exist_ok=True)
        install(APPS / "node" / "package.json", [program("npm"), "install", "--no-audit", "--no-fund", "--ignore-scripts"])


def install(wanted: Path, *commands: list[str]) -> None:
    folder = FOLDER / wanted.parent.name
    installed = folder / "installed.txt"
    if installed.exists() and installed.read_bytes() == wanted.read_bytes():
        return
    folder.mkdir(parents=True, exist_ok=True)
    print(f"Installing {wanted.name} of the real services into {folder}.", flush=True)
    for command in commands:
        result = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False, timeout=INSTALL_TIMEOUT_S)
        if result.returncode:
            raise RigError(f"{' '.join(command)} failed: {result.stderr.strip()[-500:]}")
    shutil.copyfile(wanted, installed)
