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


def reaches(config: Config) -> list[int]:
    """The cumulative number of devices reached by each wave."""
    count, found = config.devices.count, list[int]()
    wanted = config.updates.first_share * count
    while not found or found[-1] < count:
        reach = min(count, ceil(round(wanted, 6)))
        found += [reach] * (reach not in found)
        wanted *= config.updates.growth
    return found


def in_wave(config: Config, rollout: Rollout, wave: int) -> Rollout:
    """The state of `rollout` at the start of this wave."""
    every = reaches(config)
    return rollout._replace(wave=wave, waves=len(every), share=every[wave - 1] / config.devices.count)


def reach(config: Config, rollout: Rollout) -> int:
    """The number of devices offered the update. They are the lowest-numbered ones, which are spread over all sites."""
    return round(rollout.share * config.devices.count)


def has_failed(config: Config, rollout: Rollout) -> bool:
    """Whether the number of broken devices exceeds the threshold."""
    return rollout.broken > config.updates.broken_share * reach(config, rollout)


def is_heard(config: Config, rollout: Rollout) -> bool:
    """Whether enough devices have reported to start the next wave."""
    return rollout.healthy + rollout.broken >= round(config.updates.heard_share * reach(config, rollout), 6)
