"""Recognises a file that was given to the wrong command or option, and names the right one."""

import shlex
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from simulator.scenarios.mistake import Mistake
from simulator.standalone.inputs.errors import InputError

_ARCHITECTURES = ("traces", "compose", "kubernetes")
NOUNS = {
    "log": "a request log",
    "proxy": "a proxy configuration",
    "scenario": "a scenario",
    "traces": "a trace export",
    "compose": "a Compose file",
    "kubernetes": "a Kubernetes manifest",
    "architecture": "traces, a Compose file or Kubernetes manifests",
}
_RIGHT_WAY = {
    "log": "Replay it with: distviz simulate --recording {name}",
    "proxy": "Pass it to: distviz simulate --proxy-config {name}",
    "scenario": "Run it with: distviz simulate {name}",
    **dict.fromkeys(_ARCHITECTURES, "Turn it into a scenario with: distviz import {name} -o scenario.json"),
}
_HEAD_BYTES = 4096


def reject_other_kind(name: str, expected: str) -> None:
    """Raise InputError if the file is recognisably of another kind than `expected`: "log", "proxy", "scenario" or "architecture"."""
    if expected == "log" and Path(name).is_dir():
        raise InputError(
            f"{name} is a folder, not a request log. If it holds traces, a Compose file or Kubernetes manifests, turn it "
            f"into a scenario with: distviz import {shlex.quote(name)} -o scenario.json"
        )
    _reject(name, _kind(Path(name)), expected)


@contextmanager
def explain_failure(name: str, expected: str) -> Iterator[None]:
    """Replace an error in reading the file with a better one if it is of another kind."""
    try:
        yield
    except Mistake as error:
        if error.field != "upstream":
            kind = _kind(Path(name))
            _reject(name, "log" if kind is None and expected != "log" and _is_log(Path(name)) else kind, expected)
        raise


def _reject(name: str, kind: str | None, expected: str) -> None:
    if kind and kind != expected and not (expected == "architecture" and kind in _ARCHITECTURES):
        raise InputError(f"{name} looks like {NOUNS[kind]}, not {NOUNS[expected]}. {_RIGHT_WAY[kind].format(name=shlex.quote(name))}")


def _kind(path: Path) -> str | None:
    from simulator.importers.detection import is_proxy_config, kind_of_file  # a valid scenario needs no importer

    if not path.is_file():  # a pipe can be read only once
        return None
    with path.open("rb") as file:
        head = file.read(_HEAD_BYTES)
        if head.lstrip(b"\xef\xbb\xbf \t\r\n").startswith(b"{") and (b'"distviz-scenario/' in head or b'"distviz-run/' in head):
            return "scenario"
        file.seek(0)
        return "proxy" if is_proxy_config(file, path.name) else kind_of_file(file, path.name)


def _is_log(path: Path) -> bool:
    from simulator.importers import logs

    if not path.is_file():
        return False
    with path.open("rb") as file:
        try:
            return logs.read(file, path.name).rows > 1
        except Mistake:
            return False
