"""What can be done to any system of actors, and what becomes of messages, timers and state.

crash          Fields, timers, lazy writes, messages that wait for the disk or at the node: all lost. What has left
               the node is still on its way. What arrives while it is down is lost ("down").
restart        Durable fields are what the disk holds; the others begin anew; on_restart is called.
restart_wiped  The same with an empty disk.
pause, resume  The node does nothing; messages and timers wait and are handled at the resume, in the order of sending and setting.
slow           It handles one message or timer after the other, each for so long. 0 ends it.
skew, drift    Its clock jumps, or runs faster or slower. Timers go off by the clock as it is then.
slow_disk      A forced write takes so long; writes under way end as planned. 0 ends it.
crash_at       It crashes when it next comes to a named point: what its handler asked for before that is done, the rest is not.
delay_link, lose, duplicate_link   What leaves on a link from now on takes longer, is lost, or arrives twice, by chance.
cut            Messages on a link are lost: those that leave and those that arrive while it is cut.
partition      Cuts every link between nodes that are in no common group; a node in two groups is a bridge;
               one that is not named keeps all its links.
heal, mend     All links, or one, are again as the Config says. What was lost stays lost.
remove         The node leaves for ever; what arrives for it is lost.
drop, duplicate, delay, deliver   One message in flight is lost, sent twice, takes longer, arrives now.
"""

from simulator.engine.action import Action, ActionRefused, ActionSpec, Param, check_params
from simulator.engine.clock import MS
from simulator.engine.network import Link
from simulator.engine.tracing.recorded_words import sentence
from simulator.engine.rows import DROPPED, IN_FLIGHT, MESSAGE, OUTSIDE, ROW, SIZE
from simulator.engine.timers import change_clock
from simulator.engine.words import N_

NODE, LINK, MAIL = "node", "link", "message"
PRESENT = ("up", "paused", "down")
RUNNING = ("up", "paused")
NAME = r"[^\s,|][^,|]*-\d{1,5}"
CUTS_AT_MOST = 25_000
"""Of one partition, each direction for itself: every keyframe lists what is cut. A rack of ten among a thousand nodes is 20,000."""
GROUPS = rf"{NAME}(,{NAME})*(\|{NAME}(,{NAME})*)+"

_NOT_RUNNING = N_("{target} is {state}, so it cannot be stopped.")
_NOT_DOWN = N_("{target} is {state}: only a crashed node can be restarted.")
_GONE = N_("{target} has been removed.")
_SETTLED = N_("Message {target} is no longer in flight.")
_MILLISECONDS = "ms"


def _spec(kind: str, title: str, role: str, states: tuple, otherwise: str, done: str, *params: Param, key: str = "") -> ActionSpec:
    return ActionSpec(kind, title, role, states, otherwise, params, key, done)


FAULTS = (
    _spec("crash", N_("Crash"), NODE, RUNNING, _NOT_RUNNING, N_("crashed {target}"), key="c"),
    _spec("restart", N_("Restart"), NODE, ("down",), _NOT_DOWN, N_("restarted {target}"), key="c"),
    _spec("restart_wiped", N_("Wipe disk and restart"), NODE, ("down",), _NOT_DOWN, N_("restarted {target} with an empty disk"), key="w"),
    _spec("pause", N_("Pause"), NODE, ("up",), N_("{target} is {state}: only a running node can be paused."), N_("paused {target}"), key="z"),
    _spec("resume", N_("Resume"), NODE, ("paused",), N_("{target} is {state}: only a paused node can be resumed."), N_("resumed {target}"), key="z"),
    _spec("isolate", N_("Isolate"), NODE, PRESENT, _GONE, N_("isolated {target}"), key="i"),
    _spec("slow", N_("Slow down"), NODE, PRESENT, _GONE, N_("{target} now takes {handling_ms} ms per message"),
          Param("handling_ms", N_("Processing time per message"), 20.0, 0.0, 600_000.0, _MILLISECONDS), key="s"),
    _spec("slow_disk", N_("Slow disk"), NODE, PRESENT, _GONE, N_("fsync on {target} now takes {fsync_ms} ms"),
          Param("fsync_ms", N_("fsync latency"), 50.0, 0.0, 600_000.0, _MILLISECONDS), key="k"),
    _spec("skew", N_("Skew clock"), NODE, PRESENT, _GONE, N_("the clock on {target} jumped by {ms} ms"),
          Param("ms", N_("Amount"), 1000.0, -86_400_000.0, 86_400_000.0, _MILLISECONDS), key="t"),
    _spec("drift", N_("Add clock drift"), NODE, PRESENT, _GONE, N_("the clock on {target} now drifts by {ppm} ppm"),
          Param("ppm", N_("Drift"), 10_000.0, -500_000.0, 500_000.0, "ppm")),
    _spec("remove", N_("Remove"), NODE, PRESENT, _GONE, N_("removed {target}"), key="Delete"),
    _spec("cut", N_("Block link (one way)"), LINK, ("open", "altered"), N_("The link {target} is already down."), N_("link {target} went down"), key="x"),
    _spec("mend", N_("Restore"), LINK, ("cut", "altered"), N_("The link {target} is healthy: there is nothing to restore."), N_("restored {target}"), key="h"),
    _spec("delay_link", N_("Delay messages"), LINK, (), "", N_("messages on {target} now take {ms} ms longer"),
          Param("ms", N_("Amount"), 100.0, 0.0, 86_400_000.0, _MILLISECONDS)),
    _spec("lose", N_("Drop messages"), LINK, (), "", N_("{target} now drops {share} of its messages"),
          Param("share", N_("Fraction"), 0.5, 0.0, 1.0)),
    _spec("duplicate_link", N_("Duplicate messages"), LINK, (), "", N_("{target} now duplicates {share} of its messages"),
          Param("share", N_("Fraction"), 0.5, 0.0, 1.0)),
    _spec("partition", N_("Partition the network"), "", (), "", N_("network partition: {groups}"),
          Param("groups", N_("Groups"), "", pattern=GROUPS), key="p"),
    _spec("heal", N_("Heal the network"), "", (), "", N_("healed the network"), key="h"),
    _spec("drop", N_("Drop message"), MAIL, ("in flight",), _SETTLED, N_("dropped message {target}"), key="Delete"),
    _spec("duplicate", N_("Duplicate message"), MAIL, ("in flight",), _SETTLED, N_("duplicated message {target}"), key="d"),
    _spec("delay", N_("Delay message"), MAIL, ("in flight",), _SETTLED, N_("delayed message {target} by {ms} ms"),
          Param("ms", N_("Amount"), 100.0, 0.001, 86_400_000.0, _MILLISECONDS), key="l"),
    _spec("deliver", N_("Deliver now"), MAIL, ("in flight",), _SETTLED, N_("delivered message {target} immediately"), key="Enter"),
)


def specs(points, joins, own: tuple[ActionSpec, ...]) -> tuple[ActionSpec, ...]:
    """All Actions of a system: the faults, crash points and joins that it has, and its own."""
    more = []
    if points:
        more.append(_spec("crash_at", N_("Set a crash point"), NODE, RUNNING, _NOT_RUNNING, N_("{target} will crash at: {point}"),
                          Param("point", N_("Crash point"), next(iter(points)), choices=tuple(points))))
    named = [spec.kind for spec in own]  # a system in which several roles may be joined says which one
    more += [ActionSpec(f"add_{role}", N_("Add a node"), done=N_("added {target}"), shortcut="a") for role in joins if f"add_{role}" not in named]
    return (*own, *FAULTS, *more)


def perform(cluster, spec: ActionSpec, action: Action, by: str = "") -> None:
    """Do `action` now and write it into the Trace; ActionRefused where it makes no sense or would change nothing."""
    if action.kind in cluster.facts.actors.refuses:
        raise ActionRefused("kind", cluster.facts.actors.refuses[action.kind])
    params = check_params(spec, action.params)
    target = _target(cluster, spec, action.target)
    state = _state(cluster, spec.role, target)
    if spec.states and state not in spec.states:
        raise ActionRefused("target", spec.otherwise, target=action.target, state=state)
    if cluster.facts.actors.disturbed is not None:
        cluster.facts.actors.disturbed(cluster)
    cluster.action_row()
    values = {"target": action.target, **params} | (_doing(cluster, spec)(cluster, target, **params) or {})
    if cluster.telling.trace is None:
        return
    row = action.document() | {"params": params, "said": sentence(spec.done, values), "values": values}
    cluster.telling.action(cluster, row | ({"by": by} if by else {}))


def _target(cluster, spec: ActionSpec, target: str):
    """The Node, the pair of ids, or the message's number that `target` names; None for the whole system."""
    if spec.role == "":
        return None
    if spec.role == LINK:
        src, _arrow, dst = target.partition("->")
        if src in cluster.nodes and dst in cluster.nodes and src != dst:
            return src, dst
        raise ActionRefused("target", N_('target must be a link such as "{example}".'), example="->".join(list(cluster.nodes)[:2]))
    if spec.role == MAIL:
        if target.isdecimal() and len(target) < 16 and int(target) < cluster.next_event:
            return int(target)
        raise ActionRefused("target", N_("target must be the number of a message in flight."))
    node = cluster.nodes.get(target)
    if node is None or not spec.suits(node.role):
        raise ActionRefused("target", N_("Unknown node: {target}."), target=target)
    return node


def _state(cluster, role: str, target) -> str:
    if role == LINK:
        link = cluster.altered.get(target)
        return "cut" if target in cluster.cut else "altered" if link is not None and link.altered else "open"
    if role == MAIL:
        return "in flight" if in_flight(cluster, target) else "settled"
    return target.engine_state if role else ""


def in_flight(cluster, event: int) -> bool:
    """Whether the row is a message that is on its way."""
    if cluster.fate(event) != IN_FLIGHT:
        return False
    return cluster.rows[(event - cluster.base) * SIZE + SIZE - 1] == MESSAGE


def cut_between(cluster, one: str, other: str) -> None:
    """Cut both directions between two nodes, for an Action of a system's own."""
    _cut_all(cluster, [(one, other), (other, one)])


def mend_between(cluster, one: str, other: str) -> None:
    """Repair both directions between two nodes."""
    _mended(cluster, (one, other))
    _mend(cluster, (other, one))


def _doing(cluster, spec: ActionSpec):
    """The function (cluster, target, **params) that does it."""
    if spec.kind in _DOING and spec.kind not in cluster.facts.actors.performs:
        return _DOING[spec.kind]
    if spec.kind in cluster.facts.actors.performs:
        done = cluster.facts.actors.performs[spec.kind]
        return (lambda cluster, node, **params: done(cluster, node, **params)) if spec.role else (lambda cluster, _target, **params: done(cluster, **params))
    if spec.kind.startswith("add_") and spec.kind[4:] in cluster.facts.actors.joins:
        return lambda cluster, _target: _join(cluster, spec.kind[4:])
    return lambda cluster, node, **params: cluster.own_action(node, spec.kind, params)


def joined(facts, options, role: str) -> type:
    """The class of the nodes that `add_<role>` makes."""
    made = facts.actors.joins[role]
    return made if isinstance(made, type) else made(options)


def _join(cluster, role: str) -> dict:
    made = joined(cluster.facts, cluster.options, role)
    node = cluster.add(f"{made.role}-{len(cluster.of(made.role))}", made)
    cluster.telling.joined(cluster, node)
    return {"target": node.id}


def _crash(cluster, node) -> None:
    cluster.crash(node)
    cluster.telling.health(cluster, node)


def _restart(cluster, node) -> None:
    cluster.restart(node)


def _restart_wiped(cluster, node) -> None:
    cluster.restart(node, wiped=True)


def _pause(cluster, node) -> None:
    node.engine_state = "paused"
    cluster.judge(node)
    cluster.telling.health(cluster, node)


def _resume(cluster, node) -> None:
    cluster.resume(node)
    cluster.telling.health(cluster, node)


def _remove(cluster, node) -> None:
    cluster.crash(node)
    node.engine_state = "removed"
    cluster.telling.health(cluster, node)


def _slow(cluster, node, handling_ms: float) -> None:
    node.handling_ns = round(handling_ms * MS)
    cluster.judge(node)
    cluster.telling.health(cluster, node)


def _slow_disk(cluster, node, fsync_ms: float) -> None:
    node.disk.fsync_ns = round(fsync_ms * MS)
    cluster.telling.health(cluster, node)


def _skew(cluster, node, ms: float) -> None:
    change_clock(node, round(ms * MS), node.drift_ppm)
    cluster.telling.health(cluster, node)


def _drift(cluster, node, ppm: float) -> None:
    change_clock(node, 0, ppm)
    cluster.telling.health(cluster, node)


def _crash_at(cluster, node, point: str) -> None:
    cluster.armed[(node.id, point)] = True


def _isolate(cluster, node) -> None:
    others = [id for id in cluster.nodes if id != node.id]
    _cut_all(cluster, [(node.id, id) for id in others] + [(id, node.id) for id in others])


def _cut(cluster, pair) -> None:
    _cut_all(cluster, [pair])


def _partition(cluster, _target, groups: str) -> None:
    parts = [part.split(",") for part in groups.split("|")]
    for id in (id for part in parts for id in part):
        if id not in cluster.nodes:
            raise ActionRefused("params.groups", N_("groups contains {id}, which is not a node in this run."), id=id)
    sides = {id: {nth for nth, part in enumerate(parts) if id in part} for part in parts for id in part}
    pairs = [(a, b) for a in sides for b in sides if a != b and sides[a].isdisjoint(sides[b])]
    if len(pairs) > CUTS_AT_MOST:
        raise ActionRefused("params.groups", N_("The partition given in groups would block {count:,} one-way links; at most {most:,} "
                                                "can be blocked at a time."),
                            count=len(pairs), most=CUTS_AT_MOST)
    _cut_all(cluster, pairs)


def _cut_all(cluster, pairs: list) -> None:
    for pair in pairs:
        cluster.cut.add(pair)
        link = _link(cluster, pair)
        link.cut = True
        link.judge()
    cluster.telling.network(cluster)


def _mend(cluster, pair) -> None:
    _mended(cluster, pair)
    cluster.telling.network(cluster)


def _heal(cluster, _target) -> None:
    if not cluster.cut and not any(link.altered for link in cluster.altered.values()):
        raise ActionRefused("kind", N_("No link is down: there is nothing to heal."))
    for pair in sorted(cluster.cut | set(cluster.altered)):
        _mended(cluster, pair)
    cluster.telling.network(cluster)


def _mended(cluster, pair) -> None:
    cluster.cut.discard(pair)
    cluster.altered.pop(pair, None)
    link = _link(cluster, pair)
    link.cut, link.extra_ns = False, 0
    link.loss, link.duplicate = link.network.loss, link.network.duplicate
    link.judge()


def _delay_link(cluster, pair, ms: float) -> None:
    _alter(cluster, pair).extra_ns = round(ms * MS)
    _altered(cluster, pair)


def _lose(cluster, pair, share: float) -> None:
    _alter(cluster, pair).loss = share
    _altered(cluster, pair)


def _duplicate_link(cluster, pair, share: float) -> None:
    _alter(cluster, pair).duplicate = share
    _altered(cluster, pair)


def _alter(cluster, pair) -> Link:
    return cluster.altered.setdefault(pair, _link(cluster, pair))


def _altered(cluster, pair) -> None:
    cluster.altered[pair].judge()
    cluster.telling.network(cluster)


def _link(cluster, pair) -> Link:
    return cluster.link(cluster.nodes[pair[0]], pair[1])


def _drop(cluster, event: int) -> None:
    planned_ns = cluster.at_ns(event)
    if cluster.came is not None:
        cluster.came.setdefault(event, planned_ns)
    cluster.void(planned_ns, event)
    cluster.put_at(event, cluster.now_ns)
    cluster.settled(event, DROPPED)


def _delay(cluster, event: int, ms: float) -> None:
    _sent, at_ns, *_rest = ROW.unpack_from(cluster.rows, (event - cluster.base) * SIZE)
    cluster.move(event, at_ns + round(ms * MS))


def _deliver(cluster, event: int) -> None:
    cluster.move(event, cluster.now_ns)


def _duplicate(cluster, event: int) -> dict:
    row = ROW.unpack_from(cluster.rows, (event - cluster.base) * SIZE)
    assert row[3] != OUTSIDE, "a message has a sender"
    sender, receiver = cluster.ordered[row[3]], cluster.ordered[row[4]]
    copy = cluster.on_its_way(cluster.link(sender, receiver.id), cluster.bodies[event - cluster.base], row[2])
    return {"copy": copy}


_DOING = {
    "crash": _crash, "restart": _restart, "restart_wiped": _restart_wiped, "pause": _pause, "resume": _resume, "remove": _remove,
    "isolate": _isolate, "slow": _slow, "slow_disk": _slow_disk, "skew": _skew, "drift": _drift, "crash_at": _crash_at,
    "cut": _cut, "mend": _mend, "delay_link": _delay_link, "lose": _lose, "duplicate_link": _duplicate_link,
    "partition": _partition, "heal": _heal, "drop": _drop, "delay": _delay, "deliver": _deliver, "duplicate": _duplicate,
}
