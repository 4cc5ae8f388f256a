"""Generates the manual's tables from the code: `make docs`.

A page asks for a table with `<!-- generated: KIND ARGUMENT -->` and `<!-- end generated -->`; what is between them is replaced.
KIND is a key of TABLES. The argument is a system's key where the table is about one system.
"""

import json
import os
import re
from collections.abc import Iterable, Iterator
from pathlib import Path

import django

from simulator.engine import faults
from simulator.engine.system import registered
from simulator.parts.options import ActorConfig
from simulator.runs.systems import systems
from simulator.scenarios.concepts import concepts
from simulator.web import sheet
from simulator.web.words import after_number
from tests import builtin

ROOT = Path(__file__).parents[2]
BLOCK = re.compile(r"(<!-- generated: ([\w-]+) ?(\w*) -->\n)(.*?)(<!-- end generated -->)", re.DOTALL)
SHARED_OPTIONS = ActorConfig.model_json_schema()


def table(head: str, rows: Iterable[Iterable[str]]) -> str:
    lines = [head.split(", "), ["---"] * len(head.split(", ")), *rows]
    return "".join("| " + " | ".join(cell.replace("|", r"\|") for cell in line) + " |\n" for line in lines)


def code(*values: object) -> str:
    return ", ".join(f"`{value}`" for value in values)


def description(key: str) -> dict:
    return next(system for system in systems() if system["key"] == key)


def options(key: str) -> str:
    """A system's own options. `options shared` gives those that all message-passing systems have."""
    rows = shared = list(_option_rows(SHARED_OPTIONS["properties"], SHARED_OPTIONS, "", {}))
    if key != "shared":
        schema = description(key)["schema"]
        own = {name: option for name, option in schema["properties"].items() if name != "faulty"}  # see planted_bugs
        rows = [row for row in _option_rows(own, schema, "", {}) if row not in shared or registered()[key].kernel != "actors"]
    return table("option, meaning, default, values", rows)


def _option_rows(properties: dict, root: dict, prefix: str, listed: dict[str, str]) -> Iterator[list[str]]:
    """A group of options is spelled out where it first occurs; `listed` has that place for each group so far."""
    for name, raw in properties.items():
        if "const" in raw:
            continue
        option, path = sheet.resolved(raw, root), prefix + name
        groups = dict(_groups(raw, root, ""))
        new = {reference: suffix for reference, suffix in groups.items() if reference not in listed}
        earlier = dict.fromkeys(listed[reference] for reference in groups if reference not in new)
        listed |= dict.fromkeys(new, path)
        meaning = ". ".join(filter(None, dict.fromkeys([option.get("title"), " ".join(option.get("description", "").split())])))
        values = _values(option, root) + (f" fields as in {code(*earlier)}" if earlier else "")
        yield [code(path), meaning, _default(option), values.strip()]
        for reference, suffix in new.items():
            group = sheet.resolved({"$ref": reference}, root)
            tags = [f"{tag}={field['const']}" for tag, field in group["properties"].items() if "const" in field]
            if tags and group.get("description"):
                yield [code(f"{path}{suffix}({tags[0]})"), f"{group['title']}. {' '.join(group['description'].split())}", "", ""]
            yield from _option_rows(group["properties"], root, f"{path}{suffix}{f'({tags[0]})' if tags else ''}.", listed)


def _groups(node: dict, root: dict, suffix: str) -> Iterator[tuple[str, str]]:
    """(reference, "[]" inside a list) of each group of options that `node` can be or hold."""
    if "properties" in sheet.resolved(node, root) and "$ref" in node:
        yield node["$ref"], suffix
    for variant in (*node.get("anyOf", ()), *node.get("oneOf", ())):
        yield from _groups(variant, root, suffix)
    if isinstance(node.get("items"), dict):
        yield from _groups(node["items"], root, f"{suffix}[]")


def _values(option: dict, root: dict) -> str:
    variants = [option, *(sheet.resolved(variant, root) for variant in option.get("anyOf", ()))]
    found = []
    for variant in (*variants, *(variant["items"] for variant in variants if isinstance(variant.get("items"), dict))):
        if tag := variant.get("discriminator"):
            found.append(f"`{tag['propertyName']}`: {code(*tag['mapping'])}")
        found += [code(*variant.get("enum", ())), sheet.bounds(variant) + (" items" if {"minItems", "maxItems"} & set(variant) else "")]
    return "; ".join(filter(None, found)) + (";" if any("discriminator" in variant for variant in variants) else "")


def _default(option: dict) -> str:
    value = option.get("default", {})
    if isinstance(value, dict) or (isinstance(value, list) and len(json.dumps(value)) > 60):
        return ""
    number = isinstance(value, int | float) and not isinstance(value, bool)
    return f"{value:.12g} {after_number(option.get('unit', ''))}".strip() if number else code(json.dumps(value))


def invariants(key: str) -> str:
    return table("key, kind, property", [
        [code(prop.key), "invariant" if prop.always else "coverage check",
         prop.sentence + (f" Only where {code(prop.when[0])} is {' or '.join(map(code, prop.when[1]))}." if prop.when else "")]
        for prop in sorted(registered()[key].properties, key=lambda prop: not prop.always)])


def planted_bugs(key: str) -> str:
    witnesses = json.loads((ROOT / "tests/systems/witnesses.json").read_bytes())
    return table("`faulty`, bug, violates", [
        [code(bug), sentence, code(*filter(None, [witnesses.get(f"{key}-{bug}", {}).get("invariant")]))]
        for bug, sentence in registered()[key].planted_bugs.items()])


def actions(key: str) -> str:
    """A system's own actions. `actions shared` gives the faults that all message-passing systems have."""
    shared = {spec.kind for spec in faults.specs({}, {}, ())}
    system = registered()["raft" if key == "shared" else key]
    specs = [spec for spec in system.actions if system.kernel != "actors" or (spec.kind in shared) == (key == "shared")]
    return table("kind, action, target, parameters", [
        [code(spec.kind), spec.title, spec.role.replace("|", " or ") or "the system", code(*(param.name for param in spec.params))]
        for spec in specs if spec.kind not in system.refuses])


def scenarios(key: str) -> str:
    documents = {name: document.document() for name, document in builtin.builtin().items() if document.system == key}
    return table("scenario, key, summary", [[raw["title"]["en"], code(name), raw["summary"]["en"]] for name, raw in documents.items()])


def glossary(_argument: str) -> str:
    entries = sorted(concepts().values(), key=lambda concept: concept.terms.en[0].lower())
    return table("term, Chinese, definition, first scenario", [
        [f"**{concept.terms.en[0]}**", concept.terms.zh_hans[0], concept.definition.en, code(concept.start)] for concept in entries])


TABLES = {"options": options, "invariants": invariants, "planted-bugs": planted_bugs, "actions": actions, "scenarios": scenarios,
          "glossary": glossary}


def generated(page: str) -> str:
    """`page` with its tables as the code has them now."""
    return BLOCK.sub(lambda block: block[1] + TABLES[block[2]](block[3]).replace("; |", " |") + block[5], page)


def pages() -> list[Path]:
    return sorted(ROOT.glob("docs/**/*.md"))


if __name__ == "__main__":
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "tests.settings")
    django.setup()
    for path in pages():
        path.write_text(generated(path.read_text(encoding="utf-8")), encoding="utf-8")
