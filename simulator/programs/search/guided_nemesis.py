"""Runs a test while it aims faults at leaders, protocol steps and messages in flight. Each seed has its own mix."""

from collections.abc import Callable, Generator, Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple, TypeAlias

from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import MS, S, ns_from_ms, ns_from_s
from simulator.maelstrom.config import Fault
from simulator.maelstrom.outputs import Output
from simulator.maelstrom.simulation import MaelstromRun
from simulator.maelstrom.values import Json
from simulator.programs.search.draws import Draws
from simulator.programs.search.episodes import STOPS, Episode, delay, episode, partition
from simulator.programs.search.space import Variant
from simulator.programs.search.traffic import Moment, Traffic

WEIGHTS = {"partition": 3, "kill": 2}
DURATION_SHARES = {"timeouts": (0.04, 0.2), "outage": (0.4, 1.0)}
"""The range of a fault's mean duration, as a share of the load."""
MIN_FAULT_NS = 5 * MS
"""Longer than a restarted node's setup, whose messages would otherwise reach its next process."""
MIN_ELECTION_NS = 2 * S


class Wait(NamedTuple):
    """For so long, or until a moment that is `wanted`."""

    duration_ns: int
    wanted: Callable[[Moment], bool] = lambda _moment: False


Script: TypeAlias = Generator[Wait, Moment | None, None]
"""Injects faults. It is resumed with the moment that ended its wait, if one did."""


class GuidedNemesis:
    """Without `keeps_interval`, the time between faults is drawn too."""

    def __init__(self, run: MaelstromRun, variant: Variant, seed: int, keeps_interval: bool) -> None:
        self._run, self._config = run, variant.config
        self._draw = Draws(seed, "hunt/faults")
        self._traffic = Traffic(self._config.nodes)
        self._moments: list[Moment] = []
        self._interval_ns = S / self._config.nemesis.rate_per_s if keeps_interval else None
        self._hop_ns = ns_from_ms(self._config.network.latency_ms) + MS
        self._faults = [fault for fault in self._config.nemesis.faults if fault in STOPS or len(self._config.nodes) > 1]
        self._style, self._limit_ns = variant.style, ns_from_s(self._config.time_limit_s)
        self._request_ns = round(S / max(1, self._config.rate_per_s))
        self._scripts = self._chosen_scripts() if self._faults else []

    def drive_load(self, may_continue: Callable[[], bool]) -> None:
        """Advance the run to the end of its load."""
        run, phases = self._run, self._run.phases
        for server in phases.servers:
            server.listener = self._heard
        while phases.phase == "setup":
            run.advance(run.next_ns)
        waits = [(run.now_ns + wait.duration_ns, wait) for wait in map(next, self._scripts)]
        while waits and phases.phase == "load" and may_continue():
            self._moments.clear()
            run.advance(min(run.next_ns, *[due_ns for due_ns, _wait in waits]))
            for index, (due_ns, wait) in enumerate(waits):
                if (moment := next(filter(wait.wanted, self._moments), None)) or due_ns <= run.now_ns:
                    following = self._scripts[index].send(moment)
                    waits[index] = run.now_ns + following.duration_ns, following
        for server in phases.servers:
            server.listener = None

    def _heard(self, node: str, received: Json, outputs: Sequence[Output]) -> None:
        if moment := self._traffic.add(node, received, outputs):
            self._moments.append(moment)

    def _mix(self, faults: Sequence[Fault]) -> list[Fault]:
        weighted = [fault for fault in faults for _ in range(WEIGHTS.get(fault, 1))]
        return [self._draw.one_of(weighted) for _ in range(self._draw.one_of((1, 2, 6)))]

    def _chosen_scripts(self) -> list[Script]:
        draw, stopping = self._draw, [fault for fault in self._faults if fault in ("partition", *STOPS)]
        if self._interval_ns:
            return [self._episodes()]
        if self._style == "outage":
            return [self._episodes(stopping)]
        if self._style == "failover" and stopping:
            return [self._failovers(stopping), *[self._episodes()] * draw.happens(0.15)]
        late = [self._late_messages() for _ in range(draw.one_of((0, 0, 1, 2)) if "delay" in self._faults else 0)]
        return [*late, *(self._episodes() for _ in range(draw.one_of((0, 0, 1, 2) if late or self._style == "burst" else (1, 1, 1, 2, 3))))]

    def _episodes(self, faults: Sequence[Fault] = ()) -> Script:
        """One fault at a time."""
        draw, mix = self._draw, self._mix(faults or self._faults)
        duration_ns = self._interval_ns or self._limit_ns * draw.between(*DURATION_SHARES.get(self._style, (0.03, 0.5)))
        gap_ns = round(self._interval_ns or duration_ns * draw.one_of((0.1, 0.3, 0.8)))
        aim, hub = draw.one_of((0.4, 0.9, 0.9)), draw.one_of((0, 0.3, 0.8))
        yield Wait(draw.around(min(gap_ns, self._limit_ns / 8)))
        while True:
            moment = (yield self._some_step(min(self._limit_ns // 8, round(duration_ns)))) if draw.happens(aim) else None
            if moment and draw.happens(0.4):  # some of its messages arrive, or all but no reply
                yield Wait(draw.around(self._hop_ns))
            busiest = self._traffic.hub()
            target = moment.node if moment else busiest if busiest and draw.happens(hub) else draw.one_of(self._config.nodes)
            # Network faults do nothing to a call of a service.
            calls_service = bool(self._traffic.reactions) and not (moment.peers if moment else busiest)
            fault = draw.one_of([fault for fault in self._faults if calls_service and fault in STOPS] or mix)
            current = self._start(self._episode(fault, target, moment.peers if moment else ()))
            yield Wait(MIN_FAULT_NS + (0 if fault == "kill" and draw.happens(0.4) else draw.around(duration_ns)))
            self._apply(current.stop)
            yield Wait(MIN_FAULT_NS + draw.around(gap_ns))

    def _late_messages(self) -> Script:
        """Hold back single messages, so that they arrive after later ones, a retry or a timeout."""
        draw = self._draw
        mean_ms = draw.between(700, 4000) if self._style == "timeouts" else self._hop_ns / MS * draw.between(2, 30)
        gap_ns = self._limit_ns // draw.one_of((5, 15, 60))
        while True:
            yield Wait(draw.around(gap_ns))
            if (moment := (yield self._some_step(gap_ns))) and moment.peers:
                receiver = draw.one_of(moment.peers)
                source, links = draw.one_of(((receiver, [moment.node]), (moment.node, [receiver]), (moment.node, [*moment.peers])))
                yield from self._hold_next(source, links, float(draw.around(mean_ms)), max(gap_ns, 4 * self._hop_ns))

    def _hold_next(self, source: str, receivers: Sequence[str], ms: float, within_ns: int) -> Script:
        held = self._start(delay(source, receivers, ms))
        yield Wait(within_ns, lambda moment: moment.node == source and receivers[0] in moment.peers)
        self._apply(held.stop)

    def _failovers(self, faults: Sequence[Fault]) -> Script:
        """Depose a few leaders in a row, each before or just after its first round trip. Then let the clients see what is left."""
        draw, current, previous = self._draw, Episode([], []), None
        election_ns = max(MIN_ELECTION_NS, ns_from_s(self._config.warm_up_s))
        while True:
            yield Wait(MIN_FAULT_NS + draw.around(4 * self._request_ns))
            leader = self._traffic.hub() or self._config.nodes[0]
            fault: Fault = "partition" if "partition" in faults and draw.happens(0.6) else draw.one_of(faults)
            if "delay" in self._faults and draw.happens(0.1 if fault == "partition" else 0.8):  # a message that outlives its sender's term
                followers = [node for node in self._config.nodes if node != leader]
                yield from self._hold_next(leader, followers, late_ms := draw.between(200, 2000), S)
                yield Wait(round(late_ms * MS * draw.between(0.4, 1)))
            count = draw.one_of((1, 3, 3, 4, 4) if fault != "pause" else (1, 1, 2))
            for number in range(1, count + 1):
                self._apply(current.stop)
                current = self._start(self._deposal(fault, leader, previous))
                moment = yield Wait(election_ns + draw.around(S // 2), self._is_takeover)
                previous, leader = leader, moment.node if moment else self._traffic.hub() or leader
                if number < count and draw.happens(0.2 if number == 1 else 0.8):
                    yield Wait(draw.around(4 * self._hop_ns) + draw.one_of((0, draw.around(2 * self._request_ns))))
            yield Wait(MIN_FAULT_NS + draw.around(8 * self._request_ns))
            self._apply(current.stop)

    def _deposal(self, fault: Fault, leader: str, previous: str | None) -> Episode:
        others = [node for node in self._config.nodes if node != leader]
        if fault != "partition" or self._draw.happens(0.1):
            return self._episode(fault, leader, ())
        if previous in others and len(others) > 2 and self._draw.happens(0.7):  # only the former leader can reach a majority
            return partition([[leader], *([str(previous), node] for node in others if node != previous)])
        return partition([[leader], others])

    def _some_step(self, within_ns: int) -> Wait:
        """Each kind of step is equally likely, so a rare one is hit as often as a heartbeat."""
        step = self._draw.one_of([*self._traffic.reactions] or [()])
        return Wait(within_ns, lambda moment: step in (moment.reaction, ()))

    def _is_takeover(self, moment: Moment) -> bool:
        return moment.began is not None and moment.began == self._traffic.heartbeat()

    def _episode(self, fault: Fault, target: str, receivers: Sequence[str]) -> Episode:
        """As with the uniform nemesis, at most a minority is stopped."""
        nodes, servers = self._config.nodes, self._run.phases.servers
        stopped = [server.node.id for server in servers if server.node.engine_state != "up" or not server.is_ready]
        if fault in STOPS and (target in stopped or len(stopped) >= max(1, (len(nodes) - 1) // 2)):
            return Episode([], [])
        others = self._draw.shuffled(node for node in nodes if node != target)
        return episode(fault, target, sorted(others, key=lambda node: node not in receivers), self._draw)

    def _start(self, chosen: Episode) -> Episode:
        self._apply(chosen.start)
        return chosen

    def _apply(self, actions: Iterable[Action]) -> None:
        for action in actions:
            self._run.advance(self._run.now_ns)  # as before a scheduled action, so that the schedule repeats this run
            with suppress(ActionRefused):  # another script was first, or the load has ended
                self._run.apply(replace(action, at_ns=self._run.now_ns))
