"""Numbers in human units."""

from simulator.reports import units


def test_values_get_the_unit_that_suits_them():
    assert [units.duration(ms) for ms in (0, 0.0423, 0.5, 44.44, 1000.2, 1876, 90_000, 600_000, 9e6)] == [
        "0 ms",
        "42.3 µs",
        "0.5 ms",
        "44.4 ms",
        "1 s",
        "1.88 s",
        "90 s",
        "10 min",
        "2.5 h",
    ]
    assert [units.quantity(*pair) for pair in ((9368.0, "MB"), (2.5, "s"), (0.617, "share"), (1, "yes"), (1234.5, "1/s"), (3, "J"))] == [
        "9.37 GB",
        "2.5 s",
        "61.7 %",
        "yes",
        "1,234/s",
        "3 J",
    ]
    assert [units.number(value) for value in (1234567, 1200.4, 0.012345, -3.14159)] == ["1,234,567", "1,200", "0.0123", "-3.14"]


def test_unknown_is_not_zero_and_almost_is_not_all():
    for unknown in (None, float("nan"), float("inf")):
        assert {units.quantity(unknown, unit) for unit in ("", "ms", "share", "MB", "1/s")} == {"n/a"}
    assert [units.percent(share) for share in (0, 0.00002, 0.99996, 1)] == ["0 %", "0.002 %", "99.996 %", "100 %"]
    assert units.number(0.99999) == "0.99999"
