"""The type of the command line of `distviz maelstrom` agrees with its parser, which mypy cannot check."""

from types import UnionType
from typing import get_origin, get_type_hints

from simulator.terminal.maelstrom_options import Options
from simulator.terminal.management.commands.maelstrom import Command

COMMAND_LINES = (
    ["test", "--bin", "node", "--seed", "3", "--rate", "7", "--memory-limit", "64", "argument"],
    ["hunt", "--go", "node", "--jobs", "2"],
    ["again", "--run", "store/latest"],
    ["serve", "--port", "0", "--host", "localhost"],
    ["new", "folder"],
)


def test_every_declared_option_is_parsed_to_its_type():
    parser, declared = Command().create_parser("distviz", "maelstrom"), get_type_hints(Options)
    parsed = [pair for words in COMMAND_LINES for pair in vars(parser.parse_args(words)).items() if pair[0] in declared]
    assert {name for name, _value in parsed} == declared.keys()
    for name, value in parsed:
        hint = declared[name]
        expected = hint if isinstance(hint, UnionType) else get_origin(hint) or hint
        assert isinstance(value, int | float if expected is float else expected), name
