"""Puts the owner's names into lines that were written from the stored directives, where examples stand for the pool and its servers."""

import re
from collections.abc import Mapping
from typing import TypeVar, cast

from simulator.importers.proxies.redaction import NAME, OMITTED, example_address, write_name
from simulator.scenarios.proxy_origin import ProxyOrigin

Json = TypeVar("Json")

_EXAMPLE = re.compile(r"192\.0\.2\.[0-9]+:[0-9]+|(?:(?<=server )|(?<=cookie ))s[0-9]+\b|(?:(?<=upstream )|(?<=backend ))<name>")
_ENVOY_EXAMPLE = re.compile(r'(192\.0\.2\.[0-9]+)("?,?\s+"?port_value"?: )([0-9]+)')


def enter_names(value: Json, origin: ProxyOrigin) -> Json:
    """A text, or every text in JSON. New servers keep their example addresses."""
    names = _name_examples(origin)
    return cast(Json, _enter(value, names)) if names else value


def _name_examples(origin: ProxyOrigin) -> dict[str, str]:
    """What each word that stands for the pool or an existing server is in the file. HAProxy's addresses are not stored."""
    if origin.names is None:
        return {}
    pool, names = {NAME: write_name(origin.names.pool)}, [write_name(name) for name in origin.names.servers]
    if any(directive.words[0] == "server-template" for directive in origin.directives):  # lines are numbered, not servers
        return pool
    if origin.product != "haproxy":
        return pool | {example_address(index): name for index, name in enumerate(names)}
    addresses = {example_address(index): OMITTED for index in range(len(names))}
    return pool | addresses | {f"s{index + 1}": name for index, name in enumerate(names)}


def _enter(value: object, names: Mapping[str, str]) -> object:
    if isinstance(value, dict):
        return {key: _enter(inner, names) for key, inner in value.items()}
    if isinstance(value, list):
        return [_enter(item, names) for item in value]
    if not isinstance(value, str):
        return value

    def write_endpoint(found: re.Match[str]) -> str:
        host, _, port = names.get(f"{found[1]}:{found[3]}", "").rpartition(":")
        return f"{host.strip('[]')}{found[2]}{port}" if host else found[0]

    return _ENVOY_EXAMPLE.sub(write_endpoint, _EXAMPLE.sub(lambda found: names.get(found[0], found[0]), value))
