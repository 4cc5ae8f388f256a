"""Lists the one-line mutations of a Python or JavaScript source: an operator swapped for its neighbour, or a negation dropped."""

import ast
import io
import re
import tokenize

from tests.tools.texts_js import scan

COMMON = {" < ": " <= ", " <= ": " < ", " > ": " >= ", " >= ": " > ", r" \+= ": " -= ", " -= ": " += "}
COMMON |= {r" [-+] 1\b(?!\.)": "", r"\bmin\(": "max(", r"\bmax\(": "min("}
PYTHON = COMMON | {" == ": " != ", " != ": " == ", " is (?!not )": " is not ", "(?<! not) in ": " not in ", r"\bnot ": ""}
PYTHON |= {r"\band ": "or ", r"\bor ": "and "}
JAVASCRIPT = COMMON | {" === ": " !== ", " !== ": " === ", "&&(?!=)": "||", r"\|\|(?!=)": "&&", r"!(?=[\w(])": ""}


def mutations(file: str, source: str, number: int) -> list[str]:
    """The mutated forms of a line. In Python only lines of functions have any: the others run at import, under no test."""
    lines, python = source.split("\n"), file.endswith(".py")
    if python and not _in_function(source, number):
        return []
    line, code = lines[number - 1], (_without_texts(source) if python else "".join(scan(source).code).split("\n"))[number - 1]
    forms = [
        line[: match.start()] + replacement + line[match.end() :]
        for pattern, replacement in (PYTHON if python else JAVASCRIPT).items()
        for match in re.finditer(pattern, code)
    ]
    return [form for form in forms if not python or _parses("\n".join([*lines[: number - 1], form, *lines[number:]]))]


def _in_function(source: str, number: int) -> bool:
    functions = (node for node in ast.walk(ast.parse(source)) if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)))
    return any(function.body[0].lineno <= number <= function.end_lineno for function in functions)


def _without_texts(source: str) -> list[str]:
    lines = [list(line) for line in source.split("\n")]
    for token in tokenize.generate_tokens(io.StringIO(source).readline):
        if tokenize.tok_name[token.type] in ("STRING", "COMMENT", "FSTRING_MIDDLE"):
            for row in range(token.start[0], token.end[0] + 1):
                start = token.start[1] if row == token.start[0] else 0
                end = token.end[1] if row == token.end[0] else len(lines[row - 1])
                lines[row - 1][start:end] = "~" * (end - start)
    return ["".join(line) for line in lines]


def _parses(source: str) -> bool:
    try:
        ast.parse(source)
    except SyntaxError:  # such as `for key not in keys`
        return False
    return True
