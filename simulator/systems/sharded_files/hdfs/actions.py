"""What can be done to HDFS beside the faults that every system has."""

from simulator.engine.action import ActionRefused, ActionSpec, Param, node_action
from simulator.engine.words import N_

_PRESENT = ("up", "paused", "down")
_GONE = N_("{target} has been removed.")
_RACK = Param("rack", N_("Rack"), 0, 0, 999, integer=True)
_BLOCK = Param("block", N_("Block (empty: any)"), "", pattern=r"\d{0,9}")

ACTIONS = (
    node_action("corrupt", N_("Corrupt a replica"), "data_node", N_(
        "corrupted the replica of block {block} on {target}"), _BLOCK, shortcut="d"),
    ActionSpec("decommission", N_("Decommission"), "data_node", _PRESENT, _GONE, (), "", N_(
        "{target} is decommissioning; its blocks are re-replicated first")),
    ActionSpec("recommission", N_("Recommission"), "data_node", _PRESENT, _GONE, (), "", N_("{target} is back in service")),
    node_action("leave_safe_mode", N_("Leave safe mode"), "name_node", N_("{target} was forced to leave safe mode")),
    node_action("failover", N_("Transition to active"), "name_node", N_("{target} will be the active NameNode")),
    ActionSpec("balance", N_("Start the balancer"), "", (), "", (), "", N_("started the balancer")),
    ActionSpec("lose_rack", N_("Fail a rack"), "", (), "", (_RACK,), "", N_("rack {rack} failed; DataNodes crashed: {count}")),
    ActionSpec("restore_rack", N_("Restore a rack"), "", (), "", (_RACK,), "", N_("rack {rack} is restored; DataNodes restarted: {count}")),
)


def _of_rack(cluster, rack: int, states: tuple[str, ...]) -> list:
    found = [node for node in cluster.of("data_node") if node.rack == rack and node.state in states]
    if not found:
        raise ActionRefused("params.rack", N_("This action does not apply to any DataNode in rack {rack} in its current state."), rack=rack)
    return found


def lose_rack(cluster, rack: int) -> dict:
    """All data nodes of a rack crash at once."""
    nodes = _of_rack(cluster, rack, ("up", "paused"))
    for node in nodes:
        cluster.crash(node)
        cluster.telling.health(cluster, node)
    return {"rack": rack, "count": len(nodes)}


def restore_rack(cluster, rack: int) -> dict:
    """All crashed data nodes of a rack restart."""
    nodes = _of_rack(cluster, rack, ("down",))
    for node in nodes:
        cluster.restart(node)
    return {"rack": rack, "count": len(nodes)}


def _tell(cluster, kind: str, **params) -> None:
    """Every name node that is up hears it from the operator."""
    names = [node for node in cluster.of("name_node") if node.state == "up"]
    if not names:
        raise ActionRefused("kind", N_("No NameNode is up."))
    for node in names:
        cluster.own_action(node, kind, params)


def decommission(cluster, node) -> None:
    """As an operator does it: an exclude file and refreshNodes at every name node."""
    _tell(cluster, "admit", id=node.id, admin="decommissioning")


def recommission(cluster, node) -> None:
    """It stays."""
    _tell(cluster, "admit", id=node.id, admin="")


def balance(cluster) -> None:
    """The active name node's cluster is balanced."""
    _tell(cluster, "start_balancer")


PERFORMS = {"lose_rack": lose_rack, "restore_rack": restore_rack, "decommission": decommission, "recommission": recommission, "balance": balance}
