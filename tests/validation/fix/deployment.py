"""Turns a setup's file, with or without a patch, into something that the rig can start."""

import re
import subprocess
import tempfile
from collections.abc import Sequence
from pathlib import Path

from tests.validation.fix.definition import Setup
from tests.validation.rig.programs import RigError
from tests.validation.rig.proxy import ARGUMENTS
from tests.validation.setups import CONFIG_NAMES, HOST
from tests.validation.stress.rig import Deployment

PORTS = 40
"""For one run: the proxy's, and those of its servers."""
ADDRESS = re.compile(r"\b\d+\.\d+\.\d+\.\d+:\d+\b")
PLACEHOLDER = "192.0.2."
COMMENT = re.compile(r"#.*")


def apply_patch(setup: Setup, patch: str) -> str:
    """The file as `patch` leaves it. Every line of context has to match."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, setup.file.name)
        file.write_bytes(setup.file.read_bytes())
        command = ["patch", "--batch", "--forward", "--fuzz=0", file.name]
        result = subprocess.run(command, input=patch.encode(), cwd=folder, capture_output=True, check=False, timeout=30)
        if result.returncode:
            raise RigError(f"The patch does not apply: {(result.stdout + result.stderr).decode().strip()}")
        return file.read_text(encoding="utf-8")


def list_servers(setup: Setup, config: str) -> list[str]:
    """Their addresses in the order of the file, which is that of a scenario's servers."""
    return [address for address in dict.fromkeys(ADDRESS.findall(COMMENT.sub("", config))) if address != f"{HOST}:{setup.port}"]


def deploy(setup: Setup, config: str, port: int, added: Sequence[int] = ()) -> Deployment:
    """Moves the file to the ports from `port` on, so that runs can share a machine.

    added: for each placeholder address, the number of the server that the new one is a replica of.
    """
    known = {f"{HOST}:{setup.port + 1 + number}": server for number, server in enumerate(setup.servers)}
    listed = list_servers(setup, config)
    new = [address for address in listed if address.startswith(PLACEHOLDER)]
    if set(listed) != {*known, *new} or len(new) != len(added) or len(listed) >= PORTS:
        raise RigError(f"The file must have the setup's servers and {len(added)} new ones, but it has: {', '.join(listed)}.")
    servers = known | {address: setup.servers[number] for address, number in zip(new, added, strict=True)}
    moved = {address: f"{HOST}:{port + 1 + number}" for number, address in enumerate(listed)}
    config = re.sub(rf"{ADDRESS.pattern}|:{setup.port}\b", lambda found: _move(found[0], moved, setup.port, port), config)
    return Deployment(setup.proxy, _list_arguments(setup, port), setup.file.name, config, port, [servers[address] for address in listed])


def _move(address: str, servers: dict[str, str], old_port: int, port: int) -> str:
    return servers.get(address) or address.replace(f":{old_port}", f":{port}")


def _list_arguments(setup: Setup, port: int) -> list[str]:
    usual = [word.format(port=port).replace(CONFIG_NAMES[setup.proxy], setup.file.name) for word in ARGUMENTS[setup.proxy]]
    further = {
        "nginx": ["-g", "daemon off;"],
        "caddy": ["--adapter", "caddyfile"],
        "traefik": ["--accesslog.format=json"] if setup.has_log else [],
    }
    return usual + further.get(setup.proxy, [])
