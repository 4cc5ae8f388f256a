"""Reads JSON from strangers and checks it against a pydantic model; what is wrong becomes a Mistake."""

import json
import re
from collections import Counter
from math import isfinite

from pydantic import BaseModel, ValidationError

from simulator.engine.words import N_
from simulator.parts.option_error import OptionError
from simulator.scenarios.mistake import Mistake, Phrase, TooMuchWork
from simulator.scenarios.option_paths import choices_of, option_paths, unknown_field, wrong_choice, wrong_value
from simulator.scenarios.spelling import similar
from simulator.scenarios.wants import at, chosen, member, one_of, schema_of, tags, wants

MAX_BYTES = 512 * 1024
MAX_POOLS_BYTES = 16 << 20
"""For a scenario with the other pools of its proxy. Each of those is within MAX_BYTES."""
MAX_DEPTH = 32
NOT_TEXT = re.compile(r"[\x00\ud800-\udfff]")
UNCHANGED = frozenset((int, bool, type(None)))
LOADS = ("rate_per_s", "duration_s")
"""The ends of the fields in which a value above the range is too much work."""


def loaded(raw: dict | str | bytes, prefix: str = "") -> dict:
    """The JSON object in `raw` as plain data, whole floats as ints; Mistake where it is none or too large.

    prefix: put before the field's path in a Mistake.
    """
    return _load(raw, prefix)[0]


def load_checked(model: type[BaseModel], raw: dict | str | bytes) -> BaseModel:
    """`checked` of `loaded`. Both need the document as text, which is written only once."""
    return _validate(model, *_load(raw, ""), "")


def _load(raw: dict | str | bytes, prefix: str) -> tuple[dict, str]:
    if isinstance(raw, (str, bytes, bytearray)):
        raw = _decoded(raw)
    if not isinstance(raw, dict):
        raise Mistake(prefix, N_("The document must be a JSON object."))
    tree = _tidied(raw, (prefix,) if prefix else (), 0)
    text = json.dumps(tree)
    if len(json.dumps(tree | {"pools": None}) if isinstance(tree.get("pools"), dict) else text) > MAX_BYTES:
        raise _too_large(MAX_BYTES)
    if len(text) > MAX_POOLS_BYTES:
        raise _too_large(MAX_POOLS_BYTES)
    return tree, text


def check_stored_size(document: dict) -> None:
    """Mistake (413) if `document`, with its defaults filled in, could be stored but not read again by `loaded`."""
    if len(json.dumps(document)) > MAX_BYTES and (size := len(json.dumps(_tidied(document, (), 0)))) > MAX_BYTES:
        sentence = N_("With all defaults filled in, the document is {size:,} kB; the limit is {most} kB.")
        raise Mistake("", Phrase(sentence, size=-(-size // 1024), most=MAX_BYTES // 1024), status=413)


def tidied(value, field: str, depth: int):
    """What `loaded` would make of `value`, so many levels below the document; a Mistake names `field`, or what is below it."""
    return _tidied(value, (field,), depth)


def checked(model: type[BaseModel], tree: dict, prefix: str = "") -> BaseModel:
    """`tree` as an instance of `model`; Mistake names the first field that is wrong, below `prefix`."""
    return _validate(model, tree, json.dumps(tree), prefix)


def _validate(model: type[BaseModel], tree: dict, text: str, prefix: str) -> BaseModel:
    try:
        return model.model_validate_json(text, strict=True)
    except ValidationError as failure:
        raise _mistake(failure.errors(include_url=False), model, tree, prefix) from None


def dotted(path, prefix: str = "") -> str:
    """A path as people read it: ("servers", 0, "count") below "config" -> "config.servers.0.count"."""
    return ".".join(str(step) for step in ((prefix,) if prefix else ()) + tuple(path))


def _decoded(raw):
    most = MAX_POOLS_BYTES if ('"pools"' if isinstance(raw, str) else b'"pools"') in raw else MAX_BYTES
    if len(raw) > most:
        raise _too_large(most)
    try:
        return json.loads(raw, object_pairs_hook=_without_twins)
    except Mistake:
        raise
    except json.JSONDecodeError as failure:
        where = Phrase(N_("line {line}, column {column}"), line=failure.lineno, column=failure.colno)
        raise Mistake("", Phrase(N_("The document is not valid JSON: see {where}."), where=where)) from None
    except RecursionError:
        raise _too_deep(()) from None
    except ValueError:  # bytes that are no text, an int of thousands of digits
        raise Mistake("", N_("The document must be UTF-8 JSON and must not contain excessively long numbers.")) from None


def _without_twins(pairs: list[tuple]) -> dict:
    result = dict(pairs)
    if len(result) < len(pairs):
        counts = Counter(name for name, _value in pairs)
        twin = next(name for name in result if counts[name] > 1)
        raise Mistake(twin, Phrase(N_("{field} appears twice in the same object."), field=twin))
    return result


def _too_large(most: int) -> Mistake:
    return Mistake("", Phrase(N_("The document must be at most {size} kB."), size=most // 1024), status=413)


def _too_deep(path) -> Mistake:
    field = dotted(path[:3])
    return Mistake(field, Phrase(N_("The document must be nested at most {depth} levels deep."), depth=MAX_DEPTH))


def _tidied(value, path: tuple, depth: int):
    """A copy in which 10.0 is 10, so that both spellings fit whole and broken numbers."""
    if depth > MAX_DEPTH:
        raise _too_deep(path)
    if isinstance(value, dict):
        copy, entries = dict(value), value.items()
    elif isinstance(value, (list, tuple)):
        copy, entries = list(value), enumerate(value)
    else:
        return _text(value, path) if isinstance(value, str) else _plain(value, path)
    is_object, has_room = type(copy) is dict, depth < MAX_DEPTH
    for step, inner in entries:  # most names and values are plain words or whole numbers, and not worth a call
        if is_object and not (type(step) is str and step.isprintable()):
            _text(step, path)
        if not (has_room and (inner.isprintable() if type(inner) is str else type(inner) in UNCHANGED)):
            copy[step] = _tidied(inner, (*path, step), depth + 1)
    return copy


def _text(value, path: tuple) -> str:
    if not isinstance(value, str) or NOT_TEXT.search(value):
        raise Mistake(dotted(path), Phrase(N_("{field} contains a string that is not valid Unicode."), field=dotted(path)))
    return value


def _plain(value, path: tuple):
    if value is None or isinstance(value, (bool, int)):
        return value
    if isinstance(value, float) and isfinite(value):
        return int(value) if value == int(value) and abs(value) < 2**53 else value
    what = N_("{field} must be a finite number.") if isinstance(value, float) else N_("{field} must be plain JSON.")
    raise Mistake(dotted(path), Phrase(what, field=dotted(path)))


def _mistake(problems: list[dict], model: type[BaseModel], tree: dict, prefix: str) -> Mistake:
    """The first problem, or the deepest one inside it: of a union's alternatives the one that fits best."""
    root = schema_of(model)
    located = [(_path(problem["loc"], tree, root), problem) for problem in problems]
    first = located[0][0]
    path, problem = max((item for item in located if item[0][:len(first)] == first), key=lambda item: len(item[0]))
    say = _wrong_key if problem["loc"][-2:] == (problem.get("input"), "[key]") else _SENTENCES.get(problem["type"], _wrong)
    mistake = say(problem, path, (root, tree), prefix)
    if name := _component_name(root, tree, path):
        mistake = Mistake(mistake.field, Phrase(N_("{said} (Component: “{name}”)"), said=mistake.sentence, name=name))
    if problem["type"] == "less_than_equal" and mistake.field.endswith(LOADS):
        return TooMuchWork(mistake.field, mistake.sentence, mistake.status)
    return mistake


def _component_name(root: dict, tree: dict, path: tuple) -> str:
    """The name of the diagram's component that `path` leads into; "" if there is none."""
    if len(path) < 2 or root.get("properties", {}).get(path[0], {}).get("input") != "drawing":
        return ""
    component = tree[path[0]][path[1]]
    name = component.get("name", component.get("kind")) if isinstance(component, dict) else None
    return name[:40] if isinstance(name, str) else ""


def _path(loc: tuple, tree, root: dict) -> tuple:
    """`loc` without the tags of unions that pydantic puts into it."""
    path, value, schema = [], tree, root
    for step in loc:
        schema = chosen(schema, root, value)
        if isinstance(value, list) and isinstance(step, int) and step < len(value):
            below, inner = value[step], member(schema, step)
        elif isinstance(value, dict) and (step in value or step in schema.get("properties", {})):
            below, inner = value.get(step), member(schema, step)
        else:
            continue
        path.append(step)
        value, schema = below, inner
    return tuple(path)


def _wrong(problem: dict, path: tuple, found: tuple, prefix: str) -> Mistake:
    root, tree = found
    field = dotted(path, prefix)
    schema = at(root, root, path, tree)
    if not {"type", "anyOf", "enum", "const", "discriminator"} & schema.keys():  # only pydantic knows what it wanted
        return Mistake(field, Phrase("{field}: {said}", field=field or "document", said=problem["msg"]))
    if problem["type"] in ("string_too_long", "string_too_short") and "pattern" in schema:  # it may well be of that form
        schema = {name: value for name, value in schema.items() if name != "pattern"}
    given, choices = problem.get("input"), choices_of(schema, root)
    meant = [] if not isinstance(given, str) else [given] if given in choices else similar(given, choices)
    if "discriminator" in schema:  # a name where its object belongs
        meant = [f"{dotted((*path, tags(schema)['name']))}={one}" for one in meant]
    return Mistake(field, wrong_value(field or "document", wants(schema, root), [one for one in meant if one != given]))


def _wrong_key(problem: dict, path: tuple, found: tuple, prefix: str) -> Mistake:
    """The key of a mapping is wrong, not its value."""
    root, tree = found
    field, schema = dotted(path[:-1], prefix), at(root, root, path[:-1], tree)
    keys = {"type": "string"} | schema.get("propertyNames", {})
    if problem["type"] == "string_pattern_mismatch":
        keys["pattern"] = problem["ctx"]["pattern"]
    wanted = wants(keys if len(keys) > 1 else {"type": "integer"}, root)  # JSON Schema cannot describe keys that are numbers
    return Mistake(field, Phrase(N_("Each key of {field} must be {wanted}."), field=field or "document", wanted=wanted))


def _missing(problem: dict, path: tuple, found: tuple, prefix: str) -> Mistake:
    root, tree = found
    field = dotted(path, prefix)
    wanted = wants(at(root, root, path, tree), root)
    given, valid = problem.get("input"), at(root, root, path[:-1], tree).get("properties", {})
    unknown = {key: None for key in given if key not in valid} if isinstance(given, dict) else None
    return Mistake(field, _missing_field(field, wanted, str(problem["loc"][-1]), unknown))


def _unknown(problem: dict, path: tuple, found: tuple, prefix: str) -> Mistake:
    root, tree = found
    owner = path[:-1] if path and path[-1] == problem["loc"][-1] else path
    field = dotted((*owner, problem["loc"][-1]), prefix)
    names = list(at(root, root, owner, tree).get("properties", {}))
    return Mistake(field, unknown_field(field, (*owner, problem["loc"][-1]), names, option_paths(root, tree)))


def _tag(problem: dict, path: tuple, found: tuple, prefix: str) -> Mistake:
    root, tree = found
    schema = at(root, root, path, tree)
    name = tags(schema)["name"]
    field = dotted((*path, name), prefix)
    choices = sorted(schema["discriminator"]["mapping"])
    if "not_found" in problem["type"]:
        return Mistake(field, _missing_field(field, one_of(choices), name, problem.get("input")))
    return Mistake(field, wrong_choice(field, problem["ctx"]["tag"], choices))


def _missing_field(field: str, wanted: Phrase, name: str, given) -> Phrase:
    """given: the object that lacks `name`, and may have it under a misspelt key."""
    misspelt = [key for key in given if similar(key, [name])] if isinstance(given, dict) else []
    if not misspelt:
        return Phrase(N_("{field} is missing: it must be {wanted}."), field=field, wanted=wanted)
    return Phrase(N_("{field} is missing: it must be {wanted}. Did you mean {name} instead of {misspelt}?"),
                  field=field, wanted=wanted, name=name, misspelt=misspelt[0])


def _own_words(problem: dict, path: tuple, found: tuple, prefix: str) -> Mistake:
    """What a validator of the model said."""
    error = problem["ctx"]["error"]
    if isinstance(error, OptionError):
        field, said = dotted((*path, *error.path), prefix), Phrase(error.template, **error.values)
    else:
        field, said = dotted(path, prefix), Phrase(str(error))
    return Mistake(field, Phrase("{field}: {said}", field=field or "document", said=said))


_SENTENCES = {
    "missing": _missing, "extra_forbidden": _unknown, "value_error": _own_words, "assertion_error": _own_words,
    "union_tag_invalid": _tag, "union_tag_not_found": _tag,
}
