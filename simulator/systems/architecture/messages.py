"""The messages between instances. Traces hold the names of the classes and their fields."""

from typing import NamedTuple


class Call(NamedTuple):
    """A call from one component to another. The “attempt” field shows which attempt this is."""

    request: int
    endpoint: str
    attempt: int


class Answer(NamedTuple):
    """The response to a call, with its outcome."""

    request: int
    outcome: str
    attempt: int
