"""Finds a diagram's write-and-publish steps and names their endpoints. outbox.py emits them."""

from collections.abc import Iterable
from dataclasses import dataclass

from simulator.systems.architecture.options.diagram import Drawn
from simulator.systems.architecture.options.steps import Publish
from simulator.systems.architecture.options.wiring import located_steps, programs

ROW, MESSAGE, RELAY = "write", "put", "relay"
"""The roles of a publication's endpoints: the database writes the row, the queue accepts the message, the database relays it."""


@dataclass(frozen=True, slots=True)
class Publication:
    """A write-and-publish step. name: of the endpoint that contains it, such as "orders.place"."""

    step: Publish
    name: str

    def endpoint(self, role: str) -> str:
        """The name of the endpoint with this role, which is also that of its side effect."""
        return f"{role} ({self.name})"

    @property
    def endpoints(self) -> list[tuple[str, str]]:
        """(component, endpoint) of all endpoints that it needs."""
        both = [(self.step.part, self.endpoint(ROW)), (self.step.queue, self.endpoint(MESSAGE))]
        return [*both, (self.step.part, self.endpoint(RELAY))] if self.step.way == "outbox" else both


def publications(components: Iterable[Drawn]) -> list[Publication]:
    """The write-and-publish steps of all components, each with a unique name."""
    found: dict[str, Publication] = {}
    for component in components:
        for endpoint, _path, steps in programs(component):
            stem = component.name if component.kind == "function" else f"{component.name}.{endpoint}"
            name, number = stem, 0
            for step in (step for _path, step in located_steps(steps) if isinstance(step, Publish)):
                while name in found:
                    number += 1
                    name = f"{stem} {number}"
                found[name] = Publication(step, name)
    return list(found.values())
