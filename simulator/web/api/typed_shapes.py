"""Serializers for the OpenAPI document, derived from the dataclasses and TypedDicts of responses."""

from collections.abc import Mapping, Sequence
from enum import Enum
from functools import cache
from types import NoneType, UnionType
from typing import Literal, Union, get_args, get_origin, get_type_hints

from pydantic import JsonValue
from rest_framework import serializers

SCALARS = {
    str: serializers.CharField,
    int: serializers.IntegerField,
    float: serializers.FloatField,
    bool: serializers.BooleanField,
}


@cache
def shape_of(kind: type, prefix: str = "") -> type[serializers.Serializer]:
    """A serializer with the fields of `kind`. Its name, and those of the types in it, begin with `prefix`."""
    optional = getattr(kind, "__optional_keys__", ())
    fields = {name: _field(hint, prefix, required=name not in optional) for name, hint in get_type_hints(kind).items()}
    return type(prefix + kind.__name__.removeprefix(prefix), (serializers.Serializer,), fields | {"__doc__": kind.__doc__})


def _field(hint: object, prefix: str, **options: object) -> serializers.Field:
    if hint is JsonValue:
        return serializers.JSONField(**options | {"allow_null": True})
    origin, arguments = get_origin(hint), get_args(hint)
    if origin in (Union, UnionType):
        first, *others = (argument for argument in arguments if argument is not NoneType)
        options["allow_null"] = NoneType in arguments
        return serializers.JSONField(**options) if others else _field(first, prefix, **options)
    if origin in (tuple, list, Sequence):
        return serializers.ListField(child=_field(arguments[0], prefix), **options)
    if origin in (dict, Mapping):
        return serializers.DictField(child=_field(arguments[1], prefix), **options)
    if origin is Literal:
        return serializers.ChoiceField(choices=arguments, **options)
    if isinstance(hint, type) and issubclass(hint, Enum):
        return serializers.CharField(help_text=" | ".join(member.value for member in hint), **options)
    assert isinstance(hint, type), f"{hint} has no JSON form"
    return (SCALARS.get(hint) or shape_of(hint, prefix))(**options)
