"""Assembles the spans of each trace into a tree and corrects clock skew."""

from collections.abc import Iterable, Iterator

from simulator.importers.traces.span import Span

_MS = 1_000_000
_OVERRUN_DIVISOR = 20
"""A child that outlives its parent by less than 1/20 of its duration is still synchronous: clocks are coarse and spans close late."""


class Node:
    """A span in its tree, with times on the root's clock.

    remote: the span starts a service's work for a caller.
    detached: the span is asynchronous.
    followers: roots that only link to this span.
    linked: the span is such a root.
    calls_remote: the span or a descendant in the same service calls another service synchronously.
    """

    __slots__ = ("calls_remote", "children", "detached", "end_ns", "followers", "linked", "parent", "remote", "span", "start_ns")

    def __init__(self, span: Span):
        self.span = span
        self.start_ns, self.end_ns = span.start_ns, span.end_ns
        self.parent: Node | None = None
        self.children: list[Node] = []
        self.followers: list[Node] = []
        self.remote = False
        self.detached = False
        self.linked = False
        self.calls_remote = False


Roles = dict[tuple[str | None, str | None], Node]
"""Among the spans that share an ID, the first for each (service, kind). None is a wildcard."""


def trees(spans: Iterable[Span]) -> list[Node]:
    """The root nodes in time order. A span whose parent is missing becomes a root."""
    nodes = [Node(span) for span in spans]
    known: dict[tuple[str, str], list[Node]] = {}
    for node in nodes:
        known.setdefault((node.span.trace, node.span.id), []).append(node)
    shared = {key: _by_role(sides) for key, sides in known.items() if len(sides) > 1}
    for node in nodes:
        node.parent = _parent(node, known, shared)
        if node.parent:
            node.parent.children.append(node)
    nodes.sort(key=_order)
    roots = [node for node in nodes if node.parent is None]
    _break_cycles(nodes, roots)
    roots.sort(key=_order)
    for root in roots:
        _align(root)
    for root in roots:
        _follow(root, known)
    return roots


def subtree(root: Node) -> Iterator[Node]:
    """`root` and its descendants in pre-order."""
    nodes = [root]
    while nodes:
        node = nodes.pop()
        yield node
        nodes += reversed(node.children)


def take_apart(roots: list[Node]) -> None:
    """Remove the references between the nodes, which are then freed at once instead of by the cycle collector."""
    pending = roots.copy()
    while pending:
        node = pending.pop()
        pending += node.children
        node.children.clear()
        node.followers.clear()


def _order(node: Node) -> tuple[int, int, str, str, str]:
    return node.start_ns, -node.end_ns, node.span.service, node.span.operation, node.span.id


def _by_role(sides: list[Node]) -> Roles:
    return {(service, kind): side for side in reversed(sides) for service in (side.span.service, None) for kind in (side.span.kind, None)}


def _parent(node: Node, known: dict[tuple[str, str], list[Node]], shared: dict[tuple[str, str], Roles]) -> Node | None:
    """The client span with the same ID, if both sides of a call share one; otherwise the parent span, preferably in the same service."""
    span = node.span
    if shared and span.kind == "server" and (client := shared.get((span.trace, span.id), {}).get((None, "client"))):
        return client
    key = span.trace, span.parent
    if not span.parent or span.parent == span.id or key not in known:
        return None
    if key not in shared:
        return known[key][0]
    roles = shared[key]
    return roles.get((span.service, "server")) or roles.get((span.service, None)) or roles.get((None, "server")) or known[key][0]


def _break_cycles(nodes: list[Node], roots: list[Node]) -> None:
    """Break parent cycles, which only a corrupt file has, by making the first span of each a root."""
    reached = {node for root in roots for node in subtree(root)}
    unreached = [node for node in nodes if node not in reached]
    for node in unreached:
        if node not in reached:
            node.parent = None
            roots.append(node)
            pending = [node]
            while pending:
                current = pending.pop()
                reached.add(current)
                current.children = [child for child in current.children if child.parent is current]
                pending += current.children


def _align(root: Node) -> None:
    """Correct clock skew from the root down, and classify each span's relation to its parent."""
    nodes = list(subtree(root))
    for node in nodes:
        if parent := node.parent:
            called = parent.span.kind == "client" and node.span.kind == "server"
            node.remote = called or node.span.service != parent.span.service
            move = _skew_ns(node, parent) if called else 0 if node.remote else parent.start_ns - parent.span.start_ns
            node.start_ns, node.end_ns = node.span.start_ns + move, node.span.end_ns + move
            node.detached = _detached(node, parent, called)
    for node in reversed(nodes):
        if len(node.children) > 1:
            node.children.sort(key=_order)
        if node.parent and not node.detached and (node.remote or node.calls_remote):
            node.parent.calls_remote = True


def _skew_ns(server: Node, client: Node) -> int:
    """The shift for a server span that appears to start before its client: it is centred in the call, as in Zipkin."""
    early = client.start_ns - server.span.start_ns
    if early <= 0:
        return 0
    spare = client.end_ns - client.start_ns - (server.span.end_ns - server.span.start_ns)
    return early + max(spare, 0) // 2


def _detached(node: Node, parent: Node, called: bool) -> bool:
    """Whether `parent` completed without waiting for `node`."""
    span = node.span
    if span.kind == "consumer" or (span.trace, span.parent) in span.links or (parent.span.kind == "producer" and node.remote):
        return True
    duration, late = node.end_ns - node.start_ns, node.end_ns - parent.end_ns
    fits = duration <= parent.end_ns - parent.start_ns  # if so, clock skew may explain a late end
    if called:
        return node.start_ns > parent.end_ns and not fits  # a server may continue after its client has timed out
    if node.remote and fits:
        return 2 * late > duration
    coarse = all(start and start % _MS == 0 for start in (span.start_ns, parent.span.start_ns))
    return late > duration // _OVERRUN_DIVISOR + (_MS if coarse else 0)


def _follow(root: Node, known: dict[tuple[str, str], list[Node]]) -> None:
    """Register `root` as a follower of the spans that it links to."""
    for trace, id_ in root.span.links:
        for target in known.get((trace, id_), [])[:1]:
            if target is not root:
                target.followers.append(root)
                root.linked = True
