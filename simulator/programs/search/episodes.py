"""The shapes of a fault that is aimed at one node."""

from collections.abc import Sequence
from typing import NamedTuple

from simulator.engine.action import Action
from simulator.maelstrom.config import Fault
from simulator.programs.search.draws import Draws

STOPS: dict[Fault, tuple[str, str]] = {"kill": ("crash", "restart"), "pause": ("pause", "resume")}
LINK_FAULTS: dict[Fault, tuple[str, str, str]] = {
    "loss": ("loss", "lose", "share"),
    "duplication": ("duplication", "duplicate_link", "share"),
    "delay": ("extra_delay", "delay_link", "ms"),
}
"""The action for all links, that for one link, and their parameter."""
SHARES = (0.1, 0.3, 0.5)
DELAYS_MS = (20, 5000)
MAX_LINKS = 4


class Episode(NamedTuple):
    """The actions that start a fault and those that stop it, without their times."""

    start: list[Action]
    stop: list[Action]


def episode(fault: Fault, target: str, others: Sequence[str], draw: Draws) -> Episode:
    """A fault of `target`. A fault of a single link takes the first of `others`."""
    if fault in STOPS:
        return Episode(*([Action(0, kind, target)] for kind in STOPS[fault]))
    outgoing, incoming = [f"{target}->{other}" for other in others], [f"{other}->{target}" for other in others]
    links = draw.one_of((outgoing[:MAX_LINKS], incoming[:MAX_LINKS], outgoing[:1], incoming[:1]))
    if fault in LINK_FAULTS:
        everywhere, on_link, name = LINK_FAULTS[fault]
        amount = draw.between(*DELAYS_MS) if fault == "delay" else draw.one_of(SHARES)
        places = [(everywhere, "")] if draw.happens(0.5) else [(on_link, link) for link in links]
        return Episode(*([Action(0, kind, link, {name: value}) for kind, link in places] for value in (amount, 0.0)))
    if draw.happens(0.25):  # one way, so that a request arrives and its reply does not
        return Episode(*([Action(0, kind, link) for link in links] for kind in ("cut", "mend")))
    allies = draw.one_of(range(max(1, (len(others) + 1) // 2)))
    has_bridge = len(others) > allies + 1 and draw.happens(0.2)
    return partition([[target, *others[: allies + has_bridge]], others[allies:]])


def delay(source: str, receivers: Sequence[str], ms: float) -> Episode:
    """What `source` sends meanwhile arrives later, even after the episode has stopped."""
    return Episode(*([Action(0, "delay_link", f"{source}->{to}", {"ms": value}) for to in receivers[:MAX_LINKS]] for value in (ms, 0.0)))


def partition(groups: Sequence[Sequence[str]]) -> Episode:
    """Only nodes with a group in common can reach each other."""
    return Episode([Action(0, "partition", "", {"groups": "|".join(",".join(sorted(group)) for group in groups)})], [Action(0, "heal")])
