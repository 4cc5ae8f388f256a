"""Turns an exception from a run into a finding, with the line to look at and what to do there."""

from dataclasses import replace
from traceback import walk_tb

from simulator.conformance import watchdog
from simulator.conformance.report import Finding, Location, failure
from simulator.conformance.sources import Source
from simulator.conformance.strict import RuleBroken
from simulator.engine.actor import Node
from simulator.engine.cluster import Cluster
from simulator.engine.custom import checked_fields, checked_node
from simulator.engine.custom.node_warnings import NodeError
from simulator.scenarios.spelling import did_you_mean

MAX_TEXT_LENGTH = 300
ADVICE = {
    "in place": "Assign a new value to the field instead.",
    "type": "Use a tuple, frozenset or dict, and replace it instead of mutating it.",
    "other node": "Send that node a message instead.",
    "shared": "Keep the value in a field that begin() initialises.",
}


def explain(source: Source, error: BaseException) -> Finding:
    """The finding for an error in a handler, a property or the engine."""
    if isinstance(error, RuleBroken):
        return failure(f"{error}.", ADVICE[error.rule], _rule_location(source, error))
    if isinstance(error, NodeError):
        return from_node_error(error, _node_error_location(source, error))
    text = " ".join(str(error).split())[:MAX_TEXT_LENGTH]
    described = f"{type(error).__name__}: {text}".rstrip(".: ")
    function, node = _outermost(source, error)
    finding = failure(f"{function or 'The run'} raised {described}.", _advice(error, node), source.raised_at(error) or source.keyword(""))
    return replace(finding, context=f"Node {node.id}.") if node else finding


def from_node_error(error: NodeError, location: Location | None) -> Finding:
    """The engine's own sentence, split into the problem and the advice."""
    text = str(error)
    cuts = [index for index in (text.find(": "), text.find(". ")) if index > 0]
    if not cuts:
        return failure(text, "", location)
    advice = text[min(cuts) + 2 :]
    return failure(f"{text[: min(cuts)]}.", advice[0].upper() + advice[1:], location)


def explain_stuck(source: Source, error: BaseException, halfway: tuple[int, int] | None, cluster: Cluster[object] | None) -> Finding:
    """The finding for an interrupted run. `halfway` is the simulated time and the event some time before the interruption."""
    function, location = _outermost(source, error)[0] or "The run", source.raised_at(error) or source.keyword("")
    limit = f"{watchdog.LIMIT_S:g} s of CPU time"
    if cluster is None or halfway is None or halfway == (cluster.now_ns, cluster.event):
        return failure(
            f"{function} did not return within {limit}.",
            "Check for an infinite loop. A handler cannot wait: set a timer and return.",
            location,
        )
    if halfway[0] == cluster.now_ns:
        return failure(
            f"Simulated time stopped advancing: {function} is called again and again at the same instant.",
            "Give the timer a delay above 0. A message from a node to itself has no delay either.",
            location,
        )
    return failure(
        f"A short slice of the run took more than {limit}, last in {function}.",
        "Check for a message storm or a very slow handler.",
        location,
    )


def _outermost(source: Source, error: BaseException) -> tuple[str, Node | None]:
    """The handler or other function of the system that the engine had called, and its node."""
    frames = [frame for frame, _line in walk_tb(error.__traceback__) if source.has(frame.f_code.co_filename)]
    if not frames:
        return "", None
    code = frames[0].f_code
    node = frames[0].f_locals.get(code.co_varnames[0]) if code.co_argcount else None
    return code.co_qualname.rpartition("<locals>.")[2], node if isinstance(node, Node) and hasattr(node, "id") else None


def _advice(error: BaseException, node: Node | None) -> str:
    if isinstance(error, AttributeError) and error.name and error.obj is not None:
        if hint := did_you_mean(error.name, [name for name in dir(error.obj) if not name.startswith("__")]):
            return hint
        if isinstance(error.obj, Node):
            return f"Initialise {error.name} in begin(), which runs again after a crash."
    if node is not None:
        return "Handle this case. Messages can be late, duplicated or lost, and a restarted node has only what it persisted."
    return "Fix the error. Properties, gauges and metrics also see nodes that have crashed or have not started."


def _rule_location(source: Source, error: RuleBroken) -> Location | None:
    if error.rule == "other node":
        return source.function(error.handler)
    find = source.collection if error.rule == "type" else source.mutation
    return find(error.field, error.role.__name__) or source.function(error.handler)


def _node_error_location(source: Source, error: NodeError) -> Location | None:
    """The engine checks fields after the handler has returned, so the traceback often lacks the line that matters."""
    owner, _dot, name = (error.values.get("property") or error.values.get("name", "")).rpartition(".")
    if error.template in (checked_fields.IN_PLACE, checked_fields.SHARED):
        return source.mutation(name, owner) or source.raised_at(error)
    find = source.collection if error.template in (checked_node.LIST, checked_node.SET) else source.definition
    return source.raised_at(error) or find(name, owner) or source.keyword("")
