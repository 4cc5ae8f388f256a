"""What has happened so far, for the properties: the nodes themselves may forget.

In world.ghost, by transaction: `ends` ((participant, branch) -> Decision), `voted` (participant -> vote that was
heard), `among` (the branches that were named in Prepare), `told` (what a coordinator told its client); by participant:
`held` (what it has voted yes on and not decided). `announced`: (txn, decision) that a coordinator has told first in this event.

Only a branch that was named in Prepare has an outcome. A participant may make others: it lets one go that nobody
asked to vote and is given the work again, or the network delivers the work twice. Those are locks that were held.
"""


def remember(world):
    """Bring the ghost up to date with the node whose event it is; (txn, Decision) where it has just decided one that counts."""
    ghost, seen = world.ghost, world.node.seen
    if ghost.get("seen") is not seen:  # several properties ask about one event
        if "ends" not in ghost:
            ghost.update({name: {} for name in ("ends", "voted", "among", "told", "held")})
        ghost["seen"], ghost["announced"] = seen, None
        ghost["ended"] = _updated(world.node, ghost)
    return ghost["ended"]


def committed(world) -> tuple[str, str] | None:
    """(txn, who decided it) where the node of this event has just committed: a participant its branch, or a coordinator by announcing it."""
    ended = remember(world)
    txn, decision = world.ghost["announced"] or ("", "")
    if decision == "commit":
        return txn, world.node.id
    return (ended[0], ended[1].by) if ended is not None and ended[1].decision == "commit" else None


def outcomes(ghost: dict, txn: str) -> dict:
    """participant -> Decision, of the branches that were named in Prepare and have ended."""
    found, ends = {}, ghost["ends"].get(txn)
    if ends:
        for branch in ghost["among"].get(txn, ()):
            if branch in ends:
                found[branch[0]] = ends[branch]
    return found


def _updated(node, ghost: dict):
    if node.role == "participant":
        for txn in node.in_doubt:
            if txn not in ghost["among"]:
                ghost["among"][txn] = node.branches[txn].among
            ghost["held"].setdefault(node.id, {})[txn] = True
        return _ended(node, ghost) if node.decided else None
    if getattr(node, "heard", None) is not None:
        txn, participant, vote = node.heard
        ghost["voted"].setdefault(txn, {})[participant] = vote
    if getattr(node, "told", None):
        _told(node, ghost)
    return None


def _ended(node, ghost: dict):
    txn = next(reversed(node.decided))
    end = node.decided[txn]
    branch = (node.id, end.branch)
    ends = ghost["ends"]
    if txn not in ends:
        ends[txn] = {branch: end}
    elif branch not in ends[txn]:
        ends[txn][branch] = end
    named = branch in ghost["among"].get(txn, ())
    if named:
        ghost["held"].get(node.id, {}).pop(txn, None)
    if end.decision == "read":
        ghost["voted"].setdefault(txn, {})[node.id] = "read"
    return (txn, end) if named else None


def _told(node, ghost: dict) -> None:
    txn = next(reversed(node.told))
    if txn not in ghost["told"]:
        ghost["told"][txn] = node.told[txn].decision
        ghost["announced"] = txn, ghost["told"][txn]
