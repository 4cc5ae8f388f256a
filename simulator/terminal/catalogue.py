"""The rows that `list` prints, as JSON. Scenarios are read without loading any system."""

import json
from collections.abc import Iterator, Sequence
from math import inf
from typing import TYPE_CHECKING, cast

from simulator.custom_systems import folder
from simulator.engine.system import System, find_system, registered, system_keys
from simulator.scenarios.document_json import ScenarioJson, Text
from simulator.scenarios.files import BUILTIN, builtin_files
from simulator.scenarios.spelling import did_you_mean
from simulator.terminal.command import CommandError
from simulator.terminal.list_rows import Row

if TYPE_CHECKING:
    from simulator.scenarios.document import ScenarioDocument

_OF_THE_SCENARIO = (("duration_s", "Simulated time", "s"), ("warm_up_s", "Warm-up that is not measured", "s"), ("seed", "Seed", ""))


def scenarios() -> list[Row]:
    """Built-in and custom scenarios by system, each system's in the order of the gallery."""
    documents: dict[str, ScenarioJson] = {key: json.loads(file.read_bytes()) for key, file in builtin_files().items()}
    documents |= {key: cast(ScenarioJson, document.document()) for key, document in folder.scenarios().items()}
    return [
        {
            "key": key,
            "system": listed["system"],
            "title": _english(listed.get("title")),
            "summary": _english(listed.get("summary")),
            "concepts": listed.get("concepts", []),
        }
        for key, listed in sorted(documents.items(), key=lambda item: (item[1]["system"], item[1].get("order", inf), item[0]))
    ]


def search_terms() -> dict[str, list[str]]:
    """The other names of each concept, such as products that are known for it."""
    concepts = json.loads((BUILTIN / "concepts.json").read_bytes())
    return {key: concept.get("terms", {}).get("en", []) for key, concept in concepts.items()}


def systems() -> list[Row]:
    """Every system."""
    used = [row["system"] for row in scenarios()]
    return [
        {
            "key": key,
            "title": system.title,
            "summary": system.summary,
            "scenarios": used.count(key),
            "planted_bugs": len(system.actors.twins),
        }
        for key, system in _all_systems().items()
    ]


def strategies() -> list[Row]:
    """Every load-balancing strategy, with the defaults of its options."""
    from simulator.scenarios.wants import followed, schema_of

    root = schema_of(system_named("load_balancer").config)
    rows: list[Row] = []
    for key, reference in root["properties"]["strategy"]["discriminator"]["mapping"].items():
        schema = followed({"$ref": reference}, root)
        defaults = {name: option.get("default") for name, option in schema["properties"].items() if name != "name"}
        rows.append(
            {
                "key": key,
                "title": schema["title"],
                "family": schema.get("family", "Other"),
                "description": schema.get("description", ""),
                "options": defaults,
            }
        )
    return sorted(rows, key=lambda row: (row["family"], row["key"]))


def bugs(of: Sequence[System]) -> list[Row]:
    """The planted bugs of the systems `of`, or of all."""
    return [
        {"key": key, "system": system.key, "description": str(sentence)}
        for system in of or _all_systems().values()
        for key, sentence in system.actors.twins.items()
    ]


def invariants(of: Sequence[System]) -> list[Row]:
    """The invariants and coverage checks of the systems `of`, or of all."""
    return [
        {"key": check.key, "system": system.key, "kind": "invariant" if check.always else "coverage check", "description": check.sentence}
        for system in of or _all_systems().values()
        for check in sorted(system.actors.properties, key=lambda check: not check.always)
    ]


def options(document: "ScenarioDocument") -> Iterator[Row]:
    """Every path that --set takes for `document`, with its value there."""
    from simulator.scenarios.option_paths import choices_of, option_paths
    from simulator.scenarios.wants import schema_of, wants

    for key, title, unit in _OF_THE_SCENARIO:
        yield {
            "key": key,
            "title": title,
            "value": getattr(document, key),
            "default": type(document).model_fields[key].default,
            "unit": unit,
            "choices": [],
            "allowed": "a number" if unit else "an integer",
            "description": title,
        }
    root = schema_of(document.facts.config)
    for option in option_paths(root, document.config):
        if not option.is_group:
            schema = option.schema
            yield {
                "key": ".".join(option.path),
                "title": schema.get("title", ""),
                "value": option.value,
                "default": schema.get("default"),
                "unit": schema.get("unit") or "",
                "choices": choices_of(option.schema, root),
                "allowed": str(wants(option.schema, root)),
                "description": schema.get("description", ""),
            }


def document_named(name: str) -> "ScenarioDocument":
    """The scenario `name`, or the defaults of the system `name`."""
    from simulator.inputs.simulation_inputs import named_inputs
    from simulator.scenarios.document import FORMAT, parse

    if name not in (keys := [*builtin_files(), *folder.scenarios()]) and name.replace("-", "_") in system_keys():
        return parse({"format": FORMAT, "system": name.replace("-", "_")})
    if name not in keys and name != "-" and not name.endswith(".json") and "/" not in name:
        hint = did_you_mean(name, system_keys()) or did_you_mean(name, keys) or f"The systems are: {', '.join(system_keys())}."
        raise CommandError(f"{name} is neither a system nor a scenario. {hint}")
    return named_inputs(name).document


def system_named(name: str) -> System:
    """The system `name`, or that of the scenario `name`."""
    import simulator.systems  # noqa: F401  declares the built-in ones

    return find_system(name.replace("-", "_")) or document_named(name).facts


def _all_systems() -> dict[str, System]:
    import simulator.systems  # noqa: F401  declares the built-in ones

    return registered()


def _english(text: Text | None) -> str:
    return text["en"] if isinstance(text, dict) else text or ""
