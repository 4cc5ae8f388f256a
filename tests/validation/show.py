"""Compares chosen cases with their stored measurements and prints the details. Needs no proxy and writes nothing."""

import argparse
from typing import TYPE_CHECKING

from tests.validation import store
from tests.validation.cases import FAMILIES, REPLAYS, SETUPS
from tests.validation.selection import selected, set_up_django

if TYPE_CHECKING:
    from tests.validation.compare import Figure


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.validation.show", description=__doc__)
    parser.add_argument("cases", nargs="+", metavar="CASE", help="a case (a4-haproxy), a log's family (b-nginx) or a pattern ('n2-*')")
    parser.add_argument("--seeds", type=int, default=15)
    parser.add_argument("--set", action="append", default=[], dest="pairs", metavar="KEY=VALUE", help="as for simulate; not for a family")
    arguments = parser.parse_args()
    families = {family.name: family for family in FAMILIES}
    names = selected([*(setup.name for setup in REPLAYS), *families], arguments.cases)
    set_up_django()
    from tests.validation import compare, report

    measurements, matches = store.load(), []
    for name in names:
        if name in families:
            for forecast in compare.forecasts(families[name], measurements):
                print(report.forecast_row(forecast), flush=True)
                matches.append(forecast.matches)
        else:
            replay = compare.replay(SETUPS[name], measurements, arguments.seeds, arguments.pairs)
            print(
                f"{'ok  ' if replay.matches else 'MISS'} {name}: p50 {_text(replay.p50)}; p99 {_text(replay.p99)}; failed "
                f"{_text(replay.failed)}; by server",
                *(f"{figure.real:.0f}/{figure.simulated:.0f}" for figure in replay.answered_by),
                flush=True,
            )
            matches.append(replay.matches)
    print(f"{sum(matches)} of {len(matches)} match. Real figures come first.")
    return 0 if all(matches) else 1


def _text(figure: "Figure") -> str:
    runs = " ".join(f"{value:.0f}" for value in sorted(figure.runs))
    return f"{runs} / {figure.simulated:.0f}" + (f" ({figure.error:+.0%})" if figure.real else "")


if __name__ == "__main__":
    raise SystemExit(main())
