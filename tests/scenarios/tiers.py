"""Splits a sweep over the built-in scenarios between the proofs and the soak."""

from collections.abc import Container, Iterable

import pytest

ONE_PER_SYSTEM = (
    "architecture-outbox",
    "commit-one-transaction",
    "edge-qos-2-forgot",
    "federated-old-answer",
    "hdfs-pipeline",
    "log-high-watermark",
    "long-pause",
    "mapreduce-crashing-record",
    "multi-paxos-gap",
    "paxos-lost-disk",
    "raft-lease-and-clock",
    "store-sequential",
)
"""A cheap scenario of each system."""


def mark_rows(keys: Iterable[str], proofs: Container[str]) -> list:
    """Parameter values: the keys in `proofs` are proofs, and the others belong to the soak."""
    return [pytest.param(key, marks=pytest.mark.proof if key in proofs else pytest.mark.soak) for key in keys]
