"""Actions whose target names components instead of instances: "web" stands for all its instances, and "web->db" for all their links.

That includes the instances that scaling or a deploy starts later.
"""

from itertools import product

from simulator.engine.action import Action, ActionRefused, ActionSpec, check_params
from simulator.engine.clock import MS
from simulator.engine.faults import CUTS_AT_MOST, LINK, perform
from simulator.engine.tracing.recorded_words import sentence
from simulator.engine.words import N_
from simulator.systems.architecture.world import Instance, World

ONCE_FOR_A_COMPONENT = ("scale_out", "scale_in")
COMPONENT_ACTIONS = ("errors", *ONCE_FOR_A_COMPONENT, "cut", "delay_link", "lose", "mend")


def perform_on_target(world: World, spec: ActionSpec, action: Action, by: str = "") -> None:
    """Like engine.faults.perform, which handles every target that names instances."""
    names = action.target.split("->") if spec.role == LINK else [action.target]
    ends = [[world.nodes[name]] if name in world.nodes else world.of(name) for name in names]
    names_components = all(ends) and len(ends) == 1 + (spec.role == LINK) and not all(name in world.nodes for name in names)
    if not names_components or spec.kind not in COMPONENT_ACTIONS:
        perform(world, spec, action, by=by)
        return
    params = check_params(spec, action.params)
    values = {"target": action.target, **params}
    if spec.role == LINK:
        pairs = _changeable_links(world, spec, action.target, *ends)
        world.action_row()
        _change_links(world, spec.kind, pairs, params)
    else:
        world.action_row()
        for node in ends[0][:1] if spec.kind in ONCE_FOR_A_COMPONENT else ends[0]:
            values |= world.facts.actors.performs[spec.kind](world, node, **params) or {}
    world.report_action(action.document() | {"params": params, "said": sentence(spec.done, values), "values": values})


def _changeable_links(
    world: World, spec: ActionSpec, target: str, sources: list[Instance], targets: list[Instance]
) -> list[tuple[str, str]]:
    """The one-way links from each source to each target. Raises ActionRefused if the action would change none, or too many."""
    pairs = [(source.id, end.id) for source, end in product(sources, targets) if source is not end]
    if len(pairs) > CUTS_AT_MOST:
        template = N_("{target} stands for {count:,} one-way links; an action can change at most {most:,}.")
        raise ActionRefused("target", template, target=target, count=len(pairs), most=CUTS_AT_MOST)
    altered = {pair for pair, wire in world.altered.items() if wire.altered}
    states = {"cut" if pair in world.cut else "altered" if pair in altered else "open" for pair in pairs}
    if spec.states and states.isdisjoint(spec.states):
        raise ActionRefused("target", spec.otherwise, target=target, state=min(states, default="open"))
    return pairs


def _change_links(world: World, kind: str, pairs: list[tuple[str, str]], params: dict[str, float]) -> None:
    """The trace gets one row for all, because each row lists every faulty link."""
    for pair in pairs:
        wire = world.link(world.nodes[pair[0]], pair[1])
        if kind == "cut":
            wire.cut = True
            world.cut.add(pair)
        elif kind == "delay_link":
            wire.extra_ns = round(params["ms"] * MS)
            world.altered[pair] = wire
        elif kind == "lose":
            wire.loss = params["share"]
            world.altered[pair] = wire
        else:
            wire.cut, wire.extra_ns, wire.loss = False, 0, 0.0
            world.cut.discard(pair)
            if pair in world.altered:
                del world.altered[pair]
        wire.judge()
    world.report_network()
