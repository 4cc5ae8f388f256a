"""An explanation counts as cached only for its own run and event."""

from uuid import uuid4

from simulator.runs.runs import explanation


def test_only_the_explained_event_is_cached(monkeypatch):
    monkeypatch.setattr(explanation, "_answers", explanation.SingleFlight(4))
    run, other = uuid4(), uuid4()
    explanation._answers.do((run, 7, "en"), dict)
    assert [explanation.explained(*asked) for asked in ((run, "7"), (run, "8"), (other, "7"))] == [True, False, False]
