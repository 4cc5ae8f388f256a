"""Metrics and gauges: model quality, training time, traffic, energy and privacy."""

from math import fsum, nan

from simulator.engine.clock import S
from simulator.engine.measure import Measure, MetricRow
from simulator.engine.words import N_
from simulator.engine.world import World, node_as
from simulator.systems.federated_learning.client import SERVER, Client
from simulator.systems.federated_learning.config import Config
from simulator.systems.federated_learning.model import MODEL_BYTES
from simulator.systems.federated_learning.server import Server

MILESTONES = {
    1: N_("Accuracy after 1 round"),
    5: N_("Accuracy after 5 rounds"),
    10: N_("Accuracy after 10 rounds"),
    20: N_("Accuracy after 20 rounds"),
    50: N_("Accuracy after 50 rounds"),
}


def server_of(world: World[Config]) -> Server:
    """The run's only server."""
    return node_as(world, Server, SERVER)


def traffic(world: World[Config]) -> int:
    """Bytes of models, keys and shares sent, whether or not they arrived."""
    return server_of(world).tally.sent_bytes + sum(client.meter.sent_bytes for client in world.of(Client))


def energy_j(world: World[Config]) -> float:
    """The total energy used by all clients."""
    return fsum(client.meter.energy_j for client in world.of(Client))


def _selections(server: Server) -> list[MetricRow]:
    """Selections by outcome: aggregated, missed a deadline, discarded with an aborted attempt, or pending."""
    tally, counted = server.tally, sum(score.answers for score in server.curve)
    pending = tally.pending if _is_running(server) else 0
    discarded = tally.discarded + tally.pending - pending + max(0, tally.aggregated - counted)
    return [
        ("selected", N_("Clients selected across all rounds"), tally.selected, ""),
        ("counted", N_("Updates aggregated"), counted, ""),
        ("missed", N_("Missed deadlines"), tally.missed, ""),
        ("discarded", N_("Clients selected for aborted rounds"), discarded, ""),
        ("pending", N_("Clients in the unfinished round"), pending, ""),
    ]


def _is_running(server: Server) -> bool:
    return server.engine_state in ("up", "paused") and server.phase != ""


def metrics(world: World[Config]) -> list[MetricRow]:
    """The system's rows of the summary."""
    server, options = server_of(world), world.options
    curve, last = server.curve, server.curve[-1]
    finished = [
        (operation, operation.completed_ns)
        for operation in world.operations
        if operation.outcome == "ok" and operation.completed_ns is not None
    ]
    target_round, target_s = next(
        ((operation.value, end_ns / S) for operation, end_ns in finished if operation.result >= options.target), (None, None)
    )
    spent_ns = sum(end_ns - operation.invoked_ns for operation, end_ns in finished)
    return [
        ("accuracy", N_("Accuracy"), last.accuracy, "share"),
        ("worst_label", N_("Worst per-digit accuracy"), min(last.by_label), "share"),
        ("digit", N_("Accuracy on the tracked digit"), last.by_label[options.data.digit], "share"),
        ("loss", N_("Test loss (cross-entropy)"), last.loss, ""),
        *((f"accuracy_{number}", title, curve[number].accuracy, "share") for number, title in MILESTONES.items() if number < len(curve)),
        ("rounds", N_("Rounds completed"), server.round, ""),
        ("target_round", N_("Rounds to target accuracy"), target_round, ""),
        ("target_s", N_("Time to target accuracy"), target_s, "s"),
        ("round_s", N_("Mean round duration"), spent_ns / len(finished) / S if finished else None, "s"),
        *_selections(server),
        ("stale", N_("Stale updates dropped"), server.tally.stale, ""),
        ("repeats", N_("Repeated rounds"), server.tally.repeats, ""),
        ("model_bytes", N_("Model size"), MODEL_BYTES, "B"),
        ("bytes", N_("Traffic in both directions"), traffic(world), "B"),
        ("energy_j", N_("Total client energy"), round(energy_j(world), 3), "J"),
        ("epsilon", N_("Privacy budget spent (epsilon)"), server.epsilon, ""),
    ]


EXPERIMENT_METRICS = ("accuracy", "worst_label", "digit", "loss", "round_s", "bytes", "energy_j", "epsilon")

MEASURES = (
    Measure("metrics.accuracy", N_("Accuracy"), "share", 1),
    Measure("metrics.worst_label", better=1),
    Measure("metrics.digit", better=1),
    Measure("metrics.loss", better=-1),
    Measure("metrics.rounds", grows=True),
    Measure("metrics.target_round", better=-1),
    Measure("metrics.target_s", better=-1),
    Measure("metrics.round_s", better=-1),
    Measure("metrics.counted", grows=True),
    Measure("metrics.missed", better=-1, grows=True),
    Measure("metrics.stale", better=-1, grows=True),
    Measure("metrics.repeats", better=-1, grows=True),
    Measure("metrics.bytes", better=-1, grows=True),
    Measure("metrics.energy_j", better=-1, grows=True),
    Measure("metrics.epsilon", better=-1),
)

GAUGES = {
    "accuracy": (N_("Accuracy"), "share", lambda world: server_of(world).accuracy),
    "worst_label": (N_("Worst per-digit accuracy"), "share", lambda world: min(server_of(world).curve[-1].by_label)),
    "loss": (N_("Test loss (cross-entropy)"), "", lambda world: server_of(world).curve[-1].loss),
    "round": (N_("Rounds completed"), "", lambda world: server_of(world).round),
    "answers": (
        N_("Updates received this round"),
        "",
        lambda world: len(server_of(world).answered) if _is_running(server_of(world)) else nan,
    ),
    "epsilon": (N_("Privacy budget spent (epsilon)"), "", lambda world: server_of(world).epsilon if world.options.noisy else nan),
    "traffic": (N_("Traffic in both directions"), "kB", lambda world: traffic(world) / 1000),
    "energy": (N_("Total client energy"), "J", energy_j),
}
