"""The `--help` texts of the command line, and the arguments that their usage lines declare."""

import re
from contextlib import redirect_stdout, suppress
from dataclasses import dataclass
from io import StringIO

from distviz.__main__ import main

ARGUMENT = re.compile(r"\[(?:[^][]|\[[^]]*\])*\]|-\S+(?: [A-Z{]\S*)?|\S+")


@dataclass(frozen=True)
class Argument:
    required: bool
    values: int
    choices: frozenset[str]


def help_text(command: str) -> str:
    """The output of `distviz COMMAND --help`; of `distviz --help` for the command "distviz"."""
    with redirect_stdout(StringIO()) as output, suppress(SystemExit):
        main(["--help"] if command == "distviz" else [*command.split(), "--help"])
    return output.getvalue()


def listed_commands(overview: str) -> set[str]:
    return set(re.findall(r"^  ([a-z-]+) ", overview, re.MULTILINE))


def listed_subcommands(text: str) -> set[str]:
    return set(re.findall(r"^    ([a-z-]+)  ", text.partition("\n  COMMAND\n")[2].partition("\n\n")[0], re.MULTILINE))


def command_of(text: str) -> str:
    """The command that a help text describes, such as "judge" or "maelstrom test"."""
    return re.match(r"usage: \S+ ([a-z -]+)\[", text)[1].strip()


def arguments(text: str) -> dict[str, Argument]:
    """By flag. Positional arguments are numbered, because their names are not typed."""
    _usage, _program, _command, *words = text.partition("\n\n")[0].split()
    found, positionals = {}, 0
    for token in ARGUMENT.findall(" ".join(words).replace(" | ", "] [")):  # options that exclude each other
        name, *values = token.strip("[]").split()
        if not name.startswith("-"):
            positionals += 1
            name, values = f"argument {positionals}", [name, *values]
        choices = [choice for value in values if value.startswith("{") for choice in value.strip("{}").split(",")]
        found[name] = Argument(not token.startswith("["), len(values), frozenset(choices))
    return found


def lost_arguments(before: str, now: str) -> list[str]:
    """Why a command line that the help text `before` allows may be refused according to `now`."""
    old, new, found = arguments(before), arguments(now), []
    for name, argument in old.items():
        if name not in new:
            found.append(name)
        elif argument.values != new[name].values:
            found.append(f"{name} takes another number of values")
        elif new[name].choices:
            found += [f"{name} {choice}" for choice in sorted(argument.choices - new[name].choices)]
    newly_required = [name for name, argument in new.items() if argument.required and not (name in old and old[name].required)]
    return found + [f"{name} is required" for name in sorted(newly_required, key=lambda name: name.startswith("-"))]
