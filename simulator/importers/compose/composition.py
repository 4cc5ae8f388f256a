"""What a compose file describes: parts with their size, and who depends on whom or calls whom."""

from dataclasses import dataclass
from typing import Literal

from simulator.importers.diagram.kinds import PartKind
from simulator.scenarios.mistake import Phrase

Evidence = Literal["depends_on", "links", "environment", "command", "networks"]


@dataclass(frozen=True)
class Part:
    """A service of the file. cpus and memory_bytes: the limits of one instance, None without.

    profiles: if there are any, it starts only with one of them.
    watches: it only looks at the others, such as a collector of traces or a page that shows tables.
    """

    name: str
    image: str
    kind: PartKind
    instances: int
    cpus: float | None
    memory_bytes: int | None
    profiles: tuple[str, ...]
    networks: tuple[str, ...]
    watches: bool


@dataclass(frozen=True)
class Link:
    """`source` needs `target`. said: where the file says so."""

    source: str
    target: str
    said: tuple[Evidence, ...]

    @property
    def is_call(self) -> bool:
        """Whether `source` knows the address of `target`; else one only starts after the other, or shares a network with it alone."""
        return not {"links", "environment", "command"}.isdisjoint(self.said)


@dataclass(frozen=True)
class Composition:
    """parts: in the order of the file. links: by the order of their parts. remarks: what the file leaves open."""

    parts: tuple[Part, ...]
    links: tuple[Link, ...]
    remarks: tuple[Phrase, ...]
