"""Sets one option to a bound and changes as little else as possible to make the document valid."""

import json
from collections.abc import Iterator

from pydantic import ValidationError

from simulator.engine.system import registered
from simulator.scenarios.document import FORMAT, parse
from simulator.scenarios.mistake import Mistake
from tests.extremes.options import SWITCHES, Json, Path, Setting, read, settings, tag, written

SHORTEST_S = 0.001
SECOND_TRIES = 4
"""How many of the changes that only lead to a different error are followed up with a second change."""


def document_of(system: str, config: Json, duration_s: float = 60) -> Json:
    """The document for a valid config, with its duration divided by ten until `parse` accepts its size."""
    while True:
        document = {"format": FORMAT, "system": system, "config": config, "duration_s": duration_s}
        try:
            parse(document)
            return json.loads(json.dumps(document))
        except Mistake as error:
            if error.status != 413 or duration_s <= SHORTEST_S:
                raise
        duration_s = max(SHORTEST_S, duration_s / 10)


def applied(system: str, config: Json, setting: Setting) -> tuple[Json, object] | None:
    """Return (a valid config with `setting` applied, the option's value in it), or None if no such config is found."""
    try:
        config = _prepared(config, setting)
        before = read(config, setting.path)
    except (IndexError, KeyError, TypeError):  # an earlier setting has emptied the list that holds the option
        return None
    found = _repaired(system, written(config, setting.path, setting.value), setting, SECOND_TRIES)
    if found is not None:
        return found, setting.value
    if type(before) in (int, float) and type(setting.value) in (int, float) and not _error(system, config):
        value = _nearest(system, config, setting, before)
        return written(config, setting.path, value), value
    return None


def _prepared(config: Json, setting: Setting) -> Json:
    """`config` with the option's parent objects in place and enabled, since the option has no effect otherwise."""
    for path, chosen in setting.choices:
        if not read(config, path) or tag(read(config, path)) != tag(chosen):
            config = written(config, path, chosen)
    for depth in range(len(setting.path)):
        group = read(config, setting.path[:depth])
        for name in (*SWITCHES, "every_s"):
            if isinstance(group, dict) and name in group and not group[name]:
                config = written(config, (*setting.path[:depth], name), True if name in SWITCHES else 1)
    return config


def _error(system: str, config: Json) -> str:
    """Why `config` is invalid even for the shortest run, or "" if it is valid."""
    facts = registered()[system]
    try:
        facts.config.model_validate_json(json.dumps(config), strict=True)
        parse({"format": FORMAT, "system": system, "config": config, "duration_s": SHORTEST_S})
    except ValidationError as error:
        return str([(detail["loc"], detail["msg"]) for detail in error.errors()])
    except Mistake as error:
        return f"{error.field}: {error.status}"
    return ""


def _repaired(system: str, config: Json, setting: Setting, second_tries: int) -> Json | None:
    error = _error(system, config)
    if not error:
        return config
    others = []
    for changed in _changes(system, config, setting):
        now = _error(system, changed)
        if not now:
            return changed
        if now != error and now.count("), (") <= error.count("), ("):
            others.append(changed)
    return next(filter(None, (_repaired(system, variant, setting, 0) for variant in others[:second_tries])), None)


def _changes(system: str, config: Json, setting: Setting) -> Iterator[Json]:
    """`config` with one other option changed, the nearest first: to the same number as `setting`, or to a bound or choice."""

    def shared(path: Path) -> int:
        return next((depth for depth, (part, other) in enumerate(zip(path, setting.path, strict=False)) if part != other), -1)

    near = [
        candidate
        for candidate in settings(system)
        if shared(candidate.path) >= min(2, len(setting.path) - 2) and shared(candidate.path) >= 0
    ]
    for other in sorted(near, key=lambda candidate: -shared(candidate.path)):
        try:
            now = read(config, other.path)
        except (IndexError, KeyError, TypeError):
            continue
        if isinstance(other.value, list) or now == other.value:
            continue
        if type(other.value) in (int, float) and type(setting.value) in (int, float) and other.value > setting.value != now:
            yield written(config, other.path, setting.value)
        yield written(config, other.path, other.value)


def _nearest(system: str, config: Json, setting: Setting, legal: float) -> float:
    """The valid value nearest to the bound, found by bisection from a valid one."""
    illegal = setting.value
    for _ in range(30):
        middle = (legal + illegal) // 2 if isinstance(legal, int) and isinstance(illegal, int) else (legal + illegal) / 2
        if middle in (legal, illegal):
            break
        legal, illegal = (legal, middle) if _error(system, written(config, setting.path, middle)) else (middle, illegal)
    return legal
