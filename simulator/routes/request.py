"""The base class of a declared request, which validates a JSON body or a query string."""

from collections.abc import Collection, Mapping
from typing import ClassVar, Self

from pydantic import BaseModel, ConfigDict, JsonValue

from simulator.engine.words import N_
from simulator.scenarios.checked import checked
from simulator.scenarios.mistake import Mistake

NOT_AN_OBJECT = N_("The body must be a JSON object.")

BOUNDS = {"ge": "minimum", "le": "maximum", "gt": "exclusiveMinimum", "lt": "exclusiveMaximum"}


def _rename_bounds(schema: dict[str, JsonValue]) -> None:
    """Pydantic leaves its own names for the bounds of a converted number in the JSON Schema, where no reader knows them."""
    fields = schema["properties"]
    for field in fields.values() if isinstance(fields, dict) else ():
        if isinstance(field, dict):
            field.update({BOUNDS[name]: field.pop(name) for name in BOUNDS if name in field})


class Request(BaseModel):
    """Declare fields with the types of fields.py. The class's name, its docstring and the descriptions go into the OpenAPI document."""

    # Unknown keys are ignored, as on every REST route. Each validator is built on first use, to keep the browser's start short.
    model_config = ConfigDict(extra="ignore", frozen=True, defer_build=True, json_schema_extra=_rename_bounds)

    example: ClassVar[Mapping[str, object]] = {}
    """A valid request. tests/in_browser/test_shared_routes.py sends it to both sides, and derives invalid requests from it.

    An id is written as the name of one of that test's subjects, such as "{run}".
    """

    sentences: ClassVar[Mapping[str, str]] = {}
    """By field, the error to report instead of the one that is generated from its type and limits."""

    @classmethod
    def read(cls, raw: object) -> Self:
        """Validate a body or the parameters of a query. Raises Mistake (400), which names the first invalid field."""
        if not isinstance(raw, dict):
            raise Mistake("", NOT_AN_OBJECT)
        try:
            request = checked(cls, raw)
        except Mistake as mistake:
            raise Mistake(mistake.field, cls.sentences.get(mistake.field, mistake.sentence)) from None
        cls.check_combination(request.model_fields_set)
        return request

    @classmethod
    def check_combination(cls, given: Collection[str]) -> None:
        """Raise Mistake unless a request may have exactly the fields `given`. Override it for a rule across fields."""

    @classmethod
    def load_other_fields(cls) -> type[BaseModel] | None:
        """The model of the body's other keys, if a lower layer validates them for every interface."""
        return None
