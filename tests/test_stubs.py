"""mypy believes a stub without reading its module, so the two are compared here."""

import ast
from pathlib import Path

import pytest

pytestmark = pytest.mark.lint

STUBS = sorted((Path(__file__).parents[1] / "simulator").rglob("*.pyi"))


def functions_in(file: Path) -> dict[str, tuple[int, list[str], int]]:
    """Each public function with the number of its positional parameters, the names of all, and the number of its defaults."""
    found = {}
    for node in ast.parse(file.read_text(encoding="utf-8")).body:
        if isinstance(node, ast.FunctionDef) and not node.name.startswith("_"):
            named = [argument.arg for argument in (*node.args.args, *node.args.kwonlyargs)]
            found[node.name] = len(node.args.posonlyargs) + len(node.args.args), named, len(node.args.defaults)
    return found


@pytest.mark.parametrize("stub", STUBS, ids=lambda stub: f"{stub.parent.name}/{stub.stem}")
def test_a_stub_declares_the_functions_of_its_module(stub):
    declared, real = functions_in(stub), functions_in(stub.with_suffix(".py"))
    assert declared.keys() == real.keys()
    for name, (count, named, defaults) in declared.items():
        real_count, real_named, real_defaults = real[name]
        assert (count, defaults) == (real_count, real_defaults), name
        assert named == real_named[len(real_named) - len(named) :], name  # a stub may make the first ones positional-only
