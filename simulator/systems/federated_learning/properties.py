"""Invariants and coverage checks of federated learning."""

from collections import Counter

import numpy as np

from simulator.engine.properties import Breach, always, list_properties, sometimes
from simulator.engine.words import N_
from simulator.engine.world import World, node_as
from simulator.systems.federated_learning.aggregation import clipped
from simulator.systems.federated_learning.client import Client
from simulator.systems.federated_learning.config import Config
from simulator.systems.federated_learning.digits import held_out_rows
from simulator.systems.federated_learning.messages import Update
from simulator.systems.federated_learning.model import MODEL_BYTES
from simulator.systems.federated_learning.rounds import spent
from simulator.systems.federated_learning.server import ClosedRound, Server

TOLERANCE = 1e-8
"""Tolerance of the average, relative to the largest weight: floats are rounded, and secure aggregation adds in fixed point."""

CLOSING = ("weights", "_closed")
"""The fields watched by end-of-round checks. "Why?" follows the first; the second changes even if the weights do not."""


def _closed(world: World[Config]) -> ClosedRound | None:
    """The round that the server has closed in this event; None after a restart or in a client's event."""
    return world.node._closed if isinstance(world.node, Server) else None


@always(N_("No stale updates: an update is aggregated only in the round it was computed for."), watch=("answered",))
def no_stale_answer(world: World[Config]) -> Breach | None:
    server = node_as(world, Server)
    responses = server._answers if server._open else server._closed.responses if server._closed else ()
    current_round = server.round + server._open
    for client, update in responses:
        if update.round != current_round:
            return Breach(
                N_("The update from {client} for round {old} is aggregated in round {round}."),
                client=client,
                old=update.round,
                round=current_round,
            )
    return None


@always(N_("No double counting: a client contributes at most one update per round."), watch=CLOSING)
def nobody_counts_twice(world: World[Config]) -> Breach | None:
    closed = _closed(world)
    if closed is None:
        return None
    for client, count in Counter(response.client for response in closed.responses).items():
        if count > 1:
            return Breach(N_("{client} is counted twice in round {round}."), client=client, round=node_as(world, Server).round)
    return None


@always(
    N_("Correct aggregation: without noise, the new model is the mean of the client models, weighted by example count."),
    watch=(*CLOSING, "_update"),
    when=("aggregator", ("mean",)),
)
def average_is_weighted(world: World[Config]) -> Breach | None:
    node, closed, options = world.node, _closed(world), world.options
    if isinstance(node, Client) and node._update is not None:
        world.ghost[node.id] = node._update
    if closed is None or options.noisy:
        return None
    server, before = node_as(world, Server), closed.before.content
    weighted, examples = np.zeros_like(before), 0
    for client, update in closed.responses:
        unmasked: Update = update if isinstance(update, Update) else world.ghost[client]
        change = unmasked.weights.content - before
        if options.privacy.protection == "clip" and not options.secure.enabled:
            change = clipped(change, options.privacy.clip)
        count = node_as(world, Client, client).examples
        weighted, examples = weighted + count * (before + change), examples + count
    expected = weighted / examples
    error = float(np.abs(server.weights.content - expected).max())
    if error <= TOLERANCE * max(1.0, float(np.abs(expected).max())):
        return None
    return Breach(
        N_("After round {round}, a model weight differs from the weighted mean by {off}."), round=server.round, off=f"{error:.2g}"
    )


@always(N_("No data leakage: no client trains on test examples."), watch=("examples", "round"))
def held_out_data_is_unseen(world: World[Config]) -> Breach | None:
    node = world.node
    if not isinstance(node, Client) or world.ghost.get((node.id, "rows")) is node._rows:
        return None
    world.ghost[node.id, "rows"] = node._rows
    count = int(np.isin(node._rows, held_out_rows(world.seed)).sum())
    return Breach(N_("{client} trains on examples from the test set ({count} in total)."), client=node.id, count=count) if count else None


@always(
    N_(
        "Communication cost: without secure aggregation, a round transfers one model to each selected client and one model back per "
        "update. SCAFFOLD transfers twice as much."
    ),
    watch=CLOSING,
)
def bytes_add_up(world: World[Config]) -> Breach | None:
    closed, options = _closed(world), world.options
    if closed is None or options.secure.enabled:
        return None
    server = node_as(world, Server)
    expected = MODEL_BYTES * (2 if options.algorithm == "scaffold" else 1) * (len(server.picked) + len(server.answered))
    if closed.bytes == expected:
        return None
    return Breach(
        N_("Round {round} transferred {bytes} bytes instead of {wanted}."), round=server.round, bytes=closed.bytes, wanted=expected
    )


@always(
    N_("Privacy accounting: the recorded epsilon covers every published model and stays within the budget."),
    watch=("epsilon", "_closed", "_request"),
    when=("privacy.protection", ("noise",)),
)
def privacy_is_counted(world: World[Config]) -> Breach | None:
    node, published = world.node, world.ghost.setdefault("published", set())
    if isinstance(node, Client) and node._request is not None and node._request.round > 1:
        published.add(node._request.weights)
    if not isinstance(node, Server) or node._closed is None:
        return None
    actual, budget = spent(world.options, len(published | {node.weights})), world.options.privacy.budget
    assert node.epsilon is not None, "a server that adds noise records an epsilon"
    if round(actual, 4) > node.epsilon:
        return Breach(
            N_("The server has recorded an epsilon of {counted} but has spent {spent}."),
            counted=f"{node.epsilon:.2f}",
            spent=f"{actual:.2f}",
        )
    if budget is not None and actual > budget:
        return Breach(N_("The epsilon spent, {spent}, exceeds the budget of {budget}."), spent=f"{actual:.2f}", budget=budget)
    return None


@sometimes(N_("The model reaches the target accuracy."), watch=("accuracy",))
def target_is_reached(world: World[Config]) -> bool:
    return node_as(world, Server).accuracy >= world.options.target


@sometimes(N_("An update arrives too late and is dropped."), watch=("stale",))
def answer_is_dropped(world: World[Config]) -> bool:
    return node_as(world, Server).stale > 0


@sometimes(N_("A round is retried."), watch=("repeats",))
def round_is_repeated(world: World[Config]) -> bool:
    return node_as(world, Server).repeats > 0


@sometimes(N_("The masks of a client that dropped out are removed."), watch=CLOSING)
def dropout_is_unmasked(world: World[Config]) -> bool:
    node = world.node
    return isinstance(node, Server) and node._closed is not None and len(node._shares) > len(node.answered)


PROPERTIES = list_properties(globals())
