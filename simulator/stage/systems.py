"""The systems as JSON: what REST, pages and forms know of them. Texts are as the code has them, untranslated."""

import json
from copy import deepcopy
from dataclasses import asdict
from functools import cache, lru_cache

from simulator.engine.actor import snake
from simulator.engine.cost import NODES_AT_MOST
from simulator.engine.custom.hot_reload import derived
from simulator.engine.system import System, find_system, registered, system_named
from simulator.engine.words import N_
from simulator.parts.options import VARIED
from simulator.rendering.told import said
from simulator.scenarios import validation
from simulator.scenarios.wants import schema_of

NO_BUG = N_("None (correct implementation)")
SHORT_CONFIG = 64 * 1024


@derived
@cache
def systems() -> tuple[dict, ...]:
    """Every system: what it is, the JSON Schema of its Config, its Actions, what is modelled and left out."""
    return tuple(map(_described, registered().values()))


def system(key: str) -> dict | None:
    """One of `systems`, or an unlisted system in the same form; None if there is none."""
    return _system(key) if find_system(key) else None


def first_config(key: str) -> dict[str, object]:
    """The config of a new scenario. Its clients do not propagate their deadline; the default does, for the sake of stored diagrams."""
    if key != "architecture":
        return {}
    parts = system_named(key).config().model_dump(mode="json")["parts"]
    return {"parts": [part | {"propagates_deadline": False} if part["kind"] == "clients" else part for part in parts]}


@derived
@cache
def _system(key: str) -> dict:
    return _described(system_named(key))


def _described(system: System) -> dict:
    return {
        "key": system.key, "title": system.title, "summary": system.summary,
        "schema": _schema(system), "actions": [asdict(spec) for spec in system.actions],
        "roles": dict(system.roles), "sources": list(system.sources),
        "modelled": list(system.modelled), "left_out": list(system.left_out),
        "presets": [_preset(preset) for preset in system.presets], "experiments": system.has_experiments,
        "objective": system.experiments.replicate is not None,
        **_protocol(system),
    }


def with_validation(system: dict) -> dict:
    """A translated system with its measured error against real software, and the same for each of its presets."""
    results = validation.measured_errors(system["key"])
    measured = {result.key: result.sentence for result in results}
    groups = [system, *system["schema"].get("$defs", {}).values()]
    for preset in (preset for group in groups for preset in group.get("presets", ())):
        preset["validation"] = {"validated": preset["key"] in measured, "sentence": said(measured.get(preset["key"], validation.NOT_VALIDATED))}
    return system | {"validation": [result.document(said) for result in results]}


def strategy_titles() -> dict[str, str]:
    """The load balancer's strategies by name, untranslated."""
    return _choices("load_balancer")["strategy"][1]


def _preset(preset) -> dict:
    """A preset with what it names, each value with its source."""
    return {"key": preset.key, "title": preset.title, "about": preset.about, "config": preset.config, "option": preset.option,
            "values": [{"path": path, "value": value, "source": source} for path, value, source in preset.values]}


def _protocol(system: System) -> dict:
    """What only a system of actors has; empty for others."""
    return {
        "kernel": system.kernel, "timers": list(system.actors.timers), "hue": list(system.display.hue), "times": list(system.display.times), "joins": list(system.actors.joins),
        "status": _declared(system.display.status), "committed": _declared(system.display.committed),
        "cards": {role: list(fields) for role, fields in system.display.cards.items()},
        "logs": {role: fields._asdict() for role, fields in system.display.logs.items()},
        "messages": [{"kind": snake(kind.__name__), "title": kind.__name__, "fields": list(kind._fields),
                      "about": " ".join((kind.__doc__ or "").split())} for kind in system.actors.messages],
        "properties": [{"key": one.key, "always": one.always, "sentence": one.sentence, "when": one.when} for one in system.actors.properties],
        "twins": [{"key": key, "sentence": sentence} for key, sentence in system.actors.twins.items()],
        "points": [{"key": key, "title": title} for key, title in system.actors.points.items()],
        "gauges": [{"name": name, "title": title, "unit": unit} for name, (title, unit, _measure) in system.reporting.gauges.items()],
        "studied": list(system.experiments.experiment_metrics),
        "wrong": list(system.reporting.error_metrics), "unjudged": system.reporting.unjudged, "refuses": dict(system.actors.refuses), "nodes": None,
    }


def _declared(fields: tuple[str, ...] | None) -> list[str] | None:
    """Names of fields as JSON; null where the system declares nothing."""
    return None if fields is None else list(fields)


def _schema(system: System) -> dict:
    """The JSON Schema of the Config; choices that have a sentence of their own are given it as `labels`, groups of options their
    `presets`."""
    schema = deepcopy(schema_of(system.config))
    for group in (schema, *schema.get("$defs", {}).values()):
        for option in group.get("properties", {}).values():
            if "advertised" in option:
                option["maximum"] = option.pop("advertised")
    if system.kernel != "actors":
        return schema
    for preset in system.presets:
        if preset.option:
            schema["$defs"][preset.option].setdefault("presets", []).append(_preset(preset))
    if "faulty" in schema["properties"]:
        schema["properties"]["faulty"]["labels"] = {"none": NO_BUG, **system.actors.twins}
    nemesis = schema.get("$defs", {}).get("NemesisOptions")
    if nemesis:
        titles = {spec.kind: spec.title for spec in system.actions}
        faults = nemesis["properties"]["faults"]["items"]
        faults["labels"] = {kind: titles[kind] for kind in faults["enum"] if kind in titles}
        nemesis["properties"]["vary"]["items"]["labels"] = {name: nemesis["properties"][option]["title"] for name, option in VARIED.items()}
    return schema


def chosen_of(document: dict) -> dict[str, str]:
    """The title of what is chosen for each option of a Config that is a choice: {"strategy": "Round robin"}, untranslated.

    A strategy that is not there any more has its name only.
    """
    choices, config = _choices(document["system"]), document["config"]
    return {name: titles.get(config[name][tag], config[name][tag]) for name, (tag, titles) in choices.items() if name in config}


@derived
@cache
def _choices(system: str) -> dict[str, tuple[str, dict[str, str]]]:
    """{option: (the field that tells its choices apart, {value of it: title of the choice})}."""
    schema = schema_of(facts.config) if (facts := find_system(system)) else {"properties": {}}
    found = {}
    for name, field in schema["properties"].items():
        if "discriminator" in field:
            mapping = field["discriminator"]["mapping"]
            titles = {value: schema["$defs"][ref.rpartition("/")[2]]["title"] for value, ref in mapping.items()}
            found[name] = (field["discriminator"]["propertyName"], titles)
    return found


def nodes_of(document: dict) -> list[dict] | None:
    """The nodes that a Run of a checked document begins with, [{"id", "role"}]; None where the Config does not say."""
    facts = find_system(document["system"])
    if facts is None or facts.kernel != "actors":
        return None
    config = json.dumps(document["config"], sort_keys=True)
    return (_remembered_cast if len(config) <= SHORT_CONFIG else _cast)(document["system"], config)


def _cast(system: str, config: str) -> list[dict] | None:
    facts = system_named(system)
    try:
        options = facts.config.model_validate_json(config, strict=True)
    except ValueError:  # a custom system whose options have changed since
        return None
    return None if facts.admission.too_many_nodes(options) else [_node(id, kind.role) for id, kind in facts.actors.cast(options).items()]


_remembered_cast = derived(lru_cache(maxsize=64)(_cast))


@lru_cache(maxsize=NODES_AT_MOST)
def _node(id: str, role: str) -> dict:
    """Shared by all runs: a list of runs may have tens of thousands of nodes in each."""
    return {"id": id, "role": role}
