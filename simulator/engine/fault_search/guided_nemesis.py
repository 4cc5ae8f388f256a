"""The guided nemesis: a different mix of faults in each seed (swarm.py), aimed at what the system has just done (moments.py).

Like the uniform one it is a pure function of the scenario and the seed, and it only performs Actions: scheduled, they give the
same run without it. It knows nothing of the protocol or its planted bugs.
"""

from collections import deque
from collections.abc import Collection, Sequence
from heapq import heappop, heappush
from typing import NamedTuple, Protocol

from simulator.engine.action import Action
from simulator.engine.actor import Node
from simulator.engine.agenda import interrupt
from simulator.engine.chance import dice
from simulator.engine.clock import MS, S
from simulator.engine.cluster import Cluster
from simulator.engine.fault_search.moments import Observer
from simulator.engine.fault_search.swarm import Mix, draw_mix
from simulator.engine.nemesis import PALETTE, Fault, Nemesis, Wound

RATE_FACTORS = (0.15, 8)
"""The least and the greatest factor by which a varied rate differs from the option."""
MAX_AHEAD = 3
"""Faults that may be injected before they are due. As many later ones are then skipped, which keeps the rate."""
MAX_WAIT = 6
"""State changes that a fault may wait for. The very next one would nearly always be the first step of an exchange."""
MAX_REBOOTS = 60
REBOOT_NS = 10_000
MAX_ACTIONS = 700
"""With a varied rate no fault starts after this many actions, so that the schedule fits into a scenario."""
MAX_GROUP = 10
"""The nodes whose links one fault affects, or that follow its target into a partition."""
MAX_DELAY_MS = 86_400_000
UNIFORM_CHANCE = 0.3
"""A fault without an aim is left to the uniform nemesis, which has other shapes: any link, or a partition with a bridge."""
OUTLAST_SHARE = 4
"""A timer that is more than this many mean fault durations away is outlasted less often."""
SUSPENDING = ("pause", "delay_link")
"""Faults after which a node acts on what it knew before, which is how a lease or a leadership is used after its end."""
ATTEMPTS = 3
"""Fault types that are tried on a target."""


class Options(Protocol):
    """The part of the option group `nemesis` that is read here."""

    @property
    def strategy(self) -> str:
        """Only "guided" selects this nemesis."""

    @property
    def vary(self) -> Collection[str]:
        """Which of "rate" and "duration" each seed draws for itself."""


class Aim(NamedTuple):
    """A fault that is to follow the current instant. reason: "due", "rare" or "unsaved"."""

    at_ns: int
    reason: str
    node: str
    peers: list[str]


def nemesis_for(
    options: Options, seed: int, duration_ns: int, kinds: Collection[str], points: Sequence[str] = (), cluster: Cluster | None = None
) -> Nemesis:
    """The nemesis that `options` ask for; see Nemesis. cluster: the one to observe, if the system is made of nodes with handlers."""
    uniform = Nemesis(options, seed, duration_ns, kinds, points)
    if options.strategy != "guided" or not uniform.enabled:
        return uniform
    mix = draw_mix(seed, uniform.faults)
    return uniform if mix.uniform else GuidedNemesis(options, seed, duration_ns, kinds, points, mix, cluster)


class GuidedNemesis(Nemesis):
    """Faults fall due as a Poisson process, but may wait for a state change or be brought forward by one."""

    def __init__(
        self,
        options: Options,
        seed: int,
        duration_ns: int,
        kinds: Collection[str],
        points: Sequence[str],
        mix: Mix,
        cluster: Cluster | None,
    ) -> None:
        super().__init__(options, seed, duration_ns, kinds, points)
        self._mix, self._random = mix, dice(seed, "nemesis/guided").random
        self._varies_rate, self._varies_duration = "rate" in options.vary, "duration" in options.vary
        self._given_rate: float = self._rate
        if self._varies_duration:
            self._mean_ns = self.until_ns * mix.duration_share
        if self._varies_rate:
            self._rate = min(max(mix.concurrency * S / self._mean_ns, self._rate * RATE_FACTORS[0]), self._rate * RATE_FACTORS[1])
        self._draw_time(0)
        # Instant reboots come on top of the rate and ignore the duration, so there are none where the user has set either.
        self._reboots = MAX_REBOOTS if self._varies_rate and self._varies_duration and "crash" in self.faults else 0
        self._sequels: list[tuple[int, str]] = []  # a heap of (time, target or "" for the hub)
        self._cluster, self._observer = cluster, Observer(cluster, self._notice) if cluster else None
        self._queue: deque[Action] = deque()
        self._aim: Aim | None = None
        self._ahead = self._actions = self._deliveries = self._idle = 0

    @property
    def next_ns(self) -> int:
        """See Nemesis.next_ns. An event can move it to the present; the cluster is then interrupted."""
        if self._queue:
            return self._queue[0].at_ns
        if self._aim:
            return self._aim.at_ns
        return min(super().next_ns, self._sequels[0][0]) if self._sequels else super().next_ns

    def strike(self, cluster: Cluster) -> Action | None:
        """See Nemesis.strike."""
        if not self._queue:
            if self._mends and self._mends[0][0] <= cluster.now_ns:
                self._actions += 1
                return super().strike(cluster)
            if self._aim:
                aim, self._aim = self._aim, None
                self._follow(cluster, aim)
            elif self._sequels and self._sequels[0][0] <= cluster.now_ns:
                self._continue(cluster, heappop(self._sequels)[1])
            else:
                self._fall_due(cluster)
            self._actions += len(self._queue)
        return self._queue.popleft() if self._queue else None

    # When

    def _notice(self, node: Node, rare: bool, unsaved: bool) -> None:
        """The observer's callback, in the middle of an instant: decide whether a fault follows it."""
        mix, cluster, observer = self._mix, self._cluster, self._observer
        assert cluster and observer
        if self._aim:
            return
        draw, may_lead = self._random(), self._ahead < MAX_AHEAD
        if (self._reboots or (unsaved and may_lead and "crash" in self.faults)) and draw < mix.reboot_chance * _risk(rare, unsaved):
            reason = "unsaved"
        elif rare and may_lead and draw > 1 - mix.rare_chance:
            reason = "rare"
        elif observer.countdown == 1:
            reason = "due"
        else:
            return
        if cluster.now_ns >= self.until_ns or self._is_spent():
            observer.stop()
            return
        self._aim = Aim(cluster.now_ns, reason, node.id, observer.peers(node))
        interrupt(cluster)

    def _follow(self, cluster: Cluster, aim: Aim) -> None:
        assert self._observer
        if aim.reason == "due":
            self._observer.countdown = 0
            hub = self._hub()
            self._inject(cluster, *((hub, [aim.node]) if hub and hub != aim.node else (aim.node, aim.peers)))
        elif aim.reason == "rare":
            self._inject(cluster, aim.node, aim.peers)
            self._ahead += bool(self._queue)
        elif self._is_avoided(aim.node):
            return
        elif self._reboots:
            self._hit_node(cluster, PALETTE["crash"], aim.node, min(cluster.now_ns + REBOOT_NS, self.until_ns))
            self._reboots -= bool(self._queue)
        else:
            self._hit_node(cluster, PALETTE["crash"], aim.node, self._end_ns(cluster))
            self._ahead += bool(self._queue)

    def _continue(self, cluster: Cluster, node: str) -> None:
        """A fault has just been repaired. Stop the node whose links it affected, or else the hub."""
        stopping = [kind for kind in self._mix.faults if PALETTE[kind].stops]
        target = node or self._hub() or self._any_node(cluster)
        if stopping and target and self._ahead <= MAX_AHEAD and not self._is_spent():
            self._inject(cluster, target, [], stopping)
            self._ahead += bool(self._queue)

    def _fall_due(self, cluster: Cluster) -> None:
        self._draw_time(cluster.now_ns)
        observer = self._observer
        if self._ahead:
            self._ahead -= 1
        elif self._is_spent() or self._skips_while_idle():
            return
        elif observer and not observer.countdown and self._random() < self._mix.wait_chance:
            observer.countdown = 1 + self._chance.below(MAX_WAIT)
        elif hub := self._hub():
            self._inject(cluster, hub, [])
        elif self._mix.hub_chance and self._random() < UNIFORM_CHANCE:
            fault = PALETTE[self._pick(list(self._mix.faults))]
            action = self._partition(cluster, fault) if fault.at == "groups" else self._break(cluster, fault)
            self._queue.extend([action] if action else [])
        elif target := self._any_node(cluster):
            self._inject(cluster, target, [])

    def _is_spent(self) -> bool:
        return self._varies_rate and self._actions >= MAX_ACTIONS

    def _skips_while_idle(self) -> bool:
        """In a system that has gone quiet, faults would be most of the cost of a seed: a varied rate then falls to half the option."""
        if not self._observer or not self._varies_rate:
            return False
        self._idle = self._idle + 1 if self._observer.deliveries == self._deliveries else 0
        self._deliveries = self._observer.deliveries
        return self._idle > 2 and self._random() > self._given_rate / self._rate / 2

    def _end_ns(self, cluster: Cluster) -> int:
        return min(cluster.now_ns + 1 + int(self._chance.exponential(self._mean_ns)), self.until_ns)

    def _outlasting_ns(self, cluster: Cluster, nodes: list[str]) -> int:
        """Sometimes a duration that outlasts a timer of `nodes` or of the hub; else 0.

        The longer the timer, the less often, so that such faults do not crowd out all others.
        """
        if not self._observer or not self._varies_duration or self._random() >= self._mix.outlast_chance:
            return 0
        left_ns = self.until_ns - cluster.now_ns
        timeouts_ns = [ns for ns in self._observer.timeouts_ns([*nodes, *self._observer.hubs()]) if ns < left_ns]
        if not timeouts_ns:
            return 0
        timeout_ns = max(timeouts_ns) if self._random() < 0.5 else self._pick(timeouts_ns)
        if self._random() * timeout_ns > OUTLAST_SHARE * self._mean_ns:
            return 0
        return min(int(timeout_ns * (1 + self._random())), left_ns)

    # Where

    def _hub(self) -> str | None:
        hubs = self._observer.hubs() if self._observer and self._random() < self._mix.hub_chance else []
        return self._pick(hubs) if hubs else None

    def _is_avoided(self, node: str) -> bool:
        return not self._mix.hub_chance and self._observer is not None and self._observer.hubs() == [node]

    def _any_node(self, cluster: Cluster) -> str | None:
        """Half of the time every role is equally likely, so that a single coordinator is not lost among its workers."""
        up = [node for node in cluster.ordered if node.engine_state == "up"]
        if up and self._random() < 0.5:
            role = self._pick(list(dict.fromkeys(node.role for node in up)))
            up = [node for node in up if node.role == role]
        return self._pick(up).id if up else None

    def _servers(self, nodes: list[str]) -> list[str]:
        return self._observer.servers(nodes) if self._observer else nodes

    def _server_near(self, cluster: Cluster, peers: list[str]) -> str | None:
        servers = self._servers(peers) or self._servers([node.id for node in cluster.ordered if node.engine_state == "up"])
        return self._pick(servers) if servers else None

    def _sample(self, ids: list[str]) -> list[str]:
        return ids if len(ids) <= MAX_GROUP else list(dict.fromkeys(self._pick(ids) for _ in range(MAX_GROUP)))

    def _may_stop(self, cluster: Cluster, node: str, beside: Sequence[str] = ()) -> bool:
        return bool(self._spared(cluster, [node], list(beside)))

    # What

    def _inject(self, cluster: Cluster, node: str, peers: list[str], kinds: Sequence[str] = ()) -> None:
        """Queue the actions of one fault at `node`. peers: the nodes that it has just exchanged messages with."""
        if self._mix.clients == "spared" and not self._servers([node]) and (server := self._server_near(cluster, peers)):
            node, peers = server, []
        if self._is_avoided(node):
            node, peers = self._pick(peers or [self._any_node(cluster) or node]), [node]
        choices, outlasting_ns = list(kinds or self._mix.faults), self._outlasting_ns(cluster, [node, *peers])
        if outlasting_ns:
            choices += 2 * [kind for kind in choices if kind in SUSPENDING]
        for _ in range(ATTEMPTS):
            fault = PALETTE[self._pick(choices)]
            end_ns = cluster.now_ns + outlasting_ns if outlasting_ns and fault.does != "delay_link" else self._end_ns(cluster)
            if fault.at == "link":
                self._hit_links(cluster, fault, node, peers, end_ns, outlasting_ns or self._mean_ns * self._random())
            elif fault.at == "groups":
                self._split(cluster, node, end_ns)
            else:
                self._hit_node(cluster, fault, node, end_ns)
            if self._queue:
                if end_ns < self.until_ns and self._random() < self._mix.sequel_chance:
                    heappush(self._sequels, (end_ns, "" if fault.stops else node))
                return

    def _hit_node(self, cluster: Cluster, fault: Fault, node: str, end_ns: int) -> None:
        if cluster.nodes[node].engine_state != "up" or self._has(fault, node) or (fault.stops and not self._may_stop(cluster, node)):
            return
        params, undone = self._params(cluster, fault, node)
        links = _between([node], [other for other in cluster.nodes if other != node]) if fault.does == "isolate" else []
        self._start(cluster, Wound(fault.does, node, fault.undo, undone, (node,) if fault.stops else ()), params, links, end_ns)

    def _hit_links(self, cluster: Cluster, fault: Fault, node: str, peers: list[str], end_ns: int, delay_ns: float) -> None:
        """In one direction: the link to one peer, the links to one role, or all links that the node uses.

        delay_ns: for `delay_link` if the duration is varied. It is cut short so that every message arrives within the fault period.
        """
        present = [other.id for other in cluster.ordered if other.id != node and other.engine_state != "removed"]
        used = self._observer.receivers(node) if self._observer else set()
        others = [other for other in present if other in used] or present
        if not others:
            return
        if self._mix.clients == "spared" and self._servers([node]) and (servers := self._servers(others)):
            others, peers = servers, self._servers(peers)
        scope = self._chance.below(3)
        if scope == 0:
            others = [self._pick(peers or others)]
        elif scope == 1:
            role = self._pick(list(dict.fromkeys(cluster.nodes[other].role for other in others)))
            others = [other for other in others if cluster.nodes[other].role == role]
        stopped = (node,) if fault.does == "cut" and len(others) > 1 else ()
        if stopped and not self._may_stop(cluster, node):
            return
        outgoing = self._random() < 0.6
        for other in self._sample(others):
            link = (node, other) if outgoing else (other, node)
            target = "->".join(link)
            if link in cluster.cut or self._has(fault, target):
                continue
            params, undone = self._params(cluster, fault, target)
            if fault.does == "delay_link" and self._varies_duration:
                delay_ms = min(delay_ns / MS, (self.until_ns - end_ns) / MS, MAX_DELAY_MS)
                params = {"ms": float(f"{delay_ms:.3g}") or params["ms"]}
            self._start(cluster, Wound(fault.does, target, fault.undo, undone, stopped), params, [link] * (fault.does == "cut"), end_ns)

    def _split(self, cluster: Cluster, node: str, end_ns: int) -> None:
        """A partition around `node`. Some nodes of other roles may be on its side. Nodes that are in neither group reach both."""
        nodes = [other.id for other in cluster.ordered if other.engine_state != "removed"]
        if node not in nodes or self._has(PALETTE["partition"], "") or not self._may_stop(cluster, node):
            return
        if self._mix.clients != "exposed" and node in (servers := self._servers(nodes)) and len(servers) > 1:
            nodes = servers
        side, role = [node], cluster.nodes[node].role
        for other in self._sample([other for other in nodes if other != node]):
            chance = self._mix.follow_chance * (0.4 if cluster.nodes[other].role == role else 1)
            if len(side) < len(nodes) - 1 and self._random() < chance and self._may_stop(cluster, other, side):
                side.append(other)
        rest = [other for other in nodes if other not in side]
        if rest:
            groups = {"groups": ",".join(side) + "|" + ",".join(rest)}
            self._start(cluster, Wound("partition", "", "mend", {}, tuple(side)), groups, _between(side, rest), end_ns)

    def _has(self, fault: Fault, target: str) -> bool:
        return any(wound.target == target and wound.does == fault.does for wound in self._wounds)

    def _start(
        self, cluster: Cluster, wound: Wound, params: dict[str, float] | dict[str, str], links: list[tuple[str, str]], end_ns: int
    ) -> None:
        wound.links = tuple(link for link in links if link not in cluster.cut)
        self._wounds.append(wound)
        self._later(end_ns, wound)
        self._queue.append(Action(cluster.now_ns, wound.does, wound.target, params))

    def _mend_links(self, cluster: Cluster, wound: Wound) -> Action | None:
        """One `heal` instead of an action for each link, also where other links have been degraded and restored before."""
        only_ours = 1 < len(cluster.cut) <= len(wound.links) and cluster.cut.issubset(wound.links)
        if only_ours and self.heals and not any(link.altered for link in cluster.altered.values()):
            self._wounds.remove(wound)
            return Action(cluster.now_ns, "heal")
        return super()._mend_links(cluster, wound)


def _risk(rare: bool, unsaved: bool) -> float:
    """The relative chance of a reboot. A rare transition may change state that should be durable but is not declared so."""
    return (1 if rare else 0.2) if unsaved else 0.1 * rare


def _between(side: list[str], rest: list[str]) -> list[tuple[str, str]]:
    return [link for node in side for other in rest for link in ((node, other), (other, node))]
