"""Runs a test while it aims faults at leaders, rare events and messages in flight. Each seed has its own mix."""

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
from simulator.programs.search.episodes import STOPS, Episode, episode, partition
from simulator.programs.search.space import Variant
from simulator.programs.search.traffic import Moment, Traffic

WEIGHTS = {"partition": 3, "kill": 2}
MIN_FAULT_NS = 5 * MS
"""Longer than a restarted node's setup, whose messages would otherwise reach its next process."""
MIN_ELECTION_NS = 2 * S


class Wait(NamedTuple):
    """For so long, or until a moment that is `wanted`."""

    duration_ns: int
    wanted: Callable[[Moment], bool] = lambda _moment: False


Script: TypeAlias = Generator[Wait, Moment | None, None]
"""Injects faults for ever. It is resumed with the moment that ended its wait, if one did."""


class GuidedNemesis:
    """Without `keeps_interval`, the time between faults is drawn too."""

    def __init__(self, run: MaelstromRun, variant: Variant, seed: int, keeps_interval: bool) -> None:
        self._run, self._config = run, variant.config
        self._draw = draw = Draws(seed, "hunt/faults")
        self._traffic = Traffic(self._config.nodes)
        self._moments: list[Moment] = []
        self._interval_ns = S / self._config.nemesis.rate_per_s if keeps_interval else None
        self._hop_ns = ns_from_ms(self._config.network.latency_ms) + MS
        self._faults = faults = [fault for fault in self._config.nemesis.faults if fault in STOPS or len(self._config.nodes) > 1]
        stopping = [fault for fault in faults if fault in ("partition", *STOPS)]
        if variant.style == "failover" and stopping and not keeps_interval:
            self._scripts = [self._failovers(self._mix(stopping)), *[self._episodes()] * draw.happens(0.2)]
        else:
            counts = (1,) if keeps_interval else (0, 1, 2) if variant.style == "burst" else (1, 1, 2, 3)
            self._scripts = [self._episodes() for _ in range(draw.one_of(counts) if faults else 0)]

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

    def _episodes(self) -> Script:
        """One fault at a time."""
        draw, mix = self._draw, self._mix(self._faults)
        duration_ns = self._interval_ns or ns_from_s(self._config.time_limit_s) * draw.between(0.03, 0.5)
        gap_ns = self._interval_ns or duration_ns * draw.one_of((0.1, 0.4, 1))
        aim, rare, hub = draw.one_of((0.3, 0.9)), draw.one_of((0, 0.7)), draw.one_of((0, 0.3, 0.8))
        yield Wait(draw.around(min(gap_ns, ns_from_s(self._config.time_limit_s) / 4)))
        while True:
            moment = (yield Wait(round(gap_ns), _is_rare if draw.happens(rare) else bool)) if draw.happens(aim) else None
            if moment and draw.happens(0.5):  # some of its messages arrive, or all but no reply
                yield Wait(draw.around(self._hop_ns))
            busiest = self._traffic.hub()
            target = moment.node if moment else busiest if busiest and draw.happens(hub) else draw.one_of(self._config.nodes)
            # Network faults do nothing to nodes that only use services.
            is_silent = not busiest and len(self._run.phases.log.faults) > 1
            fault = draw.one_of([fault for fault in self._faults if is_silent and fault in STOPS] or mix)
            current = self._start(self._episode(fault, target, moment.peers if moment else ()))
            yield Wait(MIN_FAULT_NS + (0 if fault == "kill" and draw.happens(0.4) else draw.around(duration_ns)))
            self._apply(current.stop)
            yield Wait(MIN_FAULT_NS + draw.around(gap_ns))

    def _failovers(self, mix: Sequence[Fault]) -> Script:
        """Stop each leader, often just after it has taken over, and bring back the one before."""
        draw, request_ns = self._draw, round(S / max(1, self._config.rate_per_s))
        at_once, comeback = draw.one_of((0.2, 0.5)), draw.one_of((0, 0.8))
        election_ns = max(MIN_ELECTION_NS, ns_from_s(self._config.warm_up_s))
        yield Wait(draw.around(S))
        previous, current = None, Episode([], [])
        leader = self._traffic.hub() or self._config.nodes[0]
        while True:
            self._apply(current.stop)
            fault, others = draw.one_of(mix), [node for node in self._config.nodes if node != leader]
            if fault != "partition" or draw.happens(0.3):
                current = self._start(self._episode(fault, leader, ()))
            elif previous and previous != leader and draw.happens(comeback):  # only it can reach a majority
                current = self._start(partition([[leader], *([previous, node] for node in others if node != previous)]))
            else:
                current = self._start(partition([[leader], others]))
            moment = yield Wait(election_ns + draw.around(S // 2), self._is_takeover)
            previous, leader = leader, moment.node if moment else self._traffic.hub() or leader
            if not draw.happens(at_once):
                yield Wait(draw.around(draw.one_of((self._hop_ns, 4 * self._hop_ns, request_ns, 5 * request_ns))))
                if draw.happens(0.3):
                    self._apply(current.stop)
                    yield Wait(MIN_FAULT_NS + draw.around(5 * request_ns))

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


def _is_rare(moment: Moment) -> bool:
    return moment.is_rare
