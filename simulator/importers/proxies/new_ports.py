"""Gives new servers the port of the server before them."""

import re
from functools import partial

from simulator.importers.proxies.plan import Change, Plan
from simulator.importers.proxies.redaction import NAME
from simulator.importers.proxies.selection import Words

_EXAMPLE = re.compile(r"(192\.0\.2\.[0-9]+):[0-9]+")
_ADDRESS = re.compile(r"(?:\w+://)?(?:[^/@]*@)?(?:[\w.-]+|\[[0-9a-fA-F:.]+\])(:[+-]?[0-9]+)?(?:/.*)?")


def adopt_ports(plan: Plan) -> None:
    """Beside a server without a port they get none, since HAProxy then forwards to the client's port. Beside a socket they keep theirs."""
    for step in plan.find("server", "endpoint"):
        words = step.original.words
        position = 2 if words[0] == "server" and step.directive.words[1:2] == [NAME] else 1  # HAProxy's servers have names
        address = "".join(words[position : position + 1]).strip("\"'")
        found = None if address.startswith("unix") else _ADDRESS.fullmatch(address)
        if step.change and found:
            step.change = partial(_change_ports, step.change, position, found[1] or "")


def _change_ports(change: Change, position: int, port: str, words: Words) -> list[Words]:
    lines = [list(line) for line in change(words)]
    for line in (line for line in lines if line[position] != words[position]):
        line[position] = _EXAMPLE.sub(lambda found: found[1] + port, line[position])
    return [*lines]
