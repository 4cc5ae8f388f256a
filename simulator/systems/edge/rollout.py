"""Staged firmware rollouts: each wave reaches more devices, once enough of the previous ones have reported healthy."""

from math import ceil
from typing import NamedTuple

from simulator.systems.edge.config import Config

FIRST_FIRMWARE = 1


class Rollout(NamedTuple):
    """The state of a rollout.

    wave: counted from 1. share: the fraction of devices reached. healthy, broken: the reports from those devices.
    phase: "rolling", "done" or "halted". before: the version to roll back to. breaks: see payloads.Firmware.
    """

    version: int
    wave: int
    waves: int
    share: float
    phase: str
    healthy: int
    broken: int
    before: int
    breaks: float


def wave_sizes(config: Config) -> list[int]:
    """The cumulative number of devices reached by each wave."""
    count, sizes = config.devices.count, list[int]()
    target = config.updates.first_share * count
    while not sizes or sizes[-1] < count:
        reach = min(count, ceil(round(target, 6)))
        sizes += [reach] * (reach not in sizes)
        target *= config.updates.growth
    return sizes


def in_wave(config: Config, rollout: Rollout, wave: int) -> Rollout:
    """The state of `rollout` at the start of this wave."""
    sizes = wave_sizes(config)
    return rollout._replace(wave=wave, waves=len(sizes), share=sizes[wave - 1] / config.devices.count)


def reach(config: Config, rollout: Rollout) -> int:
    """The number of devices offered the update. They are the lowest-numbered ones, which are spread over all sites."""
    return round(rollout.share * config.devices.count)


def has_failed(config: Config, rollout: Rollout) -> bool:
    """Whether the number of broken devices exceeds the threshold."""
    return rollout.broken > config.updates.broken_share * reach(config, rollout)


def has_enough_reports(config: Config, rollout: Rollout) -> bool:
    """Whether enough devices have reported to start the next wave."""
    return rollout.healthy + rollout.broken >= round(config.updates.heard_share * reach(config, rollout), 6)
