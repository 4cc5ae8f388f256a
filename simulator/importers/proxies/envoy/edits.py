"""Turns planned fields into edits, in YAML or JSON like the user's file."""

import json
import re

import yaml
from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.importers.proxies.envoy.failures import METHODS
from simulator.importers.proxies.envoy.patching import make_endpoint, nest_fields
from simulator.importers.proxies.plan import Edit, Plan, Step
from simulator.importers.proxies.redaction import ADDRESS, OMITTED, example_address
from simulator.importers.proxies.selection import Original, Words
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.proxy_origin import Scope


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
                Edit(
                    step.original.file,
                    step.directive.line,
                    "" if is_kept else old,
                    _text([*new], as_json),
                    old if is_kept else "",
                    block="lb_endpoints",
                )
            )
    for (scope, name), steps in groups.items():
        if name == "stateful_session" and steps[0].is_changed:  # a filter can only be removed, and only as a whole
            found.append(
                Edit(steps[0].original.file, steps[0].directive.line, _text([{"name": f"{OMITTED}{name}"}], as_json), block="http_filters")
            )
        elif changed := [step for step in steps if step.is_changed]:
            header = plan.header(scope, "cluster", "route", "tcp_proxy", "virtual_host", "stateful_session")
            written = [step for step in changed if not step.is_added] or [step for step in (*steps, header) if step and not step.is_added]
            old_fields = nest_fields([_old_words(step) for step in changed if not step.is_added])
            removed: JsonValue = old_fields if any(step.result for step in steps) else {name: OMITTED}
            found.append(
                Edit(
                    written[0].original.file if written else "",
                    written[0].directive.line if written else None,
                    _text(removed, as_json),
                    _text(nest_fields([words for step in changed for words in step.result]), as_json),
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


def _old_words(step: Step) -> Words:
    """Header matchers have many spellings, of which only the methods are stored."""
    return [METHODS, OMITTED] if step.directive.words[0] == METHODS else step.original.words
