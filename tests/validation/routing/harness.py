"""Sends generated requests through a real proxy to mock servers, and compares the routes that they took with our choices.

A generated configuration makes the proxy name the route in the header X-Route, of the request or of the response.
A response that no mock server wrote is the proxy's own.
"""

import io
import random
import selectors
import socket
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack, closing
from pathlib import Path
from typing import NamedTuple

import pytest

from simulator.importers.proxies.included_files import UPLOAD
from simulator.importers.proxies.products import PRODUCTS
from simulator.importers.proxies.routing import Choice, Request, Route
from simulator.importers.proxies.source import text_of
from tests.validation.rig.programs import START_S, RigError, find, running, wait_for_port
from tests.validation.rig.proxy import ARGUMENTS
from tests.validation.setups import HOST

REQUESTS = 1000
OWN_RESPONSE = None

_FILE_NAMES = {"nginx": "nginx.conf", "haproxy": "haproxy.cfg", "caddy": "Caddyfile", "traefik": "dynamic.yml"}
_END_OF_HEAD = b"\r\n\r\n"


class Probe(NamedTuple):
    """A request as it is sent. listener: the number of the proxy's port. known: what the router is told, if that is less."""

    request: Request
    headers: Mapping[str, str] = {}
    listener: int = 0
    known: Request | None = None


class Case(NamedTuple):
    """label: the X-Route of a route; by default its line. files: others for the proxy's folder.

    ready: a request that reaches a server, for a proxy that listens before it has loaded its routes.
    """

    text: str
    probes: Sequence[Probe]
    label: Callable[[Route], str] = lambda route: str(route.line)
    files: Mapping[str, str] = {}
    ready: Probe | None = None


class Observed(NamedTuple):
    """taken: for each probe, its X-Route, or OWN_RESPONSE."""

    product: str
    case: Case
    taken: list[str | None]


class Comparison(NamedTuple):
    """wrong: the probes whose real route is not among our possibilities. The shares are of all probes."""

    wrong: list[tuple[Probe, str | None, Choice]]
    undecided_share: float
    passed_share: float


class Network:
    """The loopback ports of one case. Mock servers respond only during `send`, so no thread is needed."""

    def __init__(self) -> None:
        self._selector, self._stack = selectors.DefaultSelector(), ExitStack()
        self._listeners: dict[int, int] = {}
        self._reserved: list[socket.socket] = []
        self._servers: dict[int, str] = {}

    def listener(self, number: int = 0) -> int:
        """A port for the proxy."""
        if number not in self._listeners:
            self._reserved.append(self._stack.enter_context(socket.socket()))
            self._reserved[-1].bind((HOST, 0))
            self._listeners[number] = self._reserved[-1].getsockname()[1]
        return self._listeners[number]

    def server(self, number: int = 0) -> str:
        """The address of a mock server."""
        if number not in self._servers:
            sock = self._stack.enter_context(socket.create_server((HOST, 0)))
            self._selector.register(sock, selectors.EVENT_READ)
            self._servers[number] = f"{HOST}:{sock.getsockname()[1]}"
        return self._servers[number]

    def release_listeners(self) -> None:
        for sock in self._reserved:
            sock.close()

    def send(self, probe: Probe) -> str | None:
        request = probe.request
        headers = {"Host": request.host, "Connection": "close", "Content-Length": "0", **probe.headers}
        lines = [f"{request.method} {request.target} HTTP/1.1", *(f"{name}: {value}" for name, value in headers.items())]
        with socket.create_connection((HOST, self._listeners[probe.listener])) as client:
            client.sendall("\r\n".join(lines).encode() + _END_OF_HEAD)
            self._selector.register(client, selectors.EVENT_READ, bytearray())
            response = _parse_headers(self._serve_until_response(client))
        return response.get("x-route", "") if "x-mock" in response else OWN_RESPONSE

    def close(self) -> None:
        for key in list(self._selector.get_map().values()):
            key.fileobj.close()
        self._selector.close()
        self._stack.close()

    def _serve_until_response(self, client: socket.socket) -> bytes:
        while events := self._selector.select(START_S):
            for key, _ in events:
                sock, head = key.fileobj, key.data
                if head is None:
                    self._selector.register(sock.accept()[0], selectors.EVENT_READ, bytearray())
                elif _read_head(sock, head):
                    self._selector.unregister(sock)
                    if sock is client:
                        return bytes(head)
                    _respond(sock, bytes(head))
        raise RigError(f"The proxy did not respond within {START_S} s.")


def observe(product: str, generate: Callable[[random.Random, Network], Case], seed: int, folder: Path) -> Observed:
    """Run the real proxy with the case of a seed. Skips the test if it is not installed."""
    if not find(product):
        pytest.skip(f"{product} is not installed")
    with closing(Network()) as network:
        case, port = generate(random.Random(seed), network), network.listener()
        for name, text in {_FILE_NAMES[product]: case.text, **case.files}.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(text)
        network.release_listeners()
        with running(product, [word.format(port=port) for word in ARGUMENTS[product]], folder) as process:
            for number in sorted({probe.listener for probe in case.probes}):
                wait_for_port(process, folder, network.listener(number))
            _wait_for_routes(network, case.ready)
            return Observed(product, case, [network.send(probe) for probe in case.probes])


def compare(observed: Observed, misread: Callable[[str], str] = str) -> Comparison:
    """misread: plants a bug by changing the text that distviz gets. A test may also patch the router before it calls this."""
    case = observed.case
    files = {f"{UPLOAD}/{name}": text.encode() for name, text in case.files.items()}
    router = PRODUCTS[observed.product].parse(text_of(io.BytesIO(misread(case.text).encode())), UPLOAD if files else None, files)
    choices = [router.choose_route(probe.known or probe.request) for probe in case.probes]
    wrong = [
        (probe, taken, choice)
        for probe, taken, choice in zip(case.probes, observed.taken, choices, strict=True)
        if not (choice.may_answer if taken is OWN_RESPONSE else taken in map(case.label, choice.routes))
    ]
    undecided, passed = sum(not choice.is_decided for choice in choices), sum(taken is not OWN_RESPONSE for taken in observed.taken)
    return Comparison(wrong, undecided / len(choices), passed / len(choices))


def number_lines(text: str) -> str:
    """`text` with the number of its line in place of each @LINE@."""
    return "\n".join(line.replace("@LINE@", str(number)) for number, line in enumerate(text.split("\n"), 1))


def _wait_for_routes(network: Network, ready: Probe | None) -> None:
    deadline = time.monotonic() + START_S
    while ready and network.send(ready) is OWN_RESPONSE:
        if time.monotonic() > deadline:
            raise RigError(f"The proxy did not load its routes within {START_S} s.")
        time.sleep(0.05)


def _read_head(sock: socket.socket, head: bytearray) -> bool:
    """Whether the head is complete, or the peer has closed the connection."""
    try:
        received = sock.recv(65536)
    except ConnectionResetError:
        return True
    head += received
    return not received or _END_OF_HEAD in head


def _respond(sock: socket.socket, head: bytes) -> None:
    route = _parse_headers(head).get("x-route")
    lines = ["HTTP/1.1 200 OK", "X-Mock: 1", "Content-Length: 0", "Connection: close", *([f"X-Route: {route}"] if route else [])]
    with sock:
        if head:
            sock.sendall("\r\n".join(lines).encode() + _END_OF_HEAD)


def _parse_headers(head: bytes) -> dict[str, str]:
    fields = (line.partition(":") for line in head.partition(_END_OF_HEAD)[0].decode("latin-1").split("\r\n")[1:])
    return {name.lower(): value.strip() for name, _, value in fields}
