"""The actions on an architecture: the engine's standard faults that apply here, and its own."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING

from simulator.engine.action import ActionRefused, ActionSpec, Param
from simulator.engine.faults import FAULTS
from simulator.engine.words import N_
from simulator.parts.load.options import CLOSED_RATE
from simulator.systems.architecture.kernel.enums import Command
from simulator.systems.architecture.options.diagram import Drawn
from simulator.systems.architecture.translation.zones import zones

if TYPE_CHECKING:
    from simulator.systems.architecture.world import Instance, World

STANDARD_FAULTS = (
    "crash",
    "restart",
    "restart_wiped",
    "pause",
    "resume",
    "isolate",
    "cut",
    "mend",
    "delay_link",
    "lose",
    "partition",
    "heal",
)
ZONE = Param("zone", N_("Zone"), 1, 1, 16, integer=True)
COUNT = Param("count", N_("Instances"), 1, 1, 1000, integer=True)

OWN_ACTIONS = (
    ActionSpec(
        "slower",
        N_("Slow down"),
        "node",
        params=(Param("factor", N_("Slowdown factor"), 4.0, 0.01, 1000.0),),
        shortcut="s",
        done=N_("{target} now takes {factor}× as long"),
    ),
    ActionSpec("flush", N_("Flush caches"), shortcut="f", done=N_("all caches flushed")),
    ActionSpec("hand_over", N_("Fail over databases"), done=N_("databases failed over to new primaries")),
    ActionSpec(
        "attack",
        N_("Change the attack rate"),
        params=(Param("factor", N_("Multiple of initial attack rate"), 2.0, 0.0, 1000.0),),
        done=N_("attack traffic is now {factor}× the initial rate"),
    ),
    ActionSpec(
        "rate",
        N_("Change the load"),
        params=(Param("factor", N_("Multiple of initial load"), 2.0, 0.0, 1000.0),),
        shortcut="l",
        done=N_("client traffic is now {factor}× the initial rate"),
    ),
    ActionSpec("zone_fails", N_("Crash a zone"), params=(ZONE,), done=N_("zone {zone} is down")),
    ActionSpec("zone_returns", N_("Restart a zone"), params=(ZONE,), done=N_("zone {zone} is back up")),
    ActionSpec(
        "deploy",
        N_("Deploy a new version"),
        "node",
        params=(Param("factor", N_("Slowdown factor of the new version"), 1.0, 0.01, 1000.0),),
        done=N_("began a rolling deploy of {service}"),
    ),
    ActionSpec(
        "errors",
        N_("Return errors"),
        "node",
        params=(Param("share", N_("Fraction"), 1.0, 0.0, 1.0), Param("when", N_("When"), "at_once", choices=("at_once", "after_work"))),
        shortcut="e",
        done=N_("{target} now fails {percent} % of its calls"),
    ),
    ActionSpec("scale_out", N_("Add instances"), "node", params=(COUNT,), done=N_("scaled {service} to {instances}")),
    ActionSpec("scale_in", N_("Remove instances"), "node", params=(COUNT,), done=N_("scaled {service} to {instances}")),
)
ACTIONS = (*OWN_ACTIONS, *[spec for spec in FAULTS if spec.kind in STANDARD_FAULTS])


def applies_to(kind: str, part: Drawn) -> bool:
    """Whether the options of a component allow an action on its instances."""
    if kind == "deploy":
        return part.kind == "service" and part.rollout is not None
    if kind in ("scale_out", "scale_in"):
        return part.kind == "service" and bool(part.autoscaling or part.manual_scaling)
    return kind != "errors" or part.kind != "clients"


def slow_down(world: World, node: Instance, factor: float) -> None:
    """Make all work of an instance take `factor` times as long."""
    node.slow_factor = factor
    world.apply_slowdown(node)


def deploy(world: World, node: Instance, factor: float) -> dict[str, str]:
    """Begin a rolling deploy of the service that an instance belongs to. Returns the values for the action's sentence."""
    part = world.run.program.components[node.role]
    if not applies_to("deploy", part):
        raise ActionRefused("target", N_("{name} cannot be deployed: only a service with “Rolling deploys” can."), name=part.name)
    world.run.replica_sets[part.name].deploy(factor)
    return {"service": part.name}


def return_errors(world: World, node: Instance, share: float, when: str) -> dict[str, str]:
    """Make an instance fail a share of its calls: on arrival, or in place of a successful response. A share of 0 ends that."""
    if not applies_to("errors", world.run.program.components[node.role]):
        raise ActionRefused("target", N_("{name} receives no calls, so it cannot return errors."), name=node.role)
    nodes = world.run.state.nodes
    node.error_share = nodes["error_share"][node.index] = share
    nodes["errors_after_work"][node.index] = when == "after_work"
    return {"percent": f"{100 * share:g}"}


def scale_out(world: World, node: Instance, count: int) -> dict[str, str]:
    """Add instances to the service that an instance belongs to, or remove some if `count` is negative. An autoscaler may undo that."""
    if not applies_to("scale_out", world.run.program.components[node.role]):
        template = N_("{name} cannot be scaled: only a service with “Manual scaling” or “Autoscaling” can.")
        raise ActionRefused("target", template, name=node.role)
    replicas = world.run.replica_sets[node.role]
    wanted, most = replicas.desired + count, replicas.service.max_instances
    if not 1 <= wanted <= most:
        template = N_("{name} would have {count} instances, but must have from 1 to {most}.")
        raise ActionRefused("params.count", template, name=node.role, count=wanted, most=most)
    replicas.resize(wanted)
    return {"service": node.role, "instances": str(wanted)}


def scale_in(world: World, node: Instance, count: int) -> dict[str, str]:
    """Remove instances of the service that an instance belongs to: first those that are not available, and then the newest."""
    return scale_out(world, node, -count)


def flush_caches(world: World) -> None:
    """Empty all caches."""
    for cache_id in range(len(world.run.state.caches)):
        world.run.flush_cache(cache_id)


def transfer_leadership(world: World) -> None:
    """The leader of each database brings the next reachable instance up to date, and hands over to it."""
    state, changed = world.run.state, False
    for number, part in enumerate(world.options.parts):
        leader, running = int(state.components[number].leader), [node.index for node in world.instances(number) if node.state == "up"]
        candidates = [node for node in running if node != leader and not state.cut[leader, node]]
        if part.kind == "store" and leader in running and candidates:
            successor = next((node for node in candidates if node > leader), candidates[0])
            state.versions[successor] = state.versions[[leader, successor]].max(axis=0)
            state.components[number].leader, changed = successor, True
    if not changed:
        raise ActionRefused("kind", N_("No database has a replica that can be promoted right now."))


def scale_load(world: World, factor: float, hostile: bool = False) -> None:
    """Set the rate of all non-hostile clients, or of all hostile ones, to `factor` times the initial one."""
    clients = world.options.clients
    if {client.arrivals.law for client in clients if client.hostile == hostile} == {"closed"}:
        raise ActionRefused("kind", CLOSED_RATE)
    for client_id, client in enumerate(clients):
        if client.hostile == hostile and client.arrivals.law != "closed":
            world.run.command(Command.SET_LOAD, client_id, max(factor, 1e-9))


def crash_zone(world: World, zone: int) -> None:
    """Crash all instances in a zone at the same moment."""
    for node in _in_zone(world, zone, "up", "paused"):
        world.crash(node)
        world.report_health(node)
    world.failed_zones.add(zone)


def restart_zone(world: World, zone: int) -> None:
    """Restart all instances in a zone that are down."""
    was_replaced = bool(world.run.replica_sets) and zone in world.failed_zones  # its instances may all have been removed since
    for node in _in_zone(world, zone, "down", may_be_empty=was_replaced):
        world.restart(node)
    world.failed_zones.discard(zone)
    for replicas in world.run.replica_sets.values():
        replicas.reconcile()


def _in_zone(world: World, zone: int, *states: str, may_be_empty: bool = False) -> list[Instance]:
    """The zone's instances that are in one of these states. Clients belong to no zone here."""
    component_ids = world.run.state.nodes["component"].tolist()
    nodes = [
        node
        for node, node_zone in zip(world.ordered, zones(world.options, component_ids), strict=True)
        if node_zone == zone and node.state in states and world.run.program.components[node.role].kind != "clients"
    ]
    if not nodes and not may_be_empty:
        raise ActionRefused("params.zone", N_("This action does not apply to any instance in zone {zone}."), zone=zone)
    return nodes


PERFORMS: dict[str, Callable[..., dict[str, str] | None]] = {  # each takes the parameters of its ActionSpec
    "attack": partial(scale_load, hostile=True),
    "slower": slow_down,
    "flush": flush_caches,
    "rate": scale_load,
    "zone_fails": crash_zone,
    "zone_returns": restart_zone,
    "hand_over": transfer_leadership,
    "deploy": deploy,
    "errors": return_errors,
    "scale_out": scale_out,
    "scale_in": scale_in,
}
