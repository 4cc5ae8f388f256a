"""Serializers for the OpenAPI document, derived from the dataclasses and TypedDicts of responses.

A field is described in its annotation: `Annotated[int, N_("...")]`. `Annotated[str, UUID]` is an id.
"""

from collections.abc import Mapping, Sequence
from enum import Enum
from functools import cache
from types import NoneType, UnionType
from typing import Annotated, Literal, NotRequired, Required, TypeVar, Union, get_args, get_origin, get_type_hints
from uuid import UUID

from pydantic import JsonValue
from rest_framework import serializers

SCALARS = {
    str: serializers.CharField,
    int: serializers.IntegerField,
    float: serializers.FloatField,
    bool: serializers.BooleanField,
    UUID: serializers.UUIDField,
}

RELEASED_NAMES = {
    "challenges.types.AnswerJson": "MissingRule",
    "challenges.types.ChoiceJson": "OptionChoice",
    "challenges.types.FindingJson": "ChallengeFinding",
    "challenges.types.OptionJson": "ChallengeOption",
    "challenges.types.VerdictJson": "ChallengeVerdict",
    "engine.measure.MeasureChange": "MeasureShape",
    "importers.report.proxy_report.Report": "ProxyReportShape",
    "importers.report.proxy_report.Row": "DirectiveShape",
    "runs.experiments.speed.Pace": "PaceShape",
    "studies.experiment.results.AxisOption": "PathShape",
    "studies.experiment.results.AxisValue": "Choice",
    "studies.experiment.results.LabelledAxis": "AxisShape",
    "studies.question.answers.ShownCase": "QuestionCase",
    "studies.question.exports.question_json.AnswerJson": "QuestionAnswer",
    "studies.question.exports.question_json.MapJson": "RecoveryMap",
    "web.challenges.presentation.AssignmentJson": "AssignmentShape",
    "web.challenges.presentation.LinkedChallenge": "ChallengeShape",
    "web.challenges.presentation.SubmissionJson": "HandInShape",
}
"""The schemas that are not named after their types. Generated clients use these names."""


@cache
def shape_of(kind: type, prefix: str = "") -> type[serializers.Serializer]:
    """A serializer with the fields of `kind`. Its name, and those of the types in it, begin with `prefix`."""
    optional = getattr(kind, "__optional_keys__", ())
    hints = get_type_hints(kind, include_extras=True)
    fields = {name: _field(hint, prefix, required=name not in optional) for name, hint in hints.items()}
    released_name = RELEASED_NAMES.get(f"{kind.__module__}.{kind.__name__}".removeprefix("simulator."))
    return type(released_name or prefix + kind.__name__.removeprefix(prefix), (serializers.Serializer,), fields | {"__doc__": kind.__doc__})


def _field(hint: object, prefix: str, **options: object) -> serializers.Field:
    if hint is JsonValue or hint is object:
        return serializers.JSONField(**options | {"allow_null": True})
    if isinstance(hint, TypeVar):  # a Phrase or a text, and always a text in JSON
        return serializers.CharField(**options)
    origin, arguments = get_origin(hint), get_args(hint)
    if origin in (NotRequired, Required):  # __optional_keys__ misses these in a module with postponed annotations
        return _field(arguments[0], prefix, **options | {"required": origin is Required})
    if origin is Annotated:
        inner, *notes = arguments
        description = next((note for note in notes if isinstance(note, str)), None)
        return _field(UUID if UUID in notes else inner, prefix, **{"help_text": description} | options)
    if origin in (Union, UnionType):
        first, *others = (argument for argument in arguments if argument is not NoneType)
        options["allow_null"] = NoneType in arguments
        return serializers.JSONField(**options) if others else _field(first, prefix, **options)
    if origin in (tuple, list, Sequence):
        item, *others = set(arguments) - {...}
        return serializers.ListField(child=serializers.JSONField() if others else _field(item, prefix), **options)
    if origin in (dict, Mapping):
        return serializers.DictField(child=_field(arguments[1], prefix), **options)
    if origin is Literal:
        return serializers.ChoiceField(choices=arguments, **options)
    if isinstance(hint, type) and issubclass(hint, Enum):
        return serializers.CharField(help_text=" | ".join(member.value for member in hint), **options)
    kind = origin or hint
    assert isinstance(kind, type), f"{hint} has no JSON form"
    return (SCALARS.get(kind) or shape_of(kind, prefix))(**options)
