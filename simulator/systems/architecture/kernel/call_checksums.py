"""Reduces each logged call to 64 bits for the digest. SHA-256 over whole rows took a quarter of a run.

A checksum is the sum of a row's columns, each multiplied by its own odd constant, modulo 2^64 (multilinear hashing). A change to one
column always changes it. It tells runs apart, but would not stop someone who constructs a collision.
"""

import numpy as np

from simulator.engine import chance
from simulator.parts.jit.inner import inline
from simulator.systems.architecture.kernel.layout import LogColumn
from simulator.systems.architecture.kernel.records import Task

MASK = np.uint64(chance.MASK)
CALL_MESSAGE = np.uint64(chance.bits(0, LogColumn.CALL_MESSAGE.value) | 1)
RESPONSE_MESSAGE = np.uint64(chance.bits(0, LogColumn.RESPONSE_MESSAGE.value) | 1)
CALL_CAUSE = np.uint64(chance.bits(0, LogColumn.CALL_CAUSE.value) | 1)
RESPONSE_CAUSE = np.uint64(chance.bits(0, LogColumn.RESPONSE_CAUSE.value) | 1)
REQUEST = np.uint64(chance.bits(0, LogColumn.REQUEST.value) | 1)
REQUEST_TYPE = np.uint64(chance.bits(0, LogColumn.REQUEST_TYPE.value) | 1)
CALLER = np.uint64(chance.bits(0, LogColumn.CALLER.value) | 1)
NODE = np.uint64(chance.bits(0, LogColumn.NODE.value) | 1)
ENDPOINT = np.uint64(chance.bits(0, LogColumn.ENDPOINT.value) | 1)
ATTEMPT = np.uint64(chance.bits(0, LogColumn.ATTEMPT.value) | 1)
OUTCOME = np.uint64(chance.bits(0, LogColumn.OUTCOME.value) | 1)
LINK = np.uint64(chance.bits(0, LogColumn.LINK.value) | 1)
SENT = np.uint64(chance.bits(0, LogColumn.SENT.value) | 1)
ARRIVED = np.uint64(chance.bits(0, LogColumn.ARRIVED.value) | 1)
BEGAN = np.uint64(chance.bits(0, LogColumn.BEGAN.value) | 1)
LEFT = np.uint64(chance.bits(0, LogColumn.LEFT.value) | 1)
DONE = np.uint64(chance.bits(0, LogColumn.DONE.value) | 1)
DUE = np.uint64(chance.bits(0, LogColumn.DUE.value) | 1)


@inline
def compute_checksum(task: Task) -> np.uint64:
    """The checksum of the task's row in the call log, whether or not that is written."""
    return MASK & (
        CALL_MESSAGE * np.uint64(task.call_message)
        + RESPONSE_MESSAGE * np.uint64(task.response_message)
        + CALL_CAUSE * np.uint64(task.call_cause)
        + RESPONSE_CAUSE * np.uint64(task.response_cause)
        + REQUEST * np.uint64(task.request)
        + REQUEST_TYPE * np.uint64(task.request_type)
        + CALLER * np.uint64(task.caller if task.parent >= 0 else -1)
        + NODE * np.uint64(task.node)
        + ENDPOINT * np.uint64(task.endpoint)
        + ATTEMPT * np.uint64(task.attempt)
        + OUTCOME * np.uint64(task.outcome)
        + LINK * np.uint64(task.link)
        + SENT * np.uint64(task.sent)
        + ARRIVED * np.uint64(task.arrived)
        + BEGAN * np.uint64(task.began)
        + LEFT * np.uint64(task.left)
        + DONE * np.uint64(task.done)
        + DUE * np.uint64(task.due)
    )
