"""The model of a Compose file or of Kubernetes manifests: sized components, and the dependencies and calls between them."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import IntEnum
from typing import Literal, NamedTuple

from simulator.importers.diagram.kinds import ComponentKind
from simulator.importers.report.entries import Finding
from simulator.scenarios.mistake import Phrase

Evidence = Literal["depends_on", "links", "environment", "command", "labels", "networks"]
Role = Literal["server", "worker", "job", "infrastructure", "external", "standby"]
"""A worker consumes messages. A job runs once or on a schedule. An external component is only known by its address.
A standby component is the target of routes that send it no requests."""


class Exposure(IntEnum):
    """How a component can be reached from outside. LOCAL is a random host port, or one on the loopback interface."""

    NONE = 0
    LOCAL = 1
    PUBLIC = 2


class Policy(NamedTuple):
    """The timeouts and retries of a route. A timeout is None if the file states none, and infinite if it turns it off.

    total_ms: for all attempts together. backoff_ms: before the first retry; by default Envoy's, which is an upper bound.
    """

    total_ms: float | None = None
    attempt_ms: float | None = None
    retries: int = 0
    backoff_ms: float = 25.0
    backoff_is_minimum: bool = False


NO_POLICY = Policy()


class Route(NamedTuple):
    """A proxy's rule. An empty path matches every request."""

    target: str
    path: str = ""
    weight: float = 1.0
    policy: Policy = NO_POLICY


@dataclass(frozen=True)
class Component:
    """A Compose service or a Kubernetes workload.

    cpus, memory_bytes: the limits of one instance, or None.
    profiles: if not empty, the service starts only under one of them.
    monitoring: the service only observes others, like a trace collector or a database admin UI.
    reserved_cpus: the CPUs that one instance is guaranteed, or None.
    expects_calls: a Kubernetes Service selects it, so it has callers even if the file names none.
    options: further options of the diagram's component, such as `autoscaling`.
    guessed: the options that the file does not determine, besides cores and service times.
    by_name: the fields (`kind`, `role`) that only a word in its name or image suggests.
    policy: what a service mesh applies to the calls of this component.
    has_command: the file replaces the command of the image.
    is_implied: the file has only rules for it or its address, and no container.
    """

    name: str
    image: str
    kind: ComponentKind
    instances: int = 1
    cpus: float | None = None
    memory_bytes: int | None = None
    profiles: tuple[str, ...] = ()
    monitoring: bool = False
    role: Role = "server"
    exposure: Exposure = Exposure.NONE
    routes: tuple[Route, ...] = ()
    reserved_cpus: float | None = None
    expects_calls: bool = False
    options: Mapping[str, Mapping[str, object]] = field(default_factory=dict, hash=False)
    guessed: tuple[str, ...] = ()
    by_name: tuple[str, ...] = ()
    policy: Policy = NO_POLICY
    has_command: bool = field(default=False, compare=False)
    is_implied: bool = field(default=False, compare=False)

    @property
    def is_omitted(self) -> bool:
        """Whether the component is off the request path or does not start by default."""
        return self.monitoring or bool(self.profiles) or self.instances < 1 or self.role in ("job", "infrastructure")


@dataclass(frozen=True)
class Link:
    """A dependency of `source` on `target`. `evidence` lists the settings that imply it, and `schemes` those of its URLs.

    is_for_jobs: every variable with the target's address is named like that of a task queue.
    """

    source: str
    target: str
    evidence: tuple[Evidence, ...]
    schemes: tuple[str, ...] = ()
    is_for_jobs: bool = False

    @property
    def is_call(self) -> bool:
        """Whether `source` has the address of `target`, as opposed to only starting after it or sharing a private network with it."""
        return not {"links", "environment", "command", "labels"}.isdisjoint(self.evidence)


@dataclass(frozen=True)
class Composition:
    """A parsed file. Components are in file order and links in component order. `remarks` report what the file leaves undefined.

    findings: what became of each field. places: by the place that a finding names, the component that it describes.
    """

    components: tuple[Component, ...]
    links: tuple[Link, ...]
    remarks: tuple[Phrase, ...]
    source: Literal["compose", "kubernetes"] = "compose"
    findings: tuple[Finding, ...] = field(default=(), compare=False)
    places: Mapping[str, str] = field(default_factory=dict, compare=False)
