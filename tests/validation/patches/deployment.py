"""Patches a setup's files, and moves them to free loopback ports."""

import re
import socket
import subprocess
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from tests.validation.patches.setups import PLACEHOLDERS, Setup
from tests.validation.rig.programs import PORTS, RigError, is_free
from tests.validation.setups import HOST

COMMENT = re.compile(r"(?<!\S)#.*")
ADDRESS = re.compile(r"(?:[\w.-]*[a-zA-Z][\w.-]*|\d+\.\d+\.\d+\.\d+|\]|\*|(?<=[\s\"'/])|^):\d{2,5}\b(?![.:])", re.MULTILINE)
"""A port, with its host if it has one."""
TARGET = re.compile(r"\b(?:listen|bind|server|reverse_proxy|proxy_pass|url)[ \t:=\"']+(?:[\w-]+[ \t]+)?(?:\w+://)?([\w-]+\.[\w.:-]+)")
"""A host with a dot, also without a port. The word before it may be the name of an HAProxy server."""
NGINX_BUFFERS = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
REQUIRED = {
    "caddy": {r"\badmin\s+off\b": "admin off", r"\bauto_https\s+off\b": "auto_https off", rf"bind\s+{HOST}\b": f"bind {HOST}"},
    "traefik": {r"(?i)checkNewVersion\s*[:=]\s*false": "global.checkNewVersion: false"},
}
"""Without these, the proxy would open or call an address that is not the rig's."""


def apply_patch(files: Mapping[str, str], main_file: str, diff: str) -> dict[str, str]:
    """The files as `patch -p1` leaves them when it runs beside the main one. Every line of context has to match."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        write_files(files, folder)
        command = ["patch", "-p1", "--batch", "--forward", "--fuzz=0", "--no-backup-if-mismatch"]
        result = subprocess.run(command, input=diff.encode(), cwd=(folder / main_file).parent, capture_output=True, check=False, timeout=30)
        if result.returncode:
            raise RigError(f"The patch does not apply: {(result.stdout + result.stderr).decode().strip()}")
        return {path: (folder / path).read_bytes().decode() for path in files}


def write_files(files: Mapping[str, str], folder: Path) -> None:
    for path, text in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(text.encode())


def prepare_files(setup: Setup, diff: str = "") -> dict[str, str]:
    """The files for a run, still with placeholder ports. Raises RigError if they have an address that is not the rig's."""
    files = apply_patch(setup.read_files(), setup.file, diff) if diff else setup.read_files()
    for old, new in setup.replace.items():
        files = {path: text.replace(old, new) for path, text in files.items()}
    directives = COMMENT.sub("", "\n".join(files.values()))
    _check_addresses(setup, directives)
    if setup.proxy == "nginx":
        files[setup.file] = _confine_nginx(files[setup.file], directives)
    return files


def move_ports(text: str, old: int, new: int) -> str:
    """From the block of ports that begins at `old` to the one at `new`."""
    moved = {f":{old + offset}": f":{new + offset}" for offset in range(len(PLACEHOLDERS))}
    return re.sub(r":\d{5}\b", lambda port: moved.get(port[0], port[0]), text)


def list_arguments(setup: Setup) -> list[str]:
    return {
        "nginx": ["-p", "./", "-c", setup.file, "-e", "stderr", "-g", "daemon off;"],
        "haproxy": ["-db", "-f", setup.file],
        "caddy": ["run", "--config", setup.file, "--adapter", "caddyfile"],
        "traefik": [f"--configFile={setup.static_file}"],
    }[setup.proxy]


@contextmanager
def reserve_ports() -> Iterator[int]:
    """The first port of a free block. A socket on the port after it keeps other runs away, also those of other commands."""
    size = len(PLACEHOLDERS)
    for last in PORTS[: size : -(size + 1)]:  # from the top, because the other rigs begin at the bottom
        with socket.socket() as guard:
            try:
                guard.bind((HOST, last))
            except OSError:
                continue
            if all(is_free(port) for port in range(last - size, last)):
                yield last - size
                return
    raise RigError(f"Too few free ports between {PORTS.start} and {PORTS.stop}.")


def _check_addresses(setup: Setup, directives: str) -> None:
    allowed = {f"{HOST}:{port}" for port in PLACEHOLDERS}
    if setup.proxy == "caddy":  # a site's address does not decide where Caddy listens
        allowed |= {f"{host}:{port}" for host in ("", setup.host) for port in PLACEHOLDERS} | {HOST}
    targets = TARGET.findall(directives)
    if setup.proxy == "nginx":
        targets += re.findall(r"\b(?:listen|server)\s+([\w-]+)[;\s]", directives)
    if foreign := sorted({*ADDRESS.findall(directives), *targets} - allowed):
        raise RigError(f"{setup.name} may use only {HOST}:{PLACEHOLDERS[0]} to {PLACEHOLDERS[-1]}, but it has: {', '.join(foreign)}.")
    for pattern, directive in REQUIRED.get(setup.proxy, {}).items():
        if not re.search(pattern, directives):
            raise RigError(f"{setup.name} needs `{directive}`.")


def _confine_nginx(main_file: str, directives: str) -> str:
    """By default, NGINX keeps these files in the system's folders."""
    buffers = "".join(f" {kind}_temp_path temp;" for kind in NGINX_BUFFERS if f"{kind}_temp_path" not in directives)
    confined = re.sub(r"^\s*http\s*\{", lambda block: block[0] + buffers, main_file, flags=re.MULTILINE)
    return confined if re.search(r"^\s*pid\s", directives, re.MULTILINE) else f"pid nginx.pid; {confined}"
