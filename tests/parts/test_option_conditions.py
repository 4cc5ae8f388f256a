"""An option that forms hide, because its `when` does not hold, has no effect on a run."""

import re
from collections.abc import Iterator
from contextlib import suppress
from copy import deepcopy

import pytest

from simulator.engine.system import registered
from simulator.scenarios import library, play
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.wants import chosen, followed, schema_of

pytestmark = pytest.mark.slow

TERM = re.compile(r"(!?)(/?)([\w.*]+)(?:(!=|=|>)([\w,]+))?")
MAX_EVENTS = 2000


def members(schema: dict, root: dict, step: str) -> list[dict]:
    """The schemas that one step of a path can lead to, in any alternative."""
    schema = followed(schema, root)
    alternatives = [found for choice in schema.get("oneOf", schema.get("anyOf", ())) for found in members(choice, root, step)]
    inner = schema.get("items") if step == "*" else schema.get("properties", {}).get(step)
    return [*alternatives, *([inner] if inner else [])]


def holds(when: str, group: dict, config: dict) -> bool:
    def term_holds(term: str) -> bool:
        negated, absolute, path, operator, operand = TERM.fullmatch(term).groups()
        values = [config if absolute else group]
        for step in path.split("."):
            values = [item for value in values for item in ((value or []) if step == "*" else [(value or {}).get(step)])]
        if operator == ">":
            return any(value > float(operand) for value in values)
        if operator:
            return any((("null" if value is None else value) in operand.split(",")) == (operator == "=") for value in values)
        return any(bool(value) != bool(negated) for value in values)

    return any(all(map(term_holds, terms.split(" & "))) for terms in when.split(" | "))


def hidden(schema: dict, root: dict, value: object, config: dict, path: tuple = (), inside: bool = False) -> Iterator[tuple[tuple, object]]:
    """(path, another value) for each simple option that is hidden, or inside a hidden group."""
    schema = chosen(schema, root, value)
    if isinstance(value, list) and "items" in schema:
        for index, item in enumerate(value):
            yield from hidden(schema["items"], root, item, config, (*path, index), inside)
    defaults = {key: option.get("default") for key, option in schema.get("properties", {}).items()}  # a document omits some
    for key, option in schema.get("properties", {}).items() if isinstance(value, dict) else ():
        is_hidden = inside or ("when" in option and not holds(option["when"], defaults | value, config))
        current = value.get(key, option.get("default"))
        if is_hidden and (other := another(option, current)) is not None:
            yield (*path, key), other
        yield from hidden(option, root, current, config, (*path, key), is_hidden)


def another(option: dict, value: object) -> object:
    """A value far from `value`, within the bounds; None for anything but a number, a choice or a switch."""
    option = option.get("anyOf", [option])[0]
    if "enum" in option:
        return next((choice for choice in reversed(option["enum"]) if choice != value), None)
    if option.get("type") == "boolean":
        return not value
    if option.get("type") not in ("integer", "number"):
        return None
    candidates = (value // 3 if option["type"] == "integer" else value / 3, value + 1) if value else (2, 1)
    return next(
        (other for other in candidates if other != value and option.get("minimum", 0) <= other <= option.get("maximum", other)), None
    )


def with_value(document: dict, path: tuple, value: object) -> dict:
    changed = deepcopy(document)
    group = changed["config"]
    for step in path[:-1]:
        group = group[step] if isinstance(step, int) else group.setdefault(step, {})
    group[path[-1]] = value
    return changed


def shortened(document: dict) -> dict:
    """The scenario with its actions, compressed in time so that it is cheap."""
    parsed = parse(document)
    share = min(1.0, MAX_EVENTS / max(1.0, parsed.facts.admission.estimate(parsed.options, parsed.duration_ns, {})))
    duration_s = max(1.0, round(document["duration_s"] * share))
    actions = [action | {"at_ns": round(action["at_ns"] * duration_s / document["duration_s"])} for action in document.get("actions", ())]
    kept = {key: document[key] for key in ("format", "system", "title") if key in document}
    return kept | {"config": parsed.config, "duration_s": duration_s, "actions": actions}


def digest(document: dict) -> str:
    return play.simulate(parse(document))["digest"]


@pytest.mark.parametrize("system", registered())
def test_conditions_name_existing_options_and_choices(system):
    root = schema_of(registered()[system].config)
    for group in (root, *root["$defs"].values()):
        for term in (
            term for option in group.get("properties", {}).values() if "when" in option for term in re.split(" [&|] ", option["when"])
        ):
            _, absolute, path, operator, operand = TERM.fullmatch(term).groups()
            found = [root if absolute else group]
            for step in path.split("."):
                found = [inner for schema in found for inner in members(schema, root, step)]
            assert found, term
            choices = {choice for schema in found for choice in schema.get("enum", [schema.get("const")])}
            assert operator in (None, ">") or set(operand.split(",")) <= choices | {"null"}, term


def distinct_forms(system: str) -> Iterator[tuple[str, dict, list]]:
    """(key, document, changes) of the built-in scenarios that hide an option, or show one, that no earlier one does."""
    root = schema_of(registered()[system].config)
    seen_hidden, always_hidden = set(), None
    for key, scenario in library.builtin().items():
        if scenario.system != system or (document := parse(scenario.document())).recordings():
            continue
        changes = list(hidden(root, root, document.config, document.config))
        names = {tuple(step for step in path if isinstance(step, str)) for path, _value in changes}
        if always_hidden is None or names - seen_hidden or always_hidden - names:
            yield key, shortened(scenario.document()), changes
        seen_hidden, always_hidden = seen_hidden | names, names & (always_hidden or names)


@pytest.mark.proof
@pytest.mark.soak_except("edge", "map_reduce", "paxos", "raft", "sharded_files", "two_phase_commit")
@pytest.mark.parametrize("system", registered())
def test_hidden_options_leave_the_digest_unchanged(system, monkeypatch):
    header = play.header
    monkeypatch.setattr(play, "header", lambda *arguments: header(*arguments) | {"config": None})  # which the digest would include
    effective = []
    for key, document, changes in distinct_forms(system):
        changed, valid = document, []
        for path, value in changes:
            with suppress(Mistake):
                parse(candidate := with_value(changed, path, value))
                changed = candidate
                valid.append((path, value))
        assert valid, key
        if digest(changed) != (expected := digest(document)):
            effective.append((key, [path for path, value in valid if digest(with_value(document, path, value)) != expected]))
    assert effective == []
