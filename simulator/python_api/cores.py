"""Counts the cores that this process may use, as loky does. Importing loky would delay a hunt by more than starting its workers."""

import os
from math import ceil
from pathlib import Path

CGROUP = Path("/sys/fs/cgroup")
QUOTA_FILES = (("cpu.max",), ("cpu/cpu.cfs_quota_us", "cpu/cpu.cfs_period_us"))
"""A container's CPU quota and its period, for cgroup v2 and v1."""


def usable_cores() -> int:
    """The least of the CPU affinity, the container's CPU quota and LOKY_MAX_CPU_COUNT, which joblib's users know."""
    limits = [len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1]
    for names in QUOTA_FILES:
        try:
            quota_us, period_us = (int(word) for name in names for word in (CGROUP / name).read_text(encoding="ascii").split())
        except (OSError, ValueError):  # no such cgroup, or the quota is "max"
            continue
        if quota_us > 0 and period_us > 0:
            limits.append(ceil(quota_us / period_us))
    if (given := os.environ.get("LOKY_MAX_CPU_COUNT", "")).isdecimal():
        limits.append(int(given))
    return max(1, min(limits))
