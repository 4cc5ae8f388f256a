"""The options of `distviz maelstrom test` and `hunt`: Maelstrom's flags and defaults, and ours."""

import re
import secrets
from argparse import SUPPRESS, Action, ArgumentParser, ArgumentTypeError, Namespace
from collections.abc import Mapping
from dataclasses import replace
from math import isfinite, prod
from typing import cast, get_args

from pydantic import ValidationError

from simulator.maelstrom.config import FAULTS, MAX_CLIENTS, MAX_NODES, WORKLOADS, Config, Distribution, Topology
from simulator.programs.command import DEFAULT_MEMORY_MB, Command, ProgramError, find_command, is_module
from simulator.programs.wasi.commands import go_command, module_command
from simulator.scenarios.spelling import did_you_mean

MAX_OPERATIONS = 200_000
OPTIMIZED_OPERATIONS = 2000
"""From this size on, and in a hunt, a module is worth the slower compiler."""
DETERMINISTIC_JITTER_MS = 1.0
HUNT_DEFAULTS = {"time_limit": 10.0, "nemesis": ("partition", "pause", "loss", "delay"), "nemesis_interval": 2.0}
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
TEST_DEFAULTS = {"time_limit": 60.0, "nemesis": (), "nemesis_interval": 10.0}
_FLAGS = {
    "rate_per_s": "--rate",
    "time_limit_s": "--time-limit",
    "recovery_s": "--recovery-time",
    "init_timeout_s": "--init-timeout",
    "network.latency_ms": "--latency",
    "targets.msgs_per_op": "--max-msgs-per-op",
    "targets.median_latency_ms": "--max-median-latency",
    "targets.max_latency_ms": "--max-latency",
}


def add_program(parser: ArgumentParser) -> None:
    """The options that name the program."""
    parser.add_argument("--bin", metavar="FILE", help="the program that runs a node; a WebAssembly module runs in virtual time")
    parser.add_argument(
        "--go", metavar="DIR", help="instead of --bin: build this Go program as WebAssembly, and run it unchanged in virtual time"
    )
    parser.add_argument(
        "--memory-limit", type=_positive, default=DEFAULT_MEMORY_MB, metavar="MB", help="for each node, on Linux (default: %(default)s)"
    )
    parser.add_argument("--shared-dir", action="store_true", help="run all nodes in the current directory, not each in an empty one")
    parser.add_argument("arguments", nargs="*", metavar="ARGUMENT", help="for the program; put -- before any that begins with a dash")


def add_test(parser: ArgumentParser, defaults: Mapping[str, object]) -> None:
    """The options that describe a test."""
    usual_faults = ",".join(cast(tuple[str, ...], defaults["nemesis"])) or "none"
    parser.register("action", None, _Given)
    add = parser.add_argument_group("as in Maelstrom").add_argument
    add("-w", "--workload", choices=WORKLOADS, default="lin-kv", metavar="NAME", help=f"{', '.join(WORKLOADS)} (default: %(default)s)")
    add("--node-count", type=int, metavar="N", help="run the nodes n0, n1, ... (default: five, n1 to n5)")
    add("-n", "--node", "--nodes", action="append", dest="nodes", metavar="NAMES", help="the nodes' names, separated by commas")
    add("--time-limit", type=float, metavar="SECONDS", help="how long the clients send requests (default: %(default)g)")
    add("--rate", type=float, default=5.0, help="requests a second, over all clients (default: %(default)g)")
    add("--concurrency", metavar="N", help="the number of clients; 2n is two for each node (default: 1n, in lin-kv 2n)")
    add("--latency", type=float, default=0.0, metavar="MS", help="mean latency between nodes and services (default: %(default)g)")
    add("--latency-dist", choices=get_args(Distribution), default="constant", help="(default: %(default)s)")
    add(
        "--nemesis",
        type=_faults,
        metavar="FAULTS",
        help=(f"any of {', '.join(FAULTS)}, separated by commas; or all, or none (default: {usual_faults})"),
    )
    add("--nemesis-interval", type=_positive, metavar="SECONDS", help="mean time until a fault starts or stops (default: %(default)g)")
    add("--topology", choices=get_args(Topology), default="grid", help="the neighbours that broadcast suggests (default: %(default)s)")
    add("--availability", type=_availability, metavar="SHARE", help="the share of requests that must succeed: 0 to 1, or total")
    add("--consistency-models", default="strict-serializable", metavar="MODELS", help="for transactions (default: %(default)s)")
    add("--key-count", type=int, metavar="N", help="keys in use at a time, for transactions and kafka")
    add("--max-txn-length", type=int, default=4, metavar="N", help="(default: %(default)s)")
    add("--max-writes-per-key", type=int, default=16, metavar="N", help="(default: %(default)s)")
    add("--no-ssh", "--leave-db-running", action="store_true", help=SUPPRESS)  # Jepsen's, without a meaning here
    add = parser.add_argument_group("only in distviz").add_argument
    add("--recovery-time", type=float, default=10.0, metavar="SECONDS", help="the wait before the final reads (default: %(default)g)")
    add("--init-timeout", type=float, default=10.0, metavar="SECONDS", help="the time to answer init (default: %(default)g)")
    add("--max-msgs-per-op", type=float, metavar="N", help="fail unless messages between nodes per operation stay below this")
    add("--max-median-latency", type=float, metavar="MS", help="fail unless the median stable latency stays below this")
    add("--max-latency", type=float, metavar="MS", help="fail unless the maximum stable latency stays below this")
    parser.set_defaults(**defaults)


def command_of(options: Mapping[str, object]) -> Command:
    """The program. Raises ProgramError."""
    flag, program = program_flag(options)
    arguments, memory_mb = cast(list[str], options["arguments"]), round(cast(float, options["memory_limit"]))
    if not names_module(options):
        command = find_command(program, arguments, memory_mb)
        return replace(command, shares_directory=True) if options.get("shared_dir") else command
    if options.get("shared_dir"):
        raise ProgramError("--shared-dir: a WebAssembly module has only its node's files.")
    operations = prod(cast(float, options.get(name) or 1) for name in ("rate", "time_limit", "test_count"))
    optimize = "seeds" in options or operations >= OPTIMIZED_OPERATIONS
    return (go_command if flag == "--go" else module_command)(program, arguments, memory_mb, optimize)


def program_flag(options: Mapping[str, object]) -> tuple[str, str]:
    """--bin or --go, and its value. Raises ProgramError."""
    if (options.get("bin") is None) == (options.get("go") is None):
        raise ProgramError("Name the program with either --bin FILE or --go DIR.")
    return ("--bin", str(options["bin"])) if options.get("go") is None else ("--go", str(options["go"]))


def names_module(options: Mapping[str, object]) -> bool:
    """Whether the program is WebAssembly, or will be built as that."""
    flag, program = program_flag(options)
    return flag == "--go" or is_module(program)


def mistyped_flags(options: Mapping[str, object]) -> list[str]:
    """A warning for each flag with a typographic dash. Published Gossip Glomers scripts have one, and so run without their nemesis."""
    found = [re.fullmatch(r"[\u2013\u2014]-?([a-z-]+)", word) for word in cast(list[str], options["arguments"])]
    return [
        f"Warning: {word[0]} begins with a typographic dash, so it is passed to the program. Did you mean --{word[1]}?"
        for word in found
        if word
    ]


def seed_of(options: Mapping[str, object]) -> int:
    """The value of --seed, or a random seed."""
    from simulator.scenarios.document import MAX_SEED  # it loads the systems, which --help does not need

    seed = options["seed"]
    if isinstance(seed, int) and not 0 <= seed <= MAX_SEED - 10**6:
        raise ProgramError(f"--seed must be from 0 to {MAX_SEED - 10**6:,}.")
    return seed if isinstance(seed, int) else secrets.randbelow(10**6)


def config_of(options: Mapping[str, object], deterministic: bool) -> Config:
    """The test. Raises ProgramError with a sentence that names the flag."""
    nodes = _nodes(options)
    values = {name: options[name] for name in ("workload", "topology", "availability", "key_count", "max_txn_length", "max_writes_per_key")}
    try:
        config = Config.model_validate(
            values
            | {
                "nodes": nodes,
                "concurrency": _concurrency(options["concurrency"], len(nodes)),
                "rate_per_s": options["rate"],
                "time_limit_s": options["time_limit"],
                "recovery_s": options["recovery_time"],
                "init_timeout_s": options["init_timeout"],
                "consistency_models": _words(str(options["consistency_models"])),
                "deterministic": deterministic,
                "initial_keys": options["workload"] == "kafka",
                "network": {
                    "latency_ms": options["latency"],
                    "distribution": options["latency_dist"],
                    "jitter_ms": DETERMINISTIC_JITTER_MS * deterministic,
                },
                "nemesis": {"faults": options["nemesis"], "rate_per_s": _fault_rate(cast(float, options["nemesis_interval"]))},
                "targets": {
                    "msgs_per_op": options["max_msgs_per_op"],
                    "median_latency_ms": options["max_median_latency"],
                    "max_latency_ms": options["max_latency"],
                },
            }
        )
    except ValidationError as invalid:
        error = invalid.errors()[0]
        path = ".".join(map(str, error["loc"]))
        flag = _FLAGS.get(path, f"--{path.replace('_', '-')}")
        reason = error["msg"].removeprefix("Value error, ").replace("Input should", "The value must").replace("Tuple should", "It must")
        raise ProgramError(f"{flag}: {reason.rstrip('.')}.") from None
    _check_together(config)
    return config


def varied_options(options: Mapping[str, object]) -> frozenset[str]:
    """Those of VARIED that are not on the command line."""
    return frozenset(VARIED).difference(cast(tuple[str, ...], options.get("given", ())))


class _Given(Action):
    """Stores a value, and lists its name in `given`: a flag counts as set even if it repeats the default."""

    def __call__(self, parser: ArgumentParser, namespace: Namespace, values: object, option_string: str | None = None) -> None:
        setattr(namespace, self.dest, values)
        namespace.given = (*getattr(namespace, "given", ()), self.dest)


def _check_together(config: Config) -> None:
    if (operations := config.rate_per_s * config.time_limit_s) > MAX_OPERATIONS:
        raise ProgramError(f"--rate times --time-limit is {operations:,.0f} operations, but the limit is {MAX_OPERATIONS:,}.")
    if (config.targets.median_latency_ms or config.targets.max_latency_ms) and config.workload not in ("broadcast", "g-set"):
        raise ProgramError("Only broadcast and g-set have stable latencies, so only they take --max-median-latency and --max-latency.")


def _nodes(options: Mapping[str, object]) -> tuple[str, ...]:
    count, names = options["node_count"], cast(list[str] | None, options["nodes"])
    if not isinstance(count, int):
        return _words(",".join(names)) if names else Config().nodes
    if not 1 <= count <= MAX_NODES:
        raise ProgramError(f"--node-count must be from 1 to {MAX_NODES}.")
    return tuple(f"n{number}" for number in range(count))


def _concurrency(text: object, nodes: int) -> int | None:
    if text is None:
        return None
    found = re.fullmatch(r"(\d{1,9})(n?)", str(text).strip().lower(), re.ASCII)
    count = int(found[1]) * (nodes if found[2] else 1) if found else 0
    if not 1 <= count <= MAX_CLIENTS:
        raise ProgramError(f"--concurrency must give 1 to {MAX_CLIENTS} clients: a number such as 10, or 2n for two per node.")
    return count


def _fault_rate(interval_s: float) -> float:
    if interval_s < 0.01:
        raise ProgramError("--nemesis-interval must be at least 0.01 s.")
    return 1 / interval_s


def _words(text: str) -> tuple[str, ...]:
    return tuple(word for word in re.split(r"[\s,]+", text) if word)


def _faults(text: str) -> tuple[str, ...]:
    words = [word for word in _words(text.lower()) if word != "none"]
    for word in words:
        if word not in (*FAULTS, "all"):
            hint = did_you_mean(word, FAULTS) or f"Choose from: {', '.join(FAULTS)}."
            raise ArgumentTypeError(f"{word} is not a fault. {hint}")
    return tuple(fault for fault in FAULTS if fault in words or "all" in words)


def _availability(text: str) -> float:
    try:
        return 1.0 if text.lower() == "total" else float(text)
    except ValueError:
        raise ArgumentTypeError("must be total, or a number from 0 to 1") from None


def _positive(text: str) -> float:
    try:
        value = float(text)
    except ValueError:
        value = 0.0
    if not (value > 0 and isfinite(value)):
        raise ArgumentTypeError("must be a positive number")
    return value
