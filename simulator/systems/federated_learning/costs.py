"""Cost estimates for federated learning, where training dominates the event handling."""

from collections.abc import Iterator

from simulator.engine.clock import S
from simulator.engine.cost import Cost
from simulator.engine.words import N_
from simulator.parts.costs import hop_ms
from simulator.systems.federated_learning.config import Config
from simulator.systems.federated_learning.digits import TRAINING
from simulator.systems.federated_learning.local import epochs
from simulator.systems.federated_learning.model import WEIGHTS

EVENT_S = 8e-6
"""The CPU time of one event, as `estimate` counts them."""

LESS_TRAINING = N_("lower {field} or config.training.epochs, or raise config.training.batch")


def estimate(config: Config, duration_ns: int, _inputs: object) -> float:
    """Estimate the events of the rounds that start within the run."""
    return min(config.rounds, 1 + duration_ns / S / _shortest_round_s(config)) * _round_events(config)


def costs(config: Config, duration_ns: int, _inputs: object) -> Iterator[Cost]:
    """The cost of the rounds that are certain to end within the run. A privacy budget may stop training after any round."""
    rounds = min(config.rounds if config.privacy.budget is None else 1, duration_ns / S // _longest_round_s(config))
    yield Cost("rounds", cpu_s=rounds * _round_events(config) * (1 - config.devices.dropout) * EVENT_S, advice=LESS_TRAINING)


def _round_events(config: Config) -> float:
    """Messages per round, plus the arithmetic in equivalent events: ten per step and one per two examples."""
    examples = _examples(config)
    steps = epochs(config) if config.algorithm == "fedsgd" or config.training.batch is None else examples / config.training.batch
    masks = 6 + 10 * config.clients_per_round if config.secure.enabled else 0
    return 2 + config.clients_per_round * (4 + masks + 10 * steps + examples / 2)


def _examples(config: Config) -> float:
    """The number of examples that a client processes per round."""
    return float(TRAINING / config.clients * epochs(config))


def _shortest_round_s(config: Config) -> float:
    """A lower bound on the round time. A client trains for one round at a time, however short the deadline."""
    return max(1e-9, config.pause_s, _examples(config) * config.devices.example_ms / 1000)


def _longest_round_s(config: Config) -> float:
    devices = config.devices
    pace = (1 + devices.spread) * (devices.straggler_factor if devices.stragglers else 1)
    transfer_s = 16 * WEIGHTS / 1000 * (1 / devices.download_kb_s + 1 / devices.upload_kb_s) + 8 * hop_ms(config) / 1000
    waits_for_deadline = bool(devices.dropout or config.network.loss or config.nemesis.rate_per_s)
    return config.pause_s + _examples(config) * devices.example_ms / 1000 * pace + transfer_s + waits_for_deadline * config.deadline_s
