"""Takes fields out of replies. Each function raises MalformedReplyError if the field is missing or has another type."""

from simulator.engine.words import N_
from simulator.maelstrom.values import Body, Json
from simulator.maelstrom.workloads.base import MalformedReplyError, Steps


def acknowledged(request: Body) -> Steps:
    """An operation of one request, whose reply has no fields."""
    yield request
    return None


def fetched(request: Body, field: str) -> Steps:
    """An operation of one request, whose result is the reply's `field`."""
    reply = yield request
    if field not in reply:
        raise MalformedReplyError(field, N_("any JSON value"))
    return reply.pop(field)


def integer(reply: Body, field: str) -> int:
    """An integer. 1.0 and true are not integers."""
    value = reply.pop(field, None)
    if type(value) is not int:
        raise MalformedReplyError(field, N_("an integer"))
    return value


def items(reply: Body, field: str, wanted: str) -> list[Json]:
    """A list. Null counts as empty, because that is how Go encodes an empty slice."""
    value = reply.pop(field, False)
    if value is not None and not isinstance(value, list):
        raise MalformedReplyError(field, wanted)
    return value or []


def entries(reply: Body, field: str, wanted: str) -> Body:
    """An object. Null counts as empty."""
    value = reply.pop(field, False)
    if value is not None and not isinstance(value, dict):
        raise MalformedReplyError(field, wanted)
    return value or {}
