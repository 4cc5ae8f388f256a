"""Walks Python syntax trees. Checks and tests read whole code bases, and `ast.walk` would dominate their run time."""

import ast


def walk(tree: ast.AST) -> list[ast.AST]:
    """The nodes that `ast.walk` yields, in the same order, without the uninformative contexts (Load, Store, Del)."""
    nodes = [tree]
    for node in nodes:
        for name, value in vars(node).items():
            if type(value) is list:
                nodes += [item for item in value if isinstance(item, ast.AST)]
            elif isinstance(value, ast.AST) and name != "ctx":
                nodes.append(value)
    return nodes


def dotted(node: ast.AST) -> str:
    """An expression such as `self.options.nodes` as text, or "" if it is not a chain of names."""
    if isinstance(node, ast.Attribute):
        return (owner := dotted(node.value)) and f"{owner}.{node.attr}"
    return node.id if isinstance(node, ast.Name) else ""


def last_name(node: ast.AST) -> str:
    """The name of a variable or attribute, or "" for any other expression."""
    return node.attr if isinstance(node, ast.Attribute) else node.id if isinstance(node, ast.Name) else ""


def argument(call: ast.Call, position: int, keyword: str) -> ast.expr | None:
    """The argument that a call passes at this position or by this keyword."""
    if 0 <= position < len(call.args):
        return call.args[position]
    return next((word.value for word in call.keywords if word.arg == keyword), None)
