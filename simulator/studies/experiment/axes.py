"""The axes of a grid: paths into a Config, the values laid over it, the Cells between them, and how both are called.

An axis is {"path": "servers.0.count", "values": [4, 8]}; a Cell is a tuple of indices, one into each axis' values.
A path may also name a number of a scheduled action; see action_axes.py.
"""

import json
from collections.abc import Iterator, Sequence
from itertools import product
from math import inf, prod

from simulator.engine.words import N_
from simulator.scenarios.checked import tidied
from simulator.scenarios.document import ScenarioDocument, configured, merged, parse
from simulator.studies.experiment.action_axes import action_fields, find_action_field, with_action_values
from simulator.studies.experiment.current import is_current_strategy
from simulator.studies.experiment.design import design_of
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.wants import chosen, followed, schema_of

CELLS_AT_MOST = 1000
LABEL_AT_MOST = 60
FEW = 4
"""A whole number that has at most so many values, such as a quality of service, is a choice."""
LOWER_BOUNDS = ("min_threads", "min_cores", "min_total_cores", "min_pool_size", "min_speed", "max_speed", "traced_processes")
"""These options of an architecture record what its traces showed, and do not affect a run."""


def cells(axes: Sequence[dict]) -> Iterator[tuple[int, ...]]:
    """Every Cell, the first axis' value changing last; one empty Cell where there is no axis."""
    return product(*(range(len(axis["values"])) for axis in axes))


def check_axes(document: ScenarioDocument, axes: Sequence[dict]) -> list[ScenarioDocument]:
    """Mistake where an axis is no option of the Config, or a value of it is wrong: it names "axes.1.values.3".

    Each value is tried on the first values of the axes before it: these Scenarios are returned.
    """
    tried = []
    paths = [axis["path"] for axis in axes]
    count = prod(len(axis["values"]) for axis in axes)
    if count > CELLS_AT_MOST:
        sentence = N_("axes must produce at most {most:,} configurations in total, not {count:,}.")
        raise Mistake("axes", Phrase(sentence, most=CELLS_AT_MOST, count=count), status=413)
    for number, axis in enumerate(axes):
        field = f"axes.{number}"
        if axis["path"] in paths[:number]:
            raise Mistake(f"{field}.path", Phrase(N_("{field} is already used by an earlier axis. Choose a different option."), field=f"{field}.path"))
        if axis["path"].split(".")[0] not in document.config and not find_action_field(document, axis["path"]):
            raise _no_option(f"{field}.path", axis["path"].split("."))
        spelled = [json.dumps(value, sort_keys=True) for value in axis["values"]]
        twin = next((place for place, text in enumerate(spelled) if text in spelled[:place]), None)
        if twin is not None:
            raise Mistake(f"{field}.values.{twin}", Phrase(N_("{field} duplicates an earlier value."), field=f"{field}.values.{twin}"))
        for place in range(len(axis["values"])):
            tried.append(with_cell(document, axes[: number + 1], (*[0] * number, place), f"{field}.values.{place}"))
    return tried


def with_cell(document: ScenarioDocument, axes: Sequence[dict], cell: Sequence[int], field: str = "axes",
              actions: Sequence[dict] = ()) -> ScenarioDocument:
    """`document` with the values of a Cell laid over its Config, and `actions` beside its own; Mistake at or below `field`."""
    config, path, of_actions = document.config, "", {}
    for number, (axis, index) in enumerate(zip(axes, cell, strict=True)):
        path = axis["path"]
        if find_action_field(document, path):
            of_actions[path] = axis["values"][index]
            continue
        steps = path.split(".")
        config = _laid(config, steps, tidied(axis["values"][index], field, len(steps) + 1), f"axes.{number}.path")
        if steps[-1] in ("name", "law") and _alternatives_of(document, path):
            config = _without_foreign_options(document, config, steps[:-1])
    try:
        made = configured(document, config)
        made = with_action_values(made, of_actions) if of_actions else made
        return _with_more(made, actions) if actions else made
    except Mistake as slip:
        raise _elsewhere(slip, f"config.{path}", field) from None


def _without_foreign_options(document: ScenarioDocument, config: dict, steps: list[str]) -> dict:
    """`config` after an axis such as strategy.name chose another alternative at `steps`: without the options that only the former has."""
    schema, root = _schema_at(document, ".".join(steps))
    group = _at(config, steps)
    own = chosen(schema, root, group).get("properties", group)
    for name in set(group) - set(own):
        del group[name]  # `_laid` has copied it
    return config


def _with_more(document: ScenarioDocument, actions: Sequence[dict]) -> ScenarioDocument:
    raw = document.document()
    return parse(raw | {"actions": [*raw["actions"], *actions]})


def _laid(config, path: list[str], value, field: str):
    """A copy of `config` with `value` at `path`."""
    step, rest = path[0], path[1:]
    if isinstance(config, list):
        if not step.isdecimal() or int(step) >= len(config):
            raise _no_option(field, path)
        inner = _laid(config[int(step)], rest, value, field) if rest else value
        return [*config[: int(step)], inner, *config[int(step) + 1:]]
    if not isinstance(config, dict):
        raise _no_option(field, path)
    if rest:
        if step not in config:
            raise _no_option(field, path)
        return {**config, step: _laid(config[step], rest, value, field)}
    return merged(config, {step: value})


def _no_option(field: str, path: list[str]) -> Mistake:
    sentence = N_("{field} must be the path of a config option, such as servers.0.count; {rest} does not exist.")
    return Mistake(field, Phrase(sentence, field=field, rest=".".join(path)[:LABEL_AT_MOST]))


def _elsewhere(slip: Mistake, head: str, field: str) -> Mistake:
    """The same Mistake, said of `field`; what is below `head` stays below it."""
    below = slip.field.removeprefix(head) if slip.field.startswith(f"{head}.") else ""
    named = f"{field}{below}"
    if "field" in slip.sentence.values:
        sentence = Phrase(slip.sentence.template, **slip.sentence.values | {"field": named})
    else:
        sentence = Phrase("{field}: {said}", field=named, said=slip.sentence)
    return Mistake(named, sentence, slip.status)


# What they are called


def title_of(document: ScenarioDocument, path: str) -> Phrase:
    """What the option at `path` is called; of a group of several, with its name, or its place where it has none."""
    if of_action := find_action_field(document, path):
        return of_action.title
    path = _alternatives_of(document, path) or path
    schema, _root = _schema_at(document, path)
    title = Phrase(schema.get("title") or path)
    steps = path.split(".")
    places = [number for number, step in enumerate(steps) if step.isdecimal()]
    names = [_name_of(_at(document.config, steps[: place + 1])) for place in places]
    if names and names[0]:
        numbers = [str(int(steps[place]) + 1) if len(_at(document.config, steps[:place])) > 1 else "" for place in places]
        return Phrase(N_("{name}: {title}"), title=title, name=".".join(filter(None, (name or number for name, number in zip(names, numbers, strict=True)))))
    if design_of(document).qualifies_titles and not places and len(steps) > 1 and _has_namesake(document, title):
        return Phrase("{group} › {title}", title=title, group=title_of(document, ".".join(steps[:-1])))
    if not places or len(_at(document.config, steps[: places[0]]) or ()) < 2:
        return title
    return Phrase(N_("{title}, group {number}"), title=title, number=int(steps[places[0]]) + 1)


def _has_namesake(document: ScenarioDocument, title: str) -> bool:
    """Whether several options are called so."""
    root = schema_of(document.facts.config)
    return sum(schema.get("title") == title for _path, schema, _value in _leaves(root, document.config, (), root)) > 1


def _name_of(group) -> str:
    """What a group of options is called by whoever made it, "" where it has no name; a link is called by its ends."""
    if not isinstance(group, dict):
        return ""
    ends = [group.get(name) for name in ("source", "target")]
    return group.get("name") or (" → ".join(ends) if all(ends) else "")


def unit_of(document: ScenarioDocument, path: str) -> str:
    """The unit of the option at `path`, "" where it has none."""
    return _schema_at(document, path)[0].get("unit", "")


def amount(document: ScenarioDocument, path: str, value: float) -> Phrase:
    """A value of a load with what it counts: "160 requests/s", "the recorded load × 1.5"."""
    if find_action_field(document, path):
        return setting_of(document, path, value)
    number, unit = f"{value:,.6g}", unit_of(document, path)
    if path == "arrivals.growth":
        return Phrase(N_("recorded load × {number}"), number=number)
    if unit == "1/s":
        return Phrase(N_("{number} requests/s"), number=number)
    if unit:
        return Phrase("{number} {unit}", number=number, unit=unit)
    title = title_of(document, path)
    if title.values.get("title", title) == "Count" and "name" not in title.values and "." in path:
        return Phrase("{title} = {number}", title=_counted(document, path), number=number)
    return Phrase(N_("{title} {number}"), title=title, number=number)


def _counted(document: ScenarioDocument, path: str) -> Phrase:
    """The title of what the option "Count" at `path` counts: "Servers", or "Servers, group 2"."""
    owner = path.rpartition(".")[0]
    groups, _dot, index = owner.rpartition(".")
    if not index.isdecimal():
        return title_of(document, owner)
    title = title_of(document, groups)
    return Phrase(N_("{title}, group {number}"), title=title, number=int(index) + 1) if len(value_at(document, groups)) > 1 else title


def name_of(document: ScenarioDocument, path: str, value) -> Phrase:
    """How a value is called in a sentence, where a number alone would say nothing."""
    counts = isinstance(value, (int, float)) and not isinstance(value, bool)
    return amount(document, path, value) if counts else label_of(document, path, value)


def setting_of(document: ScenarioDocument, path: str, value) -> Phrase:
    """How a value is called beside those of other options: by its own name where it has one, else as "Attackers = 2"."""
    label, unit = label_of(document, path, value), unit_of(document, path)
    if isinstance(value, dict) or _alternatives_of(document, path) or _title_of_choice(document, path, value):
        return label
    unit = f" {unit}" if unit and value is not None else ""
    return Phrase("{title} = {label}{unit}", title=title_of(document, path), label=label, unit=unit)


def is_choice(document: ScenarioDocument, path: str) -> bool:
    """Whether the option at `path` takes one of some values that can be listed, and not any number."""
    schema = _schema_at(document, path)[0]
    if _input(schema) == "whole":
        return _plain(schema).get("maximum", inf) - _plain(schema).get("minimum", -inf) < FEW
    return _input(schema) != "number"


def _title_of_choice(document: ScenarioDocument, path: str, value) -> str:
    """What a value of an enumeration is called; "" where it has no name."""
    labels = _schema_at(document, path)[0].get("labels", {})
    return next((title for choice, title in labels.items() if str(choice) == str(value)), "")


def label_of(document: ScenarioDocument, path: str, value) -> Phrase:
    """How a value of the option at `path` is called: an alternative by its title, with what differs from its defaults."""
    if isinstance(value, bool) or value is None:
        return Phrase({True: N_("yes"), False: N_("no"), None: N_("none")}[value])
    alternatives = _alternatives_of(document, path)
    if alternatives:
        return label_of(document, alternatives, {path.rpartition(".")[2]: value})
    if title := _title_of_choice(document, path, value):
        return Phrase(title)
    if not isinstance(value, dict):
        text = f"{value:,.12g}" if isinstance(value, (int, float)) else str(value)
        return Phrase("{text}", text=text[:LABEL_AT_MOST])
    schema = chosen(*_schema_at(document, path), value)
    differing = {name: inner for name, inner in value.items()
                 if name not in ("name", "law") and inner != schema.get("properties", {}).get(name, {}).get("default")}
    title = Phrase(schema.get("title") or path)
    if is_current_strategy(document, path, value):
        return Phrase(N_("{title} (current)"), title=title)
    if not differing:
        return title
    options = ", ".join(f"{name} {json.dumps(inner)}" for name, inner in differing.items())
    return Phrase("{title} ({options})", title=title, options=options[:LABEL_AT_MOST])


def _alternatives_of(document: ScenarioDocument, path: str) -> str:
    """The path of the alternatives among which the option at `path` chooses, as "strategy" is of "strategy.name"; "" for others."""
    parent, _dot, name = path.rpartition(".")
    schema = _schema_at(document, parent)[0] if parent else {}
    return parent if schema.get("discriminator", {}).get("propertyName") == name else ""


def _schema_at(document: ScenarioDocument, path: str) -> tuple[dict, dict]:
    """(the JSON Schema of the option at `path`, {} where there is none in this Config; the whole schema)."""
    root = schema_of(document.facts.config)
    if of_action := find_action_field(document, path):
        return of_action.schema, root
    schema, here = root, document.config
    for step in path.split("."):
        schema = chosen(schema, root, here)
        schema = schema.get("items", {}) if isinstance(here, list) else schema.get("properties", {}).get(step, {})
        here = _at(here, [step])
    return followed(schema, root), root


def value_at(document: ScenarioDocument, path: str):
    """The value of the option at `path`; None where there is none."""
    of_action = find_action_field(document, path)
    return of_action.value if of_action else _at(document.config, path.split("."))


def called(document: ScenarioDocument, path: str) -> str:
    """What the group is called that the option at `path` belongs to, such as a part of a drawing; "" where it has no name."""
    return _name_of(value_at(document, path.rpartition(".")[0]))


def _at(config, path: Sequence):
    for step in path:
        if isinstance(config, list):
            config = config[int(step)] if step.isdecimal() and int(step) < len(config) else None
        else:
            config = config.get(step) if isinstance(config, dict) else None
    return config


# What can be an axis


def options(document: ScenarioDocument) -> list[dict]:
    """Every option of the Config and number of an action that can be an axis or a size:
    {"path", "title" (Phrase), "unit", "value", "input", "choices",
    "minimum", "maximum", "load", "nullable"}; what is listed is what is there now: another strategy has other options."""
    root = schema_of(document.facts.config)
    leaves, skipped = _leaves(root, document.config, (), root), LOWER_BOUNDS if document.system == "architecture" else ()
    of_actions = [(tuple(path.split(".")), found.schema, found.value) for path, found in action_fields(document).items()]
    return [_option(document, path, schema, value, root) for path, schema, value in (*leaves, *of_actions) if path[-1] not in skipped]


def _leaves(schema: dict, value, path: tuple, root: dict) -> Iterator[tuple[tuple, dict, object]]:
    """(path, schema, value) of every option below `value`, alternatives as wholes before their own options."""
    whole, schema = followed(schema, root), chosen(schema, root, value)
    if "discriminator" in whole:
        yield path, whole, value
    if isinstance(value, dict):
        for name, inner in schema.get("properties", {}).items():
            if name in value and "const" not in inner:
                yield from _leaves(inner, value[name], (*path, name), root)
    elif isinstance(value, list) and _holds_groups(schema, root):
        for place, inner in enumerate(value):
            yield from _leaves(chosen(schema["items"], root, inner), inner, (*path, str(place)), root)  # what it is stays as it is drawn
    elif _input(schema):
        yield path, schema, value


def _holds_groups(schema: dict, root: dict) -> bool:
    """Whether a list holds groups of options, or lists of them."""
    items = followed(schema.get("items", {}), root)
    return "properties" in items or "discriminator" in items or items.get("type") == "array" and _holds_groups(items, root)


def _option(document: ScenarioDocument, path: tuple, schema: dict, value, root: dict) -> dict:
    dotted = ".".join(path)
    plain = _plain(schema)
    return {
        "path": dotted, "title": title_of(document, dotted), "unit": schema.get("unit", ""), "value": value, "input": _input(schema),
        "choices": _choices(document, dotted, schema, root), "minimum": plain.get("minimum"),
        "maximum": plain.get("advertised", plain.get("maximum")),
        "load": document.facts.experiments.is_load(dotted), "nullable": any(one.get("type") == "null" for one in schema.get("anyOf", ())),
    }


def _plain(schema: dict) -> dict:
    """`schema`, or of several the one that is not null."""
    return next((one for one in schema.get("anyOf", ()) if one.get("type") != "null"), schema)


def _input(schema: dict) -> str:
    if "discriminator" in schema:
        return "options"
    if "enum" in _plain(schema):
        return "choice"
    return {"number": "number", "integer": "whole", "boolean": "switch"}.get(_plain(schema).get("type"), "")


def _choices(document: ScenarioDocument, path: str, schema: dict, root: dict) -> list[dict] | None:
    """[{"value", "label" (Phrase)}] of alternatives, as far as their defaults suit the rest of the Config, and of enumerations."""
    if "discriminator" in schema:
        name = schema["discriminator"]["propertyName"]
        kinds = [(tag, followed({"$ref": ref}, root)) for tag, ref in schema["discriminator"]["mapping"].items()]
        return [{"value": {name: tag}, "label": Phrase(kind["title"])} for tag, kind in kinds if _possible(document, path, {name: tag})]
    plain = _plain(schema)
    labels = schema.get("labels", {})
    if "enum" in plain:
        return [{"value": value, "label": Phrase(labels.get(value, str(value)))} for value in plain["enum"]]
    return None


def _possible(document: ScenarioDocument, path: str, value) -> bool:
    try:
        with_cell(document, [{"path": path, "values": [value]}], (0,))
    except Mistake:
        return False
    return True
