"""Applies planned fields to the data of the user's file."""

import json
import re
from collections.abc import Iterable
from copy import deepcopy

from pydantic import JsonValue

from simulator.importers.proxies.derivation import Json, assignments
from simulator.importers.proxies.envoy import vocabulary
from simulator.importers.proxies.envoy.document import snake_case
from simulator.importers.proxies.plan import Plan, Step
from simulator.importers.proxies.redaction import OMITTED
from simulator.importers.proxies.selection import DataPath, Words
from simulator.scenarios.proxy_origin import Scope

_HEADERS = ("cluster", "route", "tcp_proxy", "virtual_host", "stateful_session")
_ENTRIES = ("endpoint", "stateful_session")
_PREVIOUS_HOSTS: Json = {
    "name": "envoy.retry_host_predicates.previous_hosts",
    "typed_config": {"@type": "type.googleapis.com/envoy.extensions.retry.host.previous_hosts.v3.PreviousHostsPredicate"},
}
_LITERALS: dict[str, JsonValue] = {
    "true": True,
    "false": False,
    "{}": {},
    "previous_hosts": _PREVIOUS_HOSTS,
    "source_ip": {"connection_properties": {"source_ip": True}},
}


def change_data(documents: Json, plan: Plan) -> None:
    """Make the plan's changes in `documents`, which has a list for each file."""
    blocks = _find_blocks(documents, plan)
    _change_fields(blocks, plan)
    for sibling in plan.siblings.values():
        _change_fields(_find_blocks(documents, sibling.plan), sibling.plan)
    for step in reversed([step for step in plan.steps if step.is_changed and step.directive.words[0] in _ENTRIES]):
        _change_entry(documents, step, blocks["pool"])


def nest_fields(directives: Iterable[Words]) -> Json:
    """The data of a block that has only these fields."""
    block: Json = {}
    for words in directives:
        _set(block, words)
    return block


def make_endpoint(words: Words) -> Json:
    """An entry of lb_endpoints."""
    host, _, port = "".join(words[1:2]).rpartition(":")
    address: Json = {"socket_address": {"address": host.strip("[]"), "port_value": int(port) if port.isdecimal() else port}}
    fields = nest_fields(field for field in assignments(words[2:]).items() if field[0] != "priority")
    return {"endpoint": {"address": address if host else {"pipe": {"path": port}}}, **fields}


def _find_blocks(documents: Json, plan: Plan) -> dict[Scope, Json]:
    blocks = {step.directive.scope: _as_mapping(_follow(documents, step.original.path)) for step in plan.find(*_HEADERS)}
    if "process" in blocks:
        blocks["process"] = _enter(blocks["process"], "typed_config")
    return blocks


def _change_fields(blocks: dict[Scope, Json], plan: Plan) -> None:
    fields = [step for step in plan.steps if step.is_changed and step.directive.words[0] not in _ENTRIES]
    written = {words[0] for step in plan.steps for words in step.result if words}
    if any(step.directive.scope == "inherited" for step in fields) and _has_other_routes(blocks["inherited"]):
        blocks["route"]["retry_policy"] = deepcopy(_enter(blocks["inherited"], "retry_policy"))  # it replaces the virtual host's
        blocks["inherited"] = blocks["route"]
    for step in fields:
        if not step.is_added and step.directive.words[0] not in written:
            _remove(blocks[step.directive.scope], step.directive.words[0], written)
    for step in fields:
        for words in step.result:
            _set(blocks[step.directive.scope], words)


def _has_other_routes(host: Json) -> bool:
    routes = host.get("routes")
    return isinstance(routes, list) and len(routes) > 1


def _follow(value: JsonValue, path: DataPath) -> JsonValue:
    for key in path:
        value = value[key] if isinstance(value, list) and isinstance(key, int) else _as_mapping(value)[str(key)]
    return value


def _as_mapping(value: JsonValue) -> Json:
    assert isinstance(value, dict), "the selection has read its fields"
    return value


def _find_key(block: Json, name: str) -> str:
    """As the file spells it."""
    return next((key for key in block if snake_case(key) == name), name)


def _enter(block: Json, name: str) -> Json:
    """The mapping with this name, which is added if it is missing. Of a list, the entry that is simulated."""
    key = _find_key(block, name)
    if not isinstance(block.get(key), dict | list):
        block[key] = [] if name in vocabulary.LISTS else {}
    inner = block[key]
    if not isinstance(inner, list):
        return _as_mapping(inner)
    entries = [entry for entry in inner if isinstance(entry, dict) and str(entry.get("priority", 0)).upper() in ("DEFAULT", "0")]
    if not entries:
        inner.append({})
    return _as_mapping(entries[0] if entries else inner[-1])


def _set(block: Json, words: Words) -> None:
    *parents, name = words[0].split(".")
    for parent in parents:
        block = _enter(block, parent)
    block[_find_key(block, name)] = deepcopy(_make_value(name, words[-1]))  # YAML would write shared objects as aliases


def _make_value(name: str, word: str) -> JsonValue:
    """The value of a field, from its word in a directive."""
    if name == "retriable_status_codes":
        return [_make_value("", code) for code in word.split(",")]
    if name == "retriable_request_headers" and word != OMITTED:
        return [{"name": ":method", "string_match": {"safe_regex": {"regex": word.replace(",", "|")}}}]
    value = _LITERALS.get(word, json.loads(word) if re.fullmatch(r"(?:0|[1-9][0-9]*)(?:\.[0-9]+)?", word) else word)
    return [value] if name in vocabulary.LISTS else value


def _remove(block: Json, path: str, written: set[str]) -> None:
    """Remove the outermost mapping of `path` in which nothing remains. An empty one is filled by what is written into it."""
    parts = path.split(".")
    for length, name in enumerate(parts, 1):
        prefix = ".".join(parts[:length]) + "."
        is_shared = name == "circuit_breakers"  # the thresholds of other priorities are not among the directives
        if not is_shared and not any(f"{other}.".startswith(prefix) for other in written):
            block.pop(_find_key(block, name), None)
            return
        block = _enter(block, name)


def _change_entry(documents: Json, step: Step, cluster: Json) -> None:
    """Replace an endpoint or a filter with the plan's entries."""
    *_, list_name, index = step.original.path
    entries, old = _follow(documents, step.original.path[:-1]), _as_mapping(_follow(documents, step.original.path))
    new: list[JsonValue] = [_change_endpoint(old, step.original.words, words) for words in step.result[:1]]
    for endpoint in map(make_endpoint, step.result[1:]):
        new.append(_follow(endpoint, ("endpoint", "address")) if "hosts" in (list_name, index) else endpoint)
    if isinstance(entries, list) and isinstance(index, int):
        entries[index : index + 1] = new
    else:  # Envoy accepts a single mapping in place of a list
        _as_mapping(entries)[str(index)] = new
    if new[1:] and str(cluster.get("type")).upper() == "LOGICAL_DNS":  # it allows only one endpoint
        cluster["type"] = "STRICT_DNS"


def _change_endpoint(endpoint: Json, old: Words, new: Words) -> Json:
    before, after = assignments(old[2:]), assignments(new[2:])
    for name in before.keys() - after.keys():
        del endpoint[_find_key(endpoint, name)]
    for name, value in after.items():
        if value != before.get(name):
            _set(endpoint, [name, value])
    return endpoint
