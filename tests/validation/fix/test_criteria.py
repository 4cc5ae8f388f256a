"""What counts as an improvement and as a regression, on made-up shares."""

import pytest

from tests.validation.fix.criteria import Cell, Score, Side


def make_test(predicted: tuple[float, float], real: tuple[float, float], is_check: bool = False) -> Cell:
    before, after = (Side(share, share <= 0.01, (measured,)) for share, measured in zip(predicted, real, strict=True))
    return Cell("crash", before, after, is_check)


def make_pairs(before: tuple[float, ...], after: tuple[float, ...], is_named: bool = False) -> Cell:
    return Cell("spike", Side(0, True, before), Side(0, True, after), is_check=True, is_named=is_named)


@pytest.mark.parametrize(("real_after", "improves"), [(0.1, True), (0.19, True), (0.21, False), (0.3, False), (0.4, False)])
def test_half_of_the_predicted_fall_has_to_be_real(real_after, improves):
    assert Score([make_test((0.3, 0.1), (0.3, real_after))], 0.01).improves_as_predicted == improves


@pytest.mark.parametrize(("real_after", "improves"), [(0.009, True), (0.014, True), (0.016, False)])
def test_one_large_fall_does_not_make_up_for_tests_that_stay_as_they_were(real_after, improves):
    assert Score([make_test((0.5, 0), (0.5, 0)), make_test((0.03, 0), (0.03, real_after))], 0.01).improves_as_predicted == improves


def test_a_test_that_ends_within_the_slo_need_not_halve():
    assert len(Score([make_test((0.02, 0), (0.012, 0.009))], 0.01).real_cures) == 1
    assert len(Score([make_test((0.02, 0), (0.012, 0.009))], 0.001).real_cures) == 0


def test_neither_a_missing_fix_nor_a_better_check_is_an_improvement():
    assert not Score([]).improves_as_predicted
    assert not Score([make_test((0.1, 0), (0.1, 0.1)), make_test((0.9, 0), (0.9, 0), is_check=True)], 0.01).improves_as_predicted


@pytest.mark.parametrize(
    ("before", "after", "is_regression"),
    [
        ((0.02,) * 5, (0.7, 0.75, 0.8, 0.6, 0.75), True),
        ((0,) * 5, (0.003, 0.004, 0.003, 0.005, 0.004), True),
        ((0,) * 5, (0.0005,) * 5, False),
        ((0.5,) * 5, (0.53,) * 5, False),
        ((0.02,) * 5, (0.4, 0.02, 0.01, 0.02, 0.03), False),
        ((0.3,) * 5, (0.02,) * 5, False),
    ],
)
def test_a_regression_is_a_material_rise_beyond_the_noise(before, after, is_regression):
    assert make_pairs(before, after).is_unnamed_regression == is_regression
    assert not make_pairs(before, after, is_named=True).is_unnamed_regression


def test_an_unnamed_cell_is_run_for_as_long_as_it_looks_worse():
    assert make_pairs((), ()).needs_run
    assert [make_pairs((0.02,) * pairs, (0.1,) * pairs).needs_run for pairs in range(1, 6)] == [True, True, True, True, False]
    assert not make_pairs((0.02, 0.1), (0.1, 0.02)).needs_run
    assert not make_pairs((0.02,), (0.1,), is_named=True).needs_run
