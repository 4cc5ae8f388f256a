"""Every documented maximum size, run by a visitor through the REST API, with the default limits and budgets."""

from tests.bench._served import report
from tests.extremes.maxima import MAXIMA


def main() -> None:
    report((maximum.label, [maximum.document()]) for maximum in MAXIMA)
