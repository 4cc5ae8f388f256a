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
    """Field metadata: the field is not serialised if `condition(value)` is true."""

    condition: Callable[[object], bool]


class OmittingModel(BaseModel):
    """Omits fields whose ExcludeIf condition holds, and empty fields marked `only_set` in their JSON Schema."""

    @model_serializer(mode="wrap")
    def _without_omitted(self, handler: SerializerFunctionWrapHandler) -> dict[str, object]:
        data: dict[str, object] = handler(self)
        for name, field in type(self).model_fields.items():
            if _omitted(field, getattr(self, name)):
                data.pop(name if name in data else field.serialization_alias or name, None)
        return data


def _omitted(field: FieldInfo, value: object) -> bool:
    extra = field.json_schema_extra if isinstance(field.json_schema_extra, dict) else {}
    if extra.get("only_set"):
        return value == field.default if extra.get("omit_default") else not value
    return any(marker.condition(value) for marker in field.metadata if isinstance(marker, ExcludeIf))


if TYPE_CHECKING or NATIVE:  # noqa: SIM108  (mypy needs a plain alias for a base class)
    Model = BaseModel
else:
    Model = OmittingModel
