"""A value that is recorded as text has the same text in every process."""

import hashlib
import threading

import pytest

from simulator.engine.custom.recordable import recordable


@pytest.mark.parametrize("make", [object, threading.Lock, hashlib.sha256])
def test_the_text_has_no_address(make):
    assert recordable(make()) == type(make()).__name__
