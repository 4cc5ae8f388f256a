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
from simulator.parts.balancing import strategies as balancing
from simulator.parts.options import ActorConfig
from simulator.rendering.words import after_number
from simulator.scenarios.concepts import concepts
from simulator.stage.systems import systems
from simulator.web import sheet
from tests import builtin
from tests.tools import reference_tables, which_strategy

ROOT = Path(__file__).parents[2]
BLOCK = re.compile(r"(<!-- generated: ([\w-]+) ?(\w*) -->\n)(.*?)(<!-- end generated -->)", re.DOTALL)
SHARED_OPTIONS = ActorConfig.model_json_schema()


def table(head: str, rows: Iterable[Iterable[str]]) -> str:
    titles = [title[0].upper() + title[1:] for title in head.split(", ")]
    lines = [titles, ["---"] * len(titles), *rows]
    return "".join("| " + " | ".join(cell.replace("|", r"\|") for cell in line) + " |\n" for line in lines)


def code(*values: object) -> str:
    return ", ".join(f"`{value}`" for value in values)


def description(key: str) -> dict:
    return next(system for system in systems() if system["key"] == key)


def options(key: str) -> str:
    """A system's own options, and the shared ones that it changes. `options shared` gives those of all message-passing systems."""
    rows = shared = list(_option_rows(SHARED_OPTIONS["properties"], SHARED_OPTIONS, "", {}, ActorConfig().model_dump(mode="json")))
    if key != "shared":
        schema = description(key)["schema"]
        own = {name: option for name, option in schema["properties"].items() if name != "faulty"}  # see planted_bugs
        system = registered()[key]
        rows = list(_option_rows(own, schema, "", {}, system.config().model_dump(mode="json")))
        if system.kernel == "actors":
            rows = [row for row in rows if row not in shared]
    return table("option, meaning, default, values", rows)


def _option_rows(properties: dict, root: dict, prefix: str, listed: dict[str, str], defaults: dict) -> Iterator[list[str]]:
    """A group of options is expanded where it first occurs; `listed` maps each group seen so far to that place.

    `defaults` are the values in a default config: the schema lacks those that come from a factory.
    """
    for name, raw in properties.items():
        if "const" in raw:
            continue
        option, path = sheet.resolved(raw, root), prefix + name
        if name in defaults:
            option = option | {"default": defaults[name]}
        groups = dict(_groups(raw, root, ""))
        new = {reference: suffix for reference, suffix in groups.items() if reference not in listed}
        earlier = dict.fromkeys(listed[reference] for reference in groups if reference not in new)
        listed |= dict.fromkeys(new, path)
        values = [*_values(option, root), f"fields as in {code(*earlier)}" if earlier else ""]
        yield [code(path), _meaning(option), _default(option), "; ".join(filter(None, values))]
        for reference, suffix in new.items():
            group = sheet.resolved({"$ref": reference}, root)
            tags = [f"{tag}={field['const']}" for tag, field in group["properties"].items() if "const" in field]
            variant = path + (suffix if not tags else f"[{tags[0]}]" if suffix else f"({tags[0]})")
            if tags and group.get("description"):
                yield [code(variant), _meaning(group), "", ""]
            inner = {} if tags or suffix else defaults.get(name) or {}
            yield from _option_rows(group["properties"], root, f"{variant}.", listed, inner)


def _groups(node: dict, root: dict, suffix: str) -> Iterator[tuple[str, str]]:
    """(reference, "[]" inside a list) for each group of options that `node` can be or contain."""
    if "properties" in sheet.resolved(node, root) and "$ref" in node:
        yield node["$ref"], suffix
    for variant in (*node.get("anyOf", ()), *node.get("oneOf", ())):
        yield from _groups(variant, root, suffix)
    if isinstance(node.get("items"), dict):
        yield from _groups(node["items"], root, f"{suffix}[]")


def _meaning(option: dict) -> str:
    """The form's label in bold, then its help text."""
    title, about = option.get("title", ""), " ".join(option.get("description", "").split())
    return f"**{title}**" if about in ("", title) else f"**{title}.** {about}"


def _values(option: dict, root: dict) -> Iterator[str]:
    variants = [option, *(sheet.resolved(variant, root) for variant in option.get("anyOf", ()))]
    labels = option.get("labels", {})
    for variant in (*variants, *(variant["items"] for variant in variants if isinstance(variant.get("items"), dict))):
        if tag := variant.get("discriminator"):
            yield f"`{tag['propertyName']}`: {code(*tag['mapping'])}"
        choices = [
            code(value if value != "" else '""') + _label(str(value), labels.get(str(value), "")) for value in variant.get("enum", ())
        ]
        yield ("<br>" if labels else ", ").join(choices)
        bounds = re.sub(r"^at least (\S+), at most ", r"\1 to ", sheet.bounds(variant))
        yield bounds + (" items" if {"minItems", "maxItems"} & set(variant) else "")


def _label(value: str, label: str) -> str:
    """The form's text for a choice, unless it only spells out the value."""
    return "" if re.sub(r"\W", "_", label.lower()) in ("", value) else f": {label}"


def _default(option: dict) -> str:
    """Empty for a group, whose fields have their own rows, and for a long list. A long variant is reduced to its tag."""
    value = option.get("default", {})
    if isinstance(value, int | float) and not isinstance(value, bool):
        return f"{value:,.12g} {after_number(option.get('unit', ''))}".strip()
    text = re.sub(r"(?<=\d)\.0\b", "", json.dumps(value))
    if isinstance(value, dict):
        tag = value.get("law") or value.get("name")
        return "" if not tag else code(text if "law" in value and len(text) <= 80 else tag)
    return "" if isinstance(value, list) and len(text) > 80 else code(text)


def invariants(key: str) -> str:
    """Invariants, then coverage checks; with a column for the condition if any of them has one."""
    properties = sorted(registered()[key].actors.properties, key=lambda prop: not prop.always)
    rows = [[code(prop.key), "invariant" if prop.always else "coverage check", prop.sentence] for prop in properties]
    if not any(prop.when for prop in properties):
        return table("key, kind, property", rows)
    conditions = [f"{code(prop.when[0])} is {' or '.join(map(code, prop.when[1]))}" if prop.when else "" for prop in properties]
    return table("key, kind, property, only if", [[*row, condition] for row, condition in zip(rows, conditions, strict=True)])


def planted_bugs(key: str) -> str:
    witnesses = json.loads((ROOT / "tests/systems/witnesses.json").read_bytes())
    return table(
        "`faulty`, bug, violates",
        [
            [code(bug), sentence, code(*filter(None, [witnesses.get(f"{key}-{bug}", {}).get("invariant")]))]
            for bug, sentence in registered()[key].actors.twins.items()
        ],
    )


def actions(key: str) -> str:
    """A system's own actions. `actions shared` gives the faults that all message-passing systems have."""
    shared = {spec.kind for spec in faults.specs({}, {}, ())}
    system = registered()["paxos" if key == "shared" else key]
    specs = [spec for spec in system.actions if system.kernel != "actors" or (spec.kind in shared) == (key == "shared")]
    roles = {"": "Whole system", "node": "Any node", "link": "Link", "message": "Message", **system.roles}
    return table(
        "kind, action, target, parameters",
        [
            [
                code(spec.kind),
                spec.title,
                " or ".join(roles.get(role, role) for role in spec.role.split("|")),
                code(*(param.name for param in spec.params)),
            ]
            for spec in specs
            if spec.kind not in system.actors.refuses
        ],
    )


def scenarios(key: str) -> str:
    documents = {name: document.document() for name, document in builtin.builtin().items() if document.system == key}
    return table("scenario, key, summary", [[raw["title"]["en"], code(name), raw["summary"]["en"]] for name, raw in documents.items()])


def strategies(_argument: str) -> str:
    return table(
        "`strategy.name`, family, algorithm, source",
        [
            [code(name), strategy.family, f"**{strategy.title}.** {strategy.description}", strategy.source]
            for name, strategy in balancing.strategies().items()
        ],
    )


def left_out(key: str) -> str:
    """The fidelity sheet's list of simplifications."""
    return "".join(f"- {sentence}\n" for sentence in registered()[key].left_out)


def glossary(_argument: str) -> str:
    entries = sorted(concepts().values(), key=lambda concept: concept.terms.en[0].lower())
    return table(
        "term, Chinese, definition, first scenario",
        [[f"**{concept.terms.en[0]}**", concept.terms.zh_hans[0], concept.definition.en, code(concept.start)] for concept in entries],
    )


TABLES = {
    "options": options,
    "invariants": invariants,
    "planted-bugs": planted_bugs,
    "actions": actions,
    "scenarios": scenarios,
    "strategies": strategies,
    "left-out": left_out,
    "glossary": glossary,
    **reference_tables.TABLES,
    **which_strategy.TABLES,
}


def generated(page: str) -> str:
    """`page` with its tables regenerated from the code."""
    return BLOCK.sub(lambda block: block[1] + TABLES[block[2]](block[3]) + block[5], page)


def pages() -> list[Path]:
    return sorted(ROOT.glob("docs/**/*.md"))


if __name__ == "__main__":
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "tests.settings")
    django.setup()
    for path in pages():
        path.write_text(generated(path.read_text(encoding="utf-8")), encoding="utf-8")
