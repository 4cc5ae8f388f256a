"""The model of a Compose file: sized components, and the dependencies and calls between them."""

from dataclasses import dataclass
from typing import Literal

from simulator.importers.diagram.kinds import ComponentKind
from simulator.importers.former_names import former_fields
from simulator.scenarios.mistake import Phrase

Evidence = Literal["depends_on", "links", "environment", "command", "labels", "networks"]


@former_fields(watches="monitoring")
@dataclass(frozen=True)
class Component:
    """A Compose service.

    cpus, memory_bytes: the limits of one instance, or None.
    profiles: if not empty, the service starts only under one of them.
    monitoring: the service only observes others, like a trace collector or a database admin UI.
    """

    name: str
    image: str
    kind: ComponentKind
    instances: int
    cpus: float | None
    memory_bytes: int | None
    profiles: tuple[str, ...]
    networks: tuple[str, ...]
    monitoring: bool


@former_fields(said="evidence")
@dataclass(frozen=True)
class Link:
    """A dependency of `source` on `target`. `evidence` lists the settings that imply it."""

    source: str
    target: str
    evidence: tuple[Evidence, ...]

    @property
    def is_call(self) -> bool:
        """Whether `source` has the address of `target`, as opposed to only starting after it or sharing a private network with it."""
        return not {"links", "environment", "command", "labels"}.isdisjoint(self.evidence)


@former_fields(parts="components")
@dataclass(frozen=True)
class Composition:
    """A parsed Compose file. Components are in file order and links in component order. `remarks` report what the file leaves undefined."""

    components: tuple[Component, ...]
    links: tuple[Link, ...]
    remarks: tuple[Phrase, ...]
