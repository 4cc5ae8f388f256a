"""Walks Python syntax trees. Several tests read the whole code base, and `ast.walk` would dominate their run time."""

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
