"""Explains a call of the node API that cannot work, such as a message without a handler. Each function raises NodeError, or reports it."""

from collections.abc import Hashable
from difflib import get_close_matches
from typing import NoReturn, cast, get_args

from simulator.engine.actor import Node, snake
from simulator.engine.custom.node_warnings import NodeError, report
from simulator.engine.words import N_

UNKNOWN_NODE = N_("There is no node {name} to send to: use one id from self.roster, such as {example}.")
SENT_IN_BEGIN = N_("{role}.begin sends a message: send it in on_start instead.")
NOT_A_MESSAGE = N_("The class {name} was sent instead of a message: write {name}(...).")
UNDECLARED_MESSAGE = N_("The message {name} is not declared: add its class to messages= in @actors.")
UNHANDLED_MESSAGE = N_("{role} has no handler for the message {name}: define {handler}(self, m, src).")
UNDECLARED_TIMER = N_("The timer {name} is not declared: add it to timers= in @actors.")
UNHANDLED_TIMER = N_("{role} has no handler for the timer {name}: define {handler}(self).")
UNHANDLED_WRITE = N_("{role} has no handler for then={name}: define {handler}(self).")
UNDECLARED_POINT = N_("The crash point {name} is not declared: add it to points= in @actors.")
MISSPELT_BUG = N_("lacks({name}) names no planted bug. Did you mean {faulty}?")
SIGNATURE = N_("{name} has the wrong parameters: the engine calls it as {call}.")
NOT_A_BREACH = N_("The invariant {name} returned {value}: return Breach(...) on a violation, and None otherwise.")


def check_send(node: Node, dst: object, m: object) -> None:
    """The receiver must exist, and have a handler for the message."""
    nodes = node.cluster.nodes
    receiver = nodes.get(cast(str, dst)) if type(dst) is str or isinstance(dst, Hashable) else None
    if receiver is None:
        ids = [id for ids in node.cluster.roster.values() for id in ids]
        if dst in ids:
            raise NodeError(SENT_IN_BEGIN, role=type(node).__name__)
        raise NodeError(UNKNOWN_NODE, name=repr(dst), example=repr(next(iter(get_close_matches(str(dst), map(str, ids))), ids[0])))
    if m.__class__ not in receiver.kinds:
        _refuse_message(receiver, m)


def check_timer(node: Node, name: str) -> None:
    """The timer must be declared, and the node must have its handler."""
    if name not in node.cluster.timer_kinds:
        raise NodeError(UNDECLARED_TIMER, name=repr(name))
    if not hasattr(node, handler := f"on_{name}_timeout"):
        raise NodeError(UNHANDLED_TIMER, role=type(node).__name__, name=repr(name), handler=handler)


def check_then(node: Node, then: str, force: bool = True) -> None:
    """The handler that `persist` is to call must exist. A write that is not forced never calls it."""
    if then and not hasattr(node, handler := f"on_{then}"):
        error = NodeError(UNHANDLED_WRITE, role=type(node).__name__, name=repr(then), handler=handler)
        if force:
            raise error
        report(node, error)


def check_point(node: Node, point: str) -> None:
    """The crash point must be declared."""
    if point not in node.cluster.facts.actors.points:
        raise NodeError(UNDECLARED_POINT, name=repr(point))


def check_rule(node: Node, rule: str) -> None:
    """A misspelling of the selected bug would leave it switched off, and a hunt would report nothing."""
    faulty = getattr(node.options, "faulty", "none")
    if faulty in ("none", rule) or rule in node.cluster.facts.actors.twins:
        return
    option = getattr(node.options.__class__, "model_fields", {}).get("faulty")
    choices = [choice for choice in get_args(option and option.annotation) if isinstance(choice, str)]
    if choices and rule not in choices and get_close_matches(str(rule), choices, 1) == [faulty]:
        report(node, NodeError(MISSPELT_BUG, name=repr(rule), faulty=repr(faulty)))


def wrong_signature(role: type[Node], handler: str, arguments: int) -> NodeError:
    """The error for a handler that does not accept this many arguments besides `self`."""
    parameters = ("self", "self, about", "self, m, src")[arguments]
    return NodeError(SIGNATURE, name=f"{role.__name__}.{handler}", call=f"{handler}({parameters})")


def _refuse_message(receiver: Node, m: object) -> NoReturn:
    if isinstance(m, type):
        raise NodeError(NOT_A_MESSAGE, name=m.__name__)
    name = type(m).__name__
    if type(m) not in receiver.cluster.message_kinds:
        raise NodeError(UNDECLARED_MESSAGE, name=name)
    raise NodeError(UNHANDLED_MESSAGE, role=type(receiver).__name__, name=name, handler=f"on_{snake(name)}")
