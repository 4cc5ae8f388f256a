"""Invariants and coverage checks of federated learning."""

from collections import Counter
from typing import Any

import numpy as np

from simulator.engine.properties import Breach, always, sometimes
from simulator.engine.words import N_
from simulator.systems.federated_learning.aggregation import clipped
from simulator.systems.federated_learning.digits import held_out_rows
from simulator.systems.federated_learning.model import MODEL_BYTES
from simulator.systems.federated_learning.rounds import spent

TOLERANCE = 1e-8
"""Tolerance of the average, relative to the largest weight: floats are rounded, and secure aggregation adds in fixed point."""

CLOSING = ("weights", "_closed")
"""The fields watched by end-of-round checks. "Why?" follows the first; the second changes even if the weights do not."""


def _closed(world: Any) -> Any:
    """The round that the server has closed in this event; None after a restart or in a client's event."""
    return world.node._closed if world.node.role == "server" else None


@always(N_("No stale updates: an update is aggregated only in the round it was computed for."), watch=("answered",))
def no_stale_answer(world: Any) -> Breach | None:
    server = world.node
    answers = server._answers if server._open else server._closed.answers if server._closed else ()
    asking = server.round + server._open
    for client, update in answers:
        if update.round != asking:
            return Breach(N_("The update from {client} for round {old} is aggregated in round {round}."), client=client, old=update.round,
                          round=asking)
    return None


@always(N_("No double counting: a client contributes at most one update per round."), watch=CLOSING)
def nobody_counts_twice(world: Any) -> Breach | None:
    closed = _closed(world)
    twice = [client for client, count in Counter(answer.client for answer in closed.answers).items() if count > 1] if closed else []
    return Breach(N_("{client} is counted twice in round {round}."), client=twice[0], round=world.node.round) if twice else None


@always(N_("Correct aggregation: without noise, the new model is the mean of the client models, weighted by example count."),
        watch=(*CLOSING, "_update"),
        when=("aggregator", ("mean",)))
def average_is_weighted(world: Any) -> Breach | None:
    node, closed, options = world.node, _closed(world), world.options
    if node.role == "client" and node._update is not None:
        world.ghost[node.id] = node._update
    if closed is None or options.noisy:
        return None
    before, weighted, examples = closed.before.content, 0.0, 0
    for client, update in closed.answers:
        change = (world.ghost[client] if options.secure.enabled else update).weights.content - before
        if options.privacy.protection == "clip" and not options.secure.enabled:
            change = clipped(change, options.privacy.clip)
        weighted, examples = weighted + world.nodes[client].examples * (before + change), examples + world.nodes[client].examples
    wanted = weighted / examples
    off = float(np.abs(node.weights.content - wanted).max())
    if off <= TOLERANCE * max(1.0, float(np.abs(wanted).max())):
        return None
    return Breach(N_("After round {round}, a model weight differs from the weighted mean by {off}."), round=node.round, off=f"{off:.2g}")


@always(N_("No data leakage: no client trains on test examples."), watch=("examples", "round"))
def held_out_data_is_unseen(world: Any) -> Breach | None:
    node = world.node
    if node.role != "client" or world.ghost.get((node.id, "rows")) is node._rows:
        return None
    world.ghost[node.id, "rows"] = node._rows
    count = int(np.isin(node._rows, held_out_rows(world.seed)).sum())
    return Breach(N_("{client} trains on examples from the test set ({count} in total)."), client=node.id, count=count) if count else None


@always(N_("Communication cost: a round without masking sends one model to each selected client and one back per update; SCAFFOLD "
           "doubles this."),
        watch=CLOSING)
def bytes_add_up(world: Any) -> Breach | None:
    closed, options = _closed(world), world.options
    if closed is None or options.secure.enabled:
        return None
    wanted = MODEL_BYTES * (2 if options.algorithm == "scaffold" else 1) * (len(world.node.picked) + len(world.node.answered))
    if closed.bytes == wanted:
        return None
    return Breach(N_("Round {round} transferred {bytes} bytes instead of {wanted}."), round=world.node.round, bytes=closed.bytes,
                  wanted=wanted)


@always(N_("Privacy accounting: the recorded epsilon covers every published model and stays within the budget."),
        watch=("epsilon", "_closed", "_asked"), when=("privacy.protection", ("noise",)))
def privacy_is_counted(world: Any) -> Breach | None:
    node, published = world.node, world.ghost.setdefault("published", set())
    if node.role == "client" and node._asked is not None and node._asked.round > 1:
        published.add(node._asked.weights)
    if _closed(world) is None:
        return None
    truly, budget = spent(world.options, len(published | {node.weights})), world.options.privacy.budget
    if round(truly, 4) > node.epsilon:
        return Breach(N_("The server has recorded an epsilon of {counted} but has spent {spent}."), counted=f"{node.epsilon:.2f}",
                      spent=f"{truly:.2f}")
    if budget is not None and truly > budget:
        return Breach(N_("The epsilon spent, {spent}, exceeds the budget of {budget}."), spent=f"{truly:.2f}", budget=budget)
    return None


@sometimes(N_("The model reaches the target accuracy."), watch=("accuracy",))
def target_is_reached(world: Any) -> bool:
    return world.node.accuracy >= world.options.target


@sometimes(N_("An update arrives too late and is dropped."), watch=("stale",))
def answer_is_dropped(world: Any) -> bool:
    return world.node.stale > 0


@sometimes(N_("A round is repeated."), watch=("repeats",))
def round_is_repeated(world: Any) -> bool:
    return world.node.repeats > 0


@sometimes(N_("The masks of a client that dropped out are removed."), watch=CLOSING)
def dropout_is_unmasked(world: Any) -> bool:
    return _closed(world) is not None and len(world.node._letters) > len(world.node.answered)


PROPERTIES = (no_stale_answer, nobody_counts_twice, average_is_weighted, held_out_data_is_unseen, bytes_add_up, privacy_is_counted,
              target_is_reached, answer_is_dropped, round_is_repeated, dropout_is_unmasked)
