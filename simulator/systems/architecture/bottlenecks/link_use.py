"""Finds the links of a diagram that are unused, and the components that are reached only by optional calls."""

from simulator.engine.words import N_
from simulator.systems.architecture.kernel.enums import Opcode, RetryMode
from simulator.systems.architecture.results.result_types import UnusedLinkReport
from simulator.systems.architecture.translation.program import Program

UNUSED = N_(
    "The link from {source} to {target} has no effect, because these clients never call that component. Clients call only the "
    "components listed in their requests (the “asks” field) or, by default, the first component."
)


def unused_link(program: Program) -> UnusedLinkReport:
    """The summary's sentence about the first link from clients that they do not call; empty if there is none."""
    for link in program.config.links:
        if (link.source, link.target) not in program.links and program.components[link.source].kind == "clients":
            values = {"source": link.source, "target": link.target}
            return {"unused_link": UNUSED.format(**values), "unused_link_template": UNUSED, "unused_link_values": values}
    return {}


def optional_components(program: Program) -> frozenset[int]:
    """The numbers of the components that no request or message needs: every path to them has an optional call."""
    ends = list(program.links)
    calls = [
        (ends[op.link], op.otherwise == pc + 1 and op.retry == RetryMode.LINK_POLICY)
        for pc, op in enumerate(program.ops)
        if op.code == Opcode.CALL
    ]
    required = [link for link, is_optional in calls if not (is_optional and program.components[link[0]].kind in ("service", "function"))]
    needed = [name for name, part in program.components.items() if part.kind in ("clients", "queue")]
    for name in needed:
        needed += dict.fromkeys(target for source, target in required if source == name and target not in needed)
    return frozenset(number for number, name in enumerate(program.names) if name not in needed)
