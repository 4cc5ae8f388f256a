"""Turns planned fields into edits, in YAML or JSON like the user's file."""

import json
import re
from collections.abc import Sequence
from functools import reduce

import yaml
from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.importers.proxies.derivation import Json, assignments
from simulator.importers.proxies.envoy import vocabulary
from simulator.importers.proxies.envoy.failures import METHODS
from simulator.importers.proxies.plan import Edit, Plan, Step
from simulator.importers.proxies.redaction import ADDRESS, OMITTED, example_address
from simulator.importers.proxies.selection import Original, Words
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import Scope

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


def example(words: Words, index: int) -> Original:
    """A stored directive as a file could have it."""
    return Original([example_address(index) if word == ADDRESS else word for word in words], " ".join(words[:2]))


def edits(plan: Plan) -> list[Edit]:
    """One edit for each endpoint and each top-level field. It shows only the nested fields that change."""
    as_json = any(step.directive.words[2:] == ["json"] for step in plan.find("cluster"))
    groups: dict[tuple[Scope, str], list[Step]] = {}
    found = []
    for step in plan.steps:
        if step.directive.words[0] != "endpoint":
            groups.setdefault((step.directive.scope, step.directive.words[0].partition(".")[0]), []).append(step)
        elif step.is_changed:
            is_kept = [list(words) for words in step.result[:1]] == [list(step.original.words)]
            old, new = _text([make_endpoint(step.original.words)], as_json), [make_endpoint(words) for words in step.result[is_kept:]]
            found.append(
                Edit("", step.directive.line, "" if is_kept else old, _text([*new], as_json), old if is_kept else "", block="lb_endpoints")
            )
    for (scope, name), steps in groups.items():
        if name == "stateful_session" and steps[0].is_changed:  # a filter can only be removed, and only as a whole
            found.append(Edit("", steps[0].directive.line, _text([{"name": f"{OMITTED}{name}"}], as_json), block="http_filters"))
        elif changed := [step for step in steps if step.is_changed]:
            header = plan.header(scope, "cluster", "route", "tcp_proxy", "virtual_host", "stateful_session")
            written = [step for step in changed if not step.is_added] or [step for step in (*steps, header) if step and not step.is_added]
            old_fields = _tree([_old_words(step) for step in changed if not step.is_added])
            removed: JsonValue = old_fields if any(step.result for step in steps) else {name: OMITTED}
            found.append(
                Edit(
                    "",
                    written[0].directive.line if written else None,
                    _text(removed, as_json),
                    _text(_tree([words for step in changed for words in step.result]), as_json),
                    block=header.original.text if header else "route",
                )
            )
    if not plan.is_patch and any("\n" in edit.add and edit.block != "lb_endpoints" for edit in found):
        plan.notes.append(Phrase(N_("Merge the nested fields into those that the file already has.")))
    return found


def _text(value: JsonValue, as_json: bool) -> str:
    if not value:
        return ""
    if as_json:
        return re.sub(r"(?m)^  ", "", json.dumps(value, indent=2, ensure_ascii=False)[2:-2])
    return yaml.safe_dump(value, sort_keys=False, allow_unicode=True, width=1000).rstrip()


def _tree(directives: Sequence[Words]) -> Json:
    tree: Json = {}
    for words in directives:
        *parents, name = words[0].split(".")
        reduce(_child, parents, tree)[name] = make_value(name, words[-1])
    return json.loads(json.dumps(tree))  # without shared objects, which YAML would write as aliases


def make_value(name: str, word: str) -> JsonValue:
    """The value of a field, from its word in a directive."""
    if name == "retriable_status_codes":
        return [make_value("", code) for code in word.split(",")]
    if name == "retriable_request_headers" and word != OMITTED:
        return [{"name": ":method", "string_match": {"safe_regex": {"regex": word.replace(",", "|")}}}]
    value = _LITERALS.get(word, json.loads(word) if re.fullmatch(r"(?:0|[1-9][0-9]*)(?:\.[0-9]+)?", word) else word)
    return [value] if name in vocabulary.LISTS else value


def _old_words(step: Step) -> Words:
    """Header matchers have many spellings, of which only the methods are stored."""
    return [METHODS, OMITTED] if step.directive.words[0] == METHODS else step.original.words


def _child(parent: Json, name: str) -> Json:
    holder = parent.get(name)
    child = holder[0] if isinstance(holder, list) else holder
    child = dict(child) if isinstance(child, dict) else {}
    parent[name] = [child] if name in vocabulary.LISTS else child
    return child


def make_endpoint(words: Words) -> Json:
    """An entry of lb_endpoints."""
    host, _, port = "".join(words[1:2]).rpartition(":")
    address: Json = {"socket_address": {"address": host.strip("[]"), "port_value": int(port) if port.isdecimal() else port}}
    fields = _tree([[name, value] for name, value in assignments(words[2:]).items() if name != "priority"])
    return {"endpoint": {"address": address if host else {"pipe": {"path": port}}}, **fields}
