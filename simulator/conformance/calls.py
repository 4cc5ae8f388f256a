"""Reads the methods of node classes for errors that a run would only meet on a rare path: undeclared names and misspellings."""

import ast
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import get_args

from pydantic import BaseModel

from simulator.conformance.explanations import from_node_error
from simulator.conformance.report import Finding, failure, warning
from simulator.conformance.sources import SourceFile
from simulator.conformance.subject import Subject
from simulator.conformance.syntax import argument, dotted, walk
from simulator.engine.actor import Node
from simulator.engine.custom import checked_calls
from simulator.engine.custom.node_warnings import NodeError
from simulator.scenarios.spelling import did_you_mean

NOT_IN_BEGIN = ("send", "broadcast", "set_timer", "persist")


@dataclass
class Method:
    """A method of a node class. `family` is that class and its subclasses, any of which `self` may be."""

    file: SourceFile
    definition: ast.FunctionDef
    family: list[type[Node]]

    @cached_property
    def nodes(self) -> list[ast.AST]:
        """Its syntax nodes, without those of classes defined inside it."""
        inner = {id(part) for node in walk(self.definition) if isinstance(node, ast.ClassDef) for part in walk(node)}
        return [node for node in walk(self.definition) if id(node) not in inner]

    @property
    def role(self) -> str:
        """The name of its class."""
        return self.family[0].__name__

    def has(self, name: str) -> bool:
        """Whether a class of the family has this attribute."""
        return any(hasattr(role, name) for role in self.family)

    def calls(self) -> Iterator[tuple[str, ast.Call]]:
        """Each call of a method of `self` that no class of the family overrides, with the method's name."""
        for node in self.nodes:
            if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and dotted(node.func.value) == "self":
                modules = [getattr(getattr(role, node.func.attr, None), "__module__", "") for role in self.family]
                if all(module.startswith("simulator.engine.") for module in modules):
                    yield node.func.attr, node


def methods(subject: Subject) -> Iterator[Method]:
    """Every method of the system's node classes."""
    by_name = {(role.__module__, role.__name__): role for role in subject.roles}
    for file, node in subject.source.nodes():
        if isinstance(node, ast.ClassDef) and (role := by_name.get((str(file.namespace.get("__name__")), node.name))):
            family = [role, *(other for other in subject.roles if other is not role and issubclass(other, role))]
            yield from (Method(file, member, family) for member in node.body if isinstance(member, ast.FunctionDef))


def call_arguments(subject: Subject) -> Iterator[Finding]:
    """The messages, timers, crash points and planted bugs that the code names are declared, and have handlers."""
    for method in methods(subject):
        for name, call in method.calls():
            if name in NOT_IN_BEGIN and method.definition.name == "begin":
                yield failure(
                    f"{method.role}.begin calls {name}, but it may only initialise fields.",
                    "Move the call to on_start.",
                    method.file.at(call),
                )
            elif error := _call_error(subject, method, name, call):
                yield from_node_error(error, method.file.at(call))
            elif name == "lacks" and isinstance(rule := method.file.value_of(argument(call, 0, "rule")), str):
                option = subject.config.model_fields.get("faulty")
                choices = [*subject.system.actors.twins, *get_args(option and option.annotation)]
                if rule not in choices:
                    yield failure(
                        f"lacks({rule!r}) names no planted bug, so it is never true.",
                        did_you_mean(rule, choices) or "Add it to the option faulty and to planted_bugs=.",
                        method.file.at(call),
                    )


def misspelt_attributes(subject: Subject) -> Iterator[Finding]:
    """Each `self.name` and `self.options.name` exists, and no handler assigns a near miss of a field that nothing reads."""
    attributes = [node for _file, node in subject.source.nodes() if isinstance(node, ast.Attribute)]
    texts = {node.value for _file, node in subject.source.nodes() if isinstance(node, ast.Constant) and isinstance(node.value, str)}
    assigned = {node.attr for node in attributes if isinstance(node.ctx, ast.Store)}
    read = {node.attr for node in attributes if isinstance(node.ctx, ast.Load)}
    every = list(methods(subject))
    for method in every:
        fields = _fields(method, every)
        for node in (node for node in method.nodes if isinstance(node, ast.Attribute)):
            name, owner = node.attr, dotted(node.value)
            if owner == "self.options" and not _has_option(subject.config, name):
                yield failure(
                    f"The config has no option {name}.",
                    did_you_mean(name, subject.config.model_fields) or "Declare it there.",
                    method.file.at(node),
                )
            elif owner != "self" or name in texts or name in fields or method.has(name) or method.has("__getattr__"):
                continue
            elif name not in assigned:
                known = [*fields, *(other for other in dir(method.family[0]) if not other.startswith("__"))]
                yield failure(
                    f"{method.role} has no field or method {name}.",
                    did_you_mean(name, known) or "Initialise it in begin().",
                    method.file.at(node),
                )
            elif name not in read and (hint := did_you_mean(name, fields)):
                yield warning(
                    f"{method.role}.{name} is assigned, but not initialised in begin() and never read.", hint, method.file.at(node)
                )


def _call_error(subject: Subject, method: Method, name: str, call: ast.Call) -> NodeError | None:
    system, value_of = subject.system, method.file.value_of
    if name in ("send", "broadcast"):
        sent = argument(call, int(name == "send"), "m")
        kind = value_of(sent.func if isinstance(sent, ast.Call) else sent)
        if isinstance(kind, type) and not isinstance(sent, ast.Call):
            return NodeError(checked_calls.NOT_A_MESSAGE, name=kind.__name__)
        if isinstance(kind, type) and kind not in system.actors.messages:
            return NodeError(checked_calls.UNDECLARED_MESSAGE, name=kind.__name__)
    elif name in ("set_timer", "cancel_timer") and isinstance(timer := value_of(argument(call, 0, "name")), str):
        if timer not in system.actors.timers:
            return NodeError(checked_calls.UNDECLARED_TIMER, name=repr(timer))
        if name == "set_timer" and not method.has(handler := f"on_{timer}_timeout"):
            return NodeError(checked_calls.UNHANDLED_TIMER, role=method.role, name=repr(timer), handler=handler)
    elif name == "persist" and isinstance(then := value_of(argument(call, -1, "then")), str) and then and not method.has(f"on_{then}"):
        return NodeError(checked_calls.UNHANDLED_WRITE, role=method.role, name=repr(then), handler=f"on_{then}")
    elif name == "reach" and isinstance(point := value_of(argument(call, 0, "point")), str) and point not in system.actors.points:
        return NodeError(checked_calls.UNDECLARED_POINT, name=repr(point))
    return None


def _fields(method: Method, every: list[Method]) -> list[str]:
    """The fields that `begin` assigns in the method's class, its bases and its subclasses."""
    begins = [
        other for other in every if other.definition.name == "begin" and any(issubclass(role, other.family[0]) for role in method.family)
    ]
    return list(
        dict.fromkeys(
            node.attr
            for begin in begins
            for node in begin.nodes
            if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store) and dotted(node.value) == "self"
        )
    )


def _has_option(config: type[BaseModel], name: str) -> bool:
    return name in config.model_fields or name in config.__private_attributes__ or hasattr(config, name)
