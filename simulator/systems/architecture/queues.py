"""What became of the messages that queues accepted: each is processed, a dead letter, lost, or still pending."""

from collections.abc import Collection
from math import sqrt

import numpy as np

from simulator.judges.messages import Messages
from simulator.judges.service import HANGING_AT_LEAST
from simulator.systems.architecture.failures import ASYNCHRONOUS
from simulator.systems.architecture.kernel.layout import Array
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.waiting import Waiting, open_messages

LEFT_SHARE, LEFT_SQUARED = 0.1, 10
"""A backlog is unfinished work, even if it is shrinking, from this share of all n requests and from sqrt(LEFT_SQUARED * n) on:
100 of 1,000, or 20 of 40. A queue at 95 % load has that many waiting in about 1 % of the runs or fewer."""


def pending(nodes: Array) -> int:
    """Messages that these instances have accepted and not finished."""
    return int((nodes["accepted"] - nodes["processed"] - nodes["refused"] - nodes["lost"]).sum())


def outcomes(run: Run) -> list[dict[str, str | int]]:
    """Of each queue, all messages of the run."""
    found: list[dict[str, str | int]] = []
    for number, part in enumerate(run.config.parts):
        if part.kind == "queue":
            nodes = run.state.nodes[run.state.nodes["part"] == number]
            accepted, processed, dead, lost = (int(nodes[name].sum()) for name in ("accepted", "processed", "refused", "lost"))
            found.append({"name": part.name, "accepted": accepted, "processed": processed, "dead_letters": dead, "lost": lost,
                          "pending": pending(nodes)})
    return found


def counted(run: Run, there: Waiting, growing: Collection[int]) -> dict[str, list[int]]:
    """The fields of Messages for each queue and each outbox that is stuck: those of non-hostile clients after the warm-up.

    growing: the components whose backlog keeps growing.
    """
    if all(part.kind != "queue" for part in run.config.parts):
        return {}
    nodes, (unfinished, old), found = run.state.nodes, open_messages(run.state), {}
    counts = nodes["counted_done"], nodes["counted_failed"], unfinished, old
    for number, part in enumerate(run.config.parts):
        mine = nodes["part"] == number
        processed, failed, left, overdue = (int(row[mine].sum()) for row in counts)
        if part.kind == "queue":
            queued = int(there.total[np.isin(nodes["part"], _downstream(run, number))].sum())
            overdue = max(left_over(min(left, queued), processed + failed + left), overdue * (overdue >= HANGING_AT_LEAST or not processed))
            found[part.name] = list(Messages(processed, failed, left, overdue, int(number in growing)))
        elif overdue >= HANGING_AT_LEAST:
            found[part.name] = list(Messages(processed, 0, left, overdue, 0))
    return found


def _downstream(run: Run, queue: int) -> list[int]:
    """A queue and the components at which its messages may wait."""
    links, found = run.state.links, [queue]
    for place in found:
        if place == queue or run.config.parts[place].kind not in ASYNCHRONOUS:
            found += [target for target in links["target"][links["source"] == place].tolist() if target not in found]
    return found


def left_over(queued: int, count: int) -> int:
    """The requests or messages, of `count`, that are still queued at the end, if they are too many to call the load served; else 0."""
    return queued if queued >= max(HANGING_AT_LEAST, sqrt(LEFT_SQUARED * count), LEFT_SHARE * count) else 0
