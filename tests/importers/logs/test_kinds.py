"""The route and method of each request stay with it wherever a recording goes."""

from dataclasses import replace

import numpy as np
import pytest

from simulator.engine.clock import S
from simulator.inputs.exported_columns import recording_from
from simulator.inputs.exported_kinds import exported_kinds
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.recordings.kinds import RequestKind
from simulator.scenarios.recordings.recording import Recording
from simulator.scenarios.recordings.resampling import taken

KINDS = (RequestKind(0, "GET"), RequestKind(2, "POST"), RequestKind(None, ""))
KIND = np.arange(60) % 3
LOG = Recording("log", np.arange(60) * S, KIND + 1, kind=KIND, kinds=KINDS)
EXPORTED = {name: getattr(LOG, name).tolist() for name in ("arrival_ns", "demand_ns", "kind")} | exported_kinds(LOG)


def test_the_digest_depends_on_the_kinds():
    others = [replace(LOG, kind=None, kinds=()), replace(LOG, kind=KIND[::-1]), replace(LOG, kinds=KINDS[::-1])]
    assert len({log.key for log in (LOG, *others)}) == 4


def test_storage_and_exports_keep_the_kinds():
    for log in (Recording.from_bytes(LOG.to_bytes()), recording_from(EXPORTED, "log")):
        assert (log.key, log.kinds) == (LOG.key, KINDS)


def test_resampled_requests_keep_their_kind():
    log = taken(LOG, {"resampled": True, "growth": 2.5}, 1, 60 * S)
    assert log.rows > 100 and np.array_equal(log.kind + 1, log.demand_ns)


@pytest.mark.parametrize("kinds", [None, [], EXPORTED["kinds"][:2], [{"method": "<b>"}] * 3, [{"position": -1}] * 3])
def test_an_export_must_describe_its_kinds(kinds):
    with pytest.raises(Mistake) as error:
        recording_from(EXPORTED | {"kinds": kinds}, "log")
    assert error.value.field.startswith("log.kinds")
