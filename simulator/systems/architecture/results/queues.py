"""The outcomes of the messages that queues accepted: each is processed, a dead letter, lost, or still pending."""

from collections.abc import Collection
from math import sqrt

import numpy as np

from simulator.judges.messages import Messages
from simulator.judges.service import MIN_HANGING
from simulator.parts.jit.tables import Ints, Table
from simulator.systems.architecture.bottlenecks.failures import ASYNCHRONOUS
from simulator.systems.architecture.kernel.layout import nodes_of
from simulator.systems.architecture.kernel.records import Node
from simulator.systems.architecture.results.backlog import Backlog, open_messages
from simulator.systems.architecture.results.result_types import QueueSummary
from simulator.systems.architecture.run import Run

LEFT_SHARE, LEFT_SQUARED = 0.1, 10
"""A backlog is unfinished work, even if it is shrinking, from this share of all n requests and from sqrt(LEFT_SQUARED * n) on:
100 of 1,000, or 20 of 40. A queue at 95 % load has that many waiting in about 1 % of the runs or fewer."""


def pending(nodes: Table[Node]) -> Ints:
    """[node]: the messages that it has accepted and not finished."""
    return nodes["accepted"] - nodes["processed"] - nodes["dead_letters"] - nodes["lost"]


def queue_summaries(run: Run) -> list[QueueSummary]:
    """All messages of the run, by queue."""
    summaries = []
    for number, part in enumerate(run.config.parts):
        if part.kind == "queue":
            nodes = run.state.nodes[nodes_of(run.state, number)]
            summaries.append(
                QueueSummary(
                    name=part.name,
                    accepted=int(nodes["accepted"].sum()),
                    processed=int(nodes["processed"].sum()),
                    dead_letters=int(nodes["dead_letters"].sum()),
                    lost=int(nodes["lost"].sum()),
                    pending=int(pending(nodes).sum()),
                )
            )
    return summaries


def measured_messages(run: Run, backlog: Backlog, growing: Collection[int]) -> dict[str, list[int]]:
    """The fields of Messages for each queue and each outbox that is stuck, counting those of non-hostile clients after the warm-up.

    growing: the components whose backlog keeps growing.
    """
    if all(part.kind != "queue" for part in run.config.parts):
        return {}
    nodes, results = run.state.nodes, {}
    pending_by_node, overdue_by_node = open_messages(run.state)
    for number, part in enumerate(run.config.parts):
        instances = nodes_of(run.state, number)
        processed, failed = int(nodes["measured_processed"][instances].sum()), int(nodes["measured_failed"][instances].sum())
        left, overdue = int(pending_by_node[instances].sum()), int(overdue_by_node[instances].sum())
        if part.kind == "queue":
            queued = int(backlog.total[np.isin(nodes["component"], _downstream(run, number))].sum())
            overdue = max(left_over(min(left, queued), processed + failed + left), overdue * (overdue >= MIN_HANGING or not processed))
            results[part.name] = list(Messages(processed, failed, left, overdue, int(number in growing)))
        elif overdue >= MIN_HANGING:
            results[part.name] = list(Messages(processed, 0, left, overdue, 0))
    return results


def _downstream(run: Run, queue: int) -> list[int]:
    """A queue and the components at which its messages may wait."""
    links, reached = run.state.links, [queue]
    for component in reached:
        if component == queue or run.config.parts[component].kind not in ASYNCHRONOUS:
            reached += [target for target in links["target"][links["source"] == component].tolist() if target not in reached]
    return reached


def left_over(queued: int, count: int) -> int:
    """The requests or messages, of `count`, that are still queued at the end, if they are too many to call the load served; else 0."""
    return queued if queued >= max(MIN_HANGING, sqrt(LEFT_SQUARED * count), LEFT_SHARE * count) else 0
