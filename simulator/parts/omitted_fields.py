"""`Field(exclude_if=...)` for pydantic 2.10 and 2.11, which lack it. Documents, and so digests, must not depend on the version."""

from collections.abc import Callable
from dataclasses import dataclass
from inspect import signature
from typing import TYPE_CHECKING

from pydantic import BaseModel, Field, SerializerFunctionWrapHandler, model_serializer
from pydantic.fields import FieldInfo

NATIVE = "exclude_if" in signature(Field).parameters


@dataclass(frozen=True)
class ExcludeIf:
    """Metadata of a field: it is not serialised if `condition(value)` is true."""

    condition: Callable[[object], bool]


class OmittingModel(BaseModel):
    """Leaves out fields whose ExcludeIf holds, and empty fields whose JSON Schema says `only_set`."""

    @model_serializer(mode="wrap")
    def _without_omitted(self, handler: SerializerFunctionWrapHandler) -> dict[str, object]:
        data: dict[str, object] = handler(self)
        for name, field in type(self).model_fields.items():
            if _omitted(field, getattr(self, name)):
                data.pop(name if name in data else field.serialization_alias or name, None)
        return data


def _omitted(field: FieldInfo, value: object) -> bool:
    if isinstance(field.json_schema_extra, dict) and field.json_schema_extra.get("only_set"):
        return not value
    return any(one.condition(value) for one in field.metadata if isinstance(one, ExcludeIf))


if TYPE_CHECKING or NATIVE:  # noqa: SIM108  (mypy needs a plain alias for a base class)
    Model = BaseModel
else:
    Model = OmittingModel
