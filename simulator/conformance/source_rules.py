"""Reads the source for what breaks a simulation: real time, global random numbers, set order, and access to other nodes."""

import ast
import random
import re
from collections.abc import Iterator
from types import ModuleType

from simulator.conformance.purity import impurities
from simulator.conformance.report import Finding, failure, warning
from simulator.conformance.sources import Source, SourceFile
from simulator.conformance.subject import Subject
from simulator.conformance.syntax import dotted, last_name

CALLS = {
    "random": (
        r"random\.(?!Random$)\w+|numpy\.random\.(?![A-Z]|default_rng$)\w+|secrets\.\w+|os\.urandom|uuid\.uuid[1467]",
        "is not controlled by the run's seed",
    ),
    "clock": (
        r"time\.(time|monotonic|perf_counter|process_time|thread_time)(_ns)?|datetime\.date(time)?\.(now|utcnow|today)",
        "reads the real clock",
    ),
    "wait": (r"time\.sleep|input|breakpoint|queue\.(Simple)?Queue", "can block the whole simulation"),
    "thread": (
        r"threading\.(Thread|Timer|Event|Condition|Barrier)|(asyncio|multiprocessing|subprocess|socket|concurrent)\.[\w.]+",
        "runs outside the simulation",
    ),
}
"""By kind, a pattern of dotted names and what such a call does."""
GENERATORS = ("random.Random", "numpy.random.default_rng", "numpy.random.RandomState")
"""These are deterministic if they get a seed."""
NODE_ADVICE = {
    "random": "Use self.uniform(), self.below(n) or self.exponential(mean).",
    "clock": "Use self.clock(), or world.now_ns in a property.",
    "wait": "Set a timer and return.",
    "thread": "Use messages and timers.",
}
STRATEGY_ADVICE = {
    "random": "Use uniform(key, ...) or below(key, ...) from simulator.engine.chance.",
    "clock": "Use now_ns.",
    "wait": "Remove the call.",
    "thread": "Remove the call.",
}
IGNORES_ORDER = ("any", "all", "sorted", "set", "frozenset", "min", "max", "len", "sum", "Counter")
GLOBAL_VIEWS = ("nodes", "of", "ordered", "playing", "up", "disk")
"""The members of the cluster that expose other nodes."""


def check_purity(subject: Subject) -> Iterator[Finding]:
    """`impure_code` for a system."""
    return impure_code(subject.source, NODE_ADVICE)


def impure_code(source: Source, advice: dict[str, str]) -> Iterator[Finding]:
    """Calls that differ from run to run are failures. Set order and `hash` are warnings, because they are harmless for integers."""
    for file in source.files:
        imported = _imported_names(file)
        for call in (node for node in file.nodes if isinstance(node, ast.Call)):
            name = _full_name(call.func, file, imported)
            kinds = [kind for kind, (pattern, _effect) in CALLS.items() if name and re.fullmatch(pattern, name)]
            for kind in ["random"] if name in GENERATORS and not (call.args or call.keywords) else kinds:
                yield failure(f"{name}() {CALLS[kind][1]}.", advice[kind], file.at(call))
        yield from (
            _impurity(file, line, what) for line, what in suspicious_lines(file) if what not in ("calls input()", "calls breakpoint()")
        )


def suspicious_lines(file: SourceFile) -> list[tuple[int, str]]:
    """The `impurities` of the system's part of a file, except iterations over a set whose result does not depend on the order."""
    spans = [range(statement.lineno, (statement.end_lineno or statement.lineno) + 1) for statement in file.statements]
    harmless = {
        (node.args[0].lineno, "iterates over a set")
        for node in file.nodes
        if isinstance(node, ast.Call)
        and node.args
        and last_name(node.func) in IGNORES_ORDER
        and isinstance(node.args[0], (ast.GeneratorExp, ast.ListComp))
    }
    found = impurities("\n".join(file.lines)) if spans else []
    return [(line, what) for line, what in found if (line, what) not in harmless and any(line in span for span in spans)]


def check_isolation(subject: Subject) -> Iterator[Finding]:
    """No node looks at other nodes through `self.cluster`, and no function assigns a global."""
    for file in subject.source.files:
        aliases = {
            dotted(target)
            for node in file.nodes
            if isinstance(node, ast.Assign) and dotted(node.value) == "self.cluster"
            for target in node.targets
        } - {""}
        for function in (node for node in file.nodes if isinstance(node, ast.FunctionDef)):
            local = aliases - {parameter.arg for parameter in function.args.args}  # a property's `world` is not the alias
            for node in ast.walk(function):
                if isinstance(node, ast.Global):
                    yield failure(
                        f"{function.name} assigns the global {node.names[0]}, which all nodes and runs share.",
                        "Keep the value in a field that begin() initialises, or in world.ghost for a property.",
                        file.at(node),
                    )
                elif (
                    isinstance(node, ast.Attribute)
                    and node.attr in GLOBAL_VIEWS
                    and not may_see_other_nodes(subject)
                    and (dotted(node.value).endswith(".cluster") or dotted(node.value) in local)
                ):
                    yield failure(
                        f"{function.name} reaches into other nodes through cluster.{node.attr}, which bypasses the network.",
                        "Send a message, and take ids from self.roster. Only properties may see all nodes.",
                        file.at(node),
                    )


def may_see_other_nodes(subject: Subject) -> bool:
    """A system that skips heartbeats, and says so with `disturbed`, has to wake the nodes at the other end."""
    return subject.system.actors.disturbed is not None


def _impurity(file: SourceFile, line: int, what: str) -> Finding:
    if what.endswith("a set"):
        return warning("This depends on the order of a set, which differs between processes for strings.", "Use sorted().", file.at(line))
    if what in ("calls hash()", "calls id()"):
        return warning(
            f"The result of {what.split()[1]} can differ between processes.",
            "Use the node's id or index, or zlib.crc32(text.encode()).",
            file.at(line),
        )
    if what == "calls print()":
        return warning(
            "print() floods the output of hunts, and corrupts --json.", "Remove it. A node can log with self.note().", file.at(line)
        )
    return warning(f"The code {what}.", "A run must depend only on its config and its seed.", file.at(line))


def _imported_names(file: SourceFile) -> dict[str, str]:
    """The dotted name behind each imported name. A notebook cell may use the imports of other cells, which only its globals show."""
    names = {}
    for name, value in file.namespace.items() if file.only is not None else ():
        if isinstance(value, ModuleType):
            names[name] = value.__name__
        elif callable(value) and getattr(value, "__self__", None) is vars(random)["_inst"]:
            names[name] = f"random.{getattr(value, '__name__', name)}"
        elif callable(value) and getattr(value, "__module__", None) in ("time", "datetime", "uuid", "secrets"):
            names[name] = f"{value.__module__}.{getattr(value, '__name__', name)}"
    for node in (*file.tree.body, *file.nodes):
        if isinstance(node, ast.Import):
            names |= {
                alias.asname or alias.name.partition(".")[0]: alias.name if alias.asname else alias.name.partition(".")[0]
                for alias in node.names
            }
        elif isinstance(node, ast.ImportFrom) and not node.level:
            names |= {alias.asname or alias.name: f"{node.module}.{alias.name}" for alias in node.names}
    return names


def _full_name(function: ast.expr, file: SourceFile, imported: dict[str, str]) -> str:
    first, dot, rest = dotted(function).partition(".")
    if first in imported:
        return imported[first] + dot + rest
    return first if not dot and first not in file.namespace else ""
