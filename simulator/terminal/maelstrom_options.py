"""The options of `distviz maelstrom test` and `hunt`: Maelstrom's flags and defaults, and ours."""

import re
import secrets
import shlex
from argparse import ArgumentParser
from dataclasses import replace
from math import prod
from pathlib import Path
from typing import TypedDict

from simulator.inputs import program_flags
from simulator.programs.command import DEFAULT_MEMORY_MB, Command, ProgramError, find_command, is_module
from simulator.programs.wasi.commands import go_command, module_command
from simulator.programs.wasi.go_settings import read_build_settings

OPTIMIZED_OPERATIONS = 2000
"""From this size on, and in a hunt, a module is worth the slower compiler."""
HUNT_DEFAULTS: program_flags.Defaults = {"time_limit": 10.0, "nemesis": ("partition", "pause", "loss", "delay"), "nemesis_interval": 2.0}
VARIED = (
    "time_limit",
    "rate",
    "concurrency",
    "latency",
    "latency_dist",
    "key_count",
    "max_writes_per_key",
    "nemesis",
    "nemesis_interval",
    "recovery_time",
)
"""A guided hunt chooses these options unless they are given."""


class Options(TypedDict, total=False):
    """A parsed command line. Each verb has only its own keys; program_flags.py reads the others that describe a test."""

    verb: str
    edn: bool
    no_color: bool
    store: str
    # test, hunt and again
    bin: str | None
    go: str | None
    memory_limit: float  # MB for each node
    shared_dir: bool
    empty_dir: bool
    arguments: list[str]  # for the program
    open: bool
    json: bool
    no_store: bool
    log_stderr: bool
    log_net_send: bool
    log_net_recv: bool
    # test and hunt
    rate: float
    time_limit: float
    given: tuple[str, ...]  # the keys that the command line sets; absent if it sets none
    # test
    deterministic: bool
    seed: int | None
    test_count: int
    # hunt
    seeds: int
    first_seed: int
    all_seeds: bool
    jobs: int | None
    strategy: str
    # again and serve
    run: str | None
    # serve
    port: int | None
    host: str | None
    # new
    folder: str
    language: str


def add_program(parser: ArgumentParser) -> None:
    """The options that name the program."""
    parser.add_argument("--bin", metavar="FILE", help="the program that runs a node; a WebAssembly module runs in virtual time")
    parser.add_argument(
        "--go", metavar="DIR", help="instead of --bin: build this Go program as WebAssembly, and run it unchanged in virtual time"
    )
    parser.add_argument(
        "--memory-limit",
        type=program_flags.positive,
        default=DEFAULT_MEMORY_MB,
        metavar="MB",
        help="for each node; a process is limited only on Linux (default: %(default)s)",
    )
    directory = parser.add_mutually_exclusive_group()
    directory.add_argument(
        "--shared-dir", action="store_true", help="run all nodes in the current directory itself, where they can change your files"
    )
    directory.add_argument("--empty-dir", action="store_true", help="give each node an empty directory, not a copy of the current one")
    parser.add_argument("arguments", nargs="*", metavar="ARGUMENT", help="for the program; put -- before any that begins with a dash")


def command_of(options: Options) -> Command:
    """The program. Raises ProgramError."""
    flag, program = program_flag(options)
    arguments, memory_mb = options["arguments"], round(options["memory_limit"])
    if not names_module(options):
        is_shared, is_empty = bool(options.get("shared_dir")), bool(options.get("empty_dir"))
        command = find_command(program, arguments, memory_mb, copies_files=not (is_shared or is_empty))
        return replace(command, shares_directory=is_shared)
    if options.get("shared_dir"):
        raise ProgramError("--shared-dir: a WebAssembly module has only its node's files.")
    operations = prod(factor or 1 for factor in (options.get("rate"), options.get("time_limit"), options.get("test_count")))
    optimize = "seeds" in options or operations >= OPTIMIZED_OPERATIONS
    return (go_command if flag == "--go" else module_command)(program, arguments, memory_mb, optimize)


def program_flag(options: Options) -> tuple[str, str]:
    """--bin or --go, and its value. Raises ProgramError."""
    if (options.get("bin") is None) == (options.get("go") is None):
        raise ProgramError("Name the program with either --bin FILE or --go DIR.")
    return ("--bin", str(options["bin"])) if options.get("go") is None else ("--go", str(options["go"]))


def with_build_settings(options: Options, line: str) -> str:
    """A command line, after the environment variables with which --go built the program."""
    flag, program = program_flag(options)
    settings = read_build_settings(Path(program).expanduser()) if flag == "--go" else {}
    return " ".join([*(f"{name}={shlex.quote(value)}" for name, value in settings.items()), line])


def names_module(options: Options) -> bool:
    """Whether the program is WebAssembly, or will be built as that."""
    flag, program = program_flag(options)
    return flag == "--go" or is_module(program)


def mistyped_flags(options: Options) -> list[str]:
    """A warning for each flag with a typographic dash. Published Gossip Glomers scripts have one, and so run without their nemesis."""
    found = [re.fullmatch(r"[\u2013\u2014]-?([a-z-]+)", word) for word in options["arguments"]]
    return [
        f"Warning: {word[0]} begins with a typographic dash, so it is passed to the program. Did you mean --{word[1]}?"
        for word in found
        if word
    ]


def seed_of(options: Options) -> int:
    """The value of --seed, or a random seed."""
    from simulator.scenarios.document import MAX_SEED  # it loads the systems, which --help does not need

    seed = options["seed"]
    if isinstance(seed, int) and not 0 <= seed <= MAX_SEED - 10**6:
        raise ProgramError(f"--seed must be from 0 to {MAX_SEED - 10**6:,}.")
    return seed if isinstance(seed, int) else secrets.randbelow(10**6)


def varied_options(options: Options) -> frozenset[str]:
    """Those of VARIED that are not on the command line."""
    return frozenset(VARIED).difference(options.get("given", ()))
