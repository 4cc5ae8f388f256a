"""How the calls of a diagram use its links: not at all, or only for results that the caller can do without."""

from simulator.engine.words import N_
from simulator.systems.architecture.kernel import layout as at
from simulator.systems.architecture.program import Program

UNUSED = N_("The link from {source} to {target} has no effect: clients call the components listed in their requests (the asks field), "
            "or the first component by default.")


def unused_link(program: Program) -> dict[str, object]:
    """The summary's sentence about the first link from clients that they do not call; empty if there is none."""
    for link in program.config.links:
        if (link.source, link.target) not in program.links and program.parts[link.source].kind == "clients":
            values = {"source": link.source, "target": link.target}
            return {"unused_link": UNUSED.format(**values), "unused_link_template": UNUSED, "unused_link_values": values}
    return {}


def optional_components(program: Program) -> frozenset[int]:
    """The numbers of the components that no request or message needs: every path to them has an optional call."""
    ends = list(program.links)
    calls = [(ends[op["link"]], op["otherwise"] == place + 1 and not op.get("persistent"))
             for place, op in enumerate(program.ops) if op["code"] == at.CALL]
    required = [link for link, goes_on in calls if not (goes_on and program.parts[link[0]].kind in ("service", "function"))]
    needed = [name for name, part in program.parts.items() if part.kind in ("clients", "queue")]
    for name in needed:
        needed += dict.fromkeys(target for source, target in required if source == name and target not in needed)
    return frozenset(number for number, name in enumerate(program.names) if name not in needed)
