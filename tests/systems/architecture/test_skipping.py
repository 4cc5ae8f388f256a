"""A late segment that is computed alone equals that of the whole run."""

import pytest

from simulator.scenarios import play
from simulator.scenarios.document import parse
from simulator.stage import codec
from simulator.systems.architecture.tracing.figures import LiveFigures
from tests.builtin import builtin
from tests.systems.architecture.diagrams import ROUGH, fortress, shop


def document_of(config, duration_s):
    return parse({"format": "distviz-scenario/1", "system": "architecture", "title": "A", "duration_s": duration_s, "config": config})


def assert_same(document, numbers):
    whole = [codec.pack(segment) for segment in play.prepare(document).segments()]
    for number in numbers:
        assert codec.pack(play.prepare(document).segment(number % len(whole))) == whole[number], number


def test_only_the_last_windows_before_it_get_figures(monkeypatch):
    batches, tables = [], LiveFigures.tables
    monkeypatch.setattr(LiveFigures, "tables", lambda self, *batch: batches.append(batch) or tables(self, *batch))
    segment = play.prepare(document_of({"parts": [{"kind": "clients"}, {"kind": "service"}]}, 60)).segment(50)
    assert (segment.number, sum(len(samples.t_ns) - 1 for samples, *_rest in batches)) == (50, 6 * 20)


@pytest.mark.proof
@pytest.mark.soak_except("fortress")
@pytest.mark.parametrize("diagram", [shop, fortress])
def test_under_random_faults(diagram):
    assert_same(document_of(diagram() | {"nemesis": ROUGH}, 10.5), [0, 14, 20, 21, 37, -1])


@pytest.mark.proof
@pytest.mark.soak_except("architecture-rolling-deploy")
@pytest.mark.parametrize("key", [key for key, document in builtin().items() if document.system == "architecture"])
def test_in_every_built_in_scenario(key):
    assert_same(builtin()[key], [-22, -1])


def test_other_systems_have_no_shortcut():
    assert play.prepare(builtin()["commit-one-transaction"]).segment(20) is None
