"""Rewrites only the stress test's section of docs/validation.md, from the stored runs."""

from tests.validation.services.report import PAGE
from tests.validation.services.store import ObsoleteRunError
from tests.validation.stress import report, store
from tests.validation.stress.compare import compare_tables


def main() -> None:
    measurements, page = store.load(), PAGE.read_text(encoding="utf-8")
    try:
        comparisons = compare_tables(measurements)
    except ObsoleteRunError as error:
        raise SystemExit(str(error)) from None
    PAGE.write_text(page.replace(report.cut_section(page), report.write_section(comparisons, measurements)), encoding="utf-8")
    print(*(report.format_score(comparison, measurements) for comparison in comparisons), f"Wrote {PAGE}.", sep="\n")


if __name__ == "__main__":
    main()
