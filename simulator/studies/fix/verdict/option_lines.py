"""The options that a fix changes in a scenario, by their dotted paths as `--set` takes them."""

import json
from collections.abc import Iterator

from pydantic import BaseModel
from pydantic_core import to_jsonable_python

from simulator.studies.fix.verdict.model import DiffLine


def list_option_lines(before: BaseModel, after: BaseModel) -> tuple[DiffLine, ...]:
    """The old and the new value of each option that differs."""
    return tuple(_compare("", before, after))


def _compare(path: str, old: object, new: object) -> Iterator[DiffLine]:
    if old == new:
        return
    if isinstance(old, BaseModel) and type(old) is type(new):
        for name in type(old).model_fields:
            yield from _compare(f"{path}.{name}".lstrip("."), getattr(old, name), getattr(new, name))
    elif isinstance(old, list) and isinstance(new, list) and len(new) >= len(old) and all(isinstance(item, BaseModel) for item in new):
        for index, item in enumerate(new):
            yield from _compare(f"{path}.{index}", old[index] if index < len(old) else None, item)
    else:
        yield from () if old is None else [DiffLine("remove", f"{path}: {_format(old)}")]
        yield DiffLine("add", f"{path}: {_format(new)}")


def _format(value: object) -> str:
    """A group of options is given by its name and what differs from its defaults."""
    if isinstance(value, BaseModel):
        given = value.model_dump(mode="json", include={"name"}) | value.model_dump(mode="json", exclude_defaults=True)
        return str(given["name"]) if set(given) == {"name"} else json.dumps(given)
    return json.dumps(int(value) if isinstance(value, float) and value.is_integer() else to_jsonable_python(value))
