"""The patch that gives a scenario's JSON file other options."""

from collections.abc import Iterator, Mapping
from contextlib import suppress

import yaml
from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.importers.proxies.patching.hunks import write_diff
from simulator.importers.proxies.patching.text import Source, make_relative
from simulator.importers.proxies.patching.tree import Tree
from simulator.scenarios.changed_options import with_options
from simulator.scenarios.document import ScenarioDocument, parse
from simulator.scenarios.mistake import Mistake

_KINDS = ("name", "law", "kind")
"""If one of these keys changes, the other options of its mapping have another meaning."""


def patch_scenario(content: bytes, config: Mapping[str, JsonValue], name: str) -> bytes:
    """The diff towards `config`, a whole config. Options that the file leaves at their defaults stay out of it. Raises Mistake."""
    source = Source(content)
    document = parse(source.text)
    fixed = with_options(document, config)
    with suppress(yaml.YAMLError):
        tree = Tree(source.text)
        for data in _list_versions(tree.load()[0], document, fixed):
            patched = source.apply(tree.rewrite([data]))
            with suppress(Mistake):
                result = parse(Source(patched).text)
                if (result.config, result.actions) == (fixed.config, fixed.actions):
                    return write_diff(make_relative(name), content, patched)
    raise Mistake("file", N_("distviz cannot patch this scenario's file. Save the fixed scenario as a new file instead."))


def _list_versions(data: JsonValue, document: ScenarioDocument, fixed: ScenarioDocument) -> Iterator[dict[str, JsonValue]]:
    """The file's data with the fix, the smallest change first. A default may depend on a changed option, and a lane conflict with it."""
    assert isinstance(data, dict), "it was parsed as a scenario"
    targets = {old.target: new.target for old, new in zip(document.actions, fixed.actions, strict=True)}
    for action in actions if isinstance(actions := data.get("actions"), list) else ():
        if isinstance(action, dict) and (target := targets.get(str(action.get("target")))):
            action["target"] = target
    brief = _change(data.get("config", {}), document.config, fixed.config)
    alone = {key: value for key, value in data.items() if key not in ("compare", "beats")}
    for rest in (data, alone):
        yield rest | {"config": brief}
        yield rest | {"config": _change(brief, _complete(alone, brief), fixed.config)}
    yield alone | {"config": _simplify(fixed.config)}


def _complete(data: dict[str, JsonValue], options: JsonValue) -> JsonValue:
    """All options that these give; none if they are not valid."""
    try:
        return parse(data | {"config": options}).config
    except Mistake:
        return None


def _change(written: JsonValue, old: JsonValue, new: JsonValue) -> JsonValue:
    """`written`, which gives `old` once the defaults are added, changed so that it gives `new`."""
    if old == new:
        return written
    if isinstance(old, dict) and isinstance(new, dict):
        return _change_mapping(written, old, new)
    if isinstance(old, list) and isinstance(new, list):
        return _change_list(written, old, new)
    return _simplify(new)


def _change_mapping(written: JsonValue, old: dict[str, JsonValue], new: dict[str, JsonValue]) -> JsonValue:
    """Only the changed keys are written, so that defaults stay implicit and the patch stays short."""
    if any(old.get(key) != new.get(key) for key in _KINDS):
        return _simplify(new)
    if not isinstance(written, dict):  # the whole mapping was a default, and now has to name its kind
        written = {key: old[key] for key in _KINDS if key in old}
    removed = old.keys() - new.keys()
    changed = {key: value for key, value in written.items() if key not in removed}
    for key, value in new.items():
        if key not in old or old[key] != value:
            changed[key] = _change(written.get(key), old.get(key), value)
    return changed


def _change_list(written: JsonValue, old: list[JsonValue], new: list[JsonValue]) -> JsonValue:
    if not old or not isinstance(written, list) or len(written) != len(old):
        return _simplify(new)
    kept = [_change(*versions) for versions in zip(written, old, new, strict=False)]
    # A further item is written like the last one, with the same defaults left out.
    added = [_change(written[-1], old[-1], item) for item in new[len(old) :]]
    return kept + added


def _simplify(value: JsonValue) -> JsonValue:
    """With 500 for 500.0."""
    if isinstance(value, dict):
        return {key: _simplify(inner) for key, inner in value.items()}
    if isinstance(value, list):
        return [_simplify(item) for item in value]
    return int(value) if isinstance(value, float) and value.is_integer() else value
