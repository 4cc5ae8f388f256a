"""What can be done to an architecture: the faults that every system knows, where they make sense here, and a few of its own."""

from collections.abc import Callable
from typing import Any

from simulator.engine.action import ActionRefused, ActionSpec, Param
from simulator.engine.faults import FAULTS
from simulator.engine.words import N_
from simulator.parts.load.options import CLOSED_RATE
from simulator.systems.architecture.kernel.layout import LOAD, STRETCH
from simulator.systems.architecture.zones import zones

USUAL = ("crash", "restart", "restart_wiped", "pause", "resume", "isolate", "cut", "mend", "delay_link", "lose", "partition", "heal")
PRESENT = ("up", "paused", "down")
_GONE = N_("{target} has been removed.")
ZONE = Param("zone", N_("Zone"), 1, 1, 16, integer=True)

OWN = (
    ActionSpec("slower", N_("Slow down"), "node", PRESENT, _GONE, (Param("factor", N_("Slowdown factor"), 4.0, 0.01, 1000.0),), "s",
               N_("{target} now takes {factor}× as long")),
    ActionSpec("flush", N_("Flush caches"), "", (), "", (), "f", N_("all caches flushed")),
    ActionSpec("hand_over", N_("Fail over databases"), "", (), "", (), "", N_("databases failed over to new primaries")),
    ActionSpec("attack", N_("Change the attack rate"), "", (), "",
               (Param("factor", N_("Multiple of initial attack rate"), 2.0, 0.0, 1000.0),), "",
               N_("attack traffic is now {factor}× the initial rate")),
    ActionSpec("rate", N_("Change the load"), "", (), "", (Param("factor", N_("Multiple of initial load"), 2.0, 0.0, 1000.0),), "l",
               N_("client traffic is now {factor}× the initial rate")),
    ActionSpec("zone_fails", N_("Crash a zone"), "", (), "", (ZONE,), "", N_("zone {zone} is down")),
    ActionSpec("zone_returns", N_("Restart a zone"), "", (), "", (ZONE,), "", N_("zone {zone} is back up")),
)
ACTIONS = (*OWN, *[spec for spec in FAULTS if spec.kind in USUAL])


def slower(world: Any, node: Any, factor: float) -> None:
    """An instance takes longer for all its work."""
    part = world.options.parts[[one.name for one in world.options.parts].index(node.role)]
    world.run.deed(STRETCH, node.index, factor / getattr(part, "speed", 1.0))


def flush(world: Any) -> None:
    """All caches are empty."""
    for shelf in range(len(world.run.state.shelves)):
        world.run.flush(shelf)


def hand_over(world: Any) -> None:
    """The leader of each store gives all that it has to the next instance that it can reach, and that one leads."""
    state, changed = world.run.state, False
    for number, part in enumerate(world.options.parts):
        leader, running = int(state.parts["leader"][number]), [node.index for node in world.instances(number) if node.state == "up"]
        heirs = [node for node in running if node != leader and not state.cut[leader, node]]
        if part.kind == "store" and leader in running and heirs:
            heir = next((node for node in heirs if node > leader), heirs[0])
            state.versions[heir] = state.versions[[leader, heir]].max(axis=0)
            state.parts["leader"][number], changed = heir, True
    if not changed:
        raise ActionRefused("kind", N_("No database has a replica that can be promoted right now."))


def rate(world: Any, factor: float) -> None:
    """All clients but attackers send more, or less."""
    _send(world, factor, hostile=False)


def attack(world: Any, factor: float) -> None:
    """Attackers do."""
    _send(world, factor, hostile=True)


def _send(world: Any, factor: float, hostile: bool) -> None:
    drawn = [part for part in world.options.parts if part.kind == "clients"]
    if {part.arrivals.law for part in drawn if part.hostile == hostile} == {"closed"}:
        raise ActionRefused("kind", CLOSED_RATE)
    for number, part in enumerate(drawn):
        if part.hostile == hostile and part.arrivals.law != "closed":
            world.run.deed(LOAD, number, max(factor, 1e-9))


def zone_fails(world: Any, zone: int) -> None:
    """All that runs in a zone crashes at the same moment."""
    for node in _in_zone(world, zone, "up", "paused"):
        world.crash(node)
        world.telling.health(world, node)


def zone_returns(world: Any, zone: int) -> None:
    """All that is down there starts again."""
    for node in _in_zone(world, zone, "down"):
        world.restart(node)


def _in_zone(world: Any, zone: int, *states: str) -> list[Any]:
    """Its instances in one of these states. Clients are elsewhere."""
    parts = world.run.state.nodes["part"].tolist()
    found = [node for node, part, place in zip(world.ordered, parts, zones(world.options, parts), strict=True)
             if place == zone and node.state in states and world.options.parts[part].kind != "clients"]
    if not found:
        raise ActionRefused("params.zone", N_("This action does not apply to any instance in zone {zone}."), zone=zone)
    return found


PERFORMS: dict[str, Callable[..., Any]] = {
    "attack": attack, "slower": slower, "flush": flush, "rate": rate, "zone_fails": zone_fails, "zone_returns": zone_returns,
    "hand_over": hand_over}
