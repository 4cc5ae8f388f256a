"""Writes the options of a test as the flags of `distviz maelstrom test`, which a teacher compares with those that were assigned."""

from collections.abc import Mapping

from simulator.maelstrom.config import Config

ALWAYS = ("node-count", "time-limit", "rate")


def option_flags(config: Mapping[str, object]) -> list[str]:
    """The size of the test, and every other option that differs from its default. The workload and the targets are left out."""
    given = Config.model_validate(config, strict=False)
    defaults = _options(Config(workload=given.workload, nodes=given.nodes))
    return [_flag(name, value) for name, value in _options(given).items() if name in ALWAYS or value != defaults[name]]


def target_flags(config: Mapping[str, object]) -> list[str]:
    """The targets that the run had to meet."""
    given = Config.model_validate(config, strict=False)
    targets = {
        "availability": given.availability,
        "max-msgs-per-op": given.targets.msgs_per_op,
        "max-median-latency": given.targets.median_latency_ms,
        "max-latency": given.targets.max_latency_ms,
    }
    return [_flag(name, value) for name, value in targets.items() if value is not None]


def _options(config: Config) -> dict[str, object]:
    nemesis = config.nemesis
    return {
        "node-count": len(config.nodes),
        "time-limit": config.time_limit_s,
        "rate": config.rate_per_s,
        "concurrency": config.clients,
        "latency": config.network.latency_ms,
        "latency-dist": config.network.distribution,
        "topology": config.topology,
        "nemesis": ",".join(nemesis.faults) if nemesis.rate_per_s else "",
        "nemesis-interval": 1 / (nemesis.rate_per_s if nemesis.faults and nemesis.rate_per_s else Config().nemesis.rate_per_s),
        "consistency-models": ",".join(config.consistency_models),
        "key-count": config.key_count,
        "max-txn-length": config.max_txn_length,
        "max-writes-per-key": config.max_writes_per_key,
        "recovery-time": config.recovery_s,
        "init-timeout": config.init_timeout_s,
        "deterministic": config.deterministic,
    }


def _flag(name: str, value: object) -> str:
    return f"--{name}" if value is True else f"--{name} {value:g}" if isinstance(value, float) else f"--{name} {value}"
