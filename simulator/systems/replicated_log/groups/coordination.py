"""Types shared by both group protocols: the coordinator's settings and the outcome of a request."""

from collections.abc import Callable
from typing import Any, Generic, NamedTuple, TypeVar

Group = TypeVar("Group")


class Settings(NamedTuple):
    """Coordinator settings. first_wait_ns: the classic protocol's initial rebalance delay. The others apply to the new protocol."""

    first_wait_ns: int
    session_ns: int
    assignor: str


class Outcome(NamedTuple, Generic[Group]):
    """The new group state and the (node, response) pairs to send. stored: whether the state must be replicated before they are sent."""

    group: Group
    answers: tuple[tuple[str, Any], ...] = ()
    stored: bool = False

    def then(self, step: Callable[[Group], "Outcome[Group]"]) -> "Outcome[Group]":
        """Apply `step` to the resulting group and combine both outcomes."""
        following = step(self.group)
        return Outcome(following.group, self.answers + following.answers, self.stored or following.stored)
