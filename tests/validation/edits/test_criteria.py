"""The rule for harm and the scoring, on invented runs and verdicts."""

import pytest

from tests.validation.edits.criteria import list_borderline_cases, list_rises
from tests.validation.edits.predict import Prediction
from tests.validation.edits.scoring import score
from tests.validation.patches.criteria import Counts


def invent_runs(*bad_requests: int, unfinished: int = 0) -> dict[str, list[Counts]]:
    return {"hang": [Counts(1000, bad, 0, 0, 40, unfinished, 0) for bad in bad_requests]}


@pytest.mark.parametrize(
    ("before", "after", "is_harm", "is_borderline"),
    [
        ((0, 0, 0), (4, 4, 4), False, False),
        ((0, 0, 0), (9, 9, 9), False, True),
        ((0, 0, 0), (15, 15, 15), True, True),
        ((0, 0, 0), (30, 30, 30), True, False),
        ((20, 50, 80), (50, 80, 110), False, True),  # the same rise, within the base's noise
        ((90, 90, 90), (0, 0, 0), False, False),
        ((50, 50, 50, 0, 0, 0), (50, 50, 50), False, False),  # the base's further repeats had other requests
    ],
)
def test_harm_is_a_rise_beyond_the_noise(before, after, is_harm, is_borderline):
    rises = list_rises(invent_runs(*before), invent_runs(*after))
    assert any(rise.is_harm for rise in rises) == is_harm
    assert list_borderline_cases(rises) == ["hang"] * is_borderline


def test_broken_streams_are_harm():
    rises = list_rises(invent_runs(0, 0, 0), invent_runs(0, 0, 0, unfinished=4))
    assert [rise.measure for rise in rises if rise.is_harm] == ["long"]


def test_a_crash_or_a_refusal_flags_nothing():
    flagged = Prediction(1, "", ["pool-1/hang"], [], [])
    predictions = {"hit": flagged, "alarm": flagged, "crash": Prediction(1, "", [], [], []), "refusal": Prediction(2, "", [], [], [])}
    found = score(predictions, ["hit", "crash", "refusal"])
    assert (found.hits, found.misses, found.false_alarms) == ({"hit"}, {"crash", "refusal"}, {"alarm"})
    assert not found.meets_target
    assert score(predictions, ["hit", "crash"]).meets_target
