"""What the parts of an execution know of each other: pictures, promises, numbers and faults all look at one run."""

from typing import Any, Protocol

from simulator.engine.system import System
from simulator.engine.trace import Trace
from simulator.judges.objective import Objective
from simulator.systems.architecture.evidence import Evidence
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.program import Program


class Run(Protocol):
    """An architecture while it runs."""

    facts: System
    config: Any
    program: Program
    optional: frozenset[int]
    state: State
    trace: Trace
    keep: bool
    warm_ns: int
    now_ns: int
    cluster: Any
    objective: Objective | None
    evidence: Evidence

    @property
    def cells(self) -> Any:
        """The kernel's single numbers."""

    @property
    def events(self) -> int:
        """Events run so far."""

    def deed(self, deed: int, of: int, factor: float = 1.0) -> None:
        """Have the kernel do something, now."""

    def notice(self, node: Any, up: bool) -> None:
        """The others will find out that an instance is gone, or back."""

    def forget(self, node: Any, wiped: bool) -> None:
        """What an instance has no longer after a restart."""
