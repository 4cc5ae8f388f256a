"""Kafka's administrative and client actions, in addition to the generic faults."""

from simulator.engine.action import ActionRefused, ActionSpec, Param, node_action
from simulator.engine.cluster import Cluster
from simulator.engine.words import N_
from simulator.systems.replicated_log.broker.state import BrokerState
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.controller import cluster
from simulator.systems.replicated_log.controller.state import ControllerState

_PARTITION = Param("partition", N_("Partition"), "t0-0", pattern=r"t\d{1,3}-\d{1,4}")
_BROKERS = Param("brokers", N_("Target brokers"), "0", pattern=r"\d{1,3}(,\d{1,3})*")
_ANY = Param("partition", N_("Partition (empty: any)"), "", pattern=r"(t\d{1,3}-\d{1,4})?")

ACTIONS = (
    node_action(
        "send",
        N_("Send records"),
        "producer",
        N_("{target} sends {records} record(s) to {partition}"),
        Param("records", N_("Records"), 10, 1, 1_000_000, integer=True),
        _ANY,
        shortcut="v",
    ),
    node_action("shut_down", N_("Controlled shutdown"), "broker|consumer", N_("{target} performs a controlled shutdown"), shortcut="o"),
    ActionSpec(
        "elect_preferred", N_("Elect preferred leaders"), shortcut="e", done=N_("preferred leader election (partitions changed: {changed})")
    ),
    ActionSpec("elect_unclean", N_("Unclean leader election"), params=(_PARTITION,), done=N_("unclean leader election for {partition}")),
    ActionSpec(
        "reassign", N_("Reassign a partition"), params=(_PARTITION, _BROKERS), done=N_("{partition} is reassigned to brokers {brokers}")
    ),
    ActionSpec("add_consumer", N_("Add a consumer"), shortcut="a", done=N_("added {target}")),
    ActionSpec("add_producer", N_("Add a producer"), done=N_("added {target}")),
)


def _active(world: Cluster[Config]) -> ControllerState:
    """Return the active controller, or raise ActionRefused if there is none."""
    found = next((node for node in world.of(ControllerState) if node.engine_state == "up" and cluster.is_active(node)), None)
    if found is None:
        raise ActionRefused("kind", N_("There is no active controller to perform this action."))
    return found


def _check_partition(controller: ControllerState, partition: str) -> None:
    if partition not in controller.image.partitions:
        raise ActionRefused("params.partition", N_("There is no partition {partition}."), partition=partition)


def _elect_preferred(world: Cluster[Config]) -> object:
    return world.own_action(_active(world), "elect_preferred", {})


def _elect_unclean(world: Cluster[Config], partition: str) -> None:
    controller = _active(world)
    _check_partition(controller, partition)
    world.own_action(controller, "elect_unclean", {"partition": partition})


def _reassign(world: Cluster[Config], partition: str, brokers: str) -> None:
    controller = _active(world)
    _check_partition(controller, partition)
    numbers = tuple(dict.fromkeys([int(number) for number in brokers.split(",")]))
    if any([number >= len(world.of(BrokerState)) for number in numbers]):
        raise ActionRefused("params.brokers", N_("brokers must list broker IDs from this run, such as {example}."), example="0,1,2")
    state = controller.image.partitions[partition]
    if state.isr and all([number in state.adding and number not in numbers for number in state.isr]):
        sentence = N_("{partition} cannot be reassigned now: that would remove all of its in-sync replicas (brokers {isr}).")
        raise ActionRefused("params.brokers", sentence, partition=partition, isr=", ".join([str(number) for number in state.isr]))
    world.own_action(controller, "reassign", {"partition": partition, "brokers": numbers})


PERFORMS = {"elect_preferred": _elect_preferred, "elect_unclean": _elect_unclean, "reassign": _reassign}
