"""Keeps the desired number of instances of a service running, and replaces them in a deploy as a Kubernetes Deployment does."""

from collections import Counter
from functools import partial

from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.systems.architecture.bottlenecks.usage import busy_ns
from simulator.systems.architecture.control.autoscaling import ScalingLimits, recommendation
from simulator.systems.architecture.control.pods import Pod
from simulator.systems.architecture.kernel.enums import Command, Phase
from simulator.systems.architecture.options.diagram import ServicePart
from simulator.systems.architecture.options.policies import Autoscaling, Rollout
from simulator.systems.architecture.results.result_types import Metric, metric
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.translation.zones import zones

GRACEFUL = Rollout(pre_stop_s=5.0)
"""How scaling removes the instances of a service without `rollout`: no call is refused."""


class ReplicaSet:
    """The instances of a service that can be scaled or deployed. nodes: all its rows, in use or not."""

    def __init__(self, run: Run, service: ServicePart) -> None:
        self.run, self.service, self.nodes = run, service, run.cluster.of(service.name)
        self.desired = self.peak = service.instances
        self._rollout = service.rollout or GRACEFUL
        self._zones = zones(run.config, [run.program.names.index(service.name)] * len(self.nodes))
        self._version, self._slowdown = 0, 1.0
        self._pods = [Pod(run, node, 0, self.reconcile) for node in self.nodes[: service.instances]]  # oldest first
        self._deploy_began_ns: int | None = None  # None: no deploy is in progress
        self._deploy_took_s: float | None = None
        self._scalings = 0
        self.scale_downs: list[tuple[int, str, int, int]] = []  # see Timeline
        if service.autoscaling:
            Autoscaler(self, service.autoscaling)

    def active(self) -> list[Pod]:
        """The instances that are starting or ready, oldest first."""
        return [pod for pod in self._pods if pod.phase in (Phase.STARTING, Phase.READY)]

    def scale(self, desired: int) -> None:
        """Carry out a decision of the autoscaler."""
        if desired < self.desired:
            self.scale_downs.append((self.run.now_ns, self.service.name, self.desired, desired))
        self.resize(desired)

    def resize(self, desired: int) -> None:
        """Set the desired number of instances."""
        if desired != self.desired:
            self.desired, self.peak, self._scalings = desired, max(self.peak, desired), self._scalings + 1
            self.reconcile()

    def deploy(self, slowdown: float) -> None:
        """Begin to replace all instances, including those of an unfinished deploy, by ones whose work takes `slowdown` times as long."""
        self._version, self._slowdown = self._version + 1, slowdown
        self._deploy_began_ns, self._deploy_took_s = self.run.now_ns, None
        self.reconcile()

    def reconcile(self) -> None:
        """Start and remove as many instances as the limits allow now."""
        while self._remove_one() or self._start_one():
            pass
        self._hand_over_sagas()
        pods = self.active()
        is_replaced = len(pods) >= self.desired and all(
            pod.version == self._version and pod.has_settled and pod.node.is_ready for pod in pods
        )
        if self._deploy_began_ns is not None and is_replaced:
            self._deploy_took_s = (self.run.now_ns - self._deploy_began_ns) / S
            self._deploy_began_ns = None

    def _remove_one(self) -> bool:
        """Instances that are not available go first, and then the newest."""
        pods = sorted(reversed(self.active()), key=lambda pod: pod.is_available)
        old, new = [pod for pod in pods if pod.version < self._version], [pod for pod in pods if pod.version == self._version]
        required = self.desired - self._rollout.limits(self.desired)[1]
        if len(new) > self.desired:
            new[0].terminate(self._rollout)
        elif old and len(old) + sum(pod.is_available and pod.has_settled for pod in new) > required:
            old[0].terminate(self._rollout)
        else:
            return False
        return True

    def _start_one(self) -> bool:
        pods = self.active()
        new = sum(pod.version == self._version for pod in pods)
        if new >= self.desired or len(pods) >= self.desired + self._rollout.limits(self.desired)[0]:
            return False
        if self._rollout.recreate and any(pod.version < self._version and pod.phase != Phase.OFF for pod in self._pods):
            return False
        self._pods = [pod for pod in self._pods if not pod.is_gone]
        used, failed = {pod.node.index for pod in self._pods}, self.run.cluster.failed_zones
        free = [(node, zone) for node, zone in zip(self.nodes, self._zones, strict=True) if node.index not in used and zone not in failed]
        if not free:
            return False
        occupied = Counter(self._zones[pod.node.index - self.nodes[0].index] for pod in pods if pod.version == self._version)
        node, _zone = min(free, key=lambda candidate: occupied[candidate[1]])
        scaling = self.service.autoscaling or self.service.manual_scaling
        options = scaling if scaling and self._deploy_began_ns is None else self._rollout
        self._pods.append(Pod(self.run, node, self._version, self.reconcile))
        self._pods[-1].start(options.startup_s, self._slowdown, self._rollout.min_ready_s)
        return True

    def _hand_over_sagas(self) -> None:
        """A saga is durable, and a removed instance never restarts, so another one continues it."""
        heir = next((pod.node for pod in reversed(self.active()) if pod.node.state == "up"), None)
        if heir and any(step.do == "saga" for endpoint in self.service.endpoints for step in endpoint.steps):
            self.run.command(Command.ADOPT, heir.index)

    def metrics(self, mean_instances: float) -> list[Metric]:
        """The figures for the summary. A deploy is finished when all desired instances are new and available."""
        name = self.service.name
        metrics = [metric(f"{name}_mean_instances", N_("Mean instances"), mean_instances)]
        if self.service.autoscaling:
            metrics += [
                metric(f"{name}_peak_instances", N_("Peak desired instances"), self.peak),
                metric(f"{name}_scalings", N_("Scaling events"), self._scalings),
            ]
        if self._version:
            metrics.append(metric(f"{name}_deploy_s", N_("Duration of the last deploy"), self._deploy_took_s, "s"))
        return metrics


class Autoscaler:
    """Measures a service's CPU usage in every sync period, and sets its desired number of instances."""

    def __init__(self, replicas: ReplicaSet, options: Autoscaling) -> None:
        self._replicas, self._run, self._options = replicas, replicas.run, options
        self._limits = ScalingLimits(options, replicas.desired)
        self._sync_ns, self._window_ns = round(options.sync_s * S), round(options.metric_window_s * S)
        self._open_window(self._sync_ns)

    def _open_window(self, sync_at_ns: int) -> None:
        """Measure from now until a sync. Windows may overlap, and the first ones may be cut short by the start of the run."""
        run = self._run
        if sync_at_ns - self._window_ns > run.now_ns:
            run.call_later(sync_at_ns - self._window_ns - run.now_ns, partial(self._open_window, sync_at_ns))
            return
        run.call_later(sync_at_ns - run.now_ns, partial(self._sync, run.now_ns, self._busy_ns()))
        run.call_later(0, partial(self._open_window, sync_at_ns + self._sync_ns))

    def _busy_ns(self) -> dict[int, int]:
        busy = busy_ns(self._run.state)
        return {node.index: int(busy[node.index]) for node in self._replicas.nodes}

    def _sync(self, start_ns: int, before: dict[int, int]) -> None:
        replicas, now_ns, busy = self._replicas, self._run.now_ns, self._busy_ns()
        request_ns = (self._options.cpu_request or replicas.service.cores) * (now_ns - start_ns)
        pods = replicas.active()
        missing = sum(pod.node.state == "down" for pod in pods)
        usage = [
            (busy[pod.node.index] - before[pod.node.index]) / request_ns
            for pod in pods
            if pod.ready_ns <= start_ns and pod.node.state != "down"
        ]
        recommended = recommendation(self._options, replicas.desired, usage, len(pods) - len(usage) - missing, missing)
        replicas.scale(self._limits.decide(now_ns, replicas.desired, recommended))
