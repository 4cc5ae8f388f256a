"""The actor kernel for custom systems: after every event it checks the node, so that no broken rule goes unnoticed."""

from collections.abc import Callable, Sequence
from typing import NamedTuple, cast, overload

from simulator.engine.actor import Node
from simulator.engine.cluster import Cluster
from simulator.engine.custom.checked_calls import wrong_signature
from simulator.engine.custom.checked_declarations import accepts
from simulator.engine.custom.checked_fields import ClassAttributes, Fields
from simulator.engine.custom.checked_node import install_checks
from simulator.engine.custom.checked_telling import CheckedTelling
from simulator.engine.custom.compared_constants import compared_constants
from simulator.engine.custom.node_warnings import Findings, NodeError
from simulator.engine.network import Network
from simulator.engine.setup import Setup
from simulator.engine.system import System
from simulator.engine.trace import Trace
from simulator.engine.tracing.field_values import detached, immutable
from simulator.engine.world import Role


class _NodeClass(NamedTuple):
    """What is found out about a node class at its first use. It is kept across runs, as the class attributes are."""

    findings: list[NodeError]
    attributes: ClassAttributes
    compared: list[object]


class CheckedCluster(Cluster):
    """A Cluster that reports to `findings` in the event in which a node breaks a rule."""

    telling_class = CheckedTelling
    telling: CheckedTelling

    def __init__(self, facts: System, options: object, seed: int, network: Network, setup: Setup, trace: Trace | None) -> None:
        self.findings = Findings(facts.cache.setdefault("shown warnings", set()), facts.actors.cast)
        self._classes: dict[type[Node], _NodeClass] = {}
        self._fields: dict[int, Fields] = {}
        super().__init__(facts, options, seed, network, setup, trace)

    def add(self, id: str, role: type[Role]) -> Role:
        """See Cluster.add."""
        if role not in self._classes:
            self._add_class(role)
        node = super().add(id, role)
        names = [name for prop in self.telling.properties for name in prop.watch] + _module_level(node)
        self._fields_of(node).begun(frozenset(names))
        return node

    def disk(self, id: str) -> dict[str, object]:
        """See Cluster.disk. A property may keep a list that it reads here, so it must not be the one that the node appends to."""
        self._fields_of(self.nodes[id]).detach_disk()
        return super().disk(id)

    def handler(self, role: type[Node], name: str) -> Callable[..., None]:
        """See Cluster.handler. The result is cached across runs, so it must not refer to this cluster."""
        method = getattr(role, name)

        def checked(node: Node, *arguments: object) -> None:
            cluster = cast("CheckedCluster", node.cluster)
            if len(arguments) == 2:  # a message, which may be delivered twice and is shown as it was sent
                arguments = (detached(arguments[0], uncopied=cluster.telling.compared), arguments[1])
            try:
                cluster._fields[node.index].run(method, node, *arguments)
            except TypeError:
                if not accepts(method, 1 + len(arguments)):
                    raise wrong_signature(role, name, len(arguments)) from None
                raise

        return checked

    @overload
    def of(self, role: str) -> Sequence[Node]: ...
    @overload
    def of(self, role: type[Role]) -> list[Role]: ...
    def of(self, role: str | type[Node]) -> Sequence[Node]:
        """See Cluster.of. If begin() has assigned `role` in every node of a class, they are still found by the role of the class."""
        name = role if isinstance(role, str) else role.role
        return super().of(name) or [node for node in self.ordered if name and type(node).role == name]

    def own_action(self, node: Node, kind: str, params: dict[str, object]) -> object:
        """See Cluster.own_action."""
        return self._fields_of(node).run(super().own_action, node, kind, params)

    def persist(self, node: Node, fields: tuple[str, ...], force: bool, then: tuple[str, object]) -> None:
        """See Node.persist."""
        self._fields_of(node).persisting(fields)
        super().persist(node, fields, force, then)

    def restart(self, node: Node, wiped: bool = False) -> None:
        """See Cluster.restart."""
        if node.engine_state == "down":
            self._fields_of(node).restarting()
        super().restart(node, wiped)
        self._fields_of(node).restarted()

    def _add_class(self, role: type[Node]) -> None:
        known = self.facts.cache.setdefault("node classes", {})
        if role not in known:
            known[role] = _NodeClass(install_checks(role), ClassAttributes(role), compared_constants(role, self.facts))
        found = self._classes[role] = known[role]
        compared = self.telling.compared
        compared += [value for value in found.compared if not any(value is other for other in compared)]
        for finding in found.findings:
            self.findings.report(finding)

    def _after(self, node: Node) -> None:
        """An action's changes are recorded before its node is checked."""
        self._fields_of(node).acted()
        super()._after(node)

    def _fields_of(self, node: Node) -> Fields:
        """Made at the first use, which is inside `add` if begin() persists."""
        if node.index not in self._fields:
            self._fields[node.index] = Fields(self.findings, self.telling, node, self._classes[type(node)].attributes)
        return self._fields[node.index]


def _module_level(node: Node) -> list[str]:
    """The private fields to which begin() gave a mutable global of its module, which all nodes and runs share."""
    shared = getattr(node.__class__.begin, "__globals__", {}).values()
    private = {name: value for name, value in node.__dict__.items() if name[0] == "_"}
    return [name for name, value in private.items() if any(value is other for other in shared) and not immutable(value)]
