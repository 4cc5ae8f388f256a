"""An update in waves: each reaches more devices, once enough of those before have reported that they are well."""

from math import ceil
from typing import NamedTuple

from simulator.systems.edge.config import Config

FIRST_FIRMWARE = 1


class Rollout(NamedTuple):
    """wave: counted from 1. share: of the devices that it reaches. healthy, broken: of those, as they have reported.

    phase: "rolling", "done" or "halted". before: the version to which a halt goes back. breaks: see payloads.Firmware.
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
    """How many devices have been reached with each wave."""
    count, found = config.devices.count, list[int]()
    wanted = config.updates.first_share * count
    while not found or found[-1] < count:
        reach = min(count, ceil(round(wanted, 6)))
        found += [reach] * (reach not in found)
        wanted *= config.updates.growth
    return found


def in_wave(config: Config, rollout: Rollout, wave: int) -> Rollout:
    """`rollout` once this wave has begun."""
    every = reaches(config)
    return rollout._replace(wave=wave, waves=len(every), share=every[wave - 1] / config.devices.count)


def reach(config: Config, rollout: Rollout) -> int:
    """How many devices it has been offered to: those with the lowest numbers, which are spread over all sites."""
    return round(rollout.share * config.devices.count)


def has_failed(config: Config, rollout: Rollout) -> bool:
    """Whether more are broken than is tolerated."""
    return rollout.broken > config.updates.broken_share * reach(config, rollout)


def is_heard(config: Config, rollout: Rollout) -> bool:
    """Whether enough have reported."""
    return rollout.healthy + rollout.broken >= round(config.updates.heard_share * reach(config, rollout), 6)
