"""A program's messages as the engine's. Each combination of type and fields becomes a message class when it first appears."""

from typing import ClassVar

from simulator.maelstrom.values import Json, frozen, shortened

MAX_KINDS, MAX_FIELDS, MAX_NAME = 250, 16, 40
"""The trace has room for 256 kinds. Further ones share a class with the single field `body`."""


class Message(tuple[object, ...]):
    """The shortened values of the fields, for the trace. The attributes are those of `outputs.Send`."""

    _fields: ClassVar[tuple[str, ...]] = ("body",)
    src: str
    dest: str
    body: Json
    wire: bytes

    def _asdict(self) -> dict[str, object]:
        return dict(zip(self._fields, self, strict=True))


def envelope(src: str, dest: str, body: Json, wire: bytes = b"", kind: type[Message] = Message, values: tuple[object, ...] = ()) -> Message:
    """A message of class `kind`."""
    message = kind(values)
    message.src, message.dest, message.body, message.wire = src, dest, body, wire
    return message


def classify(body: Json) -> tuple[str, tuple[str, ...]] | None:
    """The type and the other fields of `body`, or None if it does not have that form."""
    if not isinstance(body, dict) or len(body) > MAX_FIELDS or not isinstance(name := body.get("type"), str) or not name.isprintable():
        return None
    return name[:MAX_NAME] or "message", tuple(sorted([field for field in body if field != "type"], key=_field_order))


def message_class(name: str, fields: tuple[str, ...]) -> type[Message]:
    """A new class for bodies of this type and these fields."""
    return type(name, (Message,), {"_fields": tuple(field[:MAX_NAME] for field in fields), "__doc__": ""})


def shown(value: Json) -> object:
    """`value` as the trace holds it."""
    return frozen(shortened(value))


def _field_order(field: str) -> tuple[bool, str]:
    return field in ("msg_id", "in_reply_to"), field
