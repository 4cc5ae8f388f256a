"""Every advertised maximum as a visitor's run through REST, with the default limits and budgets."""

from tests.bench._served import report
from tests.extremes.maxima import MAXIMA


def main() -> None:
    report((maximum.label, [maximum.document()]) for maximum in MAXIMA)
