"""Maelstrom's flags that describe a test, as the command line and the course's editor take them."""

import re
from argparse import SUPPRESS, Action, ArgumentParser, ArgumentTypeError, Namespace
from collections.abc import Mapping
from math import isfinite
from typing import NoReturn, TypedDict, cast, get_args

from pydantic import ValidationError

from simulator.inputs.errors import InputError
from simulator.maelstrom.config import FAULTS, MAX_CLIENTS, MAX_NODES, WORKLOADS, Config, Distribution, Topology
from simulator.scenarios.spelling import did_you_mean

MAX_OPERATIONS = 200_000
DETERMINISTIC_JITTER_MS = 1.0
TEST_DEFAULTS: "Defaults" = {"time_limit": 60.0, "nemesis": (), "nemesis_interval": 10.0}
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


class Defaults(TypedDict):
    """The defaults in which a test and a hunt differ."""

    time_limit: float  # seconds
    nemesis: tuple[str, ...]  # of FAULTS
    nemesis_interval: float  # the mean seconds until a fault starts or stops


class _Flags(TypedDict):
    """The parsed flags from which a value is computed. The others go to Config as they are, which validates them."""

    node_count: int | None
    nodes: list[str] | None  # one entry for each --node, which may hold several names
    concurrency: str | None  # such as "10" or "2n"
    consistency_models: str
    nemesis_interval: float


def add_test(parser: ArgumentParser, defaults: Defaults) -> None:
    """The options that describe a test."""
    usual_faults = ",".join(defaults["nemesis"]) or "none"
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
    add("--nemesis-interval", type=positive, metavar="SECONDS", help="mean time until a fault starts or stops (default: %(default)g)")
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


def config_of(options: Mapping[str, object], deterministic: bool) -> Config:
    """The test. Raises InputError with a sentence that names the flag."""
    flags = cast(_Flags, options)
    nodes = _nodes(flags)
    values = {name: options[name] for name in ("workload", "topology", "availability", "key_count", "max_txn_length", "max_writes_per_key")}
    try:
        config = Config.model_validate(
            values
            | {
                "nodes": nodes,
                "concurrency": _concurrency(flags["concurrency"], len(nodes)),
                "rate_per_s": options["rate"],
                "time_limit_s": options["time_limit"],
                "recovery_s": options["recovery_time"],
                "init_timeout_s": options["init_timeout"],
                "consistency_models": _words(flags["consistency_models"]),
                "deterministic": deterministic,
                "initial_keys": options["workload"] == "kafka",
                "network": {
                    "latency_ms": options["latency"],
                    "distribution": options["latency_dist"],
                    "jitter_ms": DETERMINISTIC_JITTER_MS * deterministic,
                },
                "nemesis": {"faults": options["nemesis"], "rate_per_s": _fault_rate(flags["nemesis_interval"])},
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
        raise InputError(f"{flag}: {reason.rstrip('.')}.") from None
    _check_together(config)
    return config


def deterministic_config(flags: str) -> Config:
    """The test of `distviz maelstrom test --deterministic` with these flags. Raises InputError."""
    parser = _RaisingParser(prog="test", add_help=False)
    add_test(parser, TEST_DEFAULTS)
    return config_of(vars(parser.parse_args(flags.split())), True)


def positive(text: str) -> float:
    """The type of a flag whose value is a positive number."""
    try:
        value = float(text)
    except ValueError:
        value = 0.0
    if not (value > 0 and isfinite(value)):
        raise ArgumentTypeError("must be a positive number")
    return value


class _RaisingParser(ArgumentParser):
    def error(self, message: str) -> NoReturn:
        raise InputError(message)


class _Given(Action):
    """Stores a value, and lists its name in `given`: a flag counts as set even if it repeats the default."""

    def __call__(self, parser: ArgumentParser, namespace: Namespace, values: object, option_string: str | None = None) -> None:
        setattr(namespace, self.dest, values)
        namespace.given = (*getattr(namespace, "given", ()), self.dest)


def _check_together(config: Config) -> None:
    if (operations := config.rate_per_s * config.time_limit_s) > MAX_OPERATIONS:
        raise InputError(f"--rate times --time-limit is {operations:,.0f} operations, but the limit is {MAX_OPERATIONS:,}.")
    if (config.targets.median_latency_ms or config.targets.max_latency_ms) and config.workload not in ("broadcast", "g-set"):
        raise InputError("Only broadcast and g-set have stable latencies, so only they take --max-median-latency and --max-latency.")


def _nodes(flags: _Flags) -> tuple[str, ...]:
    count, names = flags["node_count"], flags["nodes"]
    if count is None:
        return _words(",".join(names)) if names else Config().nodes
    if not 1 <= count <= MAX_NODES:
        raise InputError(f"--node-count must be from 1 to {MAX_NODES}.")
    return tuple(f"n{number}" for number in range(count))


def _concurrency(text: object, nodes: int) -> int | None:
    if text is None:
        return None
    found = re.fullmatch(r"(\d{1,9})(n?)", str(text).strip().lower(), re.ASCII)
    count = int(found[1]) * (nodes if found[2] else 1) if found else 0
    if not 1 <= count <= MAX_CLIENTS:
        raise InputError(f"--concurrency must give 1 to {MAX_CLIENTS} clients: a number such as 10, or 2n for two per node.")
    return count


def _fault_rate(interval_s: float) -> float:
    if interval_s < 0.01:
        raise InputError("--nemesis-interval must be at least 0.01 s.")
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
