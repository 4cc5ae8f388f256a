"""Functions, classes and constants of a release can still be used in the same way."""

import inspect

import pytest

from tests.released.release import HERE, RELEASES
from tests.released.removed import NAMES, is_removed
from tests.released.signatures import changed_call, incompatibility, recorded


@pytest.mark.parametrize("name", RELEASES)
def test_released_calls_still_work(name):
    signatures = {path: parameters for path, parameters in recorded(HERE / name).items() if not is_removed(path)}
    has_internal_names = name in RELEASES[:3]
    assert len(signatures) > 500 if has_internal_names else "simulator.engine.actor:Node.send" in signatures
    assert {path: reason for path, parameters in signatures.items() if (reason := incompatibility(path, parameters))} == {}


def test_removed_names_were_released_and_are_gone():
    assert NAMES - {path for name in RELEASES for path in recorded(HERE / name)} == set()
    assert [path for path in NAMES if not incompatibility(path, None)] == []


@pytest.mark.parametrize("name", RELEASES[RELEASES.index("6212eb7e") :])
def test_released_python_api_is_called_in_the_same_way(name):
    signatures = {path: parameters for path, parameters in recorded(HERE / name).items() if path.startswith("distviz:")}
    assert {"distviz:simulate", "distviz:Run.assert_ok", "distviz:Table.to_pandas"} <= signatures.keys()
    assert {path: reason for path, parameters in signatures.items() if (reason := incompatibility(path, parameters))} == {}


@pytest.mark.parametrize(
    ("now", "is_compatible"),
    [
        (lambda read, replay=False, *, name="": None, True),
        (lambda read=None, replay=False, refit=False, **more: None, True),
        (lambda read, refit=False, *, name="": None, False),
        (lambda read, refit=False, replay=False, *, name="": None, False),
        (lambda read, replay, *, name="": None, False),
        (lambda read, replay=False: None, False),
        (lambda read, replay=False, *, name="", who: None, False),
        (lambda read, *, replay=False, name="": None, False),
    ],
)
def test_incompatible_signatures_are_found(now, is_compatible):
    assert (changed_call(["read", "replay=", "*", "name="], inspect.signature(now)) is None) == is_compatible


def test_missing_names_are_found():
    assert incompatibility("simulator.runs.recordings.storage:no_such_name", None) and incompatibility("simulator.no_such_module:a", None)
