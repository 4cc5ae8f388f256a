"""Has a proxy check somebody else's configuration, once all of its addresses point at ports that the test has reserved on loopback."""

import io
import json
import re
import shutil
import socket
import subprocess
from contextlib import suppress
from http.client import HTTPConnection

import pytest

from simulator.importers import proxies
from tests.importers.proxies.reading import read

_COMMANDS = {
    "nginx": ["nginx", "-t", "-e", "stderr", "-p", ".", "-c"],
    "haproxy": ["haproxy", "-c", "-f"],
    "caddy": ["caddy", "validate", "--adapter", "caddyfile", "--config"],
}
_OF_THE_HOST = {
    "nginx": r"(?:user|pid|error_log|access_log|resolver|include|ssl_\w+)\s[^;]*;",
    "haproxy": r"(?:user|group|chroot|log|nbproc|stats socket)\s.*",
}
_NGINX_PATHS = "".join(f"{name}_temp_path {name};" for name in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")) + "access_log off;"
_ENTRY_POINTS = ("web", "websecure", "http", "https")


class Ports:
    """Each port is bound and never listens, so a connection to it is refused."""

    def __init__(self):
        self._sockets = {}

    def reserve(self, name):
        if name not in self._sockets:
            self._sockets[name] = socket.socket()
            self._sockets[name].bind(("127.0.0.1", 0))
        return f"127.0.0.1:{self._sockets[name].getsockname()[1]}"

    def release(self, name):
        address = self.reserve(name)
        self._sockets.pop(name).close()
        return address

    def close(self):
        for each in self._sockets.values():
            each.close()


def point_at_loopback(content, ports):
    """The file without other hosts, and without what needs its author's machine."""
    setups = [read(content, name) for name in proxies.upstreams(io.BytesIO(content), "proxy.conf")]
    product, text = setups[0].product, content.decode()
    if product == "envoy":  # it is never run
        return content
    addresses = {address.rpartition("://")[2].rstrip("/") for setup in setups for address in setup.selection.addresses}
    pattern = "|".join(map(re.escape, sorted(addresses, key=len, reverse=True))) or "(?!)"
    text = re.sub(rf"(?<![\w.-])(?:{pattern})(?![\w.:-])", lambda found: ports.reserve(found[0]), text)
    text = re.sub(rf"(?m)^[ \t]*{_OF_THE_HOST.get(product, '(?!)')}", "", text)
    text = re.sub(r"(?m)^([ \t]*listen\s+)([^\s;]+)[^;\n]*;", lambda found: f"{found[1]}{ports.reserve('listen ' + found[2])};", text)
    return text.encode()


def check_syntax(product, content, folder, ports):
    """The proxy's complaints; none if it accepts the file. Envoy is not checked."""
    if product == "envoy":
        return ""
    if not shutil.which(product):
        pytest.skip(f"{product} is not installed")
    text = re.sub(r"192\.0\.2\.\d+:\d+", lambda found: ports.reserve(found[0]), content.decode())
    if product == "traefik":
        return _start_traefik(text, folder, ports)
    if product == "nginx":
        whole = text if re.search(r"\bevents\s*\{", text) else f"events {{}}\nhttp {{\n{text}\n}}"
        text = "pid nginx.pid;" + re.sub(r"(?m)^\s*http\s*\{", lambda found: found[0] + _NGINX_PATHS, whole)
    (folder / "checked.conf").write_text(text + "\n")
    command = [shutil.which(product), *_COMMANDS[product][1:], folder / "checked.conf"]
    result = subprocess.run(command, cwd=folder, env={"HOME": str(folder)}, capture_output=True, text=True, check=False, timeout=60)
    warnings = [line for line in result.stderr.splitlines() if re.search(r"\[warn\]|\[WARNING\]", line)]
    return result.stderr if result.returncode else "\n".join(re.sub(r"\(\d+\)|\d+#\d+|[\d/: ]{19}|:\d+", "", line) for line in warnings)


def _start_traefik(text, folder, ports):
    """Traefik has no syntax check. Its API shows whether it has loaded the file, and its log has the errors."""
    path, api = folder / ("dynamic.toml" if re.search(r"(?m)^\s*\[", text) else "dynamic.yml"), ports.release("api")
    path.write_text(text)
    command = [
        shutil.which("traefik"),
        "--global.checkNewVersion=false",
        "--global.sendAnonymousUsage=false",
        "--api.insecure",
        "--log.noColor",
        "--log.level=ERROR",
        "--providers.providersThrottleDuration=1ms",
        f"--providers.file.filename={path}",
        f"--entryPoints.traefik.address={api}",
        *(f"--entryPoints.{name}.address=127.0.0.1:0" for name in _ENTRY_POINTS),
    ]
    log = folder / "traefik.log"
    with log.open("w") as output:
        process = subprocess.Popen(command, cwd=folder, env={"HOME": str(folder)}, stdout=output, stderr=output)
    try:
        for _ in range(600):
            if (state := _fetch_state(api)) or " ERR " in log.read_text():
                break
            with suppress(subprocess.TimeoutExpired):
                process.wait(0.05)
        errors = [line.partition(" ERR ")[2] for line in log.read_text().splitlines() if " ERR " in line]
        errors += [str(each["error"]) for section in state.values() for each in section.values() if each.get("error")]
        return "\n".join(errors or ([] if state else ["The file was not loaded."]))
    finally:
        process.kill()
        process.wait()


def _fetch_state(api):
    """Empty until the file's services are there."""
    connection = HTTPConnection(api, timeout=10)
    try:
        connection.request("GET", "/api/rawdata")
        body = connection.getresponse().read()
        return json.loads(body) if b"@file" in body else {}
    except OSError:
        return {}
    finally:
        connection.close()
