"""Merged tallies of a hunt keep each invariant's earliest violation."""

from simulator.studies.hunt.search import merged, tally_of


def tally(seed, at_ns):
    violation = {"at_ns": at_ns, "property": "agreement", "template": "Two values.", "values": {}, "node": "n0"}
    return tally_of(seed, {"breaches": [violation], "events": 1, "reached": {}})


def test_the_earliest_violation_is_kept_in_either_order():
    late, early = tally(1, at_ns=900), tally(2, at_ns=100)
    assert [merged(*pair)["first"]["agreement"]["seed"] for pair in ((late, early), (early, late))] == [2, 2]
