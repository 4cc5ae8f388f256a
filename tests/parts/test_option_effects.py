"""Mutation of every option: it changes a run, or gets a warning, or is listed with the situation in which it matters.

Each system runs a short setup with faults (option_setups.py), under each value of the choices that decide which options apply.
"""

import json
import tomllib
from collections.abc import Iterator
from contextlib import suppress
from copy import deepcopy
from fnmatch import fnmatchcase
from pathlib import Path

import pytest

from simulator.scenarios import play
from simulator.scenarios.document import ScenarioDocument, configured, parse
from simulator.scenarios.ignored_options import settings_of
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.option_paths import OptionPath, option_paths
from simulator.scenarios.wants import schema_of
from simulator.scenarios.warnings import EXEMPT, setup_warnings
from tests.builtin import systems
from tests.parts.option_setups import SETUPS, STRATEGIES

UNREACHED = tomllib.loads(Path(__file__).with_name("unreached_options.toml").read_text(encoding="utf-8"))
ENGINE = "network.* disk.fsync_ms clocks.* stagger_ms"
"""Changed only in the first setup of a system: no choice affects them."""
SKIPPED = "nemesis.* faulty *.law *.name *.kind *.do"
"""The faults themselves, the planted bugs, which have witnesses, and tags, which select other options."""


def matches(name: str, patterns: str) -> bool:
    return any(fnmatchcase(name, pattern) for pattern in patterns.split())


def options_of(document: ScenarioDocument) -> dict[str, OptionPath]:
    found = option_paths(schema_of(document.facts.config), document.config)
    return {".".join(option.path): option for option in found if not option.is_group}


def other_values(option: OptionPath, duration_s: float) -> list[object]:
    """Values of a number, a choice or a switch that are far from the present one. A time also gets one that is short for the run."""
    schema, value = option.schema.get("anyOf", [option.schema])[0], option.value
    if "enum" in schema or schema.get("type") == "boolean":
        return [choice for choice in schema.get("enum", (False, True)) if choice != value]
    if schema.get("type") not in ("integer", "number"):
        return []
    name = option.path[-1]
    short = None if name.endswith(("per_s", "b_s", "per_ms")) else {"s": duration_s / 20, "ms": duration_s * 50}.get(name.split("_")[-1])
    if short:
        values = [short, short / 10] if not value else [short] if value > 20 * short else [value / 4, value * 4]
    else:
        values = [value / 4 if value < 50 else value / 50, value * 2] if value else [0.5, 2]
    values = [min(max(other, schema.get("minimum", 0)), schema.get("maximum", other)) for other in values]
    return [other for other in dict.fromkeys(map(round, values) if schema["type"] == "integer" else values) if other != value]


def changed(document: ScenarioDocument, option: OptionPath, values: list[object]) -> Iterator[ScenarioDocument]:
    """The document with each valid one of the values."""
    for value in values:
        config = group = deepcopy(document.config)
        for step in option.path[:-1]:
            group = group[int(step)] if isinstance(group, list) else group.setdefault(step, {})
        if option.path[-1] == "name":
            group.clear()
        group[option.path[-1]] = value
        with suppress(Mistake):
            yield configured(document, config)


def modes(system: str) -> Iterator[tuple[str, ScenarioDocument, list[str]]]:
    """(choice=value, document, the options to change) of the system's setup and of each other value of its choices."""
    setup = SETUPS[system]
    actions = [{"at_ns": round(at_s * 1e9), "kind": kind, "target": target} for at_s, kind, target in setup.actions]
    base = parse(
        {"format": "distviz-scenario/1", "system": system, "config": setup.config, "duration_s": setup.duration_s, "actions": actions}
    )
    options = options_of(base)
    yield "", base, [name for name in options if matches(name, setup.changed) and not matches(name, SKIPPED)]
    for choice, patterns in setup.choices.items():
        for value in STRATEGIES if choice == "strategy.name" else other_values(options[choice], setup.duration_s):
            for document in changed(base, options[choice], [value]):
                names = [
                    name for name in options_of(document) if matches(name, patterns) and not matches(name, f"{SKIPPED} {ENGINE} {choice}")
                ]
                yield f"{choice}={value}", document, names


def outcome(document: ScenarioDocument) -> str:
    """The summary, which has the digest. Some options, such as prices, change only the summary."""
    return json.dumps(play.simulate(document), default=str)


def ignored_names(document: ScenarioDocument) -> set[str]:
    return {setting.name for setting in settings_of(document.options) if setting.obstacles}


def silent_options(document: ScenarioDocument, names: list[str], expected: str) -> Iterator[str]:
    """The options that can be changed without an effect or a warning. expected: the document's outcome."""
    options, warnings = options_of(document), setup_warnings(document)
    ignored = " ".join(f"{name} {name}.*" for name in ignored_names(document))
    for name in names:
        variants = [] if matches(name, ignored) else [*changed(document, options[name], other_values(options[name], document.duration_s))]
        warned = next((variant for variant in variants if "no effect" in "".join({*setup_warnings(variant)} - {*warnings})), None)
        if warned and ignored_names(warned) == ignored_names(document):  # the system's own `ignored_settings`
            assert outcome(warned) == expected, f"{name} has a warning and an effect"
        elif variants and all(setup_warnings(variant) == warnings and outcome(variant) == expected for variant in variants):
            yield name


def with_ignored_options_changed(document: ScenarioDocument) -> ScenarioDocument:
    """Change every option whose condition fails, and check that each is reported."""
    options = options_of(document)
    for name in sorted(ignored_names(document) & options.keys()):
        values = [value for value in other_values(options[name], document.duration_s) if value != options[name].schema.get("default")]
        for variant in changed(document, options[name], [value for value in values if value is not False][:1]):
            if name in ignored_names(variant):
                assert setup_warnings(variant) or matches(name, " ".join(EXEMPT)), name
                document = variant if ignored_names(variant) == ignored_names(document) else document
    return document


@pytest.fixture(autouse=True)
def digest_without_config(monkeypatch):
    header = play.header
    monkeypatch.setattr(play, "header", lambda *arguments: header(*arguments) | {"config": None})


def test_every_system_has_a_setup():
    assert set(SETUPS) == set(systems())


@pytest.mark.proof
@pytest.mark.soak_except("architecture", "load_balancer", "multi_paxos", "paxos", "raft")
@pytest.mark.parametrize("system", SETUPS)
def test_an_option_changes_the_run_or_gets_a_warning(system):
    unreached = " ".join((UNREACHED["all"] | UNREACHED.get(system, {})).values())
    silent = []
    for mode, document, names in modes(system):
        expected = outcome(document)
        assert outcome(with_ignored_options_changed(document)) == expected, f"{mode}: an option with a warning has an effect"
        unlisted = [name for name in names if not matches(name, unreached) and not matches(f"{mode}:{name}", unreached)]
        silent += [f"{mode}:{name}" for name in silent_options(document, unlisted, expected)]
    assert not silent, "give these a `when` condition, or list them in unreached_options.toml"
