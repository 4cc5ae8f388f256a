"""The promises that each acceptor has made, for the invariants of Paxos and Multi-Paxos. A crash does not release an acceptor from them."""

from simulator.engine.world import World
from simulator.parts.ballot import Ballot


def track_promise(world: World[object], promised: Ballot | None) -> Ballot | None:
    """Record `promised`, the field of this event's acceptor, and return the highest ballot that it has ever promised.

    Call it whenever that field or the node's health changes. A promise counts whether or not a proposer receives it.
    Only one that never left, because it was waiting for the disk when the node crashed, is forgotten.
    """
    node = world.node
    made: list[tuple[Ballot, int]] = world.ghost.setdefault(("promises", node.id), [])  # ascending, each with the time when it leaves
    if node.engine_state == "down":
        while made and made[-1][1] >= world.now_ns:
            made.pop()
    elif promised is not None and (not made or made[-1][0] < promised):
        made.append((promised, node.held_ns))
    return made[-1][0] if made else None
