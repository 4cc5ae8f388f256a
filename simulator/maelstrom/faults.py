"""The actions of a test. As in Maelstrom, they affect the program's nodes and the links between them, not clients or services."""

from collections.abc import Callable, Iterator
from dataclasses import replace

from simulator.engine.action import Action, ActionSpec, Param
from simulator.engine.clock import MS
from simulator.engine.cluster import Cluster
from simulator.engine.faults import FAULTS, NODE
from simulator.engine.network import Link
from simulator.engine.words import N_
from simulator.maelstrom.config import SERVER, Config
from simulator.maelstrom.endpoints import Endpoint

NAME = r"[\w-]{1,20}"
GROUPS = rf"{NAME}(,{NAME})*(\|{NAME}(,{NAME})*)+"
UNSUPPORTED = ("restart_wiped", "slow_disk", "remove")
CLOCK_FAULTS = ("skew", "drift")


def _for_programs(spec: ActionSpec) -> ActionSpec:
    if spec.kind == "partition":
        return replace(spec, params=(replace(spec.params[0], pattern=GROUPS),))
    return replace(spec, role=SERVER) if spec.role == NODE else spec


ACTIONS = (
    *(_for_programs(spec) for spec in FAULTS if spec.kind not in UNSUPPORTED),
    ActionSpec(
        "loss",
        N_("Message loss between all nodes"),
        params=(Param("share", N_("Fraction"), 0.2, 0.0, 1.0),),
        done=N_("links between nodes now drop {share} of their messages"),
    ),
    ActionSpec(
        "duplication",
        N_("Message duplication between all nodes"),
        params=(Param("share", N_("Fraction"), 0.2, 0.0, 1.0),),
        done=N_("links between nodes now duplicate {share} of their messages"),
    ),
    ActionSpec(
        "extra_delay",
        N_("Message delay between all nodes"),
        params=(Param("ms", N_("Amount"), 200.0, 0.0, 60_000.0, "ms"),),
        done=N_("messages between nodes now take {ms} ms longer"),
    ),
)


def repairs(cluster: Cluster[Config]) -> Iterator[Action]:
    """The actions that end every fault, except changes of clocks."""
    now_ns = cluster.now_ns
    if cluster.cut or any(link.altered for link in cluster.altered.values()):
        yield Action(now_ns, "heal")
    for node in cluster.of(SERVER):
        if node.handling_ns:
            yield Action(now_ns, "slow", node.id, {"handling_ms": 0})
        if node.engine_state != "up":
            yield Action(now_ns, "restart" if node.engine_state == "down" else "resume", node.id)


def _isolate(cluster: Cluster[Config], node: Endpoint) -> None:
    for link in _links(cluster):
        if node in (link.sender, link.node):
            cluster.cut.add((link.src, link.node.id))
            link.cut = True
            link.judge()
    cluster.telling.network(cluster)


def _alter(cluster: Cluster[Config], attribute: str, value: float) -> None:
    for link in _links(cluster):
        cluster.altered[link.src, link.node.id] = link
        setattr(link, attribute, value)
        link.judge()
    cluster.telling.network(cluster)


def _links(cluster: Cluster[Config]) -> list[Link]:
    servers = cluster.of(SERVER)
    return [cluster.link(sender, receiver.id) for sender in servers for receiver in servers if sender is not receiver]


PERFORMS: dict[str, Callable[..., None]] = {
    "isolate": _isolate,
    "loss": lambda cluster, share: _alter(cluster, "loss", share),
    "duplication": lambda cluster, share: _alter(cluster, "duplicate", share),
    "extra_delay": lambda cluster, ms: _alter(cluster, "extra_ns", round(ms * MS)),
}
