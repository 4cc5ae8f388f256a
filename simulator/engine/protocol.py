"""A system of actors that runs: the Simulation contract over a Cluster."""

from simulator.engine.action import Action, ActionRefused
from simulator.engine.agenda import Interrupted
from simulator.engine.faults import perform, specs
from simulator.engine.metrics.actor_probe import ActorProbe
from simulator.engine.custom.checked_cluster import CheckedCluster
from simulator.engine.custom.checked_declarations import check_messages, check_unchecked_nodes, check_watches, name_fields, with_distinct_keys
from simulator.engine.custom.checked_telling import tolerant_lines
from simulator.engine.cluster import Cluster
from simulator.engine.runtime.failure import located
from simulator.engine.tracing.fast_json import fast_lines
from simulator.engine.runtime.garbage import break_cycles
from simulator.engine.fault_search.guided_nemesis import nemesis_for
from simulator.engine.recording import Recording
from simulator.engine.custom import script_systems
from simulator.engine.metrics import span
from simulator.engine.system import define_system, system_named
from simulator.engine.telling import picture, wiring
from simulator.engine.trace import Trace, lines
from simulator.engine.totals import MEASURES, summary, totals


def actors(*, key=None, **keywords):
    """Register the decorated function cast(config) -> {node's id: its Node class} as a system of actors.

    keywords: see System; `actions` are the system's own, the faults are added here. key: see script_systems.key_for.
    """
    def register(cast):
        facts = dict(keywords)
        name = script_systems.key_for(cast, key, facts.get("title"))

        def build(config, seed: int, cut, inputs: dict, header: dict, keep: bool = True):
            return Protocol(system_named(name), config, seed, cut, header, keep)

        build.__module__ = cast.__module__
        own = facts.pop("actions", ())
        facts["properties"] = with_distinct_keys(facts.get("properties", ()))
        name_fields(facts.get("messages", ()))
        every = specs(facts.get("points", {}), facts.get("joins", {}), own)
        measures = {measure.at: measure for measure in (*MEASURES, *facts.get("measures", ()))}  # a system may retitle a common one
        facts["measures"] = tuple(measures.values())
        system = define_system(key=name, build=build, **facts, kernel="actors", cast=cast, actions=every)
        script_systems.register(system, script_systems.Definition(name, cast, keywords), named=key is not None)
        return cast

    return register


class Protocol:
    """One execution. `keep` False: nothing is told or hashed, only properties are looked at; for searches over seeds."""

    checks_stability = False

    @located
    def __init__(self, facts, config, seed: int, cut, header: dict, keep: bool = True):
        """facts: the System. cut: the Plan."""
        self.facts, self.config, self.cut, self.keep = facts, config, cut, keep
        self.trace = Trace(header, fast_lines if facts.actors.plain_values else tolerant_lines if facts.actors.check_nodes else lines)
        self.warm_ns = header.get("warm_up_ns", 0)
        self._specs = {spec.kind: spec for spec in facts.actions}
        if not facts.actors.check_nodes:
            check_unchecked_nodes(facts, config)
        kernel = CheckedCluster if facts.actors.check_nodes else Cluster
        self.cluster = kernel(facts, config, seed, config.network.law(), config.setup(), self.trace if keep else None)
        self.cluster.telling.may_reorder = facts.actors.check_nodes or not facts.actors.plain_values
        if facts.actors.check_nodes:
            check_messages(self.cluster, self.cluster.findings)
            check_watches(self.cluster, self.cluster.findings)
        self.nemesis = self._nemesis(seed)
        self.recording = Recording(self.cluster, cut)
        self.recording.at_most = facts.display.sample or self.recording.at_most
        self.trace.settle = self.cluster.settle
        self.now_ns = 0

    def _nemesis(self, seed: int):
        kinds = [kind for kind in self._specs if kind not in self.facts.actors.refuses]
        return nemesis_for(self.config.nemesis, seed, self.cut.duration_ns, kinds, tuple(self.facts.actors.points), self.cluster)

    @property
    def events(self) -> int:
        """Events run so far: deliveries, timers, starts, writes."""
        return self.cluster.events

    @located
    def advance(self, until_ns: int) -> None:
        """Run every event with time <= until_ns. At equal times: events, then the sample, then the nemesis."""
        assert until_ns >= self.now_ns, "time runs forward"
        while True:
            try:
                return self._advance(until_ns)
            except Interrupted:
                pass  # the nemesis has seen something, and its next_ns is now

    def _advance(self, until_ns: int) -> None:
        while True:
            stop = min(until_ns, self.recording.next_ns if self.keep else until_ns, self.nemesis.next_ns)
            self.recording.gauges.run(stop)
            self.now_ns = stop
            if self.keep and self.recording.next_ns == stop:
                self.recording.sample()
            while self.nemesis.next_ns == stop:
                self._strike()
                self.cluster.run(stop)  # as between two scheduled Actions at one instant
                self.recording.gauges.read()
            if stop == until_ns:
                return

    def _strike(self) -> None:
        action = self.nemesis.strike(self.cluster)
        if action is None:
            return
        try:
            perform(self.cluster, self._specs[action.kind], action, by="nemesis")
        except ActionRefused as refused:
            self.cluster.telling.action(self.cluster, action.document() | {
                "refused": True, "said": str(refused), "values": refused.values, "by": "nemesis"})

    @located
    def apply(self, action: Action) -> None:
        """Do `action` at now_ns. ActionRefused where its target or a param is wrong or it would change nothing."""
        assert action.at_ns == self.now_ns, "an Action happens now"
        perform(self.cluster, self._specs[action.kind], action)
        self.recording.gauges.read()

    def actions(self) -> list[tuple[str, str, str]]:
        """(kind, target, reason) of all that can be asked of nodes and of the whole system now; reason "" where it would do something."""
        found = []
        for spec in self.facts.actions:
            reason = self.facts.actors.refuses.get(spec.kind, "")
            if spec.role == "":
                found.append((spec.kind, "", reason))
            for node in self.cluster.ordered:
                if spec.suits(node.role):
                    found.append((spec.kind, node.id, reason or spec.refused(node.id, node.engine_state)))
        return found

    def keyframe(self) -> dict:
        """The visible state, complete, as JSON."""
        self.recording.wake(self.now_ns)
        cluster = self.cluster
        return {"nodes": [picture(node, self.recording.known) for node in cluster.ordered], **wiring(cluster), "totals": totals(cluster),
                "open": [operation.row() for operation in cluster.telling.open.values()]}

    def pass_over(self, to_the_end: bool) -> bool:
        """Keep no tables until the next keyframe, however far off that is. False for a custom system: a sample tests its gauges."""
        if self.facts.actors.check_nodes or not self.keep:
            return False
        self.recording.pass_over()
        if to_the_end:
            self.recording.close()
        return True

    def tables(self, wanted: bool = True) -> dict:
        """What happened since the last call, by table and column; "meta" says how many messages were kept."""
        if not self.keep:
            return {}
        if not wanted:
            self.recording.pass_over()
            return {}
        self.cluster.settle()
        return self.recording.tables(self.trace.take())

    def columns(self, table: str, rows) -> dict[str, list]:
        """Rows of `events`, as the Trace hashes them, as columns of JSON values."""
        assert table == "events"
        return self.recording.columns(rows)

    def unfinished(self, table: str) -> bytes:
        """The rows that are not final yet, and final ones after such."""
        assert table == "events"
        self.cluster.settle()
        return self.recording.unfinished()

    def probe(self) -> ActorProbe:
        """A new probe for the run's timeline."""
        return ActorProbe(self.cluster, self.trace, self.cut.window_ns)

    def open_and_failed(self) -> tuple[int, int]:
        """(operations that wait for their answer, operations that have failed so far, or of which nobody knows)."""
        telling = self.cluster.telling
        return len(telling.open), telling.outcomes["fail"] + telling.outcomes["info"]

    def mark(self) -> span.Mark:
        """How things stand, for `since`."""
        return span.mark(self.cluster)

    def since(self, before: span.Mark) -> dict:
        """The numbers of what has happened since then, named as in the summary."""
        return span.since(self.cluster, before)

    def summary(self) -> dict:
        """The run's numbers so far, as JSON."""
        self.cluster.settle()
        return summary(self)

    def close(self) -> None:
        """See Playing.close. A system with `check_nodes` is left whole: custom code may have kept the cluster or a node."""
        if not self.facts.actors.check_nodes:
            break_cycles(self.cluster, self.nemesis, self.cluster.telling)
