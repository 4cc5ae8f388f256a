"""Fetches the pinned packages with npm and pip, so that the user's registry settings apply, and verifies their hashes."""

import io
import shutil
import subprocess
import sys
import tarfile
import zipfile
from hashlib import sha256
from importlib.util import find_spec
from pathlib import Path
from tempfile import TemporaryDirectory

from simulator.browser_engine.runtime import cache
from simulator.browser_engine.runtime.errors import RuntimeUnavailableError
from simulator.browser_engine.runtime.pins import PINS, PYTHON, Pin

TIMEOUT_S = 900


def missing() -> list[Pin]:
    """The packages that are not in the cache."""
    return [pin for pin in PINS if not (cache.folder() / pin.file).is_file()]


def package(pin: Pin) -> bytes:
    """The verified content of a package, which is downloaded unless it is in the cache."""
    path = cache.folder() / pin.file
    try:
        if not path.is_file():
            cache.write_atomically(path, _download(pin))
        content = path.read_bytes()
    except OSError as error:
        raise RuntimeUnavailableError(f"Cannot use {path}: {error.strerror}. Set {cache.VARIABLE} to another folder.") from error
    if sha256(content).hexdigest() != pin.sha256:
        raise RuntimeUnavailableError(f"{path} does not have the pinned SHA-256 {pin.sha256}. Delete it to download it again.")
    return content


def files_of(pin: Pin) -> dict[str, bytes]:
    """The files in a package, by path."""
    if pin.file.endswith(".whl"):
        return unzip(package(pin))
    with tarfile.open(fileobj=io.BytesIO(package(pin))) as archive:
        return {member.name.removeprefix("package/"): file.read() for member in archive if (file := archive.extractfile(member))}


def unzip(content: bytes) -> dict[str, bytes]:
    """The files in a ZIP archive, by path."""
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        return {member.filename: archive.read(member) for member in archive.infolist() if not member.is_dir()}


def _download(pin: Pin) -> bytes:
    with TemporaryDirectory() as scratch:
        tool, command = ("pip", _pip(pin, scratch)) if pin.file.endswith(".whl") else ("npm", _npm(pin, scratch))
        try:
            done = subprocess.run(
                command, stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace", timeout=TIMEOUT_S, check=False
            )
        except subprocess.TimeoutExpired:
            raise _unavailable(pin, f"{tool} did not finish within {TIMEOUT_S} s. Check the network") from None
        path = Path(scratch, pin.file)
        if done.returncode or not path.is_file():
            raise _unavailable(pin, f"{tool} failed. Check the network and {tool}'s registry settings", done.stderr)
        content = path.read_bytes()
    if (found := sha256(content).hexdigest()) != pin.sha256:
        raise _unavailable(pin, f"{tool} delivered a file with SHA-256 {found} instead of {pin.sha256}. Check {tool}'s registry settings")
    return content


def _npm(pin: Pin, destination: str) -> list[str]:
    npm = shutil.which("npm")
    if not npm:
        raise _unavailable(pin, "npm was not found. Install Node.js with npm")
    return [npm, "pack", f"{pin.name}@{pin.version}", "--ignore-scripts", "--loglevel=error", "--pack-destination", destination]


def _pip(pin: Pin, destination: str) -> list[str]:
    if find_spec("pip"):
        pip = [sys.executable, "-P", "-m", "pip"]
    elif other := shutil.which("pip3") or shutil.which("pip"):  # uv makes environments without pip
        pip = [other]
    else:
        raise _unavailable(pin, f"pip was not found. Install it with `{sys.executable} -m ensurepip`")
    options = [
        "--no-deps",
        "--only-binary=:all:",
        f"--platform={pin.platform}",
        f"--python-version={PYTHON}",
        "--disable-pip-version-check",
    ]
    return [*pip, "download", f"{pin.name}=={pin.version}", *options, "--dest", destination]


def _unavailable(pin: Pin, reason: str, output: str = "") -> RuntimeUnavailableError:
    sentence = f"Cannot download {pin.name} {pin.version} for the browser: {reason}, or copy {pin.file} to {cache.folder()}."
    return RuntimeUnavailableError("\n  ".join([sentence, *output.strip().splitlines()[-12:]]))
