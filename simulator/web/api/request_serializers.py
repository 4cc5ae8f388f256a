"""Serializers and query parameters for the OpenAPI document, generated from the requests that simulator/routes declares."""

from collections.abc import Mapping
from functools import cache
from typing import TypedDict, get_args

from django.utils.translation import gettext
from django.utils.translation import gettext_noop as N_
from drf_spectacular.utils import OpenApiParameter, extend_schema_field
from pydantic import BaseModel
from rest_framework import serializers as s

from simulator.routes.fields import MAX_PARAMETER_LENGTH, SLUG
from simulator.routes.request import Request
from simulator.runs import Mistake
from simulator.web.api.document_field import Document


class FieldSchema(TypedDict, total=False):
    """The keywords of a field's JSON Schema that a serializer can express."""

    type: str
    format: str
    pattern: str
    enum: list[str]
    anyOf: list["FieldSchema"]
    items: "FieldSchema"
    additionalProperties: "FieldSchema | bool"


LIMITS = {
    "minimum": "min_value",
    "maximum": "max_value",
    "minLength": "min_length",
    "maxLength": "max_length",
    "minItems": "min_length",
    "maxItems": "max_length",
}
"""A keyword of JSON Schema -> the argument of a serializer's field."""

SCALARS = {"integer": s.IntegerField, "number": s.FloatField, "boolean": s.BooleanField}
NULL: FieldSchema = {"type": "null"}


@extend_schema_field({"oneOf": [{"type": "number"}, {"type": "string", "maxLength": MAX_PARAMETER_LENGTH}]})
class NumberOrText(s.Field):
    """An action's parameter. Its type and range depend on the action."""

    default_error_messages = {"invalid": N_("This must be a number or a string.")}

    def to_internal_value(self, data: object) -> object:
        """A number or a text, as it is."""
        is_number = isinstance(data, int | float) and not isinstance(data, bool)
        is_text = isinstance(data, str) and len(data) <= MAX_PARAMETER_LENGTH
        if not (is_number or is_text):
            self.fail("invalid")
        return data

    def to_representation(self, value: object) -> object:
        """As it is."""
        return value


@cache
def serializer_of(model: type[BaseModel]) -> type[s.Serializer]:
    """A serializer with the name, fields and rules of `model`. It validates too, so a route that only a server has can extend it."""

    def validate(self: s.Serializer, attributes: dict[str, object]) -> dict[str, object]:
        try:
            if issubclass(model, Request):
                model.check_combination(attributes)
        except Mistake as mistake:
            if mistake.field:
                raise
            raise s.ValidationError(mistake.say(gettext)) from None
        return attributes

    fields = {name: field_of(model, name) for name in model.model_fields}
    return type(model.__name__, (s.Serializer,), {**fields, "__doc__": model.__doc__, "validate": validate})


def field_of(model: type[BaseModel], name: str, help_text: str | None = None) -> s.Field:
    """The serializer's field for one field of `model`. `help_text` replaces its description."""
    declared = model.model_fields[name]
    options: dict[str, object] = {"help_text": help_text or declared.description}
    if declared.default is None:
        options["required"] = False
    elif not declared.is_required():
        options["default"] = declared.default_factory or declared.default
    return _build_field(_list_schemas(model)[name], _find_model(declared.annotation), options)


def parameters_of(query: type[Request]) -> list[OpenApiParameter]:
    """The parameters of a query string."""
    return [
        OpenApiParameter(name, _describe_type(_list_schemas(query)[name]), required=field.is_required(), description=field.description)
        for name, field in query.model_fields.items()
    ]


def list_id_fields(model: type[BaseModel]) -> list[str]:
    """The names of the fields that hold an id."""
    return [name for name, schema in _list_schemas(model).items() if schema.get("format") == "uuid"]


@cache
def _list_schemas(model: type[BaseModel]) -> dict[str, FieldSchema]:
    schemas: dict[str, FieldSchema] = model.model_json_schema()["properties"]
    return schemas


def _describe_type(schema: FieldSchema) -> dict[str, object]:
    return {keyword: value for keyword, value in schema.items() if keyword not in ("title", "description") and value is not None}


def _find_model(annotation: object) -> type[BaseModel] | None:
    """The nested model in a field's type, such as Lane in `list[Lane]`."""
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        return annotation
    return next(filter(None, map(_find_model, get_args(annotation))), None)


def _build_field(schema: FieldSchema, nested: type[BaseModel] | None, given: Mapping[str, object]) -> s.Field:
    alternatives = schema.get("anyOf", [])
    if NULL in alternatives:
        (value,) = (alternative for alternative in alternatives if alternative != NULL)
        return _build_field(value, nested, {**given, "allow_null": True})
    options = {**given, **{LIMITS[keyword]: limit for keyword, limit in schema.items() if keyword in LIMITS}}
    kind = schema.get("type")
    if nested:
        return serializer_of(nested)(many=kind == "array", **options)
    if alternatives:
        return NumberOrText(**options)
    if kind == "array":
        return s.ListField(child=_build_field(schema["items"], None, {}), **options)
    if kind == "object":
        values = schema.get("additionalProperties")
        return s.DictField(child=_build_field(values, None, {}), **options) if isinstance(values, dict) else Document(**options)
    if kind == "string":
        return _build_text_field(schema, options)
    return SCALARS[schema["type"]](**options)


def _build_text_field(schema: FieldSchema, options: dict[str, object]) -> s.Field:
    if "enum" in schema:
        return s.ChoiceField(choices=schema["enum"], **options)
    if schema.get("format") == "uuid":
        return s.UUIDField(**options)
    options["allow_blank"] = not options.get("min_length")
    if schema.get("pattern") == SLUG:
        return s.SlugField(**options)
    return s.RegexField(schema["pattern"], **options) if "pattern" in schema else s.CharField(**options)
