"""The steps of the validation of fixes. They add to the first result until it is complete, and to the latest one from then on."""

from collections.abc import Sequence

from tests.validation.fix import report
from tests.validation.fix.cases import SETUPS
from tests.validation.fix.measure import measure_setups
from tests.validation.fix.predict import predict_setups
from tests.validation.fix.store import FIRST, LATEST
from tests.validation.services.report import PAGE


def predict(names: Sequence[str]) -> None:
    if report.is_finished(FIRST):
        predict_setups([SETUPS[name] for name in names], LATEST)
    else:
        predict_setups([SETUPS[name] for name in names if name not in FIRST.load_predictions()], FIRST)


def measure(names: Sequence[str], parallel: int) -> None:
    if report.is_finished(FIRST):
        measure_setups([SETUPS[name] for name in names if name in LATEST.load_predictions()], LATEST, parallel)
    else:
        measure_setups([SETUPS[name] for name in names], FIRST, parallel)


def publish() -> None:
    """Rewrites only its own section."""
    page, section = PAGE.read_text(encoding="utf-8"), report.write_section()
    PAGE.write_text(page.replace(report.cut_section(page), section), encoding="utf-8")
    print(section, f"Wrote {PAGE}.", sep="")
