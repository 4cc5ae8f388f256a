"""A typed number is read only where it has one reading, wherever it is typed."""

from argparse import ArgumentParser

import pytest

from simulator.importers.traces.options import parse_cores, parse_sampling_rate
from simulator.inputs.overrides import overridden
from simulator.scenarios.library import builtin
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.slo_text import parse_slo
from simulator.scenarios.typed_numbers import read_number
from simulator.terminal.parser import parser_class
from tests.typed_numbers import READINGS


@pytest.mark.parametrize(("text", "expects_integer", "value"), READINGS)
def test_a_number_is_read_if_it_has_one_reading(text: str, expects_integer: bool, value: float | None) -> None:
    assert read_number(text, expects_integer) == value


def test_a_large_seed_keeps_every_digit() -> None:
    assert read_number("9,007,199,254,740,993") == 2**53 + 1


@pytest.mark.parametrize("text", ["p99 0,500 s", "p99 0,5 s", "0,5 % errors", f"p99 300 ms{' ' * 200}, and more"])
def test_an_slo_is_refused_rather_than_misread(text: str) -> None:
    with pytest.raises(Mistake):
        parse_slo(text)


def test_a_comma_between_digits_does_not_separate_the_cores_of_services() -> None:
    assert parse_cores("2,orders=4,2fa=3") == {"": 2, "orders": 4, "2fa": 3}
    with pytest.raises(Mistake):
        parse_cores("orders=1,5")


@pytest.mark.parametrize(("text", "rate"), [("0,5", 0.5), ("2,5 %", 0.025), ("1/2,5", 0.4), ("1/1,000", 0.001)])
def test_a_sampling_rate_may_have_commas(text: str, rate: float) -> None:
    assert parse_sampling_rate(text) == rate


@pytest.mark.parametrize("text", ["0,5", "1,500"])
def test_the_command_refuses_a_comma_in_a_number(text: str) -> None:
    parser: ArgumentParser = parser_class(ValueError, "")()
    parser.add_argument("--load", type=float)
    with pytest.raises(ValueError, match="--load"):
        parser.parse_args(["--load", text])
    with pytest.raises(Mistake):
        overridden(builtin()["calm"], [f"arrivals.rate_per_s={text}"])
